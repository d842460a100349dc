import { type RawBuilder, sql } from 'kysely';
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
