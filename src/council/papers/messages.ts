export const papersWords = {
  received: {
    fr: (sender: string, day: string) =>
      `Note explicative et projet de délibération envoyés par ${sender} le ${day}.`,
    en: (sender: string, day: string) => `Explanatory note and draft resolution sent by ${sender} on ${day}.`,
  },
  readNote: { fr: 'Lire la note', en: 'Read the note' },
  readText: { fr: 'Lire le projet de délibération', en: 'Read the draft resolution' },
  withSlides: {
    fr: 'Des diapositives les accompagnent. Vous pourrez les relire avant de convoquer.',
    en: 'Slides come with them. You can read them before you send the notice.',
  },
  add: { fr: 'Inscrire à l’ordre du jour', en: 'Add to the agenda' },
  addHint: {
    fr: 'Vous pourrez ensuite modifier les deux textes.',
    en: 'You can edit both texts afterwards.',
  },
  replace: { fr: 'Utiliser ces textes', en: 'Use these texts' },
  replaceHint: {
    fr: (rank: number) =>
      `Ils remplaceront la note et le texte du point ${rank}, y compris vos modifications.`,
    en: (rank: number) => `They will replace the note and the text of item ${rank}, including your changes.`,
  },
} as const;

export const papersRefusals = {
  PAPERS_CHANGED: {
    fr: 'L’équipe vient d’envoyer une nouvelle version. Relisez-la avant de l’utiliser.',
    en: 'The team has just sent a new version. Read it before you use it.',
  },
} as const;
