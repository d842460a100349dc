import { sql } from 'kysely';
import { unsubscribedAmong } from '#people/public.ts';
import { owned, type Reader } from '../core/territory.queries.ts';

/** By address, the names of those of these people who have agreed to the territory's news and have not refused since. */
export async function subscribedAmong(ctx: Reader, emails: readonly string[]): Promise<Map<string, string>> {
  const { rows } = await sql<{ email: string; name: string }>`select email, coalesce(name, email) as name
    from register.subscriber where ${owned(ctx)} and state = 'listed' and consent_source is not null
      and email in (select unnest(${emails}::text[])) order by name, email`.execute(ctx.db);
  const refusing = await unsubscribedAmong(
    ctx,
    rows.map((row) => row.email),
  );
  return new Map(rows.filter((row) => !refusing.has(row.email)).map((row) => [row.email, row.name]));
}
