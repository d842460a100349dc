import { type RawBuilder, sql } from 'kysely';
import type { Lang } from '#kit/base/i18n.ts';
import { isId } from '#kit/base/ids.ts';
import type { ReadDb } from '#kit/db/database.ts';
import { owned, type Reader } from '../core/territory.queries.ts';

/** Who confirmed a claimant. `refused`: the team said no, whatever the domain. */
export type ClaimantState = 'by_domain' | 'by_team' | 'unconfirmed' | 'refused';

/** The holder of a claim link that is still open. */
export interface Claimant {
  /** The claim's. */
  readonly id: string;
  readonly slug: string;
  readonly name: string;
  readonly email: string;
  readonly lang: Lang;
  readonly expiresAt: Date;
  readonly state: ClaimantState;
}

const state = sql`coalesce(
  (select case n.confirmed when true then 'by_team' when false then 'refused' end from register.claim_confirmation as n
    where n.claim_id = c.id order by n.seq desc limit 1),
  case c.proof when 'own_domain' then 'by_domain' else 'unconfirmed' end)`;

/** Whether the website's domain or the team confirmed this claim. Show nothing but public data to any other. */
export async function isClaimConfirmed(db: ReadDb, claimId: string): Promise<boolean> {
  const { rows } = await sql`select 1 from register.claim as c
    where c.id = ${claimId}::uuid and ${state} in ('by_domain', 'by_team')`.execute(db);
  return rows.length > 0;
}

function selectClaimants(ctx: Reader, now: Date, condition: RawBuilder<boolean>): RawBuilder<Claimant> {
  return sql`
    select c.id, a.slug, a.name, contact.email, c.lang, c.expires_at as "expiresAt", ${state} as state
    from register.claim as c join register.claim_contact as contact on contact.claim_id = c.id
    join register.actor as a on a.id = register.survivor(c.actor_id)
    where ${condition} and ${owned(ctx, 'a')} and a.state = 'listed' and c.expires_at > ${now}::timestamptz
      and not exists (select from register.correction as k where k.claim_id = c.id)
    order by c.at desc, c.id desc`;
}

async function claimantsWhere(ctx: Reader, now: Date, condition: RawBuilder<boolean>): Promise<Claimant[]> {
  return (await selectClaimants(ctx, now, condition).execute(ctx.db)).rows;
}

/** An SQL value. */
export function unconfirmedClaimantCount(ctx: Reader, now: Date): RawBuilder<number> {
  return sql`(select count(*)::int from (${selectClaimants(ctx, now, sql`${state} = 'unconfirmed'`)}) as claimant)`;
}

/** The territory's claimants, latest first. */
export function listClaimants(ctx: Reader, now: Date): Promise<Claimant[]> {
  return claimantsWhere(ctx, now, sql`true`);
}

export async function findClaimant(ctx: Reader, id: string, now: Date): Promise<Claimant | null> {
  return isId(id) ? ((await claimantsWhere(ctx, now, sql`c.id = ${id}::uuid`))[0] ?? null) : null;
}
