import { sql } from 'kysely';
import type { JournalEvent } from '#journal/record.ts';
import type { Tx } from '#kit/db/database.ts';
import { territoryKey } from './names.rules.ts';
import { entryIds, type LastingTerritory, type TerritoryLink } from './rules.ts';

function eventOf(event: string, id: string, data: JournalEvent['data']): JournalEvent {
  return { event, subject: `label/territory/${id}`, data };
}

/** Links are written one at a time, so that none closes a cycle. */
export async function lockTerritories(tx: Tx): Promise<void> {
  await sql`select pg_advisory_xact_lock(hashtext('label.territory_link'))`.execute(tx);
}

export async function addTerritoryLink(
  tx: Tx,
  { territoryId, otherId, kind, since }: TerritoryLink,
  labelSlug: string | null = null,
): Promise<JournalEvent> {
  await sql`insert into label.territory_link (territory_id, other_id, kind, since, label_slug)
    values (${territoryId}, ${otherId}, ${kind}, ${since}, ${labelSlug})
    on conflict (territory_id, other_id, kind) do update set since = excluded.since, label_slug = excluded.label_slug`.execute(
    tx,
  );
  return eventOf('territory_link.added', territoryId, { other: otherId, kind, since });
}

/** Without `otherIds`, to any territory. */
export async function removeTerritoryLinks(
  tx: Tx,
  kind: TerritoryLink['kind'],
  ids: readonly string[],
  otherIds: readonly string[] | null = null,
): Promise<JournalEvent[]> {
  const { rows } = await sql<{ id: string; other: string }>`delete from label.territory_link
    where kind = ${kind} and territory_id = any(${ids}::uuid[]) and coalesce(other_id = any(${otherIds}::uuid[]), true)
    returning territory_id as id, other_id as other`.execute(tx);
  return rows.map(({ id, other }) => eventOf('territory_link.removed', id, { other, kind }));
}

interface NewName {
  readonly name: string;
  readonly shownSince?: string | null;
  readonly labelSlug?: string | undefined;
}

/** A name that another territory was given violates `territory_name_pkey`. */
export async function addTerritoryName(
  tx: Tx,
  id: string,
  { name, shownSince = null, labelSlug }: NewName,
): Promise<JournalEvent> {
  await sql`insert into label.territory_name (name_key, territory_id, name, shown_since, label_slug)
    values (${territoryKey(name)}, ${id}, ${name}, ${shownSince}, ${labelSlug ?? null})`.execute(tx);
  return eventOf('territory_name.added', id, { name });
}

/** Keeps these confirmed names only. One of a merged entry stays with it, in case it is separated. */
export async function replaceTerritoryNames(
  tx: Tx,
  territory: LastingTerritory,
  names: readonly string[],
  shown: { readonly name: string; readonly since: string } | null,
): Promise<JournalEvent> {
  const { rows } = await sql<{
    key: string;
    id: string;
    since: string | null;
  }>`delete from label.territory_name
    where territory_id = any(${entryIds(territory)}::uuid[])
    returning name_key as key, territory_id as id, shown_since as since`.execute(tx);
  const all = shown ? [...names, shown.name] : names;
  for (const [key, name] of new Map(all.map((one) => [territoryKey(one), one]))) {
    const before = rows.find((row) => row.key === key);
    const shownSince = shown ? (name === shown.name ? shown.since : null) : before?.since;
    await addTerritoryName(tx, before?.id ?? territory.id, { name, shownSince });
  }
  return eventOf('territory_name.changed', territory.id, { names: [...all] });
}

/** What the import of these labels said of their territories. */
export async function forgetImportedLinks(tx: Tx, slugs: readonly string[]): Promise<void> {
  await sql`delete from label.territory_link where label_slug = any(${slugs}::text[])`.execute(tx);
  await sql`delete from label.territory_name where label_slug = any(${slugs}::text[])`.execute(tx);
}
