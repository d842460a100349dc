import { type RawBuilder, sql } from 'kysely';
import { memoize } from '#kit/base/memoize.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { idList } from '#kit/db/parameters.ts';
import { cachedRows } from '../core/cache.queries.ts';
import { isClosedOn } from '../core/closure.rules.ts';
import { owned, type Reader, readerDay } from '../core/territory.queries.ts';
import type { StoredActor } from '../fields/field.rules.ts';
import { needCells, openNeedValues } from './cells.rules.ts';
import { hasLapsed, inKindOrder, type Need, type StoredNeed } from './need.rules.ts';
import { purchaseEndingNeed } from './purchase.queries.ts';
import { lastDayOfRaising, type RecordedPurchase } from './purchase.rules.ts';

/** The needs of the rows `n` of `register.standing_need`, as a JSON list. */
export const needsAsJson: RawBuilder<unknown> = sql`jsonb_agg(jsonb_build_object('kind', n.kind, 'isPublic', n.public,
  'endsOn', n.ends_on, 'note', n.note, 'countries', n.countries, 'at', n.at, 'purchase', ${purchaseEndingNeed}) order by n.kind)`;

export interface NeedsRow {
  readonly needs:
    | readonly (Need & { readonly at: string; readonly purchase: RecordedPurchase | null })[]
    | null;
}

export function needsOfRow({ needs }: NeedsRow): StoredNeed[] {
  return inKindOrder(needs ?? []).map(({ at, purchase, ...need }) => ({
    ...need,
    endsOn: purchase ? lastDayOfRaising(need.endsOn, purchase) : need.endsOn,
    changedOn: civilDay(new Date(at)),
  }));
}

/** An actor's needs, lapsed and team-only ones included. */
export interface ActorNeeds {
  readonly id: string;
  readonly slug: string;
  readonly rank: number;
  readonly isListed: boolean;
  readonly isTeamOnly: boolean;
  readonly activeUntil: string | null;
  readonly needs: readonly StoredNeed[];
}

/** The one rule for which needs hold on a day, and for whom. An organisation that closed or left the directory has none. */
export function openNeeds(
  actor: Omit<ActorNeeds, 'id' | 'slug' | 'rank'>,
  day: string,
  audience: 'public' | 'team',
): StoredNeed[] {
  if (!actor.isListed || isClosedOn(actor.activeUntil, day)) return [];
  const isShown = (need: Need): boolean => audience === 'team' || (need.isPublic && !actor.isTeamOnly);
  return actor.needs.filter((need) => !hasLapsed(need, day) && isShown(need));
}

/** `condition` is on the need `n` and its actor `a`. */
async function selectNeeds({ db }: Reader, condition: RawBuilder<unknown>): Promise<ActorNeeds[]> {
  const { rows } = await sql<Omit<ActorNeeds, 'needs'> & NeedsRow>`
    select a.id, a.slug, a.rank, a.state = 'listed' as "isListed", a.visibility = 'team' as "isTeamOnly",
      a.active_until as "activeUntil", ${needsAsJson} as needs
    from register.standing_need as n join register.actor as a on a.id = n.actor_id
    where ${condition} group by a.id`.execute(db);
  return rows.map((row) => ({ ...row, needs: needsOfRow(row) }));
}

/** By id, for those that have some. For the team and the company itself. */
export async function readNeeds(ctx: Reader, ids: readonly string[]): Promise<Map<string, ActorNeeds>> {
  const rows = ids.length === 0 ? [] : await selectNeeds(ctx, sql`n.actor_id = any(${idList(ids)})`);
  return new Map(rows.map((row) => [row.id, row]));
}

/** By slug, in any territory: what anybody may read on this day. An actor without a public need is absent. */
export async function publicNeeds(
  ctx: Reader,
  slugs: readonly string[],
  day: string,
): Promise<Map<string, readonly StoredNeed[]>> {
  const ids = sql`array(select id from register.actor where slug = any(${slugs}::text[]))`;
  const rows = slugs.length === 0 ? [] : await selectNeeds(ctx, sql`n.actor_id = any(${ids})`);
  const open = rows.map((row) => [row.slug, openNeeds(row, day, 'public')] as const);
  return new Map(open.filter(([, needs]) => needs.length > 0));
}

/** Team-only needs and actors included: read them through `openNeeds`. */
const needRows = cachedRows(
  (ctx, those) => selectNeeds(ctx, sql`${owned(ctx, 'a')} and ${those('n.actor_id')}`),
  // An edit gives nobody a first need.
  { afterEdits: async (_ctx, _ids, held) => held },
);

function openOn(
  audience: 'public' | 'team',
): (rows: readonly ActorNeeds[], day: string) => readonly ActorNeeds[] {
  return memoize((rows: readonly ActorNeeds[], day: string) =>
    rows
      .map((row) => ({ ...row, needs: openNeeds(row, day, audience) }))
      .filter(({ needs }) => needs.length > 0),
  );
}

const [openToPublic, openToTeam] = [openOn('public'), openOn('team')];
const none: readonly ActorNeeds[] = [];

/** The territory's actors with today's public needs; for a `teamReader`, with the others too. The list is the same until one changes. */
export async function currentNeeds(ctx: Reader): Promise<readonly ActorNeeds[]> {
  const day = readerDay(ctx);
  return day === null ? none : (ctx.seesTeamOnly ? openToTeam : openToPublic)(await needRows(ctx), day);
}

function tableValues(row: ActorNeeds, day: string): StoredActor['values'] {
  return { ...needCells(row.needs), ...openNeedValues(openNeeds(row, day, 'team')) };
}

/** Adds the values of the table's columns of needs. */
export async function withNeeds(
  ctx: Reader,
  actors: readonly StoredActor[],
  day: string,
): Promise<StoredActor[]> {
  const rows = await readNeeds(
    ctx,
    actors.map((one) => one.id),
  );
  return actors.map((actor) => {
    const row = rows.get(actor.id);
    return row ? { ...actor, values: { ...actor.values, ...tableValues(row, day) } } : actor;
  });
}

const tableRowsOn = memoize((rows: readonly ActorNeeds[], day: string): readonly StoredActor[] =>
  rows.map((row) => ({ id: row.id, slug: row.slug, rank: row.rank, values: tableValues(row, day) })),
);

/** The same values for every actor that has some, to filter and sort by. */
export async function needValues(ctx: Reader, day: string): Promise<readonly StoredActor[]> {
  return tableRowsOn(await needRows(ctx), day);
}
