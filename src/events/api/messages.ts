export const resourceWords = {
  title: { fr: 'Événements', en: 'Events' },
  description: {
    fr: 'L’agenda. L’équipe du territoire voit aussi les brouillons, le nombre d’inscrits et le lien des événements en ligne. Un nouvel événement est un brouillon, sauf avec "state": "published".',
    en: 'The calendar. The territory’s team also sees drafts, the number of registrations and the links of online events. A new event is a draft, unless it has "state": "published".',
  },
  removal: {
    fr: 'Supprime un événement sans inscrits. Sinon, annulez-le avec "state": "cancelled".',
    en: 'Deletes an event that has no registrations. If it has any, cancel it with "state": "cancelled" instead.',
  },
  state: { fr: 'État', en: 'Status' },
  from: { fr: 'Commence ce jour-là ou après', en: 'Starts on or after this day' },
  until: { fr: 'Commence ce jour-là ou avant', en: 'Starts on or before this day' },
} as const;

export const stateRefusals = {
  STATE_CHANGED: {
    fr: 'Vous pouvez publier un brouillon, annuler un événement publié ou republier un événement annulé.',
    en: 'You can publish a draft, cancel a published event or republish a cancelled event.',
  },
} as const;

export const removalRefusals = {
  STATE_CHANGED: {
    fr: 'Cet événement a des inscrits. Annulez-le avec "state": "cancelled".',
    en: 'This event has registrations. Cancel it with "state": "cancelled".',
  },
} as const;

export const registrationResourceWords = {
  title: { fr: 'Inscriptions', en: 'Registrations' },
  description: {
    fr: 'Les inscriptions aux événements, pour l’équipe du territoire. Une adresse a une seule inscription en cours par événement.',
    en: 'Registrations for events, for the territory’s team. An address has one active registration for each event.',
  },
  removal: {
    fr: 'Retire la personne de la liste, sans la prévenir. Sa place revient à la liste d’attente.',
    en: 'Removes the person from the list, without telling them. Their place goes to the waiting list.',
  },
  event: { fr: 'Identifiant de l’événement', en: 'The event’s id' },
  state: resourceWords.state,
} as const;

export const unknownEvent = {
  UNKNOWN_EVENT: {
    fr: 'Aucun événement de ce territoire n’a cet identifiant.',
    en: 'No event of this territory has this id.',
  },
} as const;
