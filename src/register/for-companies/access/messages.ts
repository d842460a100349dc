import { contactWords } from '#register/community/contacts/messages.ts';

export const invitationWords = {
  title: contactWords.inviteToPage,
  lead: {
    fr: 'Chaque personne invitée voit aussitôt les cotisations, les enquêtes, les contacts et l’historique de son organisation. Elle ne voit ni vos notes ni vos colonnes privées.',
    en: 'Each person you invite can see their organisation’s dues, surveys, contacts and history at once. They do not see your notes or your private columns.',
  },
  mainContacts: { fr: 'Contacts principaux', en: 'Main contacts' },
  otherContacts: { fr: 'Autres contacts', en: 'Other contacts' },
  whom: { fr: 'Qui inviter ?', en: 'Who is invited?' },
  whomHint: {
    fr: 'Dans chaque organisation sans responsable, la première personne invitée le devient : elle pourra ajouter ses collègues.',
    en: 'Where an organisation has no manager yet, the first person invited becomes one, and can add colleagues.',
  },
  main: {
    fr: (count: number) => `Le contact principal, ou à défaut le premier contact (${count})`,
    en: (count: number) => `The main contact, or else the first contact (${count})`,
  },
  all: {
    fr: (count: number) => `Tous les contacts qui ont une adresse (${count})`,
    en: (count: number) => `Every contact that has an address (${count})`,
  },
  again: {
    fr: 'Renvoyer l’invitation à ceux qui ont déjà accès',
    en: 'Send it again to those who already have access',
  },
  note: { fr: 'Votre message', en: 'Your message' },
  noteHint: { fr: 'Il est ajouté à l’invitation.', en: 'It is added to the invitation.' },
  giveAccess: { fr: 'Ouvrir leur accès', en: 'Give them access' },
  noMail: { fr: 'Ces personnes ne recevront rien.', en: 'These people will receive nothing.' },
  useSurvey: {
    fr: 'Obtenir plutôt leurs liens d’enquête, à envoyer depuis votre messagerie',
    en: 'Get their survey links instead, to send from your own mailbox',
  },
  hostLink: {
    fr: 'Pour se connecter, chacune aura besoin d’un lien créé par la personne qui gère le serveur :',
    en: 'To sign in, each will need a link from whoever runs the server:',
  },
  send: { fr: 'Envoyer les invitations', en: 'Send the invitations' },
  addContacts: { fr: 'Ajoutez-leur d’abord un contact :', en: 'First add a contact for each:' },
  unreachable: {
    fr: 'Les organisations sans contact, ou dont les contacts se sont désabonnés, ne sont pas invitées.',
    en: 'Organisations without a contact, or whose contacts have unsubscribed, are not invited.',
  },
} as const;

export const managedWords = {
  question: {
    fr: 'Pour les organisations qui ont déjà un responsable',
    en: 'For organisations that already have a manager',
  },
  skip: { fr: 'Ne donner aucun nouvel accès', en: 'Give no new access' },
  include: {
    fr: 'Donner l’accès, et prévenir leurs responsables',
    en: 'Give access, and tell their managers',
  },
  mark: { fr: 'a déjà un responsable', en: 'already has a manager' },
} as const;

export const invitationRefusals = {
  NOBODY: {
    fr: 'Ces personnes ont déjà accès. Cochez la case pour leur renvoyer l’invitation, ou incluez les organisations qui ont un responsable.',
    en: 'These people already have access. Tick the box to send them the invitation again, or include the organisations that have a manager.',
  },
  TOO_MANY: {
    fr: 'Invitez 2 000 personnes au plus à la fois.',
    en: 'Invite at most 2,000 people at a time.',
  },
} as const;

export const proposalWords = {
  request: { fr: 'Accès à son espace', en: 'Access to its pages' },
  link: { fr: 'Compte de candidat à rattacher', en: 'Applicant account to link' },
  requestEffect: {
    fr: 'Si vous acceptez, cette personne voit aussitôt les cotisations, les enquêtes, les contacts et l’historique de l’organisation.',
    en: 'If you accept, this person can see the organisation’s dues, surveys, contacts and history at once.',
  },
  linkEffect: {
    fr: 'Quelqu’un a créé un compte de candidat avec le SIRET de cette organisation. Le rattacher n’ouvre ses dossiers à personne d’autre.',
    en: 'Somebody created an applicant account with this organisation’s SIRET. Linking it opens its applications to nobody else.',
  },
  check: {
    fr: 'Une adresse ou un SIRET saisi ne prouve rien : vérifiez que cette personne représente bien l’organisation.',
    en: 'An address or a typed SIRET proves nothing: check that this person does represent the organisation.',
  },
  invites: {
    fr: 'Inviter aussi ces personnes dans l’espace de l’organisation',
    en: 'Also invite these people to the organisation’s pages',
  },
  typedName: { fr: 'Nom saisi', en: 'Name given' },
  people: { fr: 'Personnes', en: 'People' },
  website: { fr: 'Site web de l’organisation', en: 'The organisation’s website' },
  origin: { fr: 'Origine', en: 'Came from' },
  claim: { fr: 'Un lien de correction', en: 'A correction link' },
  survey: { fr: 'Un lien d’enquête', en: 'A survey link' },
  sign_up: { fr: 'Une inscription à un appel', en: 'A sign-up for a call' },
} as const;

export const proposalRefusals = {
  HAS_MANAGER: {
    fr: 'Cette organisation a déjà un responsable. Laissez-le répondre, ou choisissez de donner l’accès.',
    en: 'This organisation already has a manager. Let them answer, or choose to give access.',
  },
  NO_LONGER_WAITING: {
    fr: 'Cette demande a déjà reçu une réponse.',
    en: 'This request has already been answered.',
  },
} as const;
