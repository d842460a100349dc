import { counted } from '#kit/base/grammar.ts';
import type { Said } from '#kit/base/i18n.ts';
import { listWords } from '#kit/lists/messages.ts';
import { registrationFields } from './fields.rules.ts';

export const registrationWords = {
  count: {
    fr: (count: number) => counted(count, 'fr', 'inscription'),
    en: (count: number) => counted(count, 'en', 'registration'),
  },
  name: registrationFields.name.label,
  email: registrationFields.email.label,
  organisation: registrationFields.organisation.label,
  erased: { fr: 'Nom effacé', en: 'Name erased' },
  state: registrationFields.state.label,
  states: {
    fr: { registered: 'Confirmée', waiting: 'Liste d’attente', cancelled: 'Annulée' },
    en: { registered: 'Confirmed', waiting: 'Waiting list', cancelled: 'Cancelled' },
  },
  stateHint: {
    fr: 'Vous pouvez confirmer une inscription même si l’événement est complet. La personne est prévenue par courriel.',
    en: 'You can confirm a registration even if the event is full. The person is told by e-mail.',
  },
  registeredOn: { fr: 'Date d’inscription', en: 'Registered on' },
  attendance: { fr: 'Présence', en: 'Attendance' },
  present: registrationFields.attended.label,
  notTicked: { fr: 'Présence non pointée', en: 'Not checked in' },
  add: { fr: 'Ajouter une inscription', en: 'Add a registration' },
  edit: { fr: 'Modifier l’inscription', en: 'Edit the registration' },
  import: { fr: 'Importer des participants', en: 'Import attendees' },
  markPresent: { fr: 'Marquer comme présents', en: 'Mark as present' },
  remove: { fr: 'Retirer', en: 'Remove' },
  leads: {
    fr: {
      markPresent: 'Ces personnes seront comptées parmi les présents.',
      remove:
        'Ces personnes seront retirées de la liste. Avant l’événement, celles qui ont reçu un courriel d’inscription en sont prévenues. Leurs places seront attribuées aux personnes en liste d’attente.',
    },
    en: {
      markPresent: 'These people will be counted as present.',
      remove:
        'These people will be removed from the list. Before the event, those who were emailed about their registration are told. Their places will go to people on the waiting list.',
    },
  },
  empty: { fr: 'Aucune inscription', en: 'No registrations' },
  emptyHint: {
    fr: 'Les personnes qui s’inscrivent sur la page publique apparaissent ici. Vous pouvez aussi en ajouter ou en importer.',
    en: 'People who register on the public page appear here. You can also add or import them.',
  },
  changed: {
    fr: (count: number) => `${counted(count, 'fr', 'inscription enregistrée', 'inscriptions enregistrées')}.`,
    en: (count: number) => `${counted(count, 'en', 'registration')} saved.`,
  },
  removed: {
    fr: (count: number) => `${counted(count, 'fr', 'inscription retirée', 'inscriptions retirées')}.`,
    en: (count: number) => `${counted(count, 'en', 'registration')} removed.`,
  },
  noChange: { fr: 'Aucune inscription n’a été modifiée.', en: 'No registration was changed.' },
  undo: { fr: 'Annuler', en: 'Undo' },
  undone: { fr: 'Modification annulée.', en: 'Change undone.' },
} as const;

/** Each mail's subject, before the event's title, and its first sentence. */
export const mailWords = {
  registered: {
    fr: ['Inscription confirmée', 'Votre inscription est confirmée.'],
    en: ['Registration confirmed', 'Your registration is confirmed.'],
  },
  waiting: {
    fr: [
      'Liste d’attente',
      'L’événement est complet. Vous êtes sur la liste d’attente et serez prévenu si une place se libère.',
    ],
    en: [
      'Waiting list',
      'The event is full. You are on the waiting list, and will be told if a place becomes available.',
    ],
  },
  promoted: {
    fr: ['Une place s’est libérée', 'Une place s’est libérée : votre inscription est confirmée.'],
    en: ['You have a place', 'A place has become available: your registration is confirmed.'],
  },
  cancelled: {
    fr: ['Inscription annulée', 'Votre inscription est annulée.'],
    en: ['Registration cancelled', 'Your registration is cancelled.'],
  },
  alreadyRegistered: {
    fr: [
      'Adresse déjà inscrite',
      'Cette adresse avait déjà une inscription à cet événement : personne n’a été ajouté, et rien n’a été modifié. Pour inscrire une autre personne, utilisez sa propre adresse. La première inscription reste confirmée.',
    ],
    en: [
      'Address already registered',
      'This address already had a registration for this event: nobody was added, and nothing was changed. To register somebody else, use their own address. The first registration is still confirmed.',
    ],
  },
  alreadyWaiting: {
    fr: [
      'Adresse déjà en liste d’attente',
      'Cette adresse était déjà sur la liste d’attente, et y garde son rang : personne n’a été ajouté. Pour inscrire une autre personne, utilisez sa propre adresse.',
    ],
    en: [
      'Address already on the waiting list',
      'This address was already on the waiting list, and keeps its position: nobody was added. To register somebody else, use their own address.',
    ],
  },
  membershipEnded: {
    fr: [
      'Adhésion à renouveler',
      'Cet événement est réservé aux adhérents, et votre adhésion a pris fin le 31 décembre. Votre inscription n’est pas enregistrée. Répondez à ce message pour renouveler votre adhésion, puis inscrivez-vous de nouveau.',
    ],
    en: [
      'Your membership has ended',
      'This event is for members only, and your membership ended on 31 December. You are not registered. Reply to this message to renew your membership, then register again.',
    ],
  },
  notMember: {
    fr: [
      'Inscription non enregistrée',
      'Cet événement est réservé aux adhérents, et nous ne connaissons pas cette adresse comme celle d’un adhérent. Votre inscription n’est pas enregistrée. Réessayez avec l’adresse donnée lors de l’adhésion, ou répondez à ce message pour adhérer ou signaler une erreur.',
    ],
    en: [
      'You are not registered',
      'This event is for members only, and we do not know this address as a member’s. You are not registered. Try again with the address given for the membership, or reply to this message to join or to report a mistake.',
    ],
  },
  reminder: {
    fr: [
      'Rappel',
      'Nous vous attendons à cet événement. En cas d’empêchement, merci de libérer votre place.',
    ],
    en: [
      'Reminder',
      'We look forward to seeing you at this event. If you cannot come, please cancel your place.',
    ],
  },
  eventMoved: {
    fr: ['Changement de date ou de lieu', 'La date ou le lieu de cet événement a changé.'],
    en: ['Change of date or place', 'The date or place of this event has changed.'],
  },
  eventCancelled: {
    fr: ['Événement annulé', 'Cet événement est annulé.'],
    en: ['Event cancelled', 'This event is cancelled.'],
  },
  eventRestored: {
    fr: ['Événement maintenu', 'Cet événement aura finalement lieu. Votre inscription reste valable.'],
    en: ['Event going ahead', 'This event will take place after all. Your registration still stands.'],
  },
} as const;

export const linkSentence = {
  fr: 'Pour voir ou annuler votre inscription, ouvrez ce lien personnel. Ne le transférez pas.',
  en: 'To view or cancel your registration, open this personal link. Do not forward it.',
} as const;

export const viewOnlySentence = {
  fr: 'Pour voir votre inscription, ouvrez ce lien personnel. Ne le transférez pas.',
  en: 'To view your registration, open this personal link. Do not forward it.',
} as const;

export const calendarSentence = {
  fr: 'Pour mettre votre agenda à jour, ouvrez le fichier joint.',
  en: 'To update your calendar, open the attached file.',
} as const;

/** Outlook may keep an entry that a file cancels. */
export const calendarCancelSentence = {
  fr: 'Pour mettre votre agenda à jour, ouvrez le fichier joint. Si l’événement y reste, supprimez-le vous-même.',
  en: 'To update your calendar, open the attached file. If the event is still there, delete it yourself.',
} as const;

export const ticketSentence = {
  fr: 'Vous y trouverez le QR code à présenter à l’entrée.',
  en: 'It has the QR code to show at the door.',
} as const;

export const registrationRefusals = {
  MEMBERSHIP_ENDED: {
    fr: 'Votre adhésion a pris fin le 31 décembre. Renouvelez-la dans l’espace de votre entreprise ou auprès de l’organisateur, puis inscrivez-vous.',
    en: 'Your membership ended on 31 December. Renew it on your company’s pages or with the organiser, then register.',
  },
  MEMBERS_ONLY: {
    fr: 'Cet événement est réservé aux adhérents. Saisissez l’adresse donnée lors de l’adhésion, ou contactez l’organisateur.',
    en: 'This event is for members only. Enter the address given for the membership, or contact the organiser.',
  },
  ALREADY_REGISTERED: {
    fr: 'Cette adresse est déjà inscrite à cet événement.',
    en: 'This address is already registered for this event.',
  },
  REGISTRATION_CLOSED: { fr: 'Les inscriptions sont fermées.', en: 'Registration is closed.' },
  LIST_FULL: {
    fr: 'Cet événement ne peut plus recevoir d’inscriptions. Contactez l’organisateur.',
    en: 'This event cannot take any more registrations. Contact the organiser.',
  },
  MAILBOX_BUSY: {
    fr: 'Trop de demandes ont été faites avec cette adresse. Consultez vos courriels.',
    en: 'Too many requests have been made with this e-mail address. Check your inbox.',
  },
  SELECTION_CHANGED: listWords.selectionChanged,
} as const;

export const newsSentence = {
  fr: 'Vous avez aussi demandé nos actualités. Pour les recevoir, confirmez avec ce lien :',
  en: 'You also asked for our news. To get it, confirm with this link:',
} as const;

export const removalNotice: Said = {
  fr: 'L’organisateur vous a retiré de la liste de cet événement. En cas d’erreur, répondez à ce message.',
  en: 'The organiser has taken you off the list for this event. If this is a mistake, reply to this message.',
};
