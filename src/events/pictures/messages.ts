export const pictureWords = {
  title: { fr: 'Image de l’événement', en: 'Event picture' },
  lead: {
    fr: 'Elle apparaît dans l’agenda, sur la page de l’événement et quand son lien est partagé.',
    en: 'It appears in the calendar, on the event’s page and when its link is shared.',
  },
  file: { fr: 'Image', en: 'Picture' },
  otherFile: { fr: 'Remplacer par une autre image', en: 'Replace with another picture' },
  remove: { fr: 'Retirer l’image', en: 'Remove the picture' },
} as const;
