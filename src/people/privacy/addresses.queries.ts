import { sql } from 'kysely';
import { sha256 } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { knownAddresses } from '#kit/context/declared-addresses.ts';
import { declaredTables, referencesIn } from '#kit/context/declared-tables.ts';
import { refersTo } from '#kit/db/refers-to.ts';
import { addressesIn } from '#kit/imports/mail-refusals/rows.ts';
import { isAnotherPerson, isMisspeltName, nameKey } from '#kit/imports/person-names.ts';

interface NameAndAddress {
  readonly name: string | null;
  readonly email: string | null;
}

/** Without those that a named record has, which may be somebody else's. */
export async function formerAddressesOf(
  ctx: Pick<Ctx, 'db' | 'data'>,
  email: string | null,
): Promise<string[]> {
  const { rows } = await sql<{
    email: string;
  }>`select distinct former_email as email from people.former_address as own
    where own.email = ${email} and not exists (select from ${knownAddresses(ctx)} where known.email = own.former_email and name is not null)`.execute(
    ctx.db,
  );
  return rows.map((row) => row.email);
}

/** Tells whether the owner of an address asked to be erased in the last year. */
export async function readErasedAddresses({ db }: Pick<Ctx, 'db'>): Promise<(email: string) => boolean> {
  const { rows } = await sql<{ digest: string }>`select digest from people.erased_address`.execute(db);
  const digests = new Set(rows.map((row) => row.digest));
  return (email) => digests.size > 0 && digests.has(sha256(`erased ${email.toLowerCase()}`));
}

function erasedName(name: string): string {
  return `name ${nameKey(name)}`;
}

/** The same for a row of a file. Only one that has no address is recognised by its name. */
export async function readErasedPeople(ctx: Pick<Ctx, 'db'>): Promise<(person: NameAndAddress) => boolean> {
  const isErased = await readErasedAddresses(ctx);
  return ({ name, email }) =>
    email ? addressesIn(email).some(isErased) : name !== null && isErased(erasedName(name));
}

/** The addresses that this one replaced in a list, without those that are or may be somebody else's. */
export async function replacedAddressesOf(
  ctx: Pick<Ctx, 'db' | 'data'>,
  email: string | null,
): Promise<string[]> {
  const found = new Set(email === null ? [] : [email]);
  for (const later of found) {
    const { rows } = await sql<{ email: string; name: string | null; others: (string | null)[] }>`
      select former_email as email, case state when 'confirmed' then coalesce(former_name, name) else name end as name,
        former_name || array(select name from ${knownAddresses(ctx)} where known.email = own.former_email and name is not null) as others
      from people.address_change as own where own.email = ${later} and former_email is not null`.execute(
      ctx.db,
    );
    for (const { email: former, name, others } of rows) {
      const isSame = (other: string | null): boolean =>
        other === null || (name !== null && (!isAnotherPerson(name, other) || isMisspeltName(name, other)));
      if (others.every(isSame)) found.add(former);
    }
  }
  return [...found].slice(1);
}

/** Everything by which an old file may still list the owner of this address, for `erasedDigest`. */
export async function erasedKeysOf(ctx: Pick<Ctx, 'db' | 'data'>, email: string): Promise<Set<string>> {
  const selects = declaredTables(ctx.data)
    .filter((one) => typeof one.addressFrom === 'object')
    .flatMap(referencesIn)
    .map((one) => sql`select name, email from ${sql.table(one.table)} where ${refersTo(one, [email])}`);
  const { rows } = await sql<NameAndAddress>`${sql.join(selects, sql` union `)}`.execute(ctx.db);
  return new Set([
    email,
    ...(await formerAddressesOf(ctx, email)),
    ...(await replacedAddressesOf(ctx, email)),
    ...rows.flatMap((row) => row.email ?? []),
    ...rows.flatMap(({ name }) => (name?.includes(' ') ? erasedName(name) : [])),
  ]);
}
