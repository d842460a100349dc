import { type RawBuilder, sql } from 'kysely';
import type { Lang } from '#kit/base/i18n.ts';
import { type Contact, readContacts } from '../contacts/queries.ts';
import { owned, type Reader } from '../core/territory.queries.ts';

export interface IntroductionRequest {
  readonly name: string;
  readonly email: string;
  readonly organisation: string | null;
  readonly message: string;
  readonly lang: Lang;
}

export interface Introduction extends IntroductionRequest {
  readonly id: string;
  /** The profile that it is for, after merges. */
  readonly actorId: string;
  readonly slug: string;
  readonly company: string;
  readonly isListed: boolean;
  readonly at: Date;
  readonly state: 'waiting' | 'forwarded' | 'declined';
  readonly decision: string | null;
}

/** Those that wait come first, then the latest. */
export async function readIntroductions(ctx: Reader): Promise<Introduction[]> {
  const { rows } = await sql<Introduction>`
    select i.id, i.name, i.email, i.organisation, i.message, i.lang, i.at, i.state, i.decision,
      a.id as "actorId", a.slug, a.name as company, a.state = 'listed' as "isListed"
    from register.introduction as i join register.actor as a on a.id = register.survivor(i.actor_id)
    where ${owned(ctx, 'i')} order by i.state = 'waiting' desc, i.at desc, i.id`.execute(ctx.db);
  return rows;
}

/** An SQL value. */
export function waitingIntroductionCount(ctx: Reader): RawBuilder<number> {
  return sql`(select count(*)::int from register.introduction where state = 'waiting' and ${owned(ctx)})`;
}

export type Recipient = Contact & { readonly email: string };

/** By actor id, the contacts that have an address, the main one first. An organisation that left the directory has none. */
export async function recipientsOf(
  ctx: Reader,
  requests: readonly Introduction[],
): Promise<Map<string, Recipient[]>> {
  const contacts = await readContacts(
    ctx,
    requests.map((one) => one.actorId),
  );
  const reachable = contacts.filter((one): one is Recipient => one.isListed && one.email !== null);
  return Map.groupBy(reachable, (one) => one.actorId);
}
