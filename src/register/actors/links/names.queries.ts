import { sql } from 'kysely';
import { owned, type Reader } from '../core/territory.queries.ts';
import { companyKinds } from '../figures/data/fact.rules.ts';

/** The territory's laboratories, schools, incubators and the like, in any state. */
export async function nonCompanyIds(ctx: Reader): Promise<Set<string>> {
  const { rows } = await sql<{ id: string }>`select id from register.actor
    where ${owned(ctx)} and kind <> all(${companyKinds}::text[])`.execute(ctx.db);
  return new Set(rows.map(({ id }) => id));
}
