import { counted } from '#kit/base/grammar.ts';

export const editWords = {
  add: { fr: 'Créer un événement', en: 'Create an event' },
  edit: { fr: 'Modifier', en: 'Edit' },
  editTitle: { fr: 'Modifier l’événement', en: 'Edit the event' },
  duplicate: { fr: 'Dupliquer', en: 'Duplicate' },
  publicPage: { fr: 'Voir la page', en: 'View the page' },
  agenda: { fr: 'Voir l’agenda public', en: 'View the public calendar' },
  checkIn: { fr: 'Pointer les présences', en: 'Check people in' },
  thank: { fr: 'Remercier les participants', en: 'Thank the attendees' },
  stages: {
    fr: ['Publication', 'Invitations', 'Pointage', 'Remerciements'],
    en: ['Publication', 'Invitations', 'Check-in', 'Thanks'],
  },
  inDays: {
    fr: (days: number) => (days === 1 ? 'demain' : `dans ${days} jours`),
    en: (days: number) => (days === 1 ? 'tomorrow' : `in ${days} days`),
  },
  today: { fr: 'aujourd’hui', en: 'today' },
  seatsLeft: {
    fr: (count: number) => (count > 0 ? counted(count, 'fr', 'place libre', 'places libres') : 'complet'),
    en: (count: number) => (count > 0 ? `${counted(count, 'en', 'seat')} left` : 'full'),
  },
  unanswered: {
    fr: (count: number) => `dont ${count} sans réponse`,
    en: (count: number) => `${count} without an answer`,
  },
  notCounted: { fr: 'non pointés', en: 'not recorded' },
  empty: { fr: 'Aucun événement', en: 'No events' },
  addFirst: { fr: 'Préparer le premier événement', en: 'Prepare the first event' },
  emptyHint: {
    fr: 'Créez un événement pour l’annoncer dans l’agenda public et recevoir les inscriptions.',
    en: 'Create an event to list it in the public calendar and take registrations.',
  },
  savedAsDraft: {
    fr: 'L’événement reste un brouillon jusqu’à sa publication.',
    en: 'The event stays a draft until you publish it.',
  },
  hourZone: {
    fr: (zone: string) => `En ${zone}, sauf si vous choisissez un autre fuseau plus bas.`,
    en: (zone: string) => `In ${zone}, unless you choose another time zone below.`,
  },
  moreOptions: {
    fr: 'Fin, fuseau horaire, tarif, places et rappel',
    en: 'End, time zone, price, places and reminder',
  },
  willBeTold: {
    fr: 'Les inscrits sont prévenus par courriel d’un changement de date ou de lieu.',
    en: 'Registered attendees are notified by e-mail if the date or place changes.',
  },
  steps: {
    fr: { publish: 'Publier', cancel: 'Annuler l’événement', delete: 'Supprimer l’événement' },
    en: { publish: 'Publish', cancel: 'Cancel the event', delete: 'Delete the event' },
  },
  leads: {
    fr: {
      publish:
        'L’événement apparaîtra dans l’agenda public. S’il était annulé, les inscrits sont prévenus qu’il est maintenu.',
      cancel:
        'L’événement reste dans l’agenda, marqué comme annulé. Les inscrits et la liste d’attente sont prévenus par courriel.',
      delete: 'L’événement sera supprimé définitivement.',
    },
    en: {
      publish:
        'The event will appear in the public calendar. If it was cancelled, people registered are told that it is going ahead.',
      cancel:
        'The event stays in the calendar, marked as cancelled. People registered or waiting are told by e-mail.',
      delete: 'The event will be permanently deleted.',
    },
  },
  noteToGuests: {
    fr: 'Les invités que vous prévenez le reçoivent aussi.',
    en: 'Guests whom you tell get it too.',
  },
  note: { fr: 'Message aux inscrits', en: 'Message to attendees' },
} as const;

export const editRefusals = {
  REGISTERS_ELSEWHERE: {
    fr: 'Effacez ce lien pour ouvrir les inscriptions sur ce site.',
    en: 'Clear this link to open registration on this site.',
  },
  END_BEFORE_START: { fr: 'La fin doit être après le début.', en: 'The end must be after the start.' },
  LINK_INVALID: {
    fr: 'Saisissez une adresse qui commence par https://.',
    en: 'Enter an address that starts with https://.',
  },
  STATE_CHANGED: {
    fr: 'Cette action n’est pas possible : l’état de l’événement a changé, ou il a des inscrits.',
    en: 'This cannot be done: the event’s status has changed, or it has registrations.',
  },
} as const;
