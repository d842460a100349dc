export const resolutionWords = {
  resolution: { fr: 'Délibération', en: 'Resolution' },
  numbered: {
    fr: (number: string) => `Délibération n°\u00a0${number}`,
    en: (number: string) => `Resolution no. ${number}`,
  },
  presumed: { fr: '(déduite du nom de l’assemblée)', en: '(inferred from the council’s name)' },
  voted: { fr: 'Voté', en: 'Voted' },
} as const;
