import { buffer } from 'node:stream/consumers';
import { type RawBuilder, sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { textList } from '#kit/db/parameters.ts';
import { owned, type Reader } from '../core/territory.queries.ts';
import { listedFor } from '../core/visibility.queries.ts';
import type { ClaimProof } from '../updates/claims.rules.ts';
import type { StoredLogo } from './rules.ts';

/** The last row of the actor `a`, as `shown`; without one, the last row of a profile merged into it. */
export const shownLogo: RawBuilder<unknown> = sql`join lateral (
    select l.sha256, l.icon from register.logo as l
    where l.actor_id = any(array(select id from register.actor where survivor_id = a.id) || a.id)
    order by l.actor_id = a.id desc, l.rank desc limit 1
  ) as shown on shown.sha256 is not null`;

/** The logos of these actors, by slug, in one statement. An actor without a logo is absent, as is an archived one by default. */
export async function actorLogos(
  ctx: Pick<Ctx, 'db'>,
  slugs: readonly string[],
  { withArchived = false }: { readonly withArchived?: boolean } = {},
): Promise<ReadonlyMap<string, StoredLogo>> {
  if (slugs.length === 0) return new Map();
  const { rows } = await sql<StoredLogo & { slug: string }>`
    select a.slug, shown.sha256, shown.icon from register.actor as a ${shownLogo}
    where a.slug = any(${textList(slugs)})
      and (a.state = 'listed' or ${withArchived} and a.archive_reason is not null)`.execute(ctx.db);
  return new Map(rows.map(({ slug, ...logo }) => [slug, logo]));
}

/** Whether a listed actor shows this image: the store also holds private files, and logos that were refused or removed. */
export async function isShownLogo(ctx: Reader, sha256: string): Promise<boolean> {
  const { rows } = await sql`
    select from register.logo as used join register.actor as a on a.id = register.survivor(used.actor_id) ${shownLogo}
    where ${listedFor(ctx, 'a')} and used.sha256 = ${sha256} and shown.sha256 = ${sha256} limit 1`.execute(
    ctx.db,
  );
  return rows.length > 0;
}

/** The PNG of a logo; null when the store has lost it. */
export async function logoBytes(ctx: Pick<Ctx, 'files'>, sha256: string): Promise<Buffer | null> {
  const stream = await ctx.files.get(sha256);
  return stream && buffer(stream);
}

export interface LogoProposal extends StoredLogo {
  /** That of the claim. */
  readonly id: string;
  readonly actorId: string;
  readonly slug: string;
  readonly name: string;
  readonly proof: ClaimProof;
  readonly at: Date;
}

function waiting(ctx: Reader): RawBuilder<unknown> {
  return sql`register.logo_proposal as p join register.claim as c on c.id = p.claim_id
    join register.actor as a on a.id = register.survivor(c.actor_id)
    where a.state = 'listed' and ${owned(ctx, 'a')}
      and not exists (select from register.logo_answer where claim_id = p.claim_id)`;
}

/** The proposals that the territory's team has not answered, oldest first. */
export async function waitingLogos(ctx: Reader): Promise<LogoProposal[]> {
  const { rows } = await sql<LogoProposal>`
    select p.claim_id as id, a.id as "actorId", a.slug, a.name, c.proof, p.sha256, p.icon, p.at
    from ${waiting(ctx)} order by p.at, p.claim_id`.execute(ctx.db);
  return rows;
}

/** An SQL value. */
export function waitingLogoCount(ctx: Reader): RawBuilder<number> {
  return sql`(select count(*)::int from ${waiting(ctx)})`;
}

/** What became of the logo sent through this claim; null when none was sent. */
export async function proposalState(
  ctx: Pick<Ctx, 'db'>,
  claimId: string,
): Promise<'waiting' | 'accepted' | 'refused' | null> {
  const { rows } = await sql<{ state: 'waiting' | 'accepted' | 'refused' }>`
    with recursive copies (claim_id, turn) as (
      select ${claimId}::uuid, 0 union all select c.id, turn + 1 from register.claim as c join copies on c.reopens = claim_id
    )
    select coalesce(answer, 'waiting') as state from copies join register.logo_proposal using (claim_id)
    left join register.logo_answer using (claim_id) order by turn desc limit 1`.execute(ctx.db);
  return rows[0]?.state ?? null;
}
