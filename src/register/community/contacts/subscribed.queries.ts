import { sql } from 'kysely';
import type { Subscribed } from '#kit/imports/mail-refusals/subscribed-since.ts';
import { unsubscribedAmong } from '#people/public.ts';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';

/** By address, those of these people who have agreed to the territory's news and have not refused since. */
export async function subscribedAmong(
  ctx: Reader,
  emails: readonly string[],
): Promise<Map<string, Subscribed>> {
  const { rows } = await sql<Subscribed & { email: string }>`select email, coalesce(name, email) as name,
      case when consent_source not in ('import', 'team') then consented_on::text end as "confirmedOn"
    from register.subscriber where ${owned(ctx)} and state = 'listed' and consent_source is not null
      and email in (select unnest(${emails}::text[])) order by name, email`.execute(ctx.db);
  const refusing = await unsubscribedAmong(
    ctx,
    rows.map((row) => row.email),
  );
  return new Map(rows.filter((row) => !refusing.has(row.email)).map((row) => [row.email, row]));
}
