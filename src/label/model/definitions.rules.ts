// The definition codes by which two figures are compared, whatever their wording.
import type { Said } from '#kit/base/i18n.ts';
import type { DepositFigure, Filled } from './deposit-content.rules.ts';

/** What a territory's directory measures, whatever its call asks. */
export const directoryIndicators = {
  company_jobs: { fr: 'Emplois des entreprises', en: 'Company jobs' },
  companies: { fr: 'Entreprises en activité', en: 'Active companies' },
  other_jobs: {
    fr: 'Emplois des laboratoires et autres organisations',
    en: 'Jobs in laboratories and other organisations',
  },
} as const satisfies Record<string, Said>;

/** Before a directory's indicator, in a target or an audit. No key of a call has a colon. */
export const directoryPrefix = 'directory:';

/** The code of each count that a dossier can take from the directory. The last two include what has closed. */
export const countDefinitions = {
  jobs: 'company_jobs',
  companies: 'listed_companies',
  actors: 'listed',
} as const;
export type Count = keyof typeof countDefinitions;

/** The code under which each is followed from a label's decision. */
export const followedDefinitions = {
  jobs: 'company_jobs',
  companies: 'companies',
  actors: 'organisations',
} as const;

export function givenFigure<Figure>(filled: Filled<Figure> | null | undefined): Figure | null {
  return filled && 'given' in filled ? filled.given : null;
}

const networkDefinitions = new Map([
  ['jobs', 'organisation_jobs'],
  ['companies', 'listed_companies'],
  ['organisations', 'listed'],
]);

/** Null for a typed figure. Earlier releases stored no code: their counts are known by the id or the source that Totem gave them. */
export function definitionOf({ definition, id, source }: DepositFigure, count: Count | null): string | null {
  if (definition) return definition;
  const [origin, measure = ''] = id.split('/');
  if (origin === 'network') return (source?.url && networkDefinitions.get(measure)) || null;
  const isCount = source && /, Compté dans /.test(source.name) && /\/acteurs(\?|$)/.test(source.url ?? '');
  return count && isCount ? countDefinitions[count] : null;
}

/** The codes of the places to which a count was limited. Its perimeter names each as « Sète (34301) ». */
export function countedPlaces({ perimeter }: DepositFigure): string[] {
  return perimeter.fr.match(/(?<=\()\d[\dAB]{1,8}(?=\))/g) ?? [];
}
