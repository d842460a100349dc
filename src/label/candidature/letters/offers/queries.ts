import { type RawBuilder, sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { hasSecret } from '#people/public.ts';
import { type Offer, offerLimits, offerLinkKind, type PersonalSupport } from './rules.ts';

type Reader = Pick<Ctx, 'db'>;

async function readOffers(ctx: Reader, which: RawBuilder<unknown>): Promise<Offer[]> {
  const { rows } = await sql<Offer>`
    select id, candidature_id as "candidatureId", state, email, content, at, confirmed_at as "confirmedAt"
    from label.letter_offer as link where supporter_hash is null and ${which} order by at, id`.execute(
    ctx.db,
  );
  return rows;
}

/** Those that the team can accept. It never sees an unconfirmed one. */
export function openOffers(ctx: Reader, candidatureId: string): Promise<Offer[]> {
  return readOffers(ctx, sql`candidature_id = ${candidatureId} and state in ('waiting', 'declined')`);
}

export async function countWaitingOffers(ctx: Reader, candidatureId: string): Promise<number> {
  const { rows } = await sql<{ count: number }>`select count(*)::int as count from label.letter_offer
    where candidature_id = ${candidatureId} and state = 'waiting'`.execute(ctx.db);
  return rows[0]?.count ?? 0;
}

/** The requests whose first letter came from the public page without a confirmed address. Its `addedBy` only accepted it. */
export async function acceptedUnconfirmed(ctx: Reader, candidatureId: string): Promise<Set<string>> {
  const { rows } = await sql<{ id: string }>`select letter.invitation_id as id from label.letter as letter
    join label.letter_offer as offer on offer.candidature_id = letter.candidature_id and offer.at = letter.signed_at
      and offer.content ->> 'structureName' = letter.structure_name
    where letter.candidature_id = ${candidatureId} and letter.version = 1 and letter.added_by is not null
      and offer.state = 'accepted' and offer.confirmed_at is null`.execute(ctx.db);
  return new Set(rows.map(({ id }) => id));
}

export function isExpiredOffer(now: Date): RawBuilder<boolean> {
  return sql`(state = 'unconfirmed' and at <= ${now}::timestamptz - make_interval(days => ${offerLimits.unconfirmedDays}))`;
}

export async function findOffer(ctx: Pick<Ctx, 'db' | 'now'>, secret: string): Promise<Offer | undefined> {
  return (
    await readOffers(ctx, sql`${hasSecret(offerLinkKind, secret)} and not ${isExpiredOffer(ctx.now())}`)
  )[0];
}

export async function offerPdf(ctx: Reader, { id }: Offer): Promise<Uint8Array | null> {
  const { rows } = await sql<{
    pdf: Uint8Array | null;
  }>`select pdf from label.letter_offer where id = ${id}`.execute(ctx.db);
  return rows[0]?.pdf ?? null;
}

export async function findPersonalSupport(
  ctx: Pick<Ctx, 'db' | 'now'>,
  secret: string,
): Promise<PersonalSupport | undefined> {
  const { rows } = await sql<PersonalSupport>`
    select link.id, candidature_id as "candidatureId", c.organisation_id as "organisationId", link.state, email, content
    from (select * from label.letter_offer as link
      where supporter_hash is not null and ${hasSecret(offerLinkKind, secret)} and not ${isExpiredOffer(ctx.now())}) as link
    join label.candidature as c on c.id = candidature_id`.execute(ctx.db);
  return rows[0];
}

/** The people who support a candidature in their own name. They are counted, and never named. */
export async function countPersonalSupporters(ctx: Reader, candidatureId: string): Promise<number> {
  const { rows } = await sql<{ count: number | null }>`
    select personal_supporters as count from label.announcement where candidature_id = ${candidatureId}`.execute(
    ctx.db,
  );
  return rows[0]?.count ?? 0;
}
