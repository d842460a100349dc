export const targetWords = {
  title: { fr: 'Cible chiffrée', en: 'Target figure' },
  indicator: { fr: 'Indicateur', en: 'Indicator' },
  none: { fr: 'Aucune cible', en: 'No target' },
  inDirectory: { fr: 'd’après l’annuaire', en: 'from the directory' },
  alreadyMet: {
    fr: (name: string, target: string, present: string) =>
      `${name} : la cible de ${target} ne dépasse pas le chiffre actuel, ${present}. Si vous visiez une hausse, corrigez l’engagement en indiquant le total à atteindre.`,
    en: (name: string, target: string, present: string) =>
      `${name}: the target of ${target} is no higher than the present figure, ${present}. If you meant an increase, correct the commitment and give the total to reach.`,
  },
  value: { fr: 'Valeur à atteindre', en: 'Value to reach' },
  valueHint: {
    fr: 'Le total visé, et non la hausse : 1 200 pour passer de 1 000 à 1 200 emplois.',
    en: 'The total, not the increase: 1200 to go from 1,000 to 1,200 jobs.',
  },
} as const;
