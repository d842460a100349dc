import { type RawBuilder, sql } from 'kysely';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import { prepared } from '#kit/db/connection.ts';
import { among, textList } from '#kit/db/parameters.ts';
import {
  type Actor,
  type ActorRelation,
  type ColumnValue,
  type FactSource,
  isDeclaration,
  type Mark,
  type OwnField,
} from '../core/actor.rules.ts';
import { byProperty } from '../core/plain-fields.rules.ts';
import { actorIdOf, owned, type Reader } from '../core/territory.queries.ts';
import { listedFor, namesPublicActor } from '../core/visibility.queries.ts';
import type { RelationType } from '../core/vocabulary.rules.ts';
import { type ActorColumns, storedColumns } from '../model/actor-fields.rules.ts';
import type { FacetNames } from '../model/facet-label.rules.ts';
import type { RegisterTables } from '../model/tables.ts';
import { standingFields } from './display.rules.ts';
import { otherLinks } from './links.queries.ts';
import { facetNames } from './subdomains.queries.ts';

// Each `exists` is computed once in a statement, so an instance without own kinds or public columns pays nothing for them.
export const ownKindOfActor: RawBuilder<unknown> = sql`case when exists (select from register.own_kind) then (
  select jsonb_build_object('code', k.code, 'name', jsonb_build_object('fr', k.name_fr, 'en', k.name_en))
  from register.standing_own_value as v join register.own_kind as k on to_jsonb(k.code) = v.value
  where v.actor_id = a.id and v.field = 'kind' and k.territory_id = a.territory_id and k.kind = a.kind and k.removed_at is null) end`;
const choiceNames: RawBuilder<unknown> = sql`(select jsonb_agg(choice -> 'name') from jsonb_array_elements(c.choices) as choice
  where choice -> 'removed' = 'false' and jsonb_exists(v.value, choice ->> 'code'))`;
const publicColumns: RawBuilder<unknown> = sql`case when exists (select from register.own_column where public) then (
  select jsonb_agg(jsonb_build_object('key', key, 'name', name, 'type', type, 'value', value) order by position) from (
    select c.key, c.type, c.position, jsonb_build_object('fr', c.name_fr, 'en', c.name_en) as name,
      case c.type when 'choices' then ${choiceNames} when 'choice' then ${choiceNames} -> 0 else v.value end as value
    from register.standing_own_value as v join register.own_column as c on c.key = v.field
    where v.actor_id = a.id and c.territory_id = a.territory_id and c.public and c.removed_at is null
  ) as shown where value is not null) end`;
const unsourced: RawBuilder<unknown> = sql`a.slug, ${sql.join(storedColumns.map((name) => sql.ref(`a.${name}`)))},
  ${ownKindOfActor} as own_kind, ${publicColumns} as columns`;
const sourced: RawBuilder<unknown> = sql`to_jsonb(ss) as siren_source, to_jsonb(s) as source`;
const own: RawBuilder<unknown> = sql`${unsourced}, ${sourced}`;
// In two parts: PostgreSQL cannot pass an `or` with subqueries into the view, and would read every link for each actor.
const linked: RawBuilder<unknown> = sql`(select count(*)::int from (
  select from register.standing_relation as r where r.from_id = a.id and ${namesPublicActor('r.to_id')}
  union all select from register.standing_relation as r where r.to_id = a.id and ${namesPublicActor('r.from_id')}
) as link) as relation_count`;
const reason: RawBuilder<string> = sql`i.reason || coalesce(': ' || i.detail, '')`;

/** The columns of an actor named `a`, its sources whole: what `readActor` reads. Follow with `actorSources`. */
export const actorColumns: RawBuilder<unknown> = sql`${own}, ${otherLinks} as other_links,
  array(select distinct ${reason} from register.actor_inclusion as i where i.actor_id = a.id order by 1) as inclusion, ${linked}`;

/** The same for the cards of a page, which do not say why an actor is here: 24 times that question would be most of the page's time. */
export const cardColumns: RawBuilder<unknown> = sql`${own}, '{}'::text[] as inclusion, ${linked}`;

/** Cards whose links are already counted, in `cut.links`. */
export const countedCardColumns: RawBuilder<unknown> = sql`${own}, '{}'::text[] as inclusion, cut.links as relation_count`;

export const actorSources: RawBuilder<unknown> = sql`join register.source as s on s.id = a.source_id
  left join register.source as ss on ss.id = a.siren_source_id`;

/** Narrows a column of actors' ids to the ones that are read. */
type Narrowing = (column: string) => RawBuilder<boolean>;

/**
 * The columns of a file but the sources and the links. Reasons are gathered once, in an object by id: a join would be slow
 * wherever PostgreSQL expects few rows.
 */
export function batchColumns(those: Narrowing): RawBuilder<unknown> {
  return sql`${unsourced}, ${otherLinks} as other_links, coalesce((select jsonb_object_agg(actor_id, reasons) from (
    select i.actor_id, array_agg(distinct ${reason} order by ${reason}) as reasons from register.actor_inclusion as i
    where ${those('i.actor_id')} group by i.actor_id) as w) -> a.id::text, '[]') as inclusion`;
}

export const batchColumnNames: readonly string[] = [
  'slug',
  ...storedColumns,
  'own_kind',
  'columns',
  'other_links',
  'inclusion',
];

export function linkCount(those: Narrowing): RawBuilder<unknown> {
  return sql`coalesce(((select jsonb_object_agg(id, links) from (select e.id, count(*) as links from (
    select from_id as id from register.standing_relation where ${those('from_id')} and ${namesPublicActor('to_id')}
    union all select to_id from register.standing_relation where ${those('to_id')} and ${namesPublicActor('from_id')}
  ) as e group by e.id) as n) -> a.id::text)::int, 0)`;
}

/** A source as `to_jsonb(s)` gives it. */
export type SourceJson = Readonly<Omit<RegisterTables['register.source'], 'id'>>;

/** An actor as the statements of this module select it. */
export interface ActorDbRow extends ActorColumns {
  readonly slug: string;
  readonly siren_source: SourceJson | null;
  readonly source: SourceJson;
  readonly own_kind: OwnField | null;
  readonly columns: readonly ColumnValue[] | null;
  /** Cards do not read it. */
  readonly other_links?: readonly string[];
  readonly inclusion: readonly string[];
  readonly relation_count: number;
}

/** `nameOf` says what the territory’s own fields are called: read once for all the rows. */
export function readActor(row: ActorDbRow, nameOf: FacetNames): Actor {
  return {
    slug: row.slug,
    name: row.name,
    otherNames: row.other_names,
    kind: row.kind,
    ...(row.own_kind && { ownKind: row.own_kind }),
    ...(row.columns && { columns: row.columns }),
    siren: row.siren,
    sirenSource: row.siren_source === null ? null : readSource(row.siren_source),
    commune: row.commune,
    communeCode: row.commune_code,
    layer: row.layer,
    domains: row.domains,
    subdomains: standingFields(row.subdomains, nameOf),
    ...byProperty(({ key }) => row[key]),
    ...(row.other_links?.length ? { otherLinks: row.other_links } : {}),
    summary: { fr: row.summary_fr, en: row.summary_en },
    source: readSource(row.source),
    mark: row.mark,
    inclusion: row.inclusion,
    relationCount: row.relation_count,
    ...(row.city ? { city: row.city } : {}),
    ...(row.country ? { country: row.country } : {}),
  };
}

export async function sourcesById({ db }: Reader, ids: readonly string[]): Promise<Map<string, SourceJson>> {
  const { rows } = await sql<{ id: string; source: SourceJson }>`${prepared}
    select id, to_jsonb(s) as source from register.source as s where ${among('id', ids)}`.execute(db);
  return new Map(rows.map(({ id, source }) => [id, source]));
}

export function readSource(source: SourceJson): FactSource {
  const { slug, title, publisher, url, published, consulted_on: consulted, licence } = source;
  const read = { slug, title, publisher, url, published, consulted, licence };
  return source.origin === 'declaration' ? { ...read, [isDeclaration]: true } : read;
}

/**
 * The other sources of a relation `r`, as `w.sources`: those of the same link that came with a profile merged since. Joined once a
 * statement, not looked for relation by relation.
 */
export const relationWitnesses: RawBuilder<unknown> = sql`left join (
      select one.relation_id, jsonb_agg(to_jsonb(other) order by other.slug) as sources
      from register.relation_witness as one join register.source as other on other.id = one.source_id group by one.relation_id
    ) as w on w.relation_id = r.id`;

interface RelationRow {
  readonly type: RelationType;
  readonly from_slug: string;
  readonly from_name: string;
  readonly to_slug: string;
  readonly to_name: string;
  readonly from_closed: PartialDate | null;
  readonly to_closed: PartialDate | null;
  readonly from_date: PartialDate | null;
  readonly until_date: PartialDate | null;
  readonly source: SourceJson;
  readonly witnesses: readonly SourceJson[] | null;
  readonly mark: Mark;
}

/** The relations between listed actors that touch this one; by type, then by name. */
function listRelations(ctx: Reader, slug: string): Promise<ActorRelation[]> {
  return readRelations(ctx, sql`(r.from_id = ${actorIdOf(slug)} or r.to_id = ${actorIdOf(slug)})`);
}

export function touchingTerritory(ctx: Reader): RawBuilder<boolean> {
  return sql`(${owned(ctx, 'f')} or ${owned(ctx, 't')})`;
}

/** The lateral joins make PostgreSQL start from the relations: without statistics it starts from the actors, far more slowly. */
function listedRelations(ctx: Reader): RawBuilder<unknown> {
  return sql`register.standing_relation as r
    join lateral (select * from register.actor where id = r.from_id limit 1) as f on ${listedFor(ctx, 'f')}
    join lateral (select * from register.actor where id = r.to_id limit 1) as t on ${listedFor(ctx, 't')}`;
}

const relationOrder: RawBuilder<unknown> = sql`r.type, r.from_date nulls last, f.sort_name collate "C", t.sort_name collate "C", f.slug, t.slug`;

/** The ids of what `readRelations` gives, in its order. */
export async function relationIds(
  ctx: Reader,
  condition: RawBuilder<boolean>,
  relations: RawBuilder<unknown> = listedRelations(ctx),
): Promise<string[]> {
  const { rows } = await sql<{ id: string }>`
    select r.id from ${relations} where ${condition} order by ${relationOrder}`.execute(ctx.db);
  return rows.map((row) => row.id);
}

/** `condition` is on the relation `r` and its ends `f` and `t`. */
export async function readRelations(
  ctx: Reader,
  condition: RawBuilder<boolean>,
  relations: RawBuilder<unknown> = listedRelations(ctx),
): Promise<ActorRelation[]> {
  const { rows } = await sql<RelationRow>`
    ${prepared} select r.type, f.slug as from_slug, f.name as from_name, t.slug as to_slug, t.name as to_name,
      f.active_until as from_closed, t.active_until as to_closed, r.from_date, r.until_date, to_jsonb(s) as source, w.sources as witnesses, r.mark
    from ${relations}
    join register.source as s on s.id = r.source_id
    ${relationWitnesses}
    where ${condition} order by ${relationOrder}`.execute(ctx.db);
  return rows.map((row) => ({
    type: row.type,
    from: {
      slug: row.from_slug,
      name: row.from_name,
      ...(row.from_closed && { activeUntil: row.from_closed }),
    },
    to: { slug: row.to_slug, name: row.to_name, ...(row.to_closed && { activeUntil: row.to_closed }) },
    fromDate: row.from_date,
    untilDate: row.until_date,
    source: readSource(row.source),
    otherSources: (row.witnesses ?? []).map(readSource),
    mark: row.mark,
  }));
}

/** The sources of the territory's listed actors, and of their links. */
export async function citedSources(ctx: Reader): Promise<{ source: FactSource }[]> {
  const query = sql<{ source: SourceJson }>`
    with link as (select r.id, r.source_id from ${listedRelations(ctx)} where ${touchingTerritory(ctx)})
    select to_jsonb(s) as source from register.source as s where id in (
      select unnest(array[source_id, siren_source_id]) from register.actor where ${listedFor(ctx)} and ${owned(ctx)}
      union select source_id from link
      union select source_id from register.relation_witness where relation_id in (select id from link))`;
  return (await query.execute(ctx.db)).rows.map(({ source }) => ({ source: readSource(source) }));
}

export interface ActorProfile {
  readonly actor: Actor;
  /** Every link this actor has, from it and towards it. */
  readonly relations: readonly ActorRelation[];
}

/** An actor by the word of its address, with its links; null when none bears it. */
export async function findActor(ctx: Reader, slug: string): Promise<ActorProfile | null> {
  // An address may hold anything, and PostgreSQL refuses a NUL: what is not shaped as a slug names nobody.
  if (!/^[a-z0-9-]+$/.test(slug)) return null;
  const { rows } =
    await sql<ActorDbRow>`${prepared} select ${actorColumns} from register.actor as a ${actorSources}
    where a.slug = ${slug} and ${listedFor(ctx, 'a')}`.execute(ctx.db);
  const [row] = rows;
  if (row === undefined) return null;
  return { actor: readActor(row, await facetNames(ctx)), relations: await listRelations(ctx, slug) };
}

/** The listed actors among these slugs, by slug; one that was merged answers as the profile that stands for it. */
export async function findActors(
  ctx: Reader,
  slugs: readonly string[],
  { ofAnyTerritory = false } = {},
): Promise<ReadonlyMap<string, Actor>> {
  const wanted = slugs.filter((slug) => /^[a-z0-9-]+$/.test(slug));
  if (wanted.length === 0) return new Map();
  const { rows } = await sql<ActorDbRow & { readonly asked: string }>`
    select ${actorColumns}, asked.slug as asked from register.actor as asked
    join register.actor as a on a.id = coalesce(asked.survivor_id, asked.id) and ${listedFor(ctx, 'a')} ${actorSources}
    where asked.slug = any(${textList(wanted)}) and ${ofAnyTerritory ? sql`true` : owned(ctx, 'a')}`.execute(
    ctx.db,
  );
  const nameOf = await facetNames(ctx);
  return new Map(rows.map((row) => [row.asked, readActor(row, nameOf)]));
}
