import { type RawBuilder, sql } from 'kysely';
import { newId } from '#kit/base/ids.ts';
import { type CopyCell, copyInto, copyLine } from '#kit/db/bulk-copy.ts';
import { sendAhead, type Tx } from '#kit/db/database.ts';
import { among, idList, idsReadFirst, preparedIfFew } from '#kit/db/parameters.ts';
import type { Mark } from '../core/actor.rules.ts';
import type { Visibility } from '../core/visibility.rules.ts';
import {
  type ActorColumns,
  type ActorField,
  storedColumns,
  type ValueContent,
} from '../model/actor-fields.rules.ts';
import type { ImportSource } from '../model/import-plan.rules.ts';
import type { RegisterTables } from '../model/tables.ts';
import { storeSource } from '../sources/actions.ts';
import type { EditPlan } from './edit-plan.rules.ts';
import { standingValues, survivorsValues } from './values.queries.ts';
import { addsUp, type Standing, shownColumns, shownValue, withoutDistrict } from './values.rules.ts';

export interface NewValue {
  /** Given where a decision must know the value it entered. */
  readonly id?: string;
  readonly actorId: string;
  readonly field: ActorField;
  readonly content: ValueContent;
  /** Of the file; null for what no file brought. */
  readonly line: number | null;
  /** Where a row of a list cites its own source. */
  readonly sourceId?: string;
  readonly mark?: Mark;
}

/** What values entered together have in common: those of one import, or of one decision of the team. */
export interface ValuesOrigin {
  readonly sourceId: string;
  readonly mark: Mark;
  readonly readOn: string;
  /** Null for what no file brought. */
  readonly importId: string | null;
  /** Null for the example's facts, which no person entered. */
  readonly mandateId: string | null;
  readonly at: Date;
}

const atOnce = 2_000;
/** As many rows as an edit writes. */
const few = 50;

/** The statement of an edit is not waited for. That of an import is, so that its rows do not pile up in memory. */
function write(tx: Tx, statement: RawBuilder<unknown>, rows: readonly unknown[]): Promise<unknown> {
  return rows.length <= few ? sendAhead(tx, (ahead) => statement.execute(ahead)) : statement.execute(tx);
}

/** Adds values, in their order, and answers their ids. What actors show of them is for `showValues`, in the same transaction. */
export async function storeValues(
  tx: Tx,
  values: readonly NewValue[],
  origin: ValuesOrigin,
): Promise<string[]> {
  const ids: string[] = [];
  for (let from = 0; from < values.length; from += atOnce) {
    const rows = values
      .slice(from, from + atOnce)
      .map(({ id, actorId, field, content, line, sourceId, mark }) => ({
        id: id ?? newId(origin.at),
        actor_id: actorId,
        field,
        content,
        line,
        source_id: sourceId ?? origin.sourceId,
        mark: mark ?? origin.mark,
      }));
    ids.push(...rows.map((row) => row.id));
    await (rows.length <= few ? write(tx, valuesInsert(rows, origin), rows) : copyValues(tx, rows, origin));
  }
  return ids;
}

interface ValueRow extends Pick<NewValue, 'field' | 'content' | 'line'> {
  readonly id: string;
  readonly actor_id: string;
  readonly source_id: string;
  readonly mark: Mark;
}

const valueTable = `register.field_value
  (id, actor_id, field, content, source_id, mark, read_on, import_id, line, mandate_id, entered_at)`;

function valuesInsert(rows: readonly ValueRow[], origin: ValuesOrigin): RawBuilder<unknown> {
  return sql`${preparedIfFew(rows)} insert into ${sql.raw(valueTable)}
    select one.id, one.actor_id, one.field, one.content, one.source_id, one.mark, ${origin.readOn}::date,
      ${origin.importId}::uuid, one.line, ${origin.mandateId}::uuid, ${origin.at}::timestamptz
    from rows from (jsonb_to_recordset(${JSON.stringify(rows)}::jsonb)
      as (id uuid, actor_id uuid, field text, content jsonb, line integer, source_id uuid, mark text)) with ordinality
      as one (id, actor_id, field, content, line, source_id, mark, place) order by one.place`;
}

/** Quicker for many rows, but it cannot be sent ahead. */
function copyValues(tx: Tx, rows: readonly ValueRow[], origin: ValuesOrigin): Promise<void> {
  const { readOn, importId, mandateId } = origin;
  const at = origin.at.toISOString();
  const lines = rows.map(({ id, actor_id, field, content, source_id, mark, line }) =>
    copyLine([
      id,
      actor_id,
      field,
      JSON.stringify(content),
      source_id,
      mark,
      readOn,
      importId,
      line === null ? null : String(line),
      mandateId,
      at,
    ]),
  );
  return copyInto(tx, valueTable, lines.join(''));
}

export interface NewActor {
  readonly id: string;
  readonly slug: string;
  readonly columns: ActorColumns;
  /** Public by default. */
  readonly visibility?: Visibility | undefined;
}

/** Lists new actors with the columns that their values show. */
export async function storeActors(tx: Tx, territoryId: string, actors: readonly NewActor[]): Promise<void> {
  const table = `register.actor (id, slug, visibility, state, territory_id, ${storedColumns.join(', ')})`;
  for (let from = 0; from < actors.length; from += atOnce) {
    const lines = actors.slice(from, from + atOnce).map(({ id, slug, columns, visibility = 'public' }) => {
      const cells: Readonly<Record<string, CopyCell>> = { ...columns };
      const shown = storedColumns.map((name) => cells[name] ?? null);
      return copyLine([id, slug, visibility, 'listed', territoryId, ...shown]);
    });
    await copyInto(tx, table, lines.join(''));
  }
}

/**
 * Gives these actors, or who stands for them once merged, the columns that their values show now, by the one rule; who has no name left
 * keeps what it showed.
 */
export async function showValues(tx: Tx, actorIds: readonly string[]): Promise<void> {
  const standing = await survivorsValues(tx, actorIds);
  const shown = [...standing].flatMap(([id, { values, choices }]) => {
    const columns = shownColumns(values, choices);
    return columns === null ? [] : [{ id, ...columns }];
  });
  await storeShown(tx, shown);
}

async function storeShown(tx: Tx, shown: readonly (ActorColumns & { readonly id: string })[]): Promise<void> {
  for (let from = 0; from < shown.length; from += atOnce) {
    const some = shown.slice(from, from + atOnce);
    await write(tx, shownUpdate(some), some);
  }
}

function shownUpdate(shown: readonly (ActorColumns & { readonly id: string })[]): RawBuilder<unknown> {
  return sql`update register.actor as a set ${assignments} from ${actorRows(shown)}
    where a.id = one.id and a.id = any(${idList(shown.map((one) => one.id))})`;
}

const assignments = sql.raw(storedColumns.map((name) => `${name} = one.${name}`).join(', '));

function actorRows(rows: readonly ActorColumns[]): RawBuilder<unknown> {
  return sql`jsonb_populate_recordset(null::register.actor, ${JSON.stringify(rows)}::jsonb) as one`;
}

/** Withdraws values that still stand, each by a row; answers those that did. What actors show of it is for `showValues`. */
export async function withdrawValues(
  tx: Tx,
  valueIds: readonly string[],
  mandateId: string | null,
  at: Date,
): Promise<{ readonly id: string; readonly actorId: string }[]> {
  if (valueIds.length === 0) return [];
  const { rows } = await sql<{ id: string; actorId: string }>`
    with gone as (
      insert into register.value_withdrawal (value_id, at, mandate_id, import_id)
      select id, ${at}::timestamptz, ${mandateId}::uuid, null
      from ${idsReadFirst(sql`select id from register.standing_value where id = any(${valueIds}::uuid[])`)}
      returning value_id
    )
    select v.id, v.actor_id as "actorId" from gone join register.field_value as v on v.id = gone.value_id`.execute(
    tx,
  );
  return rows;
}

/** Enters again values that were withdrawn, word for word with their source, mark and day: a withdrawal itself is never erased. */
export async function enterAgain(
  tx: Tx,
  valueIds: readonly string[],
  mandateId: string,
  at: Date,
): Promise<string[]> {
  const rows = valueIds.map((was) => ({ was, id: newId(at) }));
  const { rows: entered } = await sql<{ actor_id: string }>`
    insert into register.field_value (id, actor_id, field, content, source_id, mark, read_on, import_id, line, mandate_id, entered_at)
    select one.id, v.actor_id, v.field, v.content, v.source_id, v.mark, v.read_on, null, null, ${mandateId}::uuid, ${at}::timestamptz
    from jsonb_to_recordset(${JSON.stringify(rows)}::jsonb) as one (was uuid, id uuid)
    join register.field_value as v on v.id = one.was order by v.rank
    returning actor_id`.execute(tx);
  return entered.map((row) => row.actor_id);
}

export interface NewFact {
  /** Of the value that it becomes. */
  readonly id: string;
  readonly actorId: string;
  readonly field: ActorField;
  readonly content: ValueContent;
  readonly source: ImportSource;
  /** The id of that source, if it is known to be stored. */
  readonly sourceId?: string | null;
}

export interface FactsOrigin {
  readonly mandateId: string | null;
  readonly at: Date;
  /** Whether each is shown even where the rule of values would show another one, or by the rule alone; `pinned`: even against later imports. */
  readonly shown: 'chosen' | 'by rule' | 'pinned';
}

/** Enters values that the team accepted, with their sources, and shows them or leaves it to the rule, in one transaction. */
export async function enterFacts(
  tx: Tx,
  facts: readonly NewFact[],
  { mandateId, at, shown }: FactsOrigin,
): Promise<void> {
  const bySource = Map.groupBy(facts, ({ source }) => JSON.stringify(source));
  for (const some of bySource.values()) {
    const [first] = some;
    if (first === undefined) continue;
    const sourceId = first.sourceId ?? (await storeSource(tx, first.source, at));
    const { mark, readOn } = first.source;
    const values = some.map(({ id, actorId, field, content }) => ({
      id,
      actorId,
      field,
      content,
      line: null,
    }));
    await storeValues(tx, values, { sourceId, mark, readOn, importId: null, mandateId, at });
  }
  const actors = [...new Set(facts.map((one) => one.actorId))];
  if (shown !== 'by rule') await chooseAgainstRule(tx, facts, actors, { mandateId, at, shown });
  await showValues(tx, actors);
}

interface ActorEdit extends EditPlan {
  readonly actorId: string;
  /** As read under the lock. */
  readonly standing: Standing;
}

/**
 * Enters and pins the values of one edit, without reading them back. `alongWith` gets the columns that the actor now shows, and
 * may answer other writes for the same statement, as items of a `with`.
 */
export async function enterEdit(
  tx: Tx,
  { actorId, standing, entered, withdrawn }: ActorEdit,
  origin: ValuesOrigin & { readonly mandateId: string },
  alongWith: (columns: ActorColumns) => RawBuilder<unknown> | null,
): Promise<void> {
  const { mandateId, at, sourceId } = origin;
  const lastRank = standing.values.reduce((last, one) => Math.max(last, one.rank), 0);
  const added = entered.map((one, place) => ({
    ...one,
    id: newId(at),
    rank: lastRank + 1 + place,
    actorId,
    sourceId,
    line: null,
  }));
  const pinned = added.filter((one) => !addsUp(one.field));
  await withdrawValues(
    tx,
    withdrawn.map((one) => one.id),
    mandateId,
    at,
  );
  const columns = shownColumns(
    [
      ...standing.values.filter((one) => !withdrawn.includes(one)),
      ...added.map((one) => ({ ...one, content: withoutDistrict(one.content) })),
    ],
    new Map([...standing.choices, ...pinned.map(({ field, id }) => [field, id] as const)]),
  );
  const values = added.map((one) => ({ ...one, actor_id: actorId, source_id: sourceId, mark: origin.mark }));
  const others = columns && alongWith(columns);
  const statement = sql`with ${others ? sql`${others},` : sql``} entered as (${valuesInsert(values, origin)}),
    pinned as (${choicesInsert(pinned, mandateId, at)}) ${shownUpdate(columns ? [{ id: actorId, ...columns }] : [])}`;
  await write(tx, statement, values);
}

async function chooseAgainstRule(
  tx: Tx,
  facts: readonly NewFact[],
  actors: readonly string[],
  { mandateId, at, shown }: FactsOrigin,
): Promise<void> {
  const standing = await standingValues(tx, shown === 'pinned' ? [] : actors);
  const chosen = facts.filter(({ id, actorId, field }) => {
    if (addsUp(field)) return false;
    if (shown === 'pinned') return true;
    const own = standing.get(actorId);
    const values = (own?.values ?? []).filter((one) => one.field === field);
    return shownValue(values, own?.choices.get(field) ?? null)?.value.id !== id;
  });
  await storeChoices(tx, chosen, mandateId, at);
}

type Choice = Pick<NewFact, 'id' | 'actorId' | 'field'>;

async function storeChoices(
  tx: Tx,
  chosen: readonly Choice[],
  mandateId: string | null,
  at: Date,
): Promise<void> {
  if (chosen.length > 0) await write(tx, choicesInsert(chosen, mandateId, at), chosen);
}

function choicesInsert(chosen: readonly Choice[], mandateId: string | null, at: Date): RawBuilder<unknown> {
  const rows = chosen.map(({ id, actorId, field }) => ({
    id: newId(at),
    actor_id: actorId,
    field,
    value_id: id,
  }));
  return sql`${preparedIfFew(rows)} insert into register.value_choice (id, actor_id, field, value_id, at, mandate_id)
    select one.*, ${at}::timestamptz, ${mandateId}::uuid
    from jsonb_to_recordset(${JSON.stringify(rows)}::jsonb) as one (id uuid, actor_id uuid, field text, value_id uuid)`;
}

/** Where one of these values is the chosen one, brings back the choice that it replaced. */
export async function restoreChoices(
  tx: Tx,
  valueIds: readonly string[],
  mandateId: string,
  at: Date,
): Promise<void> {
  const { rows } = await sql<Choice>`
    select earlier.value_id as id, c.actor_id as "actorId", c.field from register.value_choice as c, lateral (
      select value_id from register.value_choice where actor_id = c.actor_id and field = c.field and rank < c.rank
      order by rank desc limit 1) as earlier
    where c.value_id = any(${valueIds}::uuid[]) and earlier.value_id is not null
      and not exists (select from register.value_choice where actor_id = c.actor_id and field = c.field and rank > c.rank)`.execute(
    tx,
  );
  await storeChoices(tx, rows, mandateId, at);
}

/** Lists again actors that had been withdrawn, under the address they had. */
export async function listAgain(tx: Tx, actorIds: readonly string[]): Promise<void> {
  if (actorIds.length === 0) return;
  await tx
    .withTables<RegisterTables>()
    .updateTable('register.actor')
    .set({ state: 'listed', withdrawn_at: null, archive_reason: null })
    .where(among('id', actorIds))
    .execute();
}

/** Takes actors off the list; their addresses still answer. They leave the archives too, unless `keepsArchived`. */
export async function withdrawActors(
  tx: Tx,
  actorIds: readonly string[],
  at: Date,
  { keepsArchived = false }: { readonly keepsArchived?: boolean } = {},
): Promise<void> {
  if (actorIds.length === 0) return;
  await tx
    .withTables<RegisterTables>()
    .updateTable('register.actor')
    .set({ state: 'withdrawn', withdrawn_at: at, archive_reason: null })
    .where(among('id', actorIds))
    .$if(keepsArchived, (query) => query.where('archive_reason', 'is', null))
    .execute();
}
