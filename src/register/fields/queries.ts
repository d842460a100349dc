import { sql } from 'kysely';
import { legalStandings } from '#sirene/public.ts';
import { ownKinds } from '../actors/own-kinds.queries.ts';
import { subdomains } from '../actors/subdomains.queries.ts';
import { owned, type Reader } from '../core/territory.queries.ts';
import { codesOf } from '../core/vocabulary.rules.ts';
import { shippedFields } from '../model/shipped-fields.rules.ts';
import { ownField, shippedField } from './describe.rules.ts';
import {
  type CellValue,
  type Field,
  type FieldChoice,
  type FieldFault,
  type OwnColumn,
  type StoredActor,
  valueList,
} from './field.rules.ts';
import { communeValue, fieldFault } from './parse.rules.ts';

/** The territory's own columns in the team's order, removed ones included. */
export async function ownColumns(ctx: Reader): Promise<OwnColumn[]> {
  const { rows } =
    await sql<OwnColumn>`select id, key, jsonb_build_object('fr', name_fr, 'en', name_en) as label, type, choices,
      public, removed_at is not null as removed
    from register.own_column where ${owned(ctx)} order by position, key`.execute(ctx.db);
  return rows;
}

/** Its own columns as fields, private ones included. */
export async function ownFields(ctx: Reader): Promise<Field[]> {
  return (await ownColumns(ctx)).filter((column) => !column.removed).map(ownField);
}

/** The territory's fields: the shipped ones, then its own columns. Private ones are included: a public page keeps those that are `public`. */
export async function actorFields(ctx: Reader): Promise<Field[]> {
  const own: Readonly<Record<string, readonly FieldChoice[]>> = {
    kind: await ownKinds(ctx),
    domains: (await subdomains(ctx)).map((one) => ({
      code: one.code,
      label: { fr: one.nameFr, en: one.nameEn },
      parent: one.domain,
    })),
  };
  return [...codesOf(shippedFields).map((key) => shippedField(key, own[key])), ...(await ownFields(ctx))];
}

const columnKeys = codesOf(shippedFields).filter((key) => shippedFields[key].column);

interface ActorRow {
  readonly id: string;
  readonly slug: string;
  readonly rank: number;
  readonly commune: string | null;
  readonly commune_code: string | null;
  readonly kind: string;
  readonly domains: readonly string[];
  readonly subdomains: readonly string[];
}

type Which =
  | { readonly ids: readonly string[] }
  | { readonly slugs: readonly string[] }
  | { readonly ranks: readonly number[] }
  | 'listed'
  | 'all';

/** The territory's actors with all their values, by name, in two statements. Archived actors are found too, unless `listed` is asked. */
export async function storedActors(ctx: Reader, which: Which): Promise<StoredActor[]> {
  const condition =
    typeof which === 'string'
      ? sql`(state = 'listed' or ${which === 'all'})`
      : 'ids' in which
        ? sql`id = any(${which.ids}::uuid[])`
        : 'slugs' in which
          ? sql`slug = any(${which.slugs}::text[])`
          : sql`rank = any(${which.ranks}::int[])`;
  const { rows } = await sql<ActorRow & Record<string, CellValue>>`
    select id, slug, rank, commune_code, subdomains, ${sql.join(columnKeys.map((key) => sql.ref(key)))} from register.actor
    where ${condition} and state <> 'merged' and ${owned(ctx)} order by sort_name collate "C", rank`.execute(
    ctx.db,
  );
  const actors = new Map(
    rows.map((row) => [row.id, { id: row.id, slug: row.slug, rank: row.rank, values: columnValues(row) }]),
  );
  const ids = sql`actor_id = any(${[...actors.keys()]}::uuid[])`;
  const others = await sql<{ id: string; field: string; value: CellValue }>`
    select actor_id as id, field, value from register.standing_own_value where ${ids}
    union all select actor_id, 'position', to_jsonb(latitude || ', ' || longitude) from register.actor_position where ${ids}
    union all select actor_id, field, jsonb_agg(distinct content) from register.standing_value
      where field = 'inclusion' and ${ids} group by actor_id, field`.execute(ctx.db);
  for (const { id, field, value } of others.rows) {
    const values = actors.get(id)?.values ?? {};
    // An own kind counts only while the actor is of the shipped kind that it belongs to.
    if (field !== 'kind') values[field] = value;
    else if (String(value).startsWith(`${values[field]}.`))
      values[field] = [String(values[field]), String(value)];
  }
  return [...actors.values()];
}

function columnValues(row: ActorRow & Record<string, CellValue>): Record<string, CellValue> {
  const values: Record<string, CellValue> = {};
  for (const key of columnKeys) values[key] = row[key]?.length ? row[key] : null;
  if (row.commune !== null && row.commune_code !== null)
    values['commune'] = communeValue({ name: row.commune, code: row.commune_code });
  if (row.subdomains.length > 0) values['domains'] = [...row.domains, ...row.subdomains];
  return values;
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
