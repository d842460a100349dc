import { signUpRefusals } from '#intake/parts.tsx';
import { fundingRefusals } from '../core/refusals.messages.ts';

export const applicantWords = {
  knownTitle: {
    fr: 'Votre organisation a déjà un compte ?',
    en: 'Does your organisation already have an account?',
  },
  knownText: {
    fr: 'Un SIRET ne donne pas accès aux dossiers existants. Demandez à un collègue de vous inviter. Si ce collègue a quitté l’organisation, adressez-vous à l’organisateur de l’appel, qui peut vous ajouter à l’équipe.',
    en: 'Entering a SIRET does not give you access to existing applications. Ask a colleague to invite you. If they have left, ask the call’s organiser, who can add you to the organisation.',
  },
  strangerText: {
    fr: 'Si un tiers a utilisé votre SIRET, créez tout de même votre compte : ce tiers ne verra pas vos dossiers. Prévenez l’organisateur de l’appel, qui vérifiera qui représente l’entreprise.',
    en: 'If someone else has used your SIRET, create your account anyway: they will not see your applications. Tell the call’s organiser, who will check who represents the company.',
  },
  team: { fr: 'Votre équipe', en: 'Your team' },
  teamLead: {
    fr: 'Ces personnes voient et modifient toutes les demandes de financement de votre organisation.',
    en: 'These people can see and edit all your organisation’s funding applications.',
  },
  companyTeam: { fr: 'Retirer une personne ou passer la main', en: 'Remove somebody or hand over' },
  members: { fr: 'Membres et invitations', en: 'Members and invitations' },
  pending: { fr: 'Invitation en attente', en: 'Invitation pending' },
  undelivered: { fr: 'Invitation non distribuée', en: 'Invitation not delivered' },
  action: { fr: 'Action', en: 'Action' },
  remove: { fr: 'Retirer', en: 'Remove' },
  removed: {
    fr: 'Cette personne est retirée de l’équipe.',
    en: 'This person has been removed from the team.',
  },
  inviteColleague: { fr: 'Inviter un collègue', en: 'Invite a colleague' },
  sendInvitation: { fr: 'Envoyer l’invitation', en: 'Send the invitation' },
  colleagueInvited: {
    fr: 'L’invitation est envoyée. Votre collègue a 7 jours pour l’accepter.',
    en: 'The invitation has been sent. Your colleague has 7 days to accept it.',
  },
  colleagueAwaits: {
    fr: 'Ce site n’envoie pas de courriel. Demandez à l’organisateur de l’appel de valider l’invitation dans les 7 jours.',
    en: 'This site does not send e-mail. Ask the call’s organiser to approve the invitation within 7 days.',
  },
  existing: { fr: 'Organisation déjà connue', en: 'Existing organisation' },
  existingHint: {
    fr: 'Pour ajouter un successeur ou un collègue. Cette personne verra tous les dossiers de l’organisation. L’équipe sera prévenue.',
    en: 'Use this to add a successor or a colleague. They will see all the organisation’s applications, and its team will be notified.',
  },
  noExisting: { fr: 'Aucune', en: 'None' },
  namesake: { fr: 'Une autre organisation du même nom', en: 'A different organisation with the same name' },
  newNameHint: {
    fr: 'Si l’organisation est nouvelle, saisissez son nom.',
    en: 'If the organisation is new, enter its name.',
  },
} as const;

export const applicantMails = {
  invitation: {
    fr: 'L’organisation « {text} » vous invite à travailler sur ses demandes de financement. Pour accepter, ouvrez ce lien dans les 7 jours.',
    en: '“{text}” invites you to work on its funding applications. To accept, open this link within 7 days.',
  },
  added: {
    fr: 'Le gestionnaire a ajouté {text} à votre équipe. En cas d’erreur, retirez cette personne.',
    en: 'The manager has added {text} to your team. If this is a mistake, remove this person.',
  },
} as const;

export const applicantRefusals = {
  ...signUpRefusals,
  ...fundingRefusals,
  NOT_MEMBER: {
    fr: 'Cette personne ne fait plus partie de l’équipe.',
    en: 'This person is no longer in the team.',
  },
  LAST_MEMBER: {
    fr: 'Invitez d’abord un successeur : il faut au moins une personne dans l’équipe.',
    en: 'Invite a successor first: the team needs at least one person.',
  },
  NAME_KNOWN: {
    fr: 'Une organisation porte déjà ce nom. Choisissez-la dans la liste, ou choisissez « Une autre organisation du même nom ».',
    en: 'An organisation already has this name. Choose it from the list, or choose “A different organisation with the same name”.',
  },
} as const;
