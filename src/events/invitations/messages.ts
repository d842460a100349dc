import { counted } from '#kit/base/grammar.ts';

export const inviteeWords = {
  title: { fr: 'Invités', en: 'Invited' },
  registrations: { fr: 'Inscriptions', en: 'Registrations' },
  invite: { fr: 'Inviter', en: 'Invite' },
  count: {
    fr: (count: number) => counted(count, 'fr', 'personne invitée', 'personnes invitées'),
    en: (count: number) => `${counted(count, 'en', 'person', 'people')} invited`,
  },
  answer: { fr: 'Réponse', en: 'Answer' },
  answers: {
    fr: {
      registered: 'Inscription confirmée',
      waiting: 'Liste d’attente',
      cancelled: 'Inscription annulée',
      none: 'Sans réponse',
      failed: 'Courriel non distribué',
    },
    en: {
      registered: 'Registered',
      waiting: 'Waiting list',
      cancelled: 'Cancelled',
      none: 'No answer',
      failed: 'E-mail not delivered',
    },
  },
  invitedOn: { fr: 'Date d’invitation', en: 'Invited on' },
  empty: { fr: 'Aucune invitation', en: 'No invitations' },
  emptyHint: {
    fr: 'Une fois l’événement publié, invitez vos contacts. Chacun reçoit un lien pour s’inscrire sans ressaisir ses coordonnées.',
    en: 'Once the event is published, invite your contacts. Each gets a link to register without typing their details again.',
  },
  inviteAll: { fr: 'Inviter toutes les organisations', en: 'Invite all organisations' },
  inviteMembers: { fr: 'Inviter les adhérents', en: 'Invite the members' },
  chooseInTable: { fr: 'Choisir dans le tableau', en: 'Choose in the table' },
} as const;

export const eventFieldNames = {
  title: { fr: 'Événement', en: 'Event' },
  date: { fr: 'Date événement', en: 'Event date' },
  place: { fr: 'Lieu événement', en: 'Event place' },
} as const;

/** The parts of the ready message. */
export const readyMessage = {
  subject: { fr: 'Invitation : {evenement}', en: 'Invitation: {event}' },
  opening: {
    fr: 'Bonjour {prenom},\n\nNous avons le plaisir de vous inviter à notre prochain événement.\n\n{evenement}\n{date_evenement}',
    en: 'Hello {first_name},\n\nWe are pleased to invite you to our next event.\n\n{event}\n{event_date}',
  },
  place: { fr: '{lieu_evenement}', en: '{event_place}' },
  register: {
    fr: 'Pour vous inscrire, ouvrez ce lien personnel. Vos coordonnées y sont déjà.\n{lien_inscription}',
    en: 'To register, open this personal link. Your details are already filled in.\n{registration_link}',
  },
  details: {
    fr: 'Aucune inscription n’est nécessaire. Tous les détails sont ici :\n{lien_inscription}',
    en: 'There is no need to register. All the details are here:\n{registration_link}',
  },
  closing: { fr: 'À bientôt,', en: 'We hope to see you there.' },
} as const;

/** To a guest who has not answered: each mail's subject, before the event's title, and its first sentence. */
export const guestMailWords = {
  invited: {
    fr: ['Invitation', 'Nous avons le plaisir de vous inviter à cet événement.'],
    en: ['Invitation', 'We are pleased to invite you to this event.'],
  },
  moved: {
    fr: [
      'Changement de date ou de lieu',
      'La date ou le lieu de cet événement a changé depuis notre invitation.',
    ],
    en: ['Change of date or place', 'The date or place of this event has changed since we invited you.'],
  },
  cancelled: {
    fr: ['Événement annulé', 'L’événement pour lequel vous avez reçu une invitation est annulé.'],
    en: ['Event cancelled', 'The event that we invited you to is cancelled.'],
  },
  restored: {
    fr: ['Événement maintenu', 'Cet événement aura finalement lieu. Votre invitation reste valable.'],
    en: ['Event going ahead', 'This event will take place after all. Your invitation still stands.'],
  },
} as const;

export const guestLinkSentence = {
  fr: 'Pour voir votre invitation, ouvrez ce lien personnel :',
  en: 'To view your invitation, open this personal link:',
} as const;

export const guestWords = {
  tell: {
    fr: (count: number) => `Prévenir les invités sans réponse (${count})`,
    en: (count: number) => `Tell guests who have not answered (${count})`,
  },
  replaced: {
    fr: (count: number) =>
      `Invitations pas encore parties : ${count}. Si la date ou le lieu change, une invitation standard à jour les remplace.`,
    en: (count: number) =>
      `Invitations not sent yet: ${count}. If the date or place changes, an up-to-date standard invitation replaces them.`,
  },
  dropped: {
    fr: (count: number) => `Invitations pas encore parties : ${count}. Elles ne seront pas envoyées.`,
    en: (count: number) => `Invitations not sent yet: ${count}. They will not be sent.`,
  },
} as const;
