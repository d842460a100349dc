import { sql } from 'kysely';
import { present } from '#kit/base/result.ts';
import { shareValues } from '#kit/cache/share-values.ts';
import { compareTexts, replaceRows } from '#kit/cache/sorted-rows.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { ReadDb } from '#kit/db/database.ts';
import { among, preparedIfFew } from '#kit/db/parameters.ts';
import { readSource, relationWitnesses, type SourceJson, sourcesById } from '../actors/actor.queries.ts';
import type { ActorLink, ActorName, FactSource, LinkEnd, Mark } from '../core/actor.rules.ts';
import { cachedByActor, type Those, thoseActors } from '../core/cache.queries.ts';
import { listedRows } from '../core/listed.queries.ts';
import { owned, type Reader } from '../core/territory.queries.ts';
import { listedFor } from '../core/visibility.queries.ts';
import type { RelationType } from '../core/vocabulary.rules.ts';
import type { ActorFilters } from '../model/filters.rules.ts';
import type { StandingLink } from '../model/import-plan.rules.ts';
import { passingRows } from '../search/passing-rows.queries.ts';

const batchSize = 10_000;

/** The links that go out of these actors and stand. */
export async function standingLinks(
  db: ReadDb,
  actorIds: readonly string[],
): Promise<ReadonlyMap<string, readonly StandingLink[]>> {
  const found: (StandingLink & { readonly fromId: string })[] = [];
  for (let from = 0; from < actorIds.length; from += batchSize) {
    const { rows } = await sql<StandingLink & { readonly fromId: string }>`
      select from_id as "fromId", to_id as "toId", type, from_date as "fromDate" from register.standing_relation
      where from_id = any(${actorIds.slice(from, from + batchSize)}::uuid[])`.execute(db);
    found.push(...rows);
  }
  return Map.groupBy(found, (one) => one.fromId);
}

/** A link that stands, with how it came: of an import by its number, of the team, or with the register at its beginning. */
export interface KeptLink {
  readonly id: string;
  readonly type: RelationType;
  readonly direction: 'outward' | 'inward';
  readonly other: ActorName;
  readonly fromDate: PartialDate | null;
  readonly untilDate: PartialDate | null;
  readonly source: FactSource;
  readonly mark: Mark;
  readonly importNumber: string | null;
  readonly enteredAt: Date | null;
}

interface KeptLinksRow extends Omit<KeptLink, 'other' | 'source'> {
  readonly slug: string;
  readonly name: string;
  readonly source: SourceJson;
}

/** The links of an actor that stand, for the team that keeps them. */
export async function keptLinks(ctx: Reader, actorId: string): Promise<KeptLink[]> {
  const { rows } = await sql<KeptLinksRow>`
    select r.id, r.type, case when r.from_id = ${actorId}::uuid then 'outward' else 'inward' end as direction,
      o.slug, o.name, r.from_date as "fromDate", r.until_date as "untilDate", to_jsonb(s) as source, r.mark,
      i.number::text as "importNumber", r.entered_at as "enteredAt"
    from register.standing_relation as r
    join register.actor as o on o.id = case when r.from_id = ${actorId}::uuid then r.to_id else r.from_id end
      and ${listedFor(ctx, 'o')}
    join register.source as s on s.id = r.source_id
    left join register.import as i on i.id = r.import_id
    where r.from_id = ${actorId}::uuid or r.to_id = ${actorId}::uuid
    order by direction desc, r.type, r.from_date nulls last, o.sort_name collate "C", o.slug, r.id`.execute(
    ctx.db,
  );
  return rows.map(({ slug, name, source, ...row }) => ({
    ...row,
    other: { slug, name },
    source: readSource(source),
  }));
}

export interface ActorLinks {
  /** How many actors the filters ask for. */
  readonly total: number;
  /** Every link that touches at least one of them: those of the file /acteurs.json. */
  readonly links: readonly ActorLink[];
}

interface ActorLinksRow {
  readonly id: string;
  readonly type: RelationType;
  readonly from_id: string;
  readonly to_id: string;
  readonly from_date: PartialDate | null;
  readonly until_date: PartialDate | null;
  readonly source_id: string;
  readonly witnesses: readonly SourceJson[] | null;
  readonly mark: Mark;
}

type SortedEnd = LinkEnd & { readonly id: string; readonly sortName: string };
type SortedLink = ActorLink & { readonly id: string; readonly from: SortedEnd; readonly to: SortedEnd };

/** The links of the actors asked for, whatever their dates: rules say which ones hold when. */
export async function actorLinks(ctx: Reader, filters: ActorFilters): Promise<ActorLinks> {
  const [rows, all] = await Promise.all([passingRows(ctx, filters), territoryLinks(ctx)]);
  if (rows === (await listedRows(ctx))) return { total: rows.length, links: all };
  const asked = new Set(rows.map((row) => row.id));
  const links = all.flatMap((link) => {
    const [from, to] = [asked.has(link.from.id), asked.has(link.to.id)];
    if (from === to) return from ? link : [];
    return { ...link, from: { ...link.from, asked: from }, to: { ...link.to, asked: to } };
  });
  return { total: rows.length, links };
}

/** Every link that touches a listed actor of the territory. Its own actors count as asked for. */
const territoryLinks = cachedByActor({
  load: async (ctx): Promise<readonly SortedLink[]> =>
    (await readLinks(ctx, thoseActors())).sort(inLinkOrder),
  update: async (links, changed, ctx) =>
    replaceRows(
      links,
      ({ from, to }) => changed.has(from.id) || changed.has(to.id),
      await readLinks(ctx, thoseActors(changed)),
      inLinkOrder,
    ),
});

function inLinkOrder(a: SortedLink, b: SortedLink): number {
  return (
    compareTexts(a.type, b.type) ||
    compareTexts(a.fromDate ?? '~', b.fromDate ?? '~') ||
    compareTexts(a.from.sortName, b.from.sortName) ||
    compareTexts(a.to.sortName, b.to.sortName) ||
    compareTexts(a.from.slug, b.from.slug) ||
    compareTexts(a.to.slug, b.to.slug) ||
    compareTexts(a.id, b.id)
  );
}

async function readLinks(ctx: Reader, those: Those): Promise<SortedLink[]> {
  // Narrow rows, joined and sorted here: the embedded database has one connection, which other pages wait for.
  const { rows } = await sql<ActorLinksRow>`
    select r.id, r.type, r.from_id, r.to_id, r.from_date, r.until_date, r.mark, r.source_id, w.sources as witnesses
    from register.standing_relation as r ${relationWitnesses}
    where ${those('r.from_id')} or ${those('r.to_id')}`.execute(ctx.db);
  if (rows.length === 0) return [];
  const [ends, stored] = await Promise.all([
    linkEnds(ctx, [...new Set(rows.flatMap((row) => [row.from_id, row.to_id]))]),
    sourcesById(ctx, [...new Set(rows.map((row) => row.source_id))]),
  ]);
  const sources = new Map([...stored].map(([id, source]) => [id, readSource(source)]));
  return rows.flatMap((row) => {
    const [from, to] = [ends.get(row.from_id), ends.get(row.to_id)];
    if (!from || !to || !(from.asked || to.asked)) return [];
    return {
      id: row.id,
      type: row.type,
      from,
      to,
      fromDate: row.from_date,
      untilDate: row.until_date,
      source: present(sources.get(row.source_id), 'a source is never removed'),
      otherSources: (row.witnesses ?? []).map(readSource),
      mark: row.mark,
    };
  });
}

async function linkEnds(ctx: Reader, ids: readonly string[]): Promise<Map<string, SortedEnd>> {
  const { rows } = await sql<SortedEnd>`${preparedIfFew(ids)}
    select id, slug, name, kind, sort_name as "sortName", ${owned(ctx)} as asked from register.actor
    where ${listedFor(ctx)} and ${among('id', ids)}`.execute(ctx.db);
  return new Map(shareValues(rows).map((row) => [row.id, row]));
}

/** Whether this link still goes from this listed profile. */
export async function isStandingLink(db: ReadDb, id: string, slug: string): Promise<boolean> {
  const { rows } = await sql`select from register.standing_relation as r
    join register.actor as a on a.id = r.from_id and a.slug = ${slug} and a.state = 'listed' where r.id = ${id}`.execute(
    db,
  );
  return rows.length > 0;
}
