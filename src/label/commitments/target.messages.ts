export const targetWords = {
  title: { fr: 'Cible chiffrée', en: 'Target figure' },
  indicator: { fr: 'Indicateur', en: 'Indicator' },
  none: { fr: 'Aucune cible', en: 'No target' },
  inDirectory: { fr: 'dans tout l’annuaire', en: 'in the whole directory' },
  value: { fr: 'Valeur à atteindre', en: 'Value to reach' },
  valueHint: {
    fr: 'Le total visé, et non la hausse : 1 200 pour passer de 1 000 à 1 200 emplois.',
    en: 'The total, not the increase: 1200 to go from 1,000 to 1,200 jobs.',
  },
} as const;
