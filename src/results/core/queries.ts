import { type Award, type Position, readPosition } from '#funding/public.ts';
import { cached } from '#journal/public.ts';
import { hasArea } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { labelStarts, mergersOn, publicCommitments, readTerritories } from '#label/public.ts';
import { awardTerritories, labelsOfTerritory, yearStatus } from '#network/public.ts';
import { listOrganisations, type Organisation } from '#people/public.ts';
import type { Period } from './period.rules.ts';

export interface Ledger extends Position {
  /** By label's slug; null for elsewhere. Each award is in one group. */
  readonly byLabel: ReadonlyMap<string | null, readonly Award[]>;
  /** The slugs of the labels that may get an award which the office has not attributed yet. */
  readonly awaiting?: ReadonlySet<string>;
  /** By territory's id, those into which it had merged, the latest last. */
  readonly mergers?: ReadonlyMap<string | null, readonly string[]>;
}

const cachedPosition = cached({
  dependsOn: ['funding', 'evidence', 'people'],
  load: (ctx: Ctx, period: Period): Promise<Position> => readPosition(ctx, period),
});

/** One set of books at the end of the period, without the envelopes that were opened later. Empty while funding is switched off. */
export async function readLedger(ctx: Ctx, period: Period): Promise<Ledger> {
  const position = await cachedPosition(ctx, period);
  if (!hasArea(ctx, 'funding'))
    return { ...position, envelopes: [], awards: [], hasOtherBooks: false, byLabel: new Map() };
  const territories = await awardTerritories(ctx);
  return {
    ...position,
    envelopes: position.envelopes.filter((one) => one.totals.authorised > 0n || one.awards.length > 0),
    byLabel: Map.groupBy(position.awards, (one) => territories.get(one.id)?.labelSlug ?? null),
    mergers: mergersOn(await readTerritories(ctx), period.day),
    awaiting: new Set(
      position.awards.flatMap(({ id }) => {
        const found = territories.get(id);
        return found?.isDoubtful ? found.candidates : [];
      }),
    ),
  };
}

export const readCommitments: typeof publicCommitments = cached({
  dependsOn: ['label', 'evidence', 'funding'],
  load: publicCommitments,
});

export async function findProgrammeOffice(ctx: Ctx): Promise<Organisation | undefined> {
  return (await listOrganisations(ctx)).find((one) => one.kind === 'programme_office');
}

/** The awards of this label, of the other labels of its territory, and of the territories that merged into it. */
export async function territoryAwards(
  ctx: Ctx,
  { byLabel, mergers }: Ledger,
  slug: string,
): Promise<Award[]> {
  const starts = await labelStarts(ctx);
  const id = starts.find((one) => one.slug === slug)?.territoryId;
  const inherited = starts.filter((one) => id && mergers?.get(one.territoryId)?.includes(id));
  const slugs = new Set([slug, ...[...labelsOfTerritory(starts, slug), ...inherited].map((one) => one.slug)]);
  return [...slugs].flatMap((one) => byLabel.get(one) ?? []);
}

/** `ownerId` is a territory that keeps its own years. */
export async function withStatus(ctx: Ctx, period: Period, ownerId?: string): Promise<Period> {
  return period.isCurrent ? period : { ...period, status: await yearStatus(ctx, period.year, ownerId) };
}
