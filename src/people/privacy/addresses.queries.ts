import { type RawBuilder, sql } from 'kysely';
import { sha256 } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { declaredTables } from '#kit/context/declared-tables.ts';

/** Every stored address, in lower case, as the table `known (id, email, name)`. The name may be null. */
export function knownAddresses({ data }: Pick<Ctx, 'data'>): RawBuilder<unknown> {
  const selects = declaredTables(data).flatMap(({ table, address = [] }) =>
    [address]
      .flat()
      .map(
        ({ id = 'id', email, name = 'null::text' }) => `select ${id}, lower(${email}), ${name} from ${table}`,
      ),
  );
  return sql.raw(`(${selects.join(' union all ')}) as known (id, email, name)`);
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

/** Differs from every other hash of an address, so it cannot be joined to the records that an erasure keeps. */
export function erasedDigest(email: RawBuilder<unknown>): RawBuilder<string> {
  return sql`encode(sha256(convert_to('erased ' || ${email}, 'UTF8')), 'hex')`;
}

/** Tells whether the owner of an address asked to be erased in the last year. */
export async function readErasedAddresses({ db }: Pick<Ctx, 'db'>): Promise<(email: string) => boolean> {
  const { rows } = await sql<{ digest: string }>`select digest from people.erased_address`.execute(db);
  const digests = new Set(rows.map((row) => row.digest));
  return (email) => digests.size > 0 && digests.has(sha256(`erased ${email.toLowerCase()}`));
}
