import { counted } from '#kit/base/grammar.ts';

export const fundingWords = {
  title: {
    fr: (year: number) => `Levées de fonds de ${year}`,
    en: (year: number) => `Funding rounds in ${year}`,
  },
  largest: { fr: 'Les plus grandes levées', en: 'Largest rounds' },
  byStage: { fr: 'Fonds levés par stade', en: 'Funds raised by stage' },
  companiesByStage: { fr: 'Par stade', en: 'By stage' },
  company: { fr: 'Entreprise', en: 'Company' },
  amount: { fr: 'Montant', en: 'Amount' },
  stage: { fr: 'Stade', en: 'Stage' },
  date: { fr: 'Date', en: 'Date' },
  source: { fr: 'Source', en: 'Source' },
  online: { fr: 'Ces chiffres en ligne', en: 'These figures online' },
  file: { fr: 'levees', en: 'rounds' },
  pdf: {
    fr: (year: number) => `Les levées du territoire en ${year}, avec leurs graphiques (PDF)`,
    en: (year: number) => `The territory’s rounds in ${year}, with their charts (PDF)`,
  },
  csv: { fr: 'Leur liste (CSV)', en: 'Their list (CSV)' },
  total: {
    fr: (amount: string, count: number) => `${amount} levés par ${counted(count, 'fr', 'entreprise')}`,
    en: (amount: string, count: number) =>
      `${amount} raised by ${counted(count, 'en', 'company', 'companies')}`,
  },
  oneCompany: {
    fr: (name: string, amount: string) => `${name} fait plus du tiers du total, avec ${amount}.`,
    en: (name: string, amount: string) => `${name} makes over a third of the total, with ${amount}.`,
  },
  byQuarter: { fr: 'Fonds levés par trimestre', en: 'Funds raised by quarter' },
  quarter: { fr: (rank: number) => `T${rank}`, en: (rank: number) => `Q${rank}` },
  noneKnown: { fr: 'aucune connue', en: 'none known' },
  inNoQuarter: {
    fr: (amount: string) => `Hors ${amount} dont seule l’année est connue.`,
    en: (amount: string) => `Leaving out ${amount} known only by the year.`,
  },
  restOfYear: { fr: 'Reste du total de l’année', en: 'Rest of the year’s total' },
  allRounds: { fr: 'Toutes les levées', en: 'All the rounds' },
  firstRounds: {
    fr: (count: number) => `Les ${count} plus grandes levées`,
    en: (count: number) => `The ${count} largest rounds`,
  },
  definition: {
    fr: 'Levées publiques de l’année dont le montant est connu en euros.',
    en: 'The year’s public rounds whose amount is known in euros.',
  },
  origin: {
    fr: (perimeter: string, sources: string) => `Périmètre\u00a0: ${perimeter}. Source\u00a0: ${sources}.`,
    en: (perimeter: string, sources: string) => `Area: ${perimeter}. Source: ${sources}.`,
  },
  readOn: {
    fr: (day: string) => `Chiffres publics au ${day}`,
    en: (day: string) => `Public figures as of ${day}`,
  },
  details: {
    fr: 'Total, définition et sources des levées',
    en: 'Total, definition and sources of the rounds',
  },
} as const;
