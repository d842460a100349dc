export const planLineWords = {
  inPlan: { fr: 'Dans le plan', en: 'In the plan' },
  stated: { fr: 'selon l’équipe', en: 'as stated by the team' },
  noYear: { fr: 'sans année', en: 'no year' },
  part: {
    fr: (name: string, value: string) => `${name}\u00a0: ${value}`,
    en: (name: string, value: string) => `${name}: ${value}`,
  },
  changedAmount: {
    fr: 'Un autre montant ramène la ligne du plan à « prévu ». S’il est inférieur à la somme de ses années, il reste à le répartir dans le plan.',
    en: 'Another amount takes the plan’s line back to “planned”. If it is below the sum of its years, spread it over the years again in the plan.',
  },
  unpromised: {
    fr: (funders: string) => `Ces financeurs du plan n’ont encore rien promis : ${funders}.`,
    en: (funders: string) => `These funders in the plan have not pledged anything yet: ${funders}.`,
  },
} as const;
