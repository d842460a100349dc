// Moves the values of a sector. Each keeps its source and its import, so undoing that import still removes it.
import { sql } from 'kysely';
import { newId } from '#kit/base/ids.ts';
import type { Tx } from '#kit/db/database.ts';
import { idList } from '#kit/db/parameters.ts';
import type { MovedSector } from '#register/actors/actors/subdomains.queries.ts';
import { showValues, withdrawValues } from '#register/actors/actors/values.actions.ts';
import { standingValues } from '#register/actors/actors/values.queries.ts';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';
import type { FieldAuthor } from '#register/actors/fields/values.actions.ts';
import { valuesAgainst, valuesOfSector } from './sector-moves.rules.ts';

export interface Writer {
  readonly tx: Tx;
  readonly reader: Reader;
  readonly author: FieldAuthor;
}

const atOnce = 2_000;

async function copyValues({ tx, author }: Writer, ids: readonly string[], content: string): Promise<void> {
  const rows = ids.map((was) => ({ was, id: newId(author.at) }));
  await sql`insert into register.field_value (id, actor_id, field, content, source_id, mark, read_on, import_id, line, mandate_id, entered_at)
    select one.id, v.actor_id, v.field, to_jsonb(${content}::text), v.source_id, v.mark, v.read_on, v.import_id, v.line, v.mandate_id, v.entered_at
    from jsonb_to_recordset(${JSON.stringify(rows)}::jsonb) as one (was uuid, id uuid)
    join register.field_value as v on v.id = one.was order by v.rank`.execute(tx);
}

/** Replaces an own sector by this content, or by nothing, in every actor. Answers the values that were withdrawn for it. */
export async function moveValues(writer: Writer, code: string, content: string | null): Promise<string[]> {
  const { tx, reader, author } = writer;
  const { rows } = await sql<{ id: string }>`select id from register.actor
    where subdomains <> '{}' and ${code} = any(subdomains) and ${owned(reader)}`.execute(tx);
  const moved: string[] = [];
  for (let from = 0; from < rows.length; from += atOnce) {
    const actors = rows.slice(from, from + atOnce).map(({ id }) => id);
    const standing = [...(await standingValues(tx, actors)).values()];
    const ids = standing.flatMap(({ values }) => valuesOfSector(values, code)).map(({ id }) => id);
    const against = content === null ? [] : standing.flatMap(({ values }) => valuesAgainst(values, content));
    await withdrawValues(tx, [...ids, ...against.map(({ id }) => id)], author.acting.id, author.at);
    if (content !== null) await copyValues(writer, ids, content);
    await showValues(tx, actors);
    moved.push(...ids);
  }
  return moved;
}

interface MovedValue {
  readonly id: string;
  readonly actorId: string;
  /** The values entered with it, its copies among them. */
  readonly siblings: readonly string[];
}

/** Without those of an import that was undone since. */
async function movedValues(tx: Tx, ids: readonly string[]): Promise<MovedValue[]> {
  const { rows } = await sql<MovedValue>`
    select v.id, coalesce(a.survivor_id, a.id) as "actorId",
      array(select id::text from register.field_value where actor_id = v.actor_id and field = v.field
        and source_id = v.source_id and entered_at = v.entered_at) as siblings
    from register.field_value as v join register.actor as a on a.id = v.actor_id
    where v.id = any(${idList(ids)}) and not exists (
      select from register.field_value as other join register.value_withdrawal as w on w.value_id = other.id
      where other.actor_id = v.actor_id and w.import_id = v.import_id offset 0)`.execute(tx);
  return rows;
}

/** Gives a sector back to the actors that had it, except those from which its replacement was taken since. */
export async function restoreValues(writer: Writer, sector: MovedSector): Promise<void> {
  const { tx, author } = writer;
  const { rows } = await sql<{ id: string }>`
    select unnest(value_ids) as id from register.subdomain_withdrawal where subdomain_id = ${sector.id}`.execute(
    tx,
  );
  for (let from = 0; from < rows.length; from += atOnce) {
    const moved = await movedValues(
      tx,
      rows.slice(from, from + atOnce).map(({ id }) => id),
    );
    const actors = [...new Set(moved.map((one) => one.actorId))];
    const standing = await standingValues(tx, actors);
    const copies = new Set<string>();
    const restored: string[] = [];
    for (const { id, actorId, siblings } of moved) {
      const shown = valuesOfSector(standing.get(actorId)?.values ?? [], sector.into);
      const copy = shown.findLast((one) => siblings.includes(one.id) && !copies.has(one.id));
      if (copy) copies.add(copy.id);
      if (copy || sector.into === '') restored.push(id);
    }
    await withdrawValues(tx, [...copies], author.acting.id, author.at);
    await copyValues(writer, restored, sector.content);
    await showValues(tx, actors);
  }
}
