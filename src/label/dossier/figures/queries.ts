import { sql } from 'kysely';
import {
  allFigures,
  type CitedFigure,
  type Figure,
  figuresOf,
  findFigures,
  type IndicatorFigures,
  isUnknown,
  listSources,
  type Source,
} from '#evidence/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import { slugKey } from '#kit/base/slug-of.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { scopedPath } from '#kit/context/scope.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { findScope } from '#people/public.ts';
import {
  countedCompaniesPath,
  directorySize,
  findTerritory,
  measureTerritory,
  type NamedTerritory,
  observatoryPath,
  perimeterOf,
  readObservatory,
} from '#register/public.ts';
import { type Candidature, findAim } from '../../candidatures/queries.ts';
import type { CallIndicator } from '../../model/call-content.rules.ts';
import type { Count } from '../../model/definitions.rules.ts';
import type { CandidatureTables, LabelTables } from '../../model/tables.ts';
import { findFigureChoice } from '../draft.queries.ts';

/** The private figures that a file may present: those its team typed or took from the register, and those it began with as the copy of an earlier one. */
export async function countedFigures(
  ctx: Pick<Ctx, 'db'>,
  candidatureId: string,
  alsoIds: readonly string[] = [],
): Promise<CitedFigure[]> {
  const { rows } = await sql<{ content: CitedFigure }>`
    select content from label.counted_figure
    where candidature_id = ${candidatureId} or id = any(${alsoIds}::uuid[])
      or id in (select figure_id from label.figure_choice where candidature_id = ${candidatureId})
    order by at, id`.execute(ctx.db);
  const newer = new Map(rows.map(({ content: { figure } }) => [figure.replaces, figure.id]));
  return rows.map(({ content: { indicator, figure } }) => ({
    indicator,
    figure: { ...figure, replacedBy: newer.get(figure.id) ?? null },
  }));
}

type Reading = Pick<Ctx, 'db'>;

/** The sources that a typed figure may cite: those of the dossier's other figures, then the territory's. Each comes once. */
export async function knownSources(ctx: Reading, { id, organisationId }: Candidature): Promise<Source[]> {
  const typed = (await countedFigures(ctx, id)).flatMap(({ figure }) =>
    figure.replacedBy === null ? (figure.source ?? []) : [],
  );
  const territory = await findScope(ctx, 'territory', organisationId);
  const all = [...typed, ...(territory ? await listSources({ ...ctx, territory }) : [])];
  const alike = Map.groupBy(all, (one) =>
    JSON.stringify([one.publisher, one.title.fr, one.url, one.published]),
  );
  return [...alike.values()].flatMap(([first]) => first ?? []);
}

/** A figure that may be presented for an indicator, with what it counts. */
export interface OfferedFigure extends Figure {
  readonly unit: Said;
  /** The name of its indicator, when it is not the one that the call asks for. */
  readonly recordedAs?: Said;
  /** Kept with the dossier, where it can be corrected. */
  readonly isPrivate?: boolean;
}

/** The slug under which a territory records what this indicator of a call asks for. */
export function evidenceSlug({ evidence, name }: CallIndicator): string {
  return evidence ?? slugKey(name.fr).slice(0, 60).replace(/-$/, '');
}

/** This territory's figures for an indicator of the call, side by side: none is dropped, none is averaged (GRE-16). */
export async function rivalFigures(
  ctx: Reading,
  organisationId: string,
  indicator: CallIndicator,
): Promise<OfferedFigure[]> {
  const territory = await findScope(ctx, 'territory', organisationId);
  return territory
    ? (await figuresOf({ ...ctx, territory }, [evidenceSlug(indicator)])).flatMap(offered)
    : [];
}

/** The same for one file, with the counts that its team took from the register and the figure it has already chosen. */
export async function figuresForFile(
  ctx: Reading,
  { id, organisationId }: Candidature,
  indicator: CallIndicator,
): Promise<OfferedFigure[]> {
  const counts = (await countedFigures(ctx, id)).filter(
    (one) => one.indicator.slug === evidenceSlug(indicator),
  );
  const chosenId = (await findFigureChoice(ctx, id, indicator.key))?.figureId;
  const chosen = chosenId ? await findFigures(ctx, [chosenId]) : [];
  const all = [
    ...(await rivalFigures(ctx, organisationId, indicator)),
    ...counts
      .flatMap((one) => offered({ ...one, figures: [one.figure] }))
      .map((one) => ({ ...one, isPrivate: true })),
    ...chosen.flatMap((one) => offered({ ...one, figures: [one.figure] })),
  ];
  return [...new Map(all.map((one) => [one.id, one])).values()];
}

/** Where the territory has no figure under the call's indicator, those that it recorded under names of its own. */
export async function otherFigures(
  ctx: Reading,
  organisationId: string,
  indicator: CallIndicator,
): Promise<OfferedFigure[]> {
  const territory = await findScope(ctx, 'territory', organisationId);
  if (!territory || (await rivalFigures(ctx, organisationId, indicator)).length > 0) return [];
  return (await allFigures({ ...ctx, territory })).flatMap((one) =>
    offered(one).map((figure) => ({ ...figure, recordedAs: one.indicator.name })),
  );
}

function offered({ indicator, figures }: IndicatorFigures): OfferedFigure[] {
  return figures
    .filter((one) => !isUnknown(one) && one.replacedBy === null && !one.withdrawn)
    .map((one) => ({ ...one, unit: one.unit ?? indicator.unit }));
}

/** What the register counts for an indicator of evidence, on the territory of a candidature. */
export type RegisterCount = {
  readonly value: number;
  readonly precision: 'exact' | 'more_than';
  /** The candidature's places, or else the territory's perimeter. Empty without either. */
  readonly territories: readonly NamedTerritory[];
  /** The list of those who are counted. */
  readonly path: string;
} & (
  | { readonly counted: 'actors' }
  | { readonly counted: 'companies' }
  | { readonly counted: 'research' }
  | { readonly counted: 'jobs'; readonly year: number; readonly known: number; readonly all: number }
);

/** The indicators of evidence for which the register counts something of the same unit. */
const countedAs: Readonly<Record<string, Count>> = {
  acteurs: 'actors',
  entreprises: 'companies',
  emplois: 'jobs',
  'entreprises-numeriques': 'companies',
  'emplois-numeriques': 'jobs',
};
/** Offered to a dossier, but not followed by audits. */
const fromResearch =
  /^(?:nombre-de?-)?(?:start-?ups?|entreprises|societes|spin-?offs?)-issue?s-de-la-recherche(?:-publique)?$/;
export const isCounted = (evidence: string): boolean =>
  Object.hasOwn(countedAs, evidence) || fromResearch.test(evidence);

/** What the register counts for this indicator of a call, if anything. */
export function countOf(indicator: CallIndicator | undefined): Count | null {
  const evidence = indicator ? evidenceSlug(indicator) : '';
  return (isCounted(evidence) && countedAs[evidence]) || null;
}

/** The count, or null: the register counts nothing of the kind, or nobody is listed there. No zero stands for what is not known. */
export async function registerCount(
  reader: Pick<Ctx, 'db' | 'now'>,
  candidatureId: string,
  evidence: string,
): Promise<RegisterCount | null> {
  const counted = isCounted(evidence) && (countedAs[evidence] ?? 'research');
  const owner = await reader.db
    .withTables<LabelTables>()
    .selectFrom('label.candidature')
    .select('organisation_id')
    .where('id', '=', candidatureId)
    .executeTakeFirstOrThrow();
  const territory = await findScope(reader, 'territory', owner.organisation_id);
  if (!counted || !territory) return null;
  const ctx = { ...reader, territory };
  if (counted === 'actors') {
    const total = await directorySize(ctx);
    const path = scopedPath('territory', territory, '/acteurs');
    return total === 0 ? null : { counted, value: total, precision: 'exact', territories: [], path };
  }
  // Without communes the whole register would be counted, which says nothing of a city abroad.
  if ((await findAim(ctx, candidatureId)).country !== null) return null;
  if (counted === 'research') {
    const { origins, perimeter } = await readObservatory(ctx, civilDay(ctx.now()));
    const value = origins.recherche.size;
    const territories = perimeter.codes.flatMap((code) => findTerritory(code) ?? []);
    const path = scopedPath('territory', territory, `${observatoryPath}/recherche`);
    return value === 0 ? null : { counted, value, precision: 'exact', territories, path };
  }
  const rows = await ctx.db
    .withTables<CandidatureTables>()
    .selectFrom('label.standing_territory')
    .select('code')
    .where('candidature_id', '=', candidatureId)
    .orderBy('code')
    .execute();
  const codes = rows.flatMap((row) => findTerritory(row.code)?.code ?? []);
  const options = codes.length > 0 ? { perimeter: perimeterOf(codes) } : {};
  const { companies, jobs, perimeter } = await measureTerritory(ctx, civilDay(ctx.now()), options);
  const all = companies.length;
  if (all === 0) return null;
  const query = codes.length > 0 ? `?lieux=${codes.join(',')}` : '';
  const shared = {
    territories: perimeter.codes.flatMap((code) => findTerritory(code) ?? []),
    path: scopedPath('territory', territory, countedCompaniesPath + query),
  };
  if (counted === 'companies') return { ...shared, counted, value: all, precision: 'exact' };
  const { minimum, years, known, inBrackets } = jobs;
  if (minimum === null || years === null) return null;
  const precision = known < all || inBrackets > 0 ? 'more_than' : 'exact';
  return { ...shared, counted, value: minimum, year: years.last, known, all, precision };
}
