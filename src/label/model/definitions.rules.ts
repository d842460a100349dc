// The definition codes by which two figures are compared, whatever their wording.
import type { Target } from '#evidence/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import type { DepositFigure, Filled } from './deposit-content.rules.ts';

/** What a territory's directory measures, whatever its call asks. */
export const directoryIndicators = {
  territory_jobs: { fr: 'Emplois du territoire', en: 'Jobs in the territory' },
  territory_companies: { fr: 'Entreprises du territoire', en: 'Companies in the territory' },
  company_jobs: { fr: 'Emplois des entreprises de l’annuaire', en: 'Jobs in the directory’s companies' },
  companies: { fr: 'Entreprises en activité de l’annuaire', en: 'Active companies in the directory' },
  other_jobs: {
    fr: 'Emplois des laboratoires et autres organisations',
    en: 'Jobs in laboratories and other organisations',
  },
} as const satisfies Record<string, Said>;

/** Before a directory's indicator, in a target or an audit. No key of a call has a colon. */
export const directoryPrefix = 'directory:';

/** The code of each count that a dossier can take from the directory. The last includes what has closed. */
export const countDefinitions = {
  jobs: 'territory_jobs',
  companies: 'territory_companies',
  actors: 'listed',
} as const;
export type Count = keyof typeof countDefinitions;

/** Earlier releases counted the whole directory: the code in their dossiers, and the one followed from a label's decision. */
const wholeDefinitions = {
  jobs: { filed: 'company_jobs', followed: 'company_jobs' },
  companies: { filed: 'listed_companies', followed: 'companies' },
  actors: { filed: 'listed', followed: 'organisations' },
} as const;

export interface FollowedCount {
  readonly code: string;
  readonly places: string[];
  /** The code of the filed figure, if Totem counted it. */
  readonly filedAs: string | null;
}

/** A count is followed as the dossier made it. Without one, by the territory's rule, unless a target was set before that rule. */
export function followedCount(
  count: Count,
  filed: DepositFigure | null,
  targets: readonly Pick<Target, 'isLocal'>[],
): FollowedCount {
  const whole = wholeDefinitions[count];
  const code = filed && definitionOf(filed, count);
  const filedAs = code === whole.filed || code === countDefinitions[count] ? code : null;
  const isWhole = filedAs
    ? filedAs === whole.filed
    : count === 'actors' || targets.some((one) => !one.isLocal);
  return {
    code: isWhole ? whole.followed : countDefinitions[count],
    places: filed && filedAs ? [...(filed.places ?? formerCount(filed, count)?.places ?? [])] : [],
    filedAs,
  };
}

export function givenFigure<Figure>(filled: Filled<Figure> | null | undefined): Figure | null {
  return filled && 'given' in filled ? filled.given : null;
}

const networkDefinitions = new Map([
  ['jobs', 'organisation_jobs'],
  ['companies', 'listed_companies'],
  ['organisations', 'listed'],
]);

interface FiledCount {
  readonly code: string;
  readonly places: readonly string[];
}

/** Null for a typed figure. */
export function definitionOf(figure: DepositFigure, count: Count | null): string | null {
  return figure.definition || (formerCount(figure, count)?.code ?? null);
}

/**
 * A count of release 0.11 or earlier has its places only in its perimeter, « Sète (34301) ». The oldest have no code either, and are known
 * by their id or their source. An audit must count the same again, and no migration can add these: a filed version's hash is published.
 */
function formerCount(
  { definition, id, source, perimeter }: DepositFigure,
  count: Count | null,
): FiledCount | null {
  const [origin, measure = ''] = id.split('/');
  const isCount = source && /\/acteurs(\?|$)/.test(source.url ?? '') && /, Compté dans /.test(source.name);
  const inferred =
    origin === 'network'
      ? source?.url && networkDefinitions.get(measure)
      : count && isCount && wholeDefinitions[count].filed;
  const code = definition || inferred;
  return code ? { code, places: perimeter.fr.match(/(?<=\()\d[\dAB]{1,8}(?=\))/g) ?? [] } : null;
}
