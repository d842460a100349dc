export const participationWords = {
  attended: { fr: 'Présence à un événement', en: 'Attended an event' },
  registered: { fr: 'Inscription à un événement', en: 'Registered for an event' },
  waiting: { fr: 'Liste d’attente d’un événement', en: 'On an event’s waiting list' },
  cancelled: { fr: 'événement annulé', en: 'event cancelled' },
} as const;
