import { type RawBuilder, sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import { prepared } from '#kit/db/connection.ts';
import type { ReadDb, Tx } from '#kit/db/database.ts';
import { idList } from '#kit/db/parameters.ts';
import type { FactSource, Mark } from '../core/actor.rules.ts';
import { actorIdOf } from '../core/territory.queries.ts';
import {
  type ActorField,
  actorFields,
  type FieldContent,
  type FieldValue,
  isDenial,
  type MergedFrom,
  sourceKey,
  textColumns,
  type ValueContent,
} from '../model/actor-fields.rules.ts';
import type { RegisterTables } from '../model/tables.ts';
import { readSource, type SourceJson } from './actor.queries.ts';
import {
  addedValues,
  addsUp,
  deniedValues,
  gatheredValues,
  type ShownBecause,
  type ShownFacts,
  type Standing,
  shownValue,
  withoutDistrict,
} from './values.rules.ts';

export interface ValueRow {
  readonly id: string;
  readonly actor_id: string;
  readonly field: ActorField;
  readonly content: ValueContent;
  readonly source_id: string;
  readonly title: string;
  readonly publisher: string;
  readonly published: PartialDate | null;
  readonly mark: Mark;
  readonly read_on: string;
  /** Null for a choice, of which `id` is the value chosen. */
  readonly rank: bigint | number | null;
  readonly merged_from: MergedFrom | null;
}

const atOnce = 2_000;

/** Every value of these actors that nobody withdrew, and what the team chose among them. */
export async function standingValues(
  db: ReadDb,
  actorIds: readonly string[],
): Promise<ReadonlyMap<string, Standing>> {
  const read = await readStanding(db, actorIds, idList);
  return new Map(actorIds.map((id) => [id, read.get(id) ?? { values: [], choices: new Map() }]));
}

/** The same for the profiles that stand for these actors after merges. One without a value is absent. */
export function survivorsValues(
  db: ReadDb,
  actorIds: readonly string[],
): Promise<ReadonlyMap<string, Standing>> {
  return readStanding(
    db,
    actorIds,
    (ids) => sql`array(select coalesce(survivor_id, id) from register.actor where id = any(${idList(ids)}))`,
  );
}

async function readStanding(
  db: ReadDb,
  actorIds: readonly string[],
  arrayOf: (ids: readonly string[]) => RawBuilder<unknown>,
): Promise<ReadonlyMap<string, Standing>> {
  const standing = new Map<string, Standing>();
  for (let from = 0; from < actorIds.length; from += atOnce) {
    const { rows } = await standingQuery(arrayOf(actorIds.slice(from, from + atOnce))).execute(db);
    for (const [id, own] of Map.groupBy(rows, (row) => row.actor_id)) standing.set(id, standingOf(own));
  }
  return standing;
}

/** The standing values and choices of the actors of the array `ids`. */
export function standingQuery(ids: RawBuilder<unknown>): RawBuilder<ValueRow> {
  return sql`
    select v.id, v.actor_id, v.field, v.content, v.source_id, s.title, s.publisher, s.published, v.mark, v.read_on, v.rank,
      v.merged_from
    from register.standing_value as v join register.source as s on s.id = v.source_id where v.actor_id = any(${ids})
    union all select value_id, actor_id, field, null, null, null, null, null, null, null, null, null
    from register.standing_choice where actor_id = any(${ids}) and value_id is not null
    order by rank`;
}

/** From one actor's rows of `standingQuery`. */
export function standingOf(rows: readonly ValueRow[]): Standing {
  return {
    values: rows.filter((row) => row.rank !== null).map(asValue),
    choices: new Map(rows.filter((row) => row.rank === null).map((row) => [row.field, row.id])),
  };
}

function asValue(row: ValueRow): FieldValue {
  return {
    id: row.id,
    field: row.field,
    content: withoutDistrict(row.content),
    sourceId: row.source_id,
    sourceKey: sourceKey(row),
    mark: row.mark,
    readOn: row.read_on,
    rank: Number(row.rank),
    mergedFrom: row.merged_from,
  };
}

/** A value of a fact, with everything that tells what it is worth. */
export interface ToldValue extends FieldValue {
  readonly source: FactSource;
  /** The number of the import that brought it; null for what came otherwise. */
  readonly importNumber: string | null;
  /** What entered it where no import did. */
  readonly enteredBy: 'import' | 'decision' | 'loading';
  readonly enteredAt: Date;
}

/** The values of one field side by side: which is shown and why; where they add up, none is shown alone. */
export interface FieldTold {
  readonly field: ActorField;
  readonly values: readonly ToldValue[];
  readonly shownId: string | null;
  readonly because: ShownBecause | 'adds_up';
  /** Among values that add up, those that a denial hides, and the denials themselves. */
  readonly hidden: ReadonlySet<ToldValue>;
}

interface Row {
  readonly id: string;
  readonly field: ActorField;
  readonly content: ValueContent;
  readonly source_id: string;
  readonly source: SourceJson;
  readonly mark: Mark;
  readonly read_on: string;
  readonly rank: bigint;
  readonly merged_from: MergedFrom | null;
  readonly number: string | null;
  readonly entered_by: ToldValue['enteredBy'];
  readonly entered_at: Date;
}

/** What stands of an actor: its values, in the order in which they were entered, and the team's choices among them. */
export interface ActorReadings {
  readonly values: readonly ToldValue[];
  readonly choices: ReadonlyMap<ActorField, { readonly valueId: string | null; readonly at: Date }>;
}

export async function actorReadings(ctx: Pick<Ctx, 'db'>, slug: string): Promise<ActorReadings> {
  const { rows } = await sql<Row>`
    ${prepared} select v.id, v.field, v.content, v.source_id, to_jsonb(s) as source, v.mark, v.read_on, v.rank, i.number::text as number,
      case when v.import_id is not null then 'import' when v.mandate_id is not null then 'decision' else 'loading' end as entered_by,
      v.entered_at, v.merged_from
    from register.standing_value as v
    join register.source as s on s.id = v.source_id
    left join register.import as i on i.id = v.import_id
    where v.actor_id = ${actorIdOf(slug)} order by v.rank`.execute(ctx.db);
  const choices = await sql<{ field: ActorField; value_id: string | null; at: Date }>`
    select c.field, c.value_id, c.at from register.standing_choice as c
    where c.actor_id = ${actorIdOf(slug)}`.execute(ctx.db);
  return {
    values: rows.map(toldOf),
    choices: new Map(choices.rows.map(({ field, value_id: valueId, at }) => [field, { valueId, at }])),
  };
}

/** Every value of an actor that nobody withdrew, by field, in the order in which a profile tells them. */
export async function actorValues(ctx: Pick<Ctx, 'db'>, slug: string): Promise<FieldTold[]> {
  return tellFields(await actorReadings(ctx, slug));
}

/** These readings by field: which value is shown and why. */
export function tellFields(readings: ActorReadings): FieldTold[] {
  return actorFields.flatMap((field): FieldTold[] => {
    const values = readings.values.filter((one) => one.field === field);
    if (values.length === 0) return [];
    if (addsUp(field)) {
      const hidden = new Set([...deniedValues(values), ...values.filter(isOfDenial)]);
      return [{ field, values, shownId: null, because: 'adds_up', hidden }];
    }
    const choice = readings.choices.get(field);
    const shown = shownValue(values, choice?.valueId ?? null);
    if (shown === null) return [];
    return [{ field, values, shownId: shown.value.id, because: shown.because, hidden: new Set() }];
  });
}

/** How many different things the sources say of a field: more than one is a disagreement, where they do not add up. */
export function differentContents(told: FieldTold): number {
  return gatheredValues(told.values).length;
}

/** The values of a field that a profile shows: each content once where they add up, at most one elsewhere; none under a denial. */
export function shownOf(told: FieldTold): readonly ToldValue[] {
  if (told.because === 'adds_up') return addedValues(told.values);
  return told.values.filter((one) => one.id === told.shownId && !isOfDenial(one));
}

/** Does a denial keep something of this field from being shown? */
export function isDeniedNow(told: FieldTold): boolean {
  return told.hidden.size > 0 || told.values.some((one) => one.id === told.shownId && isOfDenial(one));
}

/** Does a source deny something of this field, whether it wins or not? */
export function holdsDenial(told: FieldTold): boolean {
  return told.values.some(isOfDenial);
}

function isOfDenial({ content }: ToldValue): boolean {
  return typeof content !== 'string' && isDenial(content);
}

function toldOf(row: Row): ToldValue {
  const source = readSource(row.source);
  return {
    id: row.id,
    field: row.field,
    content: withoutDistrict(row.content),
    sourceId: row.source_id,
    sourceKey: sourceKey(source),
    source,
    mark: row.mark,
    readOn: row.read_on,
    rank: Number(row.rank),
    mergedFrom: row.merged_from,
    importNumber: row.number,
    enteredBy: row.entered_by,
    enteredAt: row.entered_at,
  };
}

export interface ShownActor {
  readonly id: string;
  readonly slug: string;
  readonly name: string;
  readonly website: string | null;
  readonly facts: ShownFacts;
}

/** A listed actor with each fact as its profile shows it; null when nobody listed bears this address. */
export async function shownActor(db: ReadDb, slug: string): Promise<ShownActor | null> {
  if (!/^[a-z0-9-]+$/.test(slug)) return null;
  const row = await db
    .withTables<RegisterTables>()
    .selectFrom('register.actor')
    .selectAll()
    .where('slug', '=', slug)
    .where('state', '=', 'listed')
    .executeTakeFirst();
  if (row === undefined) return null;
  const facts = new Map<ActorField, readonly FieldContent[]>();
  for (const field of textColumns) {
    const content = (row as Partial<Record<ActorField, unknown>>)[field];
    if (typeof content === 'string') facts.set(field, [content]);
  }
  if (row.commune !== null && row.commune_code !== null)
    facts.set('commune', [{ name: row.commune, code: row.commune_code }]);
  facts.set('other_names', row.other_names);
  facts.set('domains', row.domains);
  return { id: row.id, slug: row.slug, name: row.name, website: row.website, facts };
}

export interface EnteredValue {
  readonly actorId: string;
  readonly field: ActorField;
  readonly valueId: string;
}

/**
 * For values that the team accepted and that the profile does not show, what it shows instead, by the id of the value; of a denial among
 * values that add up, what goes on being shown.
 */
export async function shownInstead(
  db: ReadDb,
  entered: readonly EnteredValue[],
): Promise<ReadonlyMap<string, ValueContent>> {
  const standing = await standingValues(db, [...new Set(entered.map((one) => one.actorId))]);
  const instead = new Map<string, ValueContent>();
  for (const { actorId, field, valueId } of entered) {
    const own = standing.get(actorId);
    if (own === undefined) continue;
    const values = own.values.filter((one) => one.field === field);
    if (addsUp(field)) {
      const content = values.find((one) => one.id === valueId)?.content ?? '';
      const kept = typeof content !== 'string' && isDenial(content) ? content.not : null;
      if (kept !== null && addedValues(values).some((one) => one.content === kept))
        instead.set(valueId, kept);
      continue;
    }
    const shown = shownValue(values, own.choices.get(field) ?? null)?.value;
    if (shown !== undefined && shown.id !== valueId) instead.set(valueId, shown.content);
  }
  return instead;
}

export async function holdValues(tx: Tx): Promise<void> {
  await sql`select pg_advisory_xact_lock(hashtext('register.field_value'))`.execute(tx);
}
