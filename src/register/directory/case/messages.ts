import { counted } from '#kit/base/grammar.ts';

export const caseWords = {
  company: { fr: 'entreprise', en: 'company' },
  companies: { fr: 'entreprises', en: 'companies' },
  job: { fr: 'emploi', en: 'job' },
  jobs: { fr: 'emplois', en: 'jobs' },
  raisedIn: { fr: (year: number) => `levés en ${year}`, en: (year: number) => `raised in ${year}` },
  oneCompany: {
    fr: (share: string) => `dont ${share} pour une seule entreprise`,
    en: (share: string) => `${share} of it at one company`,
  },
  lowerEnds: {
    fr: 'C’est un minimum : une tranche d’effectif compte pour son bas.',
    en: 'This is a minimum: a headcount bracket counts at its lower end.',
  },
  fundsIn: {
    fr: (year: number) => `Fonds levés en ${year}.`,
    en: (year: number) => `Funds raised in ${year}.`,
  },
  inhabitants: { fr: 'habitants', en: 'inhabitants' },
  communes: { fr: 'communes', en: 'municipalities' },
  population: {
    fr: (places: string, year: number) =>
      `Communes et population municipale selon l’INSEE, recensement de ${year}. Périmètre\u00a0: ${places}.`,
    en: (places: string, year: number) =>
      `Municipalities and population according to INSEE, ${year} census. Area: ${places}.`,
  },
  standing: { fr: 'Où en sommes-nous ?', en: 'How are we doing?' },
  showStanding: {
    fr: 'Afficher les chiffres et les vérifications de l’annuaire',
    en: 'Show the directory’s figures and checks',
  },
  allFigures: { fr: 'Tous les chiffres', en: 'All the figures' },
  within: {
    fr: (change: string, years: number) =>
      `${change} en ${counted(years, 'fr', 'an')}, selon les dates connues`,
    en: (change: string, years: number) => `${change} in ${counted(years, 'en', 'year')}, from known dates`,
  },
  sameCompanies: {
    fr: (change: string, year: number, count: number) =>
      `${change} en ${year}, sur ${counted(count, 'fr', 'entreprise')}`,
    en: (change: string, year: number, count: number) =>
      `${change} in ${year}, at ${counted(count, 'en', 'company', 'companies')}`,
  },
  against: {
    fr: (amount: string, year: number) => `contre ${amount} en ${year}`,
    en: (amount: string, year: number) => `against ${amount} in ${year}`,
  },
  comparison: { fr: 'Nous comparer aux autres', en: 'Compare with others' },
  findings: { fr: 'Choisir nos constats', en: 'Choose our findings' },
  publicPage: { fr: 'Voir la page du territoire', en: 'See the territory’s page' },
} as const;

type Known = (known: string, all: string) => string;
const known = (fr: Known, en: Known): Record<'fr' | 'en', Known> => ({ fr, en });

export const countWords = {
  sectors: { fr: 'Les premiers secteurs', en: 'The main sectors' },
  sectorsKnown: known(
    (some, all) => `${some} entreprises sur ${all} en ont au moins un`,
    (some, all) => `${some} companies out of ${all} have at least one`,
  ),
  years: { fr: 'L’âge des entreprises', en: 'How old the companies are' },
  yearsKnown: known(
    (some, all) => `Création datée pour ${some} entreprises sur ${all}`,
    (some, all) => `Founding year known for ${some} companies out of ${all}`,
  ),
  towns: { fr: 'Les premières communes', en: 'The main towns' },
  townsKnown: known(
    (some, all) => `Commune connue pour ${some} entreprises sur ${all}`,
    (some, all) => `Town known for ${some} companies out of ${all}`,
  ),
  before: { fr: (year: number) => `avant ${year}`, en: (year: number) => `before ${year}` },
} as const;
