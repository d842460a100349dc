import { sql } from 'kysely';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import { among } from '#kit/db/parameters.ts';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';
import type { ChangedCell } from '#register/actors/fields/change.rules.ts';
import type { FieldAuthor } from '#register/actors/fields/values.actions.ts';
import { type OutgoingLink, outgoingLinks } from '#register/actors/links/ends.queries.ts';
import { removeLinks, restoreLinks } from '#register/actors/links/removal.actions.ts';
import { storeLinks } from '#register/actors/links/store.actions.ts';
import { storeSource } from '#register/actors/sources/actions.ts';
import { teamSource } from '#register/actors/sources/rules.ts';
import { linkedSlugs, linkKeyType } from './rules.ts';

type LinkWriter = Reader & FieldAuthor & { readonly db: Tx; readonly isUndo?: boolean };
type Ends = Pick<OutgoingLink, 'fromId' | 'toId' | 'type'>;

function keyOf({ fromId, toId, type }: Ends): string {
  return [type, ...(type === 'partner_of' ? [fromId, toId].sort() : [fromId, toId])].join(' ');
}

/** The links that are in one side of these cells and not in the other, by `keyOf`. */
async function linksOnlyIn(
  writer: LinkWriter,
  cells: readonly ChangedCell[],
  side: 'before' | 'value',
): Promise<Map<string, Ends>> {
  const named = cells.flatMap((cell) => {
    const others = linkedSlugs(side === 'before' ? cell.value : cell.before);
    return linkedSlugs(cell[side]).flatMap((slug) =>
      others.includes(slug) ? [] : { fromId: cell.actorId, type: linkKeyType(cell.key), slug },
    );
  });
  const { rows } = await sql<{
    slug: string;
    id: string;
  }>`select slug, coalesce(survivor_id, id) as id from register.actor
    where slug = any(${[...new Set(named.map(({ slug }) => slug))]}::text[]) and ${owned(writer)}`.execute(
    writer.db,
  );
  const ids = new Map(rows.map(({ slug, id }) => [slug, id]));
  const links = named.flatMap(({ fromId, type, slug }) => {
    const toId = ids.get(slug);
    return type && toId && toId !== fromId ? { fromId, toId, type } : [];
  });
  return new Map(links.map((link) => [keyOf(link), link]));
}

/** For each of these links, the ids of the rows that were last removed by hand. */
async function lastRemoved(tx: Tx, links: ReadonlyMap<string, Ends>): Promise<string[]> {
  const ends = [...new Set([...links.values()].flatMap(({ fromId, toId }) => [fromId, toId]))];
  const { rows } = await sql<Ends & { id: string; at: string }>`
    select r.id, register.survivor(r.from_id) as "fromId", register.survivor(r.to_id) as "toId", r.type, w.at::text
    from register.relation as r join register.relation_withdrawal as w on w.relation_id = r.id and w.import_id is null
    where r.from_id = any(array(select id from register.actor where ${among('id', ends)} or ${among('survivor_id', ends)}))
    order by w.at desc`.execute(tx);
  return [...Map.groupBy(rows, keyOf)].flatMap(([key, own]) =>
    links.has(key) ? own.filter(({ at }) => at === own[0]?.at).map(({ id }) => id) : [],
  );
}

/** Adds and removes links so that these cells hold their `value`. An undo brings links back with their dates and sources. */
export async function writeLinkCells(
  writer: LinkWriter,
  all: readonly ChangedCell[],
): Promise<ChangedCell[]> {
  const cells = all.filter(({ key }) => linkKeyType(key));
  if (cells.length === 0) return [];
  const { db: tx, at, acting } = writer;
  const by = { mandateId: acting.id, at };
  const [added, removed] = [
    await linksOnlyIn(writer, cells, 'value'),
    await linksOnlyIn(writer, cells, 'before'),
  ];
  const standing = await outgoingLinks(tx, [...new Set(cells.map(({ actorId }) => actorId))]);
  for (const link of standing) added.delete(keyOf(link));
  await removeLinks(
    tx,
    standing.flatMap((link) => (removed.has(keyOf(link)) ? link.id : [])),
    by,
  );
  if (added.size === 0) return cells;
  if (writer.isUndo) {
    await restoreLinks(tx, await lastRemoved(tx, added), by);
    return cells;
  }
  const source = writer.source ?? teamSource(acting.organisationName, civilDay(at));
  const shared = {
    sourceId: await storeSource(tx, source, at),
    mark: source.mark,
    fromDate: null,
    untilDate: null,
    line: null,
  };
  await storeLinks(
    tx,
    [...added.values()].map((link) => ({ ...link, ...shared })),
    { ...by, importId: null },
  );
  return cells;
}
