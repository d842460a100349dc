import { type RawBuilder, sql } from 'kysely';
import type { Lang } from '#kit/base/i18n.ts';
import { isId } from '#kit/base/ids.ts';
import type { ReadDb } from '#kit/db/database.ts';
import { cachedForActors } from '../core/cache.queries.ts';
import { owned, type Reader } from '../core/territory.queries.ts';
import type { FactContent } from '../figures/data/fact.rules.ts';

/** What a company sent through its personal link, from its account, or with an application. */
export interface FactRequest {
  readonly id: string;
  readonly claimId: string;
  readonly actorId: string;
  readonly slug: string;
  readonly name: string;
  readonly disputes: string | null;
  readonly proposed: FactContent | null;
  readonly reason: string;
  readonly at: Date;
  readonly proof: 'own_domain' | 'none' | 'account';
  readonly lang: Lang;
  /** Null once erased. */
  readonly email: string | null;
  /** `withdrawn`: by the company itself. */
  readonly answer: 'accepted' | 'refused' | 'withdrawn' | null;
  readonly answerReason: string | null;
  readonly answeredAt: Date | null;
}

type Stored = Omit<FactContent, 'cents' | 'euroCents'> &
  Readonly<Record<'cents' | 'euroCents', string | null>>;

async function readRequests(db: ReadDb, where: RawBuilder<unknown>): Promise<FactRequest[]> {
  const { rows } = await sql<Omit<FactRequest, 'proposed'> & { proposed: Stored | null }>`
    select r.id, r.claim_id as "claimId", a.id as "actorId", a.slug, a.name, r.disputes, r.proposed, r.reason, r.at, c.proof, c.lang,
      contact.email, case when m.role like 'company%' then 'withdrawn' else n.answer end as answer,
      n.reason as "answerReason", n.at as "answeredAt"
    from register.company_fact_request as r join register.claim as c on c.id = r.claim_id
    join register.actor as own on own.id = r.actor_id join register.actor as a on a.id = coalesce(own.survivor_id, own.id)
    left join register.claim_contact as contact on contact.claim_id = r.claim_id
    left join register.company_fact_answer as n on n.request_id = r.id
    left join people.mandate as m on m.id = n.mandate_id
    where ${where} order by r.rank`.execute(db);
  const cents = (text: string | null): bigint | null => (text === null ? null : BigInt(text));
  return rows.map(({ proposed, ...row }) => ({
    ...row,
    proposed: proposed && { ...proposed, cents: cents(proposed.cents), euroCents: cents(proposed.euroCents) },
  }));
}

export function waitingRequests(ctx: Reader): Promise<FactRequest[]> {
  return readRequests(ctx.db, sql`n.answer is null and ${owned(ctx, 'a')}`);
}

/** Those that the company's people sent from their accounts, oldest first. */
export function waitingOwnRequests(db: ReadDb, actorIds: readonly string[]): Promise<FactRequest[]> {
  return readRequests(
    db,
    sql`n.answer is null and c.proof = 'account' and r.actor_id = any(${actorIds}::uuid[])`,
  );
}

const isNotReopened = sql`not exists (select from register.company_fact_request where reopens = r.id)`;

/** The same with those that were answered. */
export function ownRequests(db: ReadDb, actorIds: readonly string[]): Promise<FactRequest[]> {
  return readRequests(
    db,
    sql`c.proof = 'account' and r.actor_id = any(${actorIds}::uuid[]) and ${isNotReopened}`,
  );
}

export const countFactRequests = cachedForActors({
  actors: () => sql`select actor_id from register.company_fact_request`,
  load: async (ctx): Promise<number> => (await waitingRequests(ctx)).length,
});

export function requestsOfClaim(db: ReadDb, claimId: string): Promise<FactRequest[]> {
  return readRequests(db, sql`r.claim_id = ${claimId}::uuid and ${isNotReopened}`);
}

export async function findRequest(ctx: Reader, id: string): Promise<FactRequest | null> {
  if (!isId(id)) return null;
  return (await readRequests(ctx.db, sql`r.id = ${id}::uuid and ${owned(ctx, 'a')}`))[0] ?? null;
}
