export const resultWords = {
  rankedBy: { fr: 'Classement par', en: 'Ranked by' },
  placesTaken: {
    fr: (taken: string, places: string) => `Limite de sélection · places attribuées : ${taken} sur ${places}`,
    en: (taken: string, places: string) => `Cut-off · places filled: ${taken} of ${places}`,
  },
  cutOff: { fr: 'Limite de sélection', en: 'Cut-off' },
  nobody: { fr: 'Cette catégorie ne retient aucune entreprise', en: 'This category selects no company' },
  belowThreshold: { fr: 'Un seuil n’est pas atteint', en: 'One threshold is not met' },
  selectedElsewhere: { fr: 'Retenue autrement', en: 'Selected another way' },
  handDecisions: { fr: 'Décisions de l’équipe', en: 'The team’s decisions' },
  undecided: { fr: 'Entreprises en suspens', en: 'Pending companies' },
  undecidedNote: {
    fr: 'Les règles ne permettent pas encore de les retenir ou de les écarter. Celles à qui il manque le moins de données sont en premier.',
    en: 'The rules cannot yet select them or rule them out. Those that lack the least data come first.',
  },
  missing: { fr: 'Ce qui manque pour décider', en: 'What is needed to decide' },
  teamOnlyFigure: {
    fr: 'Chiffre confidentiel, visible de votre équipe seulement',
    en: 'Confidential figure, visible only to your team',
  },
} as const;
