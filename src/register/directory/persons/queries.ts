// The territory's people, read from its contacts, memberships, registrations and subscribers.
import { type RawBuilder, sql } from 'kysely';
import type { Said } from '#kit/base/i18n.ts';
import { isId } from '#kit/base/ids.ts';
import { hasArea } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { owned, type Reader, territoryOf } from '#register/actors/core/territory.queries.ts';
import { consentColumn } from '#register/community/subscribers/tables.ts';
import type { FoundPerson, PersonRow } from './rules.ts';

export interface PersonEvent {
  readonly title: string;
  readonly startsAt: Date;
  readonly path: string;
  /** As given at the registration. */
  readonly name: string | null;
  readonly state: Said;
}

/** The registrations, which are in a higher module. */
export interface Registrants {
  /** Selects the `id`, `email`, `name`, `organisation`, `attended` and `xmin` of each. */
  rows(territoryId: RawBuilder<string>): RawBuilder<unknown>;
  eventsOf(ctx: Pick<Ctx, 'db'>, ids: readonly string[]): Promise<PersonEvent[]>;
}

type PersonReader = Reader & Pick<Ctx, 'areasOff'>;

/** A hash of a row's id and of the transaction that last wrote it. */
const rowVersion = sql`uuid_hash_extended(id, xmin::text::bigint)`;

/** `key` is the address; without one, the row or its member. The columns after it are those of a `PersonRecord`. */
export function personRows(ctx: PersonReader, registrants: Registrants): RawBuilder<unknown> {
  return sql`(
    select c.id, 'contact' as kind, c.email, coalesce(c.name, c.first_name) as name, coalesce(kept.name, a.name) as organisation,
      coalesce(c.email, c.id::text) as key,
      case when coalesce(kept.state, a.state) = 'listed' then coalesce(kept.id, a.id) end as actor_id,
      null::int as year, false as attended, null::text as lang, c.first_name, null::jsonb as tags, null::jsonb as consent,
      hashtextextended(concat_ws(' ', c.id, c.xmin, a.xmin, kept.xmin), 0) as version
    from register.contact as c join register.actor as a on a.id = c.actor_id
    left join register.actor as kept on kept.id = a.survivor_id where ${owned(ctx, 'a')} and c.deleted_at is null
    union all select id, 'member', email, name, organisation, coalesce(email, holder::text), null, year, false, null, null, null, null,
      ${rowVersion}
    from register.membership
    where ${owned(ctx)} and deleted_at is null and coalesce(email, name) is not null and ${hasArea(ctx, 'members')}
    union all select id, 'subscriber', email, name, organisation, email, null, null, false, lang, first_name, to_jsonb(tags),
      ${sql.raw(consentColumn)}, ${rowVersion}
    from register.subscriber where ${owned(ctx)} and state = 'listed'
    union all select id, 'registrant', email, name, organisation, coalesce(email, id::text), null, null, attended, null, null, null, null,
      ${rowVersion}
    from (${registrants.rows(territoryOf(ctx))}) as registrant where ${hasArea(ctx, 'events')}) as person`;
}

/** The order in which a person's records give their name: contacts, what they or the team typed, then the latest. */
export const preferredFirst: RawBuilder<unknown> = sql`kind <> 'contact', kind <> 'subscriber', kind, id desc`;

/** Every row of the person who has this one. */
export async function readPerson(
  ctx: PersonReader,
  registrants: Registrants,
  id: string,
): Promise<PersonRow[]> {
  if (!isId(id)) return [];
  const from = personRows(ctx, registrants);
  const { rows } = await sql<PersonRow>`select id, kind, email, name, organisation from ${from}
    where key = (select key from ${from} where id = ${id}) order by ${preferredFirst}`.execute(ctx.db);
  return rows;
}

const wordsMax = 8;

function matching(query: string): RawBuilder<unknown> {
  const words = query
    .toWellFormed()
    .split(/[\s\p{Cc}]+/u)
    .filter(Boolean)
    .slice(0, wordsMax);
  // `register.plain` is slow, and most names do not need it.
  const name = sql`case when octet_length(name) = length(name) then lower(name) else register.plain(name) end`;
  const tests = words.map(
    (word) =>
      sql`(strpos(email, ${word.toLowerCase()}) > 0 or strpos(${name}, (select register.plain(${word}))) > 0)`,
  );
  return sql.join([sql`true`, ...tests], sql` and `);
}

interface Search {
  /** Each word must be in the name or the address. */
  readonly query: string;
  readonly limit: number;
  /** Leaves out those who are contacts. */
  readonly othersOnly?: boolean;
}

export async function searchPersons(
  ctx: PersonReader,
  registrants: Registrants,
  { query, limit, othersOnly = false }: Search,
): Promise<{ total: number; persons: FoundPerson[] }> {
  const from = personRows(ctx, registrants);
  const isOther = sql`kind <> 'contact' and not exists (select from (select key from ${from} where kind = 'contact') as contact
    where contact.key = person.key)`;
  const { rows: found } = await sql<{ key: string; total: number }>`
    select key,  count(*) over ()::int as total from ${from}
    where ${matching(query)} and ${othersOnly ? isOther : sql`true`}
    group by key order by normalize(lower(coalesce(min(name) filter (where kind = 'contact'), min(name), key)), NFD), key limit ${limit}`.execute(
    ctx.db,
  );
  if (found.length === 0) return { total: 0, persons: [] };
  const { rows } = await sql<PersonRow & { key: string; consent: unknown }>`select * from ${from}
    where key = any(${found.map((one) => one.key)}::text[]) order by ${preferredFirst}`.execute(ctx.db);
  const byKey = Map.groupBy(rows, (row) => row.key);
  const persons = found.flatMap(({ key }) => {
    const own = byKey.get(key) ?? [];
    const name = own.find((row) => row.name)?.name ?? null;
    const organisation = own.find((row) => row.organisation)?.organisation ?? null;
    const related = own.filter((row) => row.kind !== 'subscriber' || row.consent !== null);
    const kinds = [...new Set(related.map((row) => row.kind))];
    return own.slice(0, 1).map(({ id, email }) => ({ id, email, name, organisation, kinds }));
  });
  return { total: found[0]?.total ?? 0, persons };
}

/** The known addresses that may have a refusal: it has their hash, or their mailbox may be spelt otherwise. */
export async function addressesToCheck(ctx: Reader, registrants: Registrants): Promise<string[]> {
  const { rows } = await sql<{
    email: string;
  }>`with known as (select email from ${personRows({ ...ctx, areasOff: [] }, registrants)})
    select distinct email from (select email from known union all select former_email from people.former_address
      where organisation_id = ${territoryOf(ctx)} or organisation_id is null and email in (select email from known)) as address
    where email ~ '[^ -*,-~]|@g(oogle)?mail[.]|[.]$' or encode(sha256(convert_to(email, 'UTF8')), 'hex') in (
      select mailbox_hash from people.unsubscription union all select mailbox_hash from people.mail_refusal)`.execute(
    ctx.db,
  );
  return rows.map((row) => row.email);
}

export async function isKnownAddress(ctx: Reader, registrants: Registrants, email: string): Promise<boolean> {
  const from = personRows({ ...ctx, areasOff: [] }, registrants);
  const { rows } = await sql`select 1 from ${from} where email = ${email} limit 1`.execute(ctx.db);
  return rows.length > 0;
}
