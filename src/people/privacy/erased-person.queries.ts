// Whom an erasure is about: the addresses and names that are theirs, and those that may be somebody else's.
import { type RawBuilder, sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { ErasedPerson } from '#kit/context/declaration-shape.ts';
import { knownAddresses, listedPeople } from '#kit/context/declared-addresses.ts';
import { declaredTables } from '#kit/context/declared-tables.ts';
import { mentionsAny, nameOrders } from '#kit/db/mentions.ts';
import { isSamePerson } from '#kit/imports/person-names.ts';
import { folded } from './mentions.rules.ts';
import type { Subject } from './subject.queries.ts';

type Reader = Pick<Ctx, 'db' | 'data'>;

interface Replacement {
  readonly former: string;
  /** The team or the owner made it, and it was taken for a correction or confirmed as one. */
  readonly isSettled: boolean;
  /** False if a company's manager made it, or if another contact kept the former address. */
  readonly movesRecords: boolean;
  /** The person's names, as the change gives them. */
  readonly names: readonly string[];
  /** The names recorded under the former address. */
  readonly formerNames: readonly string[];
  /** An account, or a contact without a name, still has the former address. */
  readonly isInUse: boolean;
}

async function replacementsBy(ctx: Reader, email: string): Promise<Replacement[]> {
  const namesAt = (address: string): RawBuilder<string[]> =>
    sql`array(select name from ${knownAddresses(ctx)} where known.email = ${sql.ref(address)} and name is not null)`;
  const { rows } = await sql<Replacement>`
    select former, "isSettled", "movesRecords",
      array_remove(names, null) || case when "isSettled" then ${namesAt('change.later')} end as names,
      array_remove(former_name || ${namesAt('change.former')}, null) as "formerNames",
      exists (select from people.person where email = former)
        or exists (select from ${listedPeople(ctx)} where email = former and kind = 'contact' and name is null) as "isInUse"
    from (
      select former_email, email, former_name, state in ('assumed', 'confirmed'), moves_records,
        array[name, case state when 'confirmed' then former_name end] from people.address_change
      union all select former_email, email, null, true, true, '{}' from people.former_address
    ) as change (former, later, former_name, "isSettled", "movesRecords", names)
    where later = ${email} and former is not null`.execute(ctx.db);
  return rows;
}

type Addresses = Pick<ErasedPerson, 'addresses' | 'likelyAddresses' | 'doubtfulAddresses'>;

async function addressesOf(ctx: Reader, email: string | null): Promise<Addresses> {
  const own = new Set(email === null ? [] : [email]);
  const sameName = new Set(own);
  const doubtful = new Set<string>();
  for (const later of sameName)
    for (const one of await replacementsBy(ctx, later)) {
      doubtful.add(one.former);
      if (!one.formerNames.every((other) => one.names.some((name) => isSamePerson(name, other)))) continue;
      sameName.add(one.former);
      const isKnown = one.isSettled || one.names.length > 0;
      if (own.has(later) && isKnown && one.movesRecords && !one.isInUse) own.add(one.former);
    }
  // A later address is never erased unasked: whoever asks may be the stranger whose address was typed by mistake.
  const { rows } = await sql<{ email: string }>`select email from (
      select former_email, email from people.address_change union select former_email, email from people.former_address) as change
    where former_email = any(${[...own]}::text[]) and email is not null order by email`.execute(ctx.db);
  for (const row of rows) doubtful.add(row.email);
  return {
    addresses: [...own],
    likelyAddresses: [...sameName].filter((one) => !own.has(one)),
    doubtfulAddresses: [...doubtful].filter((one) => !own.has(one)),
  };
}

/** A single word, or an organisation's name typed in place of one's own, would find texts that are about something else. */
async function fullNamesOf(
  ctx: Reader,
  { name, personId }: Subject,
  addresses: readonly string[],
): Promise<string[]> {
  const organisations = declaredTables(ctx.data).flatMap(({ table, organisationName }) =>
    organisationName ? sql`select lower(${sql.ref(organisationName)}) as name from ${sql.table(table)}` : [],
  );
  const { rows } = await sql<{ name: string }>`
    select name from (
      select name from ${knownAddresses(ctx)} where email = any(${addresses}::text[])
      union select name from people.former_name where person_id = ${personId}
      union select ${name}::text) as own
    where name is not null and not exists (
      select from (${sql.join(organisations, sql` union all `)}) as other where other.name = lower(own.name))`.execute(
    ctx.db,
  );
  return rows.map((row) => folded(row.name)).filter((one) => one.includes(' '));
}

export async function readErasedPerson(ctx: Reader, subject: Subject): Promise<ErasedPerson> {
  const found = await addressesOf(ctx, subject.email);
  const names = await fullNamesOf(ctx, subject, found.addresses);
  const theirs = [...found.addresses, ...found.likelyAddresses];
  const { rows } = await sql<{ email: string }>`select distinct email from ${knownAddresses(ctx)}
    where ${mentionsAny(sql`name`, names.flatMap(nameOrders))} and email <> '' and email <> all(${theirs}::text[])`.execute(
    ctx.db,
  );
  return {
    ...found,
    terms: [...(subject.name === null ? [] : [subject.name]), ...found.addresses, ...names],
    names,
    namesakes: rows.map((row) => row.email),
  };
}

/** The names of the contacts, members and accounts that have one of these addresses. A registration may be a guest's. */
export async function namesListedAt(ctx: Reader, addresses: readonly string[]): Promise<string[]> {
  const { rows } = await sql<{ name: string }>`select distinct name from (
      select name, email from ${listedPeople(ctx)} where kind <> 'registrant' union all select name, email from people.person) as named
    where email = any(${addresses}::text[]) and name not like '%@%'`.execute(ctx.db);
  return rows.map((row) => row.name);
}
