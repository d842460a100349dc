import { type RawBuilder, sql } from 'kysely';
import { headHash } from '#journal/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import { present } from '#kit/base/result.ts';
import { prepared } from '#kit/db/connection.ts';
import { rowsOf } from '#kit/db/parameters.ts';
import { shownFacts } from '#register/actors/actors/edit-plan.rules.ts';
import { standingOf, standingQuery, type ValueRow } from '#register/actors/actors/values.queries.ts';
import type { ShownFacts, Standing } from '#register/actors/actors/values.rules.ts';
import type { ActorName } from '#register/actors/core/actor.rules.ts';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';
import { codesOf, domains } from '#register/actors/core/vocabulary.rules.ts';
import type { Field, StoredActor } from '#register/actors/fields/field.rules.ts';
import {
  type FieldsRow,
  fieldsColumns,
  readFieldsRow,
  readStored,
  type StoredRow,
  selectStored,
} from '#register/actors/fields/queries.ts';
import { withParentName } from '#register/actors/model/subdomain.rules.ts';
import { domainBox } from './rules.ts';

export interface EditableActor {
  /** Null for an actor that is being added. */
  readonly profile: (ActorName & { readonly id: string }) | null;
  readonly standing: Standing;
  readonly shown: ShownFacts;
  /** A hash of `shown`, to notice an edit made by somebody else since the form was opened. */
  readonly version: string;
  /** The domains and subdomains to offer, as values store them. */
  readonly domains: readonly string[];
  /** The current names of the territory's own among them. */
  readonly domainNames: ReadonlyMap<string, Said>;
  readonly fields: readonly Field[];
  readonly perimeter: readonly string[];
  readonly stored: Pick<StoredActor, 'values'>;
  /** The hash of the journal's last row when this was read. */
  readonly head: string;
  /** What the query `source` found. */
  readonly sourceId: string | null;
}

interface EditedRow extends FieldsRow, Pick<EditableActor, 'head' | 'sourceId'> {
  readonly stored: readonly (StoredRow & ActorName)[];
  readonly standing: readonly ValueRow[];
}

/** What the actor form starts from, in one statement. Null unless the territory lists this actor. */
export async function editableActor(
  ctx: Reader,
  slug: string | null,
  source: RawBuilder<unknown> = sql`null`,
): Promise<EditableActor | null> {
  const ids = sql`array(select id from asked)`;
  const { rows } = await sql<EditedRow>`${prepared}
    with asked as materialized (
      select id from register.actor where slug = (select ${slug}::text) and state = 'listed' and ${owned(ctx)})
    select ${rowsOf(sql`${selectStored(ids)} where id = any(${ids})`)} as stored, ${rowsOf(standingQuery(ids))} as standing,
      ${fieldsColumns(ctx)}, ${headHash} as head, (${source}) as "sourceId"`.execute(ctx.db);
  const row = present(rows[0], 'a select without a table has one row');
  const actor = row.stored[0] ?? null;
  if (slug !== null && actor === null) return null;
  const profile = actor && { id: actor.id, slug: actor.slug, name: actor.name };
  const stored = actor ? readStored(actor) : { values: {} };
  const standing = standingOf(row.standing);
  const shown = shownFacts(standing);
  const { fields, sectors: own, perimeter } = readFieldsRow(row);
  const offered = [
    ...codesOf(domains),
    ...own.map((one) => one.content),
    ...(shown.get('domains') ?? []).map(String),
  ];
  const byBox = new Map(offered.map((one) => [domainBox(one), one]));
  return {
    profile,
    standing,
    shown,
    version: sha256(JSON.stringify([...shown, ...Object.entries(stored.values).sort()])),
    fields,
    perimeter,
    stored,
    head: row.head,
    sourceId: row.sourceId,
    domainNames: new Map(
      own.map(({ content, domain, nameFr, nameEn }) => [
        content,
        withParentName(domain, { fr: nameFr, en: nameEn }),
      ]),
    ),
    domains: [...byBox.values()],
  };
}

/** The same without reading the actor again. Null if the journal has a new row since `loaded` was read. */
export async function unchangedActor(
  { db }: Reader,
  loaded: EditableActor,
  source: RawBuilder<unknown>,
): Promise<EditableActor | null> {
  const { rows } = await sql<Pick<EditableActor, 'sourceId'>>`${prepared}
    select (${source}) as "sourceId" where ${headHash} = ${loaded.head}`.execute(db);
  return rows[0] ? { ...loaded, ...rows[0] } : null;
}

export interface ArchivedActor extends ActorName {
  readonly id: string;
  readonly at: Date;
  readonly reason: string;
}

/** The actors that the territory's team archived, latest first. */
export async function archivedActors(ctx: Reader): Promise<ArchivedActor[]> {
  const { rows } =
    await sql<ArchivedActor>`select id, slug, name, withdrawn_at as at, archive_reason as reason from register.actor
    where archive_reason is not null and ${owned(ctx)} order by withdrawn_at desc, slug`.execute(ctx.db);
  return rows;
}
