import { sql } from 'kysely';
import { unsubscribedAmong } from '#people/public.ts';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';

const hasAgreed = sql`state = 'listed' and consent_source is not null`;

export async function isSubscriber(ctx: Reader, email: string): Promise<boolean> {
  const { rows } = await sql`select from register.subscriber
    where ${owned(ctx)} and ${hasAgreed} and email = ${email.toLowerCase()}`.execute(ctx.db);
  return rows.length > 0;
}

/** The people who agreed to the news and still get it. Null if nobody ever agreed, since the team may keep its list elsewhere. */
export async function countSubscribers(ctx: Reader): Promise<number | null> {
  const { rows } = await sql<{ email: string }>`
    select email from register.subscriber where ${owned(ctx)} and ${hasAgreed}`.execute(ctx.db);
  const emails = rows.map((row) => row.email);
  return emails.length === 0 ? null : emails.length - (await unsubscribedAmong(ctx, emails)).size;
}
