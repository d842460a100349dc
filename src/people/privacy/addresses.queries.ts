import { sql } from 'kysely';
import { sha256 } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { ErasedPerson } from '#kit/context/declaration-shape.ts';
import { declaredTables, referencesIn } from '#kit/context/declared-tables.ts';
import { refersTo } from '#kit/db/refers-to.ts';
import { addressesIn } from '#kit/imports/mail-refusals/rows.ts';
import { nameKey } from '#kit/imports/person-names.ts';

interface NameAndAddress {
  readonly name: string | null;
  readonly email: string | null;
}

/** Tells whether the owner of an address asked to be erased in the last year. */
export async function readErasedAddresses({ db }: Pick<Ctx, 'db'>): Promise<(email: string) => boolean> {
  const { rows } = await sql<{ digest: string }>`select digest from people.erased_address`.execute(db);
  const digests = new Set(rows.map((row) => row.digest));
  const isListed = (key: string): boolean => digests.has(sha256(`erased ${key}`));
  return (email) =>
    digests.size > 0 && (isListed(email.toLowerCase()) || isListed(replacedAddress(email.toLowerCase())));
}

/** It keeps the address out of imports, but a restore erases nothing under it. */
function replacedAddress(email: string): string {
  return `replaced ${email}`;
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

/** Everything by which an old file may still list this person, for `erasedDigest`. */
export async function erasedKeysOf(
  ctx: Pick<Ctx, 'db' | 'data'>,
  { addresses, likelyAddresses }: ErasedPerson,
): Promise<Set<string>> {
  const selects = declaredTables(ctx.data)
    .filter((one) => typeof one.addressFrom === 'object')
    .flatMap(referencesIn)
    .map((one) => sql`select id, name, email from ${sql.table(one.table)} where ${refersTo(one, addresses)}`);
  const { rows } = await sql<NameAndAddress & { id: string }>`${sql.join(selects, sql` union `)}`.execute(
    ctx.db,
  );
  return new Set([
    ...addresses,
    ...likelyAddresses.map(replacedAddress),
    // For a restore: their own records, as a backup may hold them.
    ...rows.flatMap(({ id }) => likelyAddresses.map((email) => `record ${id} ${email}`)),
    ...rows.flatMap((row) => row.email ?? []),
    ...rows.flatMap(({ name }) => (name?.includes(' ') ? erasedName(name) : [])),
  ]);
}
