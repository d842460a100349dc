// Organisations added from new rows of the table.

import { sql } from 'kysely';
import type { Said } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { present } from '#kit/base/result.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { CellValue } from '#kit/fields/field.ts';
import { found } from '#kit/http/stop.ts';
import { actorIndex } from '#register/actors/actors/finder.queries.ts';
import { takenSlugs } from '#register/actors/actors/lookup.queries.ts';
import { storeActors, storeValues } from '#register/actors/actors/values.actions.ts';
import { shownColumns } from '#register/actors/actors/values.rules.ts';
import { newSlug } from '#register/actors/core/actor.rules.ts';
import type { ChangedCell } from '#register/actors/fields/change.rules.ts';
import type { StoredActor } from '#register/actors/fields/field.rules.ts';
import { storeSource } from '#register/actors/sources/actions.ts';
import { teamSource } from '#register/actors/sources/rules.ts';
import { nameKey } from '#sirene/public.ts';
import type { Writer } from './change.actions.ts';
import { cellFaults } from './messages.ts';

export interface NewRow {
  readonly values: ReadonlyMap<string, CellValue>;
  /** Gets the actor once it is added. */
  readonly outcome: { actor: Pick<StoredActor, 'id' | 'slug' | 'rank'> | null };
}

/** A row needs a name and a kind. A known name or SIREN is refused, so that a list pasted twice makes no duplicates. */
export async function newRowFaults<Row extends NewRow>(
  writer: Writer,
  rows: readonly Row[],
): Promise<[Row, string, Said][]> {
  if (rows.length === 0) return [];
  const taken = new Map<string, Said>();
  const index = await actorIndex(writer);
  return rows.flatMap((row): [Row, string, Said][] => {
    const [name, kind, siren] = ['name', 'kind', 'siren'].map((key) => row.values.get(key)?.toString());
    if (name === undefined) return [[row, 'name', cellFaults.NAME_REQUIRED]];
    const [listed] = index
      .matching({ name, siren })
      .flatMap((one) => (one.state === 'withdrawn' ? [] : cellFaults.known(one.state, one.name)));
    const known = taken.get(nameKey(name)) ?? listed;
    if (known) return [[row, 'name', known]];
    if (kind === undefined) return [[row, 'kind', cellFaults.KIND_REQUIRED]];
    taken.set(nameKey(name), cellFaults.known('listed', name));
    return [];
  });
}

/** Adds the actors with their name and their shipped kind. The caller writes their other cells. */
export async function addActors(writer: Writer, rows: readonly NewRow[]): Promise<ChangedCell[]> {
  if (rows.length === 0) return [];
  const { db: tx, at, acting } = writer;
  const source = writer.source ?? teamSource(acting.organisationName, civilDay(at));
  const origin = { sourceId: await storeSource(tx, source, at), mark: source.mark, readOn: source.readOn };
  const slugs = await takenSlugs(tx);
  const actors = rows.map(({ values, outcome }) => {
    const id = newId(at);
    const name = String(values.get('name'));
    const [kind = ''] = String(values.get('kind')).split('.');
    const base = { ...origin, id: newId(at), actorId: id, sourceKey: '', rank: 0, line: null };
    const facts = [
      { ...base, field: 'name' as const, content: name },
      { ...base, id: newId(at), field: 'kind' as const, content: kind },
    ];
    const columns = present(shownColumns(facts, new Map()), 'a name and a kind make an actor');
    return { id, slug: newSlug(name, slugs), columns, facts, outcome };
  });
  await storeActors(tx, found(writer.territory).id, actors);
  await storeValues(
    tx,
    actors.flatMap((one) => one.facts),
    { ...origin, importId: null, mandateId: acting.id, at },
  );
  const stored = await sql<{ id: string; slug: string; rank: number }>`
    select id, slug, rank from register.actor where id = any(${actors.map((one) => one.id)}::uuid[])`.execute(
    tx,
  );
  const byId = new Map(stored.rows.map((row) => [row.id, row]));
  for (const { id, outcome } of actors) outcome.actor = byId.get(id) ?? null;
  return actors.map(({ id }) => ({ actorId: id, key: 'added', before: null, value: 'yes' }));
}
