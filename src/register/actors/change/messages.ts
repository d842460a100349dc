import { counted } from '#kit/base/grammar.ts';

export const changeWords = {
  part: { fr: 'Origine de l’écart', en: 'Source of the change' },
  companies: { fr: 'Entreprises', en: 'Companies' },
  company: { fr: 'Entreprise', en: 'Company' },
  change: { fr: 'Écart', en: 'Change' },
  total: { fr: 'Écart total', en: 'Total change' },
  before: { fr: 'Au départ', en: 'Baseline' },
  after: { fr: 'Dernier chiffre', en: 'Latest figure' },
  unknown: { fr: 'non connu', en: 'not known' },
  gone: { fr: 'Entreprise sortie de l’annuaire', en: 'A company that is no longer listed' },
  notMeasured: { fr: 'non mesuré depuis', en: 'not measured since' },
  notMeasuredSince: {
    fr: (year: number) => `non mesuré depuis ${year}`,
    en: (year: number) => `not measured since ${year}`,
  },
  growth: {
    fr: (rate: string, count: number) =>
      `${rate} pour ${counted(count, 'fr', 'entreprise')} dont l’effectif exact a été mesuré aux deux dates.`,
    en: (rate: string, count: number) =>
      `${rate} for ${counted(count, 'en', 'company', 'companies')} whose exact headcount was measured at both dates.`,
  },
  brackets: {
    fr: 'Une tranche compte pour son minimum et ne donne pas de taux de croissance : son écart est une nouvelle mesure.',
    en: 'A bracket counts at its lower end and gives no growth rate: its change counts as a new measurement.',
  },
  withheld: {
    fr: (count: number) =>
      `La valeur de départ ne compte plus ${counted(count, 'fr', 'entreprise')} dont le chiffre n’est plus publié.`,
    en: (count: number) =>
      `The baseline leaves out ${counted(count, 'en', 'company', 'companies')} whose figure is no longer published.`,
  },
  sinceSelection: { fr: 'Emplois depuis la sélection', en: 'Jobs since the selection' },
  sinceAward: { fr: 'Emplois des lauréats depuis l’attribution', en: 'Winners’ jobs since their award' },
  byOrigin: { fr: 'Écart d’emplois, par origine', en: 'Change in jobs, by source' },
  byCompany: { fr: 'Détail par entreprise', en: 'Company by company' },
  source: {
    fr: 'La page de chaque entreprise donne la source de ses chiffres. Ils disent ce qui a changé, pas pourquoi.',
    en: 'Each company’s page gives the source of its figures. They show what changed, not why.',
  },
} as const;
