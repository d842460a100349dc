import { counted } from '#kit/base/grammar.ts';
import type { Said } from '#kit/base/i18n.ts';

/** Who writes the file, who is invited to, who only reads it. */
export const teamWords = {
  title: { fr: 'L’équipe', en: 'Team' },
  lead: {
    fr: 'Un rôle s’applique à toutes les candidatures de votre organisation. Les contributeurs rédigent le dossier et le responsable le dépose.',
    en: 'A role applies to all your organisation’s applications. Editors write the application and the lead submits it.',
  },
  members: { fr: 'Membres de l’équipe', en: 'Team members' },
  member: { fr: 'Personne', en: 'Person' },
  role: { fr: 'Rôle', en: 'Role' },
  since: { fr: 'Depuis', en: 'Since' },
  came: { fr: 'Connexion', en: 'Signed in' },
  notCame: { fr: 'Pas encore', en: 'Not yet' },
  acts: { fr: 'Actions', en: 'Actions' },
  erased: { fr: 'personne effacée', en: 'deleted person' },
  until: { fr: (day: string) => `jusqu’au ${day}`, en: (day: string) => `until ${day}` },
  end: { fr: 'Retirer de l’équipe', en: 'Remove from the team' },
  endMeans: {
    fr: 'Cette personne n’aura plus accès au dossier. Ses contributions sont conservées.',
    en: 'This person will no longer have access to the application. Their contributions are kept.',
  },
  endNow: { fr: 'Confirmer le retrait', en: 'Confirm removal' },
  inviteEditor: { fr: 'Inviter un contributeur', en: 'Invite an editor' },
  name: { fr: 'Nom', en: 'Name' },
  nameHint: {
    fr: 'Ce nom est affiché à côté des contributions de la personne.',
    en: 'This name is shown next to the person’s contributions.',
  },
  email: { fr: 'Adresse électronique', en: 'E-mail address' },
  emailHint: {
    fr: 'Ce sera l’adresse de son compte.',
    en: 'This will be their account’s address.',
  },
  access: { fr: 'Accès', en: 'Access' },
  getLink: { fr: 'Obtenir son lien d’invitation', en: 'Get their invitation link' },
  noMail: {
    fr: 'Invitez la personne, puis choisissez « Obtenir son lien d’invitation » dans le tableau et transmettez-lui ce lien.',
    en: 'Invite the person, then choose “Get their invitation link” in the table and give them that link.',
  },
  invite: { fr: 'Envoyer l’invitation', en: 'Send the invitation' },
  add: { fr: 'Ajouter cette personne', en: 'Add this person' },
  createLink: { fr: 'Créer un lien en lecture seule', en: 'Create a read-only link' },
  leadOnly: {
    fr: 'Seul le responsable de l’équipe peut inviter ou retirer des membres.',
    en: 'Only the team lead can invite or remove members.',
  },
  readers: { fr: 'Accès en lecture seule', en: 'Read-only access' },
  readersLead: {
    fr: 'Envoyez un lien personnel pour faire lire le brouillon sans compte. Vous pouvez désactiver le lien avant son expiration.',
    en: 'Send a personal link to let someone read the draft without an account. You can disable the link before it expires.',
  },
  noReader: { fr: 'Aucun lecteur pour le moment.', en: 'No readers yet.' },
  reader: { fr: 'Destinataire', en: 'Recipient' },
  readerHint: {
    fr: 'Ce nom s’affiche dans la liste, par exemple « relecture, CCI ».',
    en: 'This name is shown in the list, for example “proofreading, chamber of commerce”.',
  },
  readerEmailHint: {
    fr: 'Cette adresse sert uniquement à envoyer le lien. Elle n’est enregistrée nulle part ailleurs que dans le courriel envoyé.',
    en: 'This address is only used to send the link. It is not stored anywhere except in the e-mail that is sent.',
  },
  days: { fr: 'Durée de validité', en: 'Valid for' },
  daysOf: {
    fr: (days: number) => counted(days, 'fr', 'jour'),
    en: (days: number) => counted(days, 'en', 'day'),
  },
  lend: { fr: 'Envoyer un lien en lecture seule', en: 'Send a read-only link' },
  state: { fr: 'État', en: 'Status' },
  ends: { fr: 'Expire le', en: 'Expires on' },
  waiting: { fr: 'envoyé', en: 'sent' },
  notSent: { fr: 'à transmettre', en: 'for you to pass on' },
  opened: { fr: 'ouvert', en: 'opened' },
  expired: { fr: 'expiré', en: 'expired' },
  closed: { fr: 'désactivé', en: 'disabled' },
  close: { fr: 'Désactiver le lien', en: 'Disable the link' },
  linkOnce: { fr: 'Lien en lecture seule, affiché une seule fois', en: 'Read-only link, shown only once' },
  linkOnceHint: {
    fr: 'Ce site n’envoie aucun courriel. Copiez ce lien maintenant : il ne sera plus affiché.',
    en: 'This site does not send e-mails. Copy this link now: it will not be shown again.',
  },
  editorSubject: {
    fr: (title: string) => `Vous êtes invité à contribuer au dossier « ${title} »`,
    en: (title: string) => `You are invited to work on “${title}”`,
  },
  editorBody: {
    fr: (title: string, organisation: string, href: string) =>
      `Bonjour,\n\n${organisation} vous invite à contribuer au dossier « ${title} ».\n\nPour vous connecter, ouvrez cette page et saisissez l’adresse électronique à laquelle vous avez reçu ce message :\n\n${href}`,
    en: (title: string, organisation: string, href: string) =>
      `Hello,\n\n${organisation} invites you to work on the application “${title}”.\n\nTo sign in, open this page and enter the e-mail address that received this message:\n\n${href}`,
  },
  readerSubject: {
    fr: (title: string) => `À lire : « ${title} »`,
    en: (title: string) => `Draft for you to read: “${title}”`,
  },
  readerBody: {
    fr: (title: string, day: string, href: string) =>
      `Bonjour,\n\nVous pouvez consulter le brouillon du dossier « ${title} » jusqu’au ${day}. Ce lien est personnel :\n\n${href}`,
    en: (title: string, day: string, href: string) =>
      `Hello,\n\nYou can read the draft application “${title}” until ${day}. This link is personal:\n\n${href}`,
  },
  reading: { fr: 'Brouillon, en lecture seule', en: 'Draft, read-only' },
  readingLead: {
    fr: (day: string) =>
      `Ce lien est personnel et valable jusqu’au ${day}. L’équipe peut encore modifier le brouillon.`,
    en: (day: string) => `This link is personal and valid until ${day}. The team can still edit the draft.`,
  },
  gone: { fr: 'Ce lien n’est pas valide', en: 'This link is not valid' },
  goneHint: {
    fr: 'Il a expiré, a été désactivé par l’équipe ou est incomplet. Demandez un nouveau lien à la personne qui vous l’a envoyé.',
    en: 'It has expired, was disabled by the team or is incomplete. Ask the sender for a new link.',
  },
} as const;

export const accessWords = {
  territory_writer: {
    name: { fr: 'Le dossier seulement', en: 'The application only' },
    opens: {
      fr: 'Lit, rédige et commente vos dossiers de candidature : réponses, chiffres, pièces et gouvernance. Ne voit ni vos contacts, ni les données privées de l’annuaire, ni vos échanges avec le programme.',
      en: 'Reads, writes and comments on your applications: answers, figures, documents and governance. Cannot see your contacts, the directory’s private data or your messages with the programme.',
    },
  },
  territory_editor: {
    name: { fr: 'Tout l’espace de l’équipe', en: 'The team’s whole workspace' },
    opens: {
      fr: 'En plus du dossier, consulte, modifie et télécharge l’annuaire, les contacts privés, les adhésions, les enquêtes et les événements. Peut publier sur le site.',
      en: 'Can also read, edit and download the directory, private contacts, memberships, surveys and events, and publish on the site.',
    },
  },
} as const;

export const teamRefusals: Readonly<Record<string, Said>> = {
  NAME_REQUIRED: { fr: 'Saisissez un nom.', en: 'Enter a name.' },
  READER_REQUIRED: { fr: 'Indiquez à qui ce lien est destiné.', en: 'Enter the name of the recipient.' },
  EMAIL_INVALID: {
    fr: 'Saisissez une adresse complète, par exemple nom@exemple.fr.',
    en: 'Enter a full address, for example name@example.com.',
  },
  DEMO_ADDRESS: {
    fr: 'En démonstration, utilisez une adresse qui se termine par .invalid.',
    en: 'In a demonstration, use an address ending in .invalid.',
  },
  HAS_WIDER_ACCESS: {
    fr: 'Cette personne a déjà accès à tout l’espace de l’équipe. Pour la limiter au dossier, retirez-la de l’équipe, puis invitez-la à nouveau.',
    en: 'This person already has the team’s whole workspace. To limit them to the application, remove them from the team, then invite them again.',
  },
  ALREADY_HELD: {
    fr: 'Cette personne fait déjà partie de l’équipe. Si vous l’avez retirée aujourd’hui, vous pourrez l’inviter à nouveau demain.',
    en: 'This person is already in the team. If you removed them today, you can invite them again tomorrow.',
  },
};

export const councilRequestWords = {
  title: { fr: 'Proposer la candidature à une assemblée', en: 'Send the application to a council' },
  lead: {
    fr: 'Le secrétariat de l’assemblée pourra inscrire la candidature à un ordre du jour avant son dépôt. Pour lui donner plus que le titre, utilisez « Note pour le conseil ».',
    en: 'The council’s clerk can then put the application on an agenda before you submit it. To give the clerk more than its title, use “Note for the council”.',
  },
  becomesPublic: {
    fr: 'Ce titre sera public s’il figure à l’ordre du jour d’une séance publique.',
    en: 'The title becomes public if it is on the agenda of a public meeting.',
  },
  council: { fr: 'Assemblée', en: 'Council' },
  offered: { fr: 'Déjà proposée à :', en: 'Already sent to:' },
  none: {
    fr: 'Il n’y a aucune autre assemblée à qui la proposer.',
    en: 'There is no other council to send it to.',
  },
} as const;
