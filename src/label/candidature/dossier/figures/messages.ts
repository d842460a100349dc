import { counted } from '#kit/base/grammar.ts';
import type { Lang, Said } from '#kit/base/i18n.ts';
import { territoryWords } from '#register/public.ts';
import type { RegisterCount } from './counts.rules.ts';

/** What the register counts by itself, proposed as a figure and never taken silently. */
export const registerCountWords = {
  title: { fr: 'Compté dans l’annuaire', en: 'Calculated from the directory' },
  countedOn: {
    fr: (day: string) => `Compté dans l’annuaire le ${day}`,
    en: (day: string) => `Calculated from the directory on ${day}`,
  },
  actors: {
    fr: 'Organisations de toute nature inscrites dans l’annuaire du territoire. Les organisations non inscrites ne sont pas comptées.',
    en: 'Organisations of every type listed in the territory’s register. Unlisted organisations are not counted.',
  },
  nothing: {
    fr: 'L’annuaire ne permet pas de calculer ce chiffre. Ajoutez des organisations avec leur nature, leur commune et, pour les emplois, leurs effectifs.',
    en: 'This figure cannot be calculated from the directory. Add organisations with their type, their municipality and, for jobs, their headcount.',
  },
  companies: territoryWords.companiesDefinition,
  startups: {
    fr: `${territoryWords.companiesDefinition.fr} Seules celles de type « Start-up » sont comptées.`,
    en: `${territoryWords.companiesDefinition.en} Only those of the type “Startup” are counted.`,
  },
  other: { fr: 'Autre chiffre de l’annuaire', en: 'Another figure from the directory' },
  research: {
    fr: 'Entreprises en activité du territoire qui ont un lien public « Issu de » vers un laboratoire, une université ou une école. Ce chiffre est un minimum.',
    en: 'The territory’s active companies with a public “Spun off from” link to a laboratory, a university or a school. This figure is a minimum.',
  },
  noResearch: {
    fr: 'L’annuaire ne permet pas de calculer ce chiffre. Liez les entreprises à leur laboratoire par un lien « Issu de ».',
    en: 'This figure cannot be calculated from the directory. Give companies a “Spun off from” link to their laboratory.',
  },
  jobs: {
    fr: (year: number, known: number, all: number) =>
      `${territoryWords.jobsDefinition.fr} ${territoryWords.headcount.fr} Chiffres de ${year} ou d’avant, pour ${counted(known, 'fr', 'entreprise')} sur ${all}.`,
    en: (year: number, known: number, all: number) =>
      `${territoryWords.jobsDefinition.en} ${territoryWords.headcount.en} Figures from ${year} or earlier, covering ${known} of ${counted(all, 'en', 'company', 'companies')}.`,
  },
  wholeRegister: { fr: 'tout l’annuaire', en: 'the whole directory' },
  perimeter: { fr: 'Périmètre :', en: 'Scope:' },
  see: { fr: 'Voir les organisations prises en compte', en: 'See the organisations included' },
  coverage: {
    fr: (known: number, all: number) => `pour ${counted(known, 'fr', 'entreprise')} sur ${all}`,
    en: (known: number, all: number) => `for ${known} of ${counted(all, 'en', 'company', 'companies')}`,
  },
  value: { fr: 'Valeur', en: 'Value' },
  publisher: { fr: 'Annuaire', en: 'Register of organisations' },
} as const;

export const gridWords = {
  lead: {
    fr: (author: string) =>
      `Choisissez un chiffre connu, ou saisissez-le d’après un document de ${author} sur son territoire.`,
    en: (author: string) =>
      `Choose a known figure, or enter one from a document by ${author} about its territory.`,
  },
  offers: {
    fr: (first: string, others: number) =>
      `Dans la liste : ${first}${others > 0 ? `, et ${counted(others, 'fr', 'autre')}` : ''}`,
    en: (first: string, others: number) => `In the list: ${first}${others > 0 ? `, and ${others} more` : ''}`,
  },
  definition: { fr: 'Définition', en: 'Definition' },
  otherSource: { fr: 'Saisir avec une autre source', en: 'Enter with another source' },
  save: { fr: 'Enregistrer les chiffres', en: 'Save the figures' },
} as const;

/** The unit of a count that is taken for an indicator of another name. */
export const countUnits = {
  companies: { fr: 'entreprises', en: 'companies' },
  startups: { fr: 'start-up', en: 'startups' },
  jobs: { fr: 'emplois', en: 'jobs' },
  research: { fr: 'entreprises issues de la recherche', en: 'companies spun off from research' },
  actors: { fr: 'organisations', en: 'organisations' },
} as const;

/** What was counted and where, in both languages: what a figure is never shown without. */
export function saidCount(count: RegisterCount): Record<'definition' | 'perimeter' | 'shortPerimeter', Said> {
  const w = registerCountWords;
  const definition =
    count.counted !== 'jobs'
      ? w[count.counted]
      : {
          fr: w.jobs.fr(count.year, count.known, count.all),
          en: w.jobs.en(count.year, count.known, count.all),
        };
  // Every reader of a figure prints its perimeter, so what the count leaves out is said there.
  const large = count.counted === 'jobs' ? count.largeWithoutJobs : 0;
  const perimeterOf = (names: readonly string[]): Said => {
    const text = (lang: Lang): string => {
      const place = names.join(', ') || w.wholeRegister[lang];
      return large > 0 ? `${place}, ${territoryWords.withoutLarge[lang](large)}` : place;
    };
    return { fr: text('fr'), en: text('en') };
  };
  return {
    definition,
    perimeter: perimeterOf(count.territories.map(({ name, code }) => `${name} (${code})`)),
    shortPerimeter: perimeterOf(count.territories.map(({ name }) => name)),
  };
}
