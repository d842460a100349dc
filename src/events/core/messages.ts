import { counted } from '#kit/base/grammar.ts';

export const eventWords = {
  events: { fr: 'Événements', en: 'Events' },
  event: { fr: 'Événement', en: 'Event' },
  count: {
    fr: (count: number) => counted(count, 'fr', 'événement'),
    en: (count: number) => counted(count, 'en', 'event'),
  },
  date: { fr: 'Date', en: 'Date' },
  place: { fr: 'Lieu', en: 'Place' },
  link: { fr: 'Lien de connexion', en: 'Joining link' },
  state: { fr: 'État', en: 'Status' },
  states: {
    fr: { draft: 'Brouillon', published: 'Publié', cancelled: 'Annulé' },
    en: { draft: 'Draft', published: 'Published', cancelled: 'Cancelled' },
  },
  registered: { fr: 'Inscrits', en: 'Registered' },
  waiting: { fr: 'En attente', en: 'Waiting' },
  attended: { fr: 'Présents', en: 'Attended' },
  save: { fr: 'Enregistrer', en: 'Save' },
  saved: { fr: 'Modification enregistrée.', en: 'Change saved.' },
  noReminder: {
    fr: 'Le rappel demande un serveur de courriel.',
    en: 'The reminder needs a mail server.',
  },
} as const;
