import { sql } from 'kysely';
import type { Lang } from '#kit/base/i18n.ts';
import { isId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Scope } from '#kit/context/scope.ts';
import {
  type Figure,
  type Indicator,
  type IndicatorFigures,
  isInForce,
  type Reading,
  type Source,
} from '../core/figure.rules.ts';
import {
  type Owners,
  otherTerritories,
  ownedBy,
  ownersShown,
  type ScopedCtx,
} from '../core/owner.queries.ts';
import type { EvidenceTables } from '../core/tables.ts';
import { bothOrNull, sourcesById } from '../sources/queries.ts';

type IndicatorRow = EvidenceTables['evidence.indicator'];
type FigureRow = EvidenceTables['evidence.figure'] & { replaced_by: string | null; withdrawn: string | null };

interface Choice {
  readonly owners?: Owners;
  readonly slugs?: readonly string[];
  readonly figureIds?: readonly string[];
}

/** The one reading behind every page, file and interface: all values of the chosen indicators, replaced ones included. */
export async function readFigures(ctx: Pick<Ctx, 'db'>, choice: Choice = {}): Promise<IndicatorFigures[]> {
  if (choice.slugs?.length === 0 || choice.figureIds?.length === 0) return [];
  const db = ctx.db.withTables<EvidenceTables>();
  let indicators = db
    .selectFrom('evidence.indicator')
    .selectAll()
    .where(ownedBy(choice.owners))
    .orderBy('rank')
    .orderBy('slug');
  if (choice.slugs) indicators = indicators.where('slug', 'in', choice.slugs);
  let figures = db
    .selectFrom('evidence.figure as f')
    .leftJoin('evidence.figure as newer', 'newer.replaces', 'f.id')
    .leftJoin('evidence.figure_withdrawal as w', 'w.figure_id', 'f.id')
    .selectAll('f')
    .select(['newer.id as replaced_by', 'w.reason as withdrawn'])
    .where('f.indicator_id', 'in', indicators.clearSelect().clearOrderBy().select('id'))
    .orderBy('f.rank')
    .orderBy('f.added_at')
    .orderBy('f.id');
  if (choice.figureIds) figures = figures.where('f.id', 'in', choice.figureIds);
  const figureRows = await figures.execute();
  if (choice.figureIds && figureRows.length === 0) return [];
  const [indicatorRows, sources, territories] = await Promise.all([
    indicators.execute(),
    sourcesById(ctx),
    otherTerritories(ctx),
  ]);
  return indicatorRows.map((row) => ({
    indicator: indicatorOf(
      row,
      territories.find((one) => one.id === row.owner_id),
    ),
    figures: figureRows.filter((one) => one.indicator_id === row.id).map((one) => figureOf(one, sources)),
  }));
}

function indicatorOf(row: IndicatorRow, territory: Scope | undefined): Indicator {
  return {
    id: row.id,
    slug: row.slug,
    ...(territory && { territory }),
    name: { fr: row.name_fr, en: row.name_en },
    definition: { fr: row.definition_fr, en: row.definition_en },
    unit: { fr: row.unit_fr, en: row.unit_en },
    reading: row.reading,
    note: bothOrNull(row.note_fr, row.note_en),
  };
}

function figureOf(row: FigureRow, sources: ReadonlyMap<string, Source>): Figure {
  return {
    id: row.id,
    indicatorId: row.indicator_id,
    perimeter: { fr: row.perimeter_fr, en: row.perimeter_en },
    value: row.value === null ? null : Number(row.value),
    precision: row.precision,
    unit: bothOrNull(row.unit_fr, row.unit_en),
    text: bothOrNull(row.value_text_fr, row.value_text_en),
    unknownReason: bothOrNull(row.unknown_reason_fr, row.unknown_reason_en),
    asOf: row.as_of,
    source: row.source_id === null ? null : (sources.get(row.source_id) ?? null),
    mark: row.mark,
    standing: row.standing,
    note: bothOrNull(row.note_fr, row.note_en),
    replaces: row.replaces,
    replacedBy: row.replaced_by,
    ...(row.withdrawn !== null && { withdrawn: row.withdrawn }),
  };
}

/**
 * The values in force of some indicators, by slug, in the order asked; a slug nobody defined is left out.
 * Several values are several values: showing one of them alone goes through `singleValue`.
 */
export async function figuresOf(ctx: ScopedCtx, slugs: readonly string[]): Promise<IndicatorFigures[]> {
  if (slugs.length === 0) return [];
  const all = await readFigures(ctx, { slugs, owners: await ownersShown(ctx) });
  return slugs.flatMap((slug) => all.filter((one) => one.indicator.slug === slug)).map(inForce);
}

/** The indicators of the territory that have values in force, in the order of the page. */
export async function allFigures(ctx: ScopedCtx): Promise<IndicatorFigures[]> {
  return (await readFigures(ctx, { owners: await ownersShown(ctx) }))
    .map(inForce)
    .filter((one) => one.figures.length > 0);
}

function inForce({ indicator, figures }: IndicatorFigures): IndicatorFigures {
  return { indicator, figures: figures.filter(isInForce) };
}

/** A figure cited by its id, with what it counts. */
export interface CitedFigure {
  readonly indicator: Indicator;
  readonly figure: Figure;
}

/** Figures by id, in the order asked, those replaced since included (`replacedBy` says so). Unknown ids are left out. */
export async function findFigures(
  ctx: Pick<Ctx, 'db'>,
  figureIds: readonly string[],
): Promise<CitedFigure[]> {
  const read = await readFigures(ctx, { figureIds: figureIds.filter(isId) });
  const cited = read.flatMap(({ indicator, figures }) => figures.map((figure) => ({ indicator, figure })));
  return figureIds.flatMap((id) => cited.filter((one) => one.figure.id === id));
}

/** In `withdrawn_by`. */
export const upgradeAuthor = 'system/upgrade';

/** The figures of this organisation that an upgrade withdrew, and that nobody has published again. */
export async function figuresWithdrawnByUpgrade(
  ctx: Pick<Ctx, 'db'>,
  ownerId: string,
): Promise<CitedFigure[]> {
  const { rows } = await sql<{ id: string }>`select f.id from evidence.figure_withdrawal as w
    join evidence.figure as f on f.id = w.figure_id join evidence.indicator as i on i.id = f.indicator_id
    where w.withdrawn_by = ${upgradeAuthor} and i.owner_id = ${ownerId}
      and not exists (select from evidence.figure where replaces = f.id) order by f.id`.execute(ctx.db);
  return findFigures(
    ctx,
    rows.map((row) => row.id),
  );
}

/** An indicator with its values in force, and apart those corrected or withdrawn; null when nobody defined it. */
export async function findIndicator(
  ctx: ScopedCtx,
  slug: string,
): Promise<{ indicator: Indicator; figures: Figure[]; replaced: Figure[]; withdrawn: Figure[] } | null> {
  const [found] = await readFigures(ctx, { slugs: [slug], owners: await ownersShown(ctx) });
  if (!found) return null;
  return {
    indicator: found.indicator,
    figures: found.figures.filter(isInForce),
    replaced: found.figures.filter((figure) => figure.replacedBy !== null),
    withdrawn: found.figures.filter((figure) => figure.withdrawn !== undefined),
  };
}

/** The id of the organisation that owns an indicator; null for one that nobody owns. */
export async function indicatorOwner(ctx: Pick<Ctx, 'db'>, id: string): Promise<string | null> {
  const indicators = ctx.db.withTables<EvidenceTables>().selectFrom('evidence.indicator');
  return (await indicators.select('owner_id').where('id', '=', id).executeTakeFirst())?.owner_id ?? null;
}

/** An indicator in one language, for lists and choices. */
export interface IndicatorInLang {
  readonly id: string;
  readonly slug: string;
  readonly name: string;
  readonly definition: string;
  readonly unit: string;
  readonly reading: Reading;
}

/** The territory's indicators in the reader's language, in the order of the page. */
export async function listIndicators(ctx: ScopedCtx, lang: Lang): Promise<IndicatorInLang[]> {
  const indicators = ctx.db
    .withTables<EvidenceTables>()
    .selectFrom('evidence.indicator')
    .where(ownedBy(await ownersShown(ctx)));
  const chosen =
    lang === 'fr'
      ? indicators.select(['name_fr as name', 'definition_fr as definition', 'unit_fr as unit'])
      : indicators.select(['name_en as name', 'definition_en as definition', 'unit_en as unit']);
  return chosen.select(['id', 'slug', 'reading']).orderBy('rank').orderBy('slug').execute();
}
