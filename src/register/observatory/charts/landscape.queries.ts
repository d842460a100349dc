import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { facetNames } from '#register/actors/actors/subdomains.queries.ts';
import type { ActorName } from '#register/actors/core/actor.rules.ts';
import { isClosedOn } from '#register/actors/core/closure.rules.ts';
import { keptByArguments } from '#register/actors/core/last-change.queries.ts';
import type { ListedRow } from '#register/actors/core/listed.queries.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import type { FactsByType } from '#register/actors/figures/data/fact.rules.ts';
import { facetLabel } from '#register/actors/model/facet-label.rules.ts';
import type { ActorFilters } from '#register/actors/model/filters.rules.ts';
import { isOwnSector } from '#register/actors/model/subdomain.rules.ts';
import { figuresByRank, sortableFigures } from '#register/actors/search/figure-filters.queries.ts';
import { countFictitious, passingRows } from '#register/actors/search/passing-rows.queries.ts';
import { readObservatory } from '../dashboards/observatory/queries.ts';
import { leadingCount } from '../dashboards/observatory/rules.ts';
import { keptSectors } from '../findings/queries.ts';
import { type Band, landscapeBands } from './landscape.rules.ts';

export interface LandscapeEntry extends ActorName {
  readonly isLarge: boolean;
  readonly isClosed: boolean;
  /** Of a large one: its public figures. */
  readonly facts: FactsByType | undefined;
}

export interface Landscape {
  readonly total: number;
  readonly fictitious: number;
  readonly hasClosed: boolean;
  /** A box keeps only the rows that a drawing could name. */
  readonly bands: readonly Band<LandscapeEntry>[];
  /** Who is drawn larger. Until a territory has champions, it is the companies that raised the most. */
  readonly large: 'champions' | 'funded' | null;
}

const entriesMax = 130;

/** By id, in cents, the largest first: the companies whose funds the territory's figures and findings count. */
async function countedFunds(ctx: Reader, day: string): Promise<Map<string, number>> {
  const { companies } = (await readObservatory(ctx, day)).funding;
  return new Map(companies.flatMap(({ id, cents }) => (cents === null ? [] : [[id, Number(cents)]])));
}

/** Of rows that `leadingFirst` sorted without champions, those that stand for them. */
export async function bestFunded(ctx: Reader, rows: readonly ListedRow[], day: string): Promise<ListedRow[]> {
  const funds = await countedFunds(ctx, day);
  return rows.filter(({ id }) => funds.has(id)).slice(0, leadingCount(funds.size));
}

/** Champions first, then by the public funds that count for the territory and by headcount, then as they were. Closed organisations come last. */
export async function leadingFirst(
  ctx: Reader,
  rows: readonly ListedRow[],
  first: readonly string[],
  day: string,
): Promise<ListedRow[]> {
  const { raised, headcount } = await sortableFigures(ctx);
  const funds = await countedFunds(ctx, day);
  const champions = new Set(first);
  const keyed = rows.map((row) => ({
    row,
    group: isClosedOn(row.activeUntil, day) ? 2 : Number(!champions.has(row.slug)),
    cents: champions.has(row.slug) ? (raised.get(row.rank) ?? -1) * 100 : (funds.get(row.id) ?? -1),
    people: headcount.get(row.rank) ?? -1,
  }));
  return keyed
    .sort((a, b) => a.group - b.group || b.cents - a.cents || b.people - a.people)
    .map(({ row }) => row);
}

export async function championSlugs(ctx: Ctx): Promise<readonly string[]> {
  return (await ctx.data.find((one) => one.findChampions)?.findChampions?.(ctx))?.slugs ?? [];
}

export async function readLandscape(ctx: Ctx, filters: ActorFilters): Promise<Landscape> {
  return keptLandscape(ctx, filters, await championSlugs(ctx), await keptSectors(ctx), civilDay(ctx.now()));
}

const keptLandscape = keptByArguments(
  async (
    ctx: Reader,
    filters: ActorFilters,
    champions: readonly string[],
    sectors: readonly string[],
    day: string,
  ): Promise<Landscape> => {
    const rows = await leadingFirst(ctx, await passingRows(ctx, filters), champions, day);
    const names = await facetNames(ctx);
    const facts = await figuresByRank(ctx);
    const funded = (await bestFunded(ctx, rows, day)).slice(0, Math.ceil(rows.length / 14));
    const large = new Set(champions.length > 0 ? champions : funded.map((row) => row.slug));
    const entryOf = ({ slug, name, rank, activeUntil }: ListedRow): LandscapeEntry => {
      const isClosed = isClosedOn(activeUntil, day);
      const isLarge = large.has(slug) && !isClosed;
      return { slug, name, isLarge, isClosed, facts: isLarge ? facts.get(rank) : undefined };
    };
    const sectorName = (code: string): Said | null =>
      isOwnSector(code) ? names('domain', code) : facetLabel('domain', code);
    const bands = landscapeBands(rows, filters, sectorName, sectors).map((band) => ({
      ...band,
      boxes: band.boxes.map((box) => ({ ...box, rows: box.rows.slice(0, entriesMax).map(entryOf) })),
    }));
    const hasLarge = bands.some((band) => band.boxes.some((box) => box.rows[0]?.isLarge));
    return {
      total: rows.length,
      fictitious: await countFictitious(ctx, filters),
      hasClosed: rows.some((row) => isClosedOn(row.activeUntil, day)),
      bands,
      large: hasLarge ? (champions.length > 0 ? 'champions' : 'funded') : null,
    };
  },
);
