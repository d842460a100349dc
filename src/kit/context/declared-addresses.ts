// The tables and the column that are computed from the stored addresses.
import { type RawBuilder, sql } from 'kysely';
import type { Ctx } from './ctx.ts';
import { declaredTables } from './declared-tables.ts';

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

/** The rows of the territories' lists of people, as the table `listed (id, name, email, kind, "territoryId")`. */
export function listedPeople({ data }: Pick<Ctx, 'data'>): RawBuilder<unknown> {
  const selects = declaredTables(data).flatMap(({ table, addressFrom: list }) =>
    typeof list === 'object'
      ? `select id, name, email, '${list.kind}'::text, ${list.territory} from ${table} where ${list.where ?? 'true'}`
      : [],
  );
  return sql.raw(`(${selects.join(' union all ')}) as listed (id, name, email, kind, "territoryId")`);
}

/** Differs from every other hash of an address, so it cannot be joined to the records that an erasure keeps. */
export function erasedDigest(email: RawBuilder<unknown>): RawBuilder<string> {
  return sql`encode(sha256(convert_to('erased ' || ${email}, 'UTF8')), 'hex')`;
}
