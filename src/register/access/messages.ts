import { contactWords } from '../contacts/messages.ts';

export const invitationWords = {
  title: contactWords.inviteToPage,
  lead: {
    fr: 'Chaque personne invitée voit aussitôt les cotisations, les enquêtes, les contacts et l’historique de son organisation. Elle ne voit ni vos notes ni vos colonnes privées.',
    en: 'Each person you invite can see their organisation’s dues, surveys, contacts and history at once. They do not see your notes or your private columns.',
  },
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
  send: { fr: 'Envoyer les invitations', en: 'Send the invitations' },
  unreachable: {
    fr: 'Les organisations sans contact, ou dont les contacts se sont désabonnés, ne sont pas invitées.',
    en: 'Organisations without a contact, or whose contacts have unsubscribed, are not invited.',
  },
} as const;

export const invitationRefusals = {
  NOBODY: {
    fr: 'Ces personnes ont déjà accès. Cochez la case pour leur renvoyer l’invitation.',
    en: 'These people already have access. Tick the box to send them the invitation again.',
  },
  TOO_MANY: {
    fr: 'Invitez 2 000 personnes au plus à la fois.',
    en: 'Invite at most 2,000 people at a time.',
  },
} as const;
