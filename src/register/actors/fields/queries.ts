import { type RawBuilder, sql } from 'kysely';
import { present } from '#kit/base/result.ts';
import { prepared } from '#kit/db/connection.ts';
import { idList, rowsOf } from '#kit/db/parameters.ts';
import { type CellValue, type FieldFault, valueList } from '#kit/fields/field.ts';
import { legalStandings } from '#sirene/public.ts';
import { type OwnKind, ownKindsQuery } from '../actors/own-kinds.queries.ts';
import {
  readOwnSectors,
  type Subdomain,
  type SubdomainRow,
  sectorLabel,
  subdomainsQuery,
} from '../actors/subdomains.queries.ts';
import { owned, type Reader } from '../core/territory.queries.ts';
import { codesOf } from '../core/vocabulary.rules.ts';
import { shippedFields } from '../model/shipped-fields.rules.ts';
import { perimeterCodesValue } from '../places/perimeter.queries.ts';
import {
  countingField,
  declaredStageField,
  ownField,
  sectorField,
  shippedField,
  townField,
  visibilityField,
} from './describe.rules.ts';
import type { Field, OwnColumn, StoredActor } from './field.rules.ts';
import { communeValue, fieldFault } from './parse.rules.ts';

/** The territory's own columns in the team's order, removed ones included. */
export async function ownColumns(ctx: Reader): Promise<OwnColumn[]> {
  return (await ownColumnsQuery(ctx).execute(ctx.db)).rows;
}

function ownColumnsQuery(ctx: Reader): RawBuilder<OwnColumn> {
  return sql`select id, key, jsonb_build_object('fr', name_fr, 'en', name_en) as label, type, choices,
      public, hidden, imported, removed_at is not null as removed
    from register.own_column where ${owned(ctx)} order by position, key`;
}

function fieldsOf(columns: readonly OwnColumn[]): Field[] {
  return columns.filter((column) => !column.removed).map(ownField);
}

/** Its own columns as fields, private ones included. */
export async function ownFields(ctx: Reader): Promise<Field[]> {
  return fieldsOf(await ownColumns(ctx));
}

/** The territory's fields: the shipped ones, the declared stage, how it counts, the visibility, then its own columns. Private ones are included: a public page keeps those that are `public`. */
export async function actorFields(ctx: Reader): Promise<Field[]> {
  return (await fieldsAndSectors(ctx)).fields;
}

/** The same with the territory's own sectors and its perimeter, in one statement. */
export async function fieldsAndSectors(ctx: Reader): Promise<FieldsAndSectors> {
  const { rows } = await sql<FieldsRow>`${prepared} select ${fieldsColumns(ctx)}`.execute(ctx.db);
  return readFieldsRow(present(rows[0], 'a select without a table has one row'));
}

interface FieldsAndSectors {
  readonly fields: Field[];
  readonly sectors: Subdomain[];
  readonly perimeter: readonly string[];
}

export interface FieldsRow {
  readonly kinds: OwnKind[];
  readonly sectors: SubdomainRow[];
  readonly columns: OwnColumn[];
  readonly perimeter: readonly string[];
}

/** What `readFieldsRow` reads, for a statement that selects more. */
export function fieldsColumns(ctx: Reader): RawBuilder<unknown> {
  return sql`${rowsOf(ownKindsQuery(ctx))} as kinds, ${rowsOf(subdomainsQuery(ctx))} as sectors,
    ${rowsOf(ownColumnsQuery(ctx))} as columns, ${perimeterCodesValue(ctx)} as perimeter`;
}

/** The shipped fields without a territory's own choices. They are the same for all. */
const plainShipped = new Map(codesOf(shippedFields).map((key) => [key, shippedField(key)]));

export function readFieldsRow(row: FieldsRow): FieldsAndSectors {
  const { standing: sectors, moved } = readOwnSectors(row.sectors);
  const ownSectors = sectors.map((one) => ({ code: one.code, label: sectorLabel(one), parent: one.domain }));
  const { perimeter } = row;
  const shipped = [...plainShipped].map(([key, plain]) => {
    if (key === 'commune' && perimeter.length > 0) return townField(perimeter);
    if (key === 'domains' && row.sectors.length > 0) return sectorField(ownSectors, moved);
    return key === 'kind' && row.kinds.length > 0 ? shippedField(key, row.kinds) : plain;
  });
  return {
    fields: [...shipped, declaredStageField, countingField, visibilityField, ...fieldsOf(row.columns)],
    sectors,
    perimeter,
  };
}

const columnKeys = codesOf(shippedFields).filter((key) => shippedFields[key].column);

/** It also has the columns of the shipped fields. */
export type StoredRow = {
  readonly id: string;
  readonly slug: string;
  readonly rank: number;
  readonly commune: string | null;
  readonly commune_code: string | null;
  readonly kind: string;
  readonly domains: readonly string[];
  readonly subdomains: readonly string[];
  /** From `otherValues`. */
  readonly others: Readonly<Record<string, CellValue>> | null;
};

const fieldColumns = sql.raw(columnKeys.join(', '));

type Which =
  | { readonly ids: readonly string[] }
  | { readonly slugs: readonly string[] }
  | { readonly ranks: readonly number[] }
  | 'listed'
  | 'all';

/**
 * The territory's actors with all their values, by name. Archived actors are found too, unless `listed` is asked.
 * With `keys`, the values that an actor's own row does not hold are read only if they are named.
 */
export async function storedActors(
  ctx: Reader,
  which: Which,
  keys?: readonly string[],
): Promise<StoredActor[]> {
  const condition =
    typeof which === 'string'
      ? sql`(state = 'listed' or ${which === 'all'})`
      : 'ids' in which
        ? sql`id = any(${idList(which.ids)})`
        : 'slugs' in which
          ? sql`slug = any(${which.slugs}::text[])`
          : sql`rank = any(${which.ranks}::int[])`;
  const ids =
    typeof which === 'string'
      ? null
      : 'ids' in which
        ? idList(which.ids)
        : sql`array(select id from register.actor where ${condition})`;
  const { rows } = await sql<StoredRow>`${selectStored(ids, keys)}
    where ${condition} and state <> 'merged' and ${owned(ctx)} order by sort_name collate "C", rank`.execute(
    ctx.db,
  );
  return rows.map(readStored);
}

/** What `readStored` reads. Follow with a condition that keeps only actors of the array `ids`. */
export function selectStored(
  ids: RawBuilder<unknown> | null,
  keys?: readonly string[],
): RawBuilder<StoredRow> {
  return sql`select id, slug, rank, commune_code, subdomains, ${fieldColumns}, ${otherValues(ids, keys)} as others from register.actor as a`;
}

/** The values of the actor `a` that have no column. They are read once, for the actors of the array `ids`, or for all. */
export function otherValues(ids: RawBuilder<unknown> | null, keys?: readonly string[]): RawBuilder<unknown> {
  const those = ids ? sql`actor_id = any(${ids})` : sql`true`;
  const wanted = keys ? sql`where field = any(${[...new Set(keys)]}::text[])` : sql``;
  return sql`(select jsonb_object_agg(actor_id, others) from (
    select actor_id, jsonb_object_agg(field, value) as others from (${otherValueRows(those)}) as one
    ${wanted} group by actor_id) as grouped) -> a.id::text`;
}

/** A query for the same values, as `actor_id`, `field` and `value`. `those` is a condition on `actor_id`. */
export function otherValueRows(those: RawBuilder<unknown>): RawBuilder<unknown> {
  return sql`select actor_id, field, value from register.standing_own_value where ${those}
    union all select actor_id, 'position', to_jsonb(latitude || ', ' || longitude) from register.actor_position where ${those}
    union all select actor_id, 'visibility', to_jsonb(visibility)
      from (select id as actor_id, visibility from register.actor) as actor where visibility = 'team' and ${those}
    union all select actor_id, field, jsonb_agg(distinct content) from register.standing_value
      where field = 'inclusion' and ${those} group by actor_id, field`;
}

export function isColumnKey(key: string): boolean {
  return columnKeys.some((one) => one === key);
}

/** The values that an actor's own row holds. */
export function valuesInRow(
  row: Pick<StoredRow, 'commune' | 'commune_code' | 'domains' | 'subdomains'>,
): Record<string, CellValue> {
  const values: Record<string, CellValue> = {};
  for (const key of columnKeys) {
    const value = (row as Record<string, unknown>)[key] as CellValue;
    values[key] = value?.length ? value : null;
  }
  if (row.commune !== null && row.commune_code !== null)
    values['commune'] = communeValue({ name: row.commune, code: row.commune_code });
  if (row.subdomains.length > 0) values['domains'] = [...row.domains, ...row.subdomains];
  return values;
}

/** An own kind counts only while the actor is of the shipped kind that it belongs to. */
export function kindValue(shipped: string, own: string | undefined): CellValue {
  return own?.startsWith(`${shipped}.`) ? [shipped, own] : shipped;
}

export function readStored(row: StoredRow): StoredActor {
  const values = valuesInRow(row);
  for (const [field, value] of Object.entries(row.others ?? {}))
    values[field] = field === 'kind' ? kindValue(row.kind, String(value)) : value;
  return { id: row.id, slug: row.slug, rank: row.rank, values };
}

/** A value to give to one field of one actor. Null clears it. */
export interface FieldEdit {
  readonly actorId: string;
  readonly key: string;
  readonly value: CellValue;
}

/** The faults that `parse` cannot see in one cell: an individual's SIREN, an activity that ends before it starts. */
export async function editFaults<E extends FieldEdit>(
  ctx: Reader,
  edits: readonly E[],
): Promise<Map<E, FieldFault>> {
  const faults = new Map<E, FieldFault>();
  const sirens = edits.filter((edit) => edit.key === 'siren' && edit.value !== null);
  if (sirens.length > 0) {
    const standings = await legalStandings(
      ctx,
      sirens.flatMap((edit) => valueList(edit.value)),
    );
    for (const edit of sirens)
      if (standings.get(String(edit.value)) === 'natural_person')
        faults.set(edit, fieldFault('SIREN_IS_PERSON'));
  }
  const dates = Map.groupBy(
    edits.filter((edit) => edit.key === 'active_from' || edit.key === 'active_until'),
    (edit) => edit.actorId,
  );
  for (const actor of dates.size === 0 ? [] : await storedActors(ctx, { ids: [...dates.keys()] })) {
    const own = dates.get(actor.id) ?? [];
    const after = { ...actor.values, ...Object.fromEntries(own.map((edit) => [edit.key, edit.value])) };
    const [from, until] = [String(after['active_from'] ?? ''), String(after['active_until'] ?? '')];
    if (until.slice(0, from.length) < from.slice(0, until.length))
      for (const edit of own) faults.set(edit, fieldFault('DATES_REVERSED'));
  }
  return faults;
}
