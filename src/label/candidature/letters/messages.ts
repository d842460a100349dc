import { counted } from '#kit/base/grammar.ts';
import type { Said } from '#kit/base/i18n.ts';

/** What the letters of support say to the team, to the public, and in the e-mail. */
export const letterWords = {
  title: { fr: 'Lettres de soutien', en: 'Letters of support' },
  lead: {
    fr: 'Dans le tableau de vos organisations, cochez celles à solliciter, puis choisissez « Demander une lettre de soutien ».',
    en: 'In your table of organisations, tick those you want to ask, then choose “Ask for a letter of support”.',
  },
  ruleOne: {
    fr: 'Cet appel accepte une seule lettre par organisation.',
    en: 'This call accepts one letter per organisation.',
  },
  none: { fr: 'Aucune lettre pour l’instant', en: 'No letters yet' },
  nonePublic: { fr: 'Aucune lettre de soutien n’est jointe.', en: 'No letter of support is attached.' },
  publicLead: {
    fr: 'Les organisations qui soutiennent la candidature. Le code de contrôle permet de vérifier qu’une lettre n’a pas été modifiée. Le texte est publié avec l’accord du signataire.',
    en: 'The organisations that support the application. The check code shows that a letter has not been changed. The text is published if the signatory agreed.',
  },
  notYetPublic: {
    fr: 'La candidature est en préparation : ses lettres seront publiques quand le dossier sera déposé.',
    en: 'The application is being prepared. Its letters will be public once it is submitted.',
  },
  supportedBy: {
    fr: (count: number, unnamed: number) =>
      `${counted(count, 'fr', 'organisation a signé', 'organisations ont signé')} une lettre de soutien${unnamed > 0 ? `, dont ${counted(unnamed, 'fr', 'qui n’est pas citée', 'qui ne sont pas citées')}` : ''}.`,
    en: (count: number, unnamed: number) =>
      `${counted(count, 'en', 'organisation')} signed a letter of support${unnamed > 0 ? `, of which ${counted(unnamed, 'en', 'is', 'are')} not named` : ''}.`,
  },
  letterKind: { fr: 'Lettre', en: 'Letter' },
  readText: { fr: 'Lire le texte', en: 'Read the text' },
  structure: { fr: 'Organisation', en: 'Organisation' },
  state: { fr: 'État', en: 'Status' },
  since: { fr: 'Depuis', en: 'Since' },
  elsewhere: { fr: 'Autres candidatures soutenues', en: 'Other applications supported' },
  elsewhereNone: { fr: 'aucune connue', en: 'none known' },
  alsoSupports: { fr: 'Soutient aussi :', en: 'Also supports:' },
  elsewhereHint: {
    fr: 'Une organisation peut soutenir plusieurs candidatures. Seules celles qui sont publiques sont comptées.',
    en: 'An organisation may support several applications. Only public ones are counted.',
  },
  actions: { fr: 'Actions', en: 'Actions' },
  awaited: { fr: 'Attendue', en: 'Expected' },
  details: { fr: 'Détail', en: 'Details' },
  more: { fr: 'Message, langue et page dans l’annuaire', en: 'Message, language and page in the directory' },
  invited: { fr: 'Invitée', en: 'Invited' },
  opened: { fr: 'Lien ouvert', en: 'Link opened' },
  signed: { fr: 'Signée', en: 'Signed' },
  expired: { fr: 'Lien expiré', en: 'Link expired' },
  undelivered: { fr: 'Non distribuée', en: 'Not delivered' },
  declined: { fr: 'Déclinée', en: 'Declined' },
  offered: { fr: 'Lettre proposée', en: 'Letter offered' },
  answered: { fr: 'Lettre reçue', en: 'Letter received' },
  revoked: { fr: 'Retirée', en: 'Withdrawn' },
  read: { fr: 'Lire la lettre', en: 'Read the letter' },
  remind: { fr: 'Relancer', en: 'Send a reminder' },
  revoke: { fr: 'Retirer', en: 'Withdraw' },
  revokeNow: { fr: 'Retirer définitivement', en: 'Withdraw permanently' },
  revokeMeans: {
    fr: 'Le lien ne fonctionnera plus et la lettre, si elle est signée, ne sera pas jointe au prochain dépôt. Cette action est définitive.',
    en: 'The link will stop working and the letter, if signed, will not be attached to the next submission. This cannot be undone.',
  },
  forStructure: { fr: (name: string) => `, ${name}`, en: (name: string) => `, ${name}` },
  inviteTitle: { fr: 'Inviter un signataire', en: 'Invite a signatory' },
  inviteStructure: { fr: 'Organisation du signataire', en: 'Signatory’s organisation' },
  inviteActor: {
    fr: 'Page dans l’annuaire',
    en: 'Page in the directory',
  },
  inviteActorHint: {
    fr: 'Le nom de l’organisation, ou le lien vers sa page.',
    en: 'The organisation’s name, or the link to its page.',
  },
  email: { fr: 'Adresse électronique du signataire', en: 'Signatory’s e-mail address' },
  emailPurpose: {
    fr: 'Cette adresse sert uniquement à cette demande. Seule votre équipe la voit.',
    en: 'Used only for this request. Only your team can see it.',
  },
  lang: { fr: 'Langue du message', en: 'Language of the message' },
  langFr: { fr: 'Français', en: 'French' },
  langEn: { fr: 'Anglais', en: 'English' },
  invite: { fr: 'Envoyer l’invitation', en: 'Send the invitation' },
  linkOnce: { fr: 'Lien personnel, affiché une seule fois', en: 'Personal link, shown only once' },
  linkOnceHint: {
    fr: 'Site de démonstration : aucun courriel n’est envoyé. Toute personne qui ouvre ce lien écrit au nom de l’organisation invitée.',
    en: 'Demonstration site: no e-mail is sent. Anyone who opens this link writes on behalf of the invited organisation.',
  },
  sent: { fr: 'Invitation envoyée', en: 'Invitation sent' },
  closedTeam: {
    fr: 'Le dossier est passé à l’étape suivante : plus aucune lettre ne peut être demandée ni signée.',
    en: 'The application has moved on to the next stage. Letters can no longer be requested or signed.',
  },
  // E-mail.
  mailSubject: {
    fr: (candidature: string) => `Une lettre de soutien pour « ${candidature} »`,
    en: (candidature: string) => `Request for a letter of support for “${candidature}”`,
  },
  mailReminderSubject: {
    fr: (candidature: string) => `Rappel : une lettre de soutien pour « ${candidature} »`,
    en: (candidature: string) => `Reminder: request for a letter of support for “${candidature}”`,
  },
  mailBody: {
    fr: (m: LetterMail) =>
      `L’équipe de la candidature « ${m.candidature} » (${m.carrier}) invite ${m.structure} à la soutenir.\n\nVotre lien personnel permet de signer la lettre, d’envoyer la vôtre ou de décliner. Aucun compte n’est nécessaire :\n\n${m.link}\n\nLa page explique comment vos données sont utilisées. Si ce message ne vous concerne pas, ignorez-le : rien ne sera signé.\n`,
    en: (m: LetterMail) =>
      `The team behind the application “${m.candidature}” (${m.carrier}) invites ${m.structure} to support it.\n\nUse your personal link to sign the letter, send your own or decline. You do not need an account:\n\n${m.link}\n\nThe page explains how your data is used. If this message is not meant for you, you can ignore it. Nothing will be signed.\n`,
  },
} as const;

export const letterRefusals: Readonly<Record<string, Said>> = {
  STRUCTURE_REQUIRED: { fr: 'Saisissez le nom de l’organisation.', en: 'Enter the organisation’s name.' },
  TOO_LONG: { fr: 'Ce texte est trop long.', en: 'This text is too long.' },
  ONE_LINE: { fr: 'Saisissez ce texte sur une seule ligne.', en: 'Enter this on one line.' },
  EMAIL_REQUIRED: {
    fr: 'Saisissez l’adresse électronique du signataire.',
    en: 'Enter the signatory’s e-mail address.',
  },
  EMAIL_INVALID: {
    fr: 'Saisissez une adresse de la forme nom@domaine.',
    en: 'Enter an address in the form name@domain.',
  },
  LANG_REQUIRED: { fr: 'Choisissez la langue du message.', en: 'Choose the language of the message.' },
  ACTOR_INVALID: {
    fr: 'Ce nom est introuvable dans l’annuaire, ou correspond à plusieurs organisations. Collez le lien vers la page, ou laissez vide.',
    en: 'This name is not in the directory, or matches several organisations. Paste the link to the page, or leave blank.',
  },
  FILE_CLOSED: {
    fr: 'Le dossier vient de passer à l’étape suivante : les lettres ne peuvent plus être modifiées.',
    en: 'The application has just moved on to the next stage. Letters can no longer be changed.',
  },
  ALREADY_REVOKED: { fr: 'Cette invitation est déjà retirée.', en: 'This invitation is already withdrawn.' },
  ALREADY_SIGNED: {
    fr: 'La lettre est déjà signée : la relance est inutile.',
    en: 'The letter is already signed, so no reminder is needed.',
  },
  DECLINED: {
    fr: 'Cette personne a décliné la demande : elle n’est pas relancée.',
    en: 'This person declined the request, so they are not reminded.',
  },
  LETTER_OFFERED: {
    fr: 'Une lettre reçue répond peut-être à cette demande. Vérifiez-la d’abord.',
    en: 'A letter that you received may answer this request. Check it first.',
  },
  NO_ADDRESS: {
    fr: 'Cette demande n’a pas d’adresse, ou son adresse a été effacée.',
    en: 'This request has no e-mail address, or its address was deleted.',
  },
  CONTACT_LEFT: {
    fr: 'Cette personne n’est plus un contact de l’organisation. Envoyez la demande à son nouveau contact.',
    en: 'This person is no longer a contact of the organisation. Send the request to its new contact.',
  },
  ORGANISATION_CLOSED: {
    fr: 'Cette organisation est archivée ou fermée : elle n’est pas relancée.',
    en: 'This organisation is archived or closed, so it is not reminded.',
  },
  NO_MAILINGS: {
    fr: 'Cette adresse ne reçoit pas vos envois : elle n’est pas relancée.',
    en: 'This address gets no mailings from you, so it is not reminded.',
  },
};

export interface LetterMail {
  readonly carrier: string;
  readonly structure: string;
  readonly candidature: string;
  readonly link: string;
}
