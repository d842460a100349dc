import { type RawBuilder, sql } from 'kysely';
import type { ReadDb } from '#kit/db/database.ts';
import { actorIndex } from '#register/actors/actors/finder.queries.ts';
import type { KnownActor } from '#register/actors/actors/known-actor.rules.ts';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';
import { outgoingLinks } from '#register/actors/links/ends.queries.ts';
import { nonCompanyIds } from '#register/actors/links/names.queries.ts';
import { findTarget, readTargetName } from '#register/actors/links/names.rules.ts';
import { type CompanyLinks, type LinkProposal, questionOf } from './rules.ts';

const proposals = sql`register.link_proposal as p join register.actor as sender on sender.id = p.actor_id
  join register.actor as a on a.id = coalesce(sender.survivor_id, sender.id) and a.state = 'listed'`;

async function proposalsWhere(db: ReadDb, condition: RawBuilder<unknown>): Promise<LinkProposal[]> {
  const { rows } = await sql<LinkProposal>`
    select p.id, a.id as "actorId", a.slug, a.name as company, a.visibility = 'team' as "isTeamOnly", p.question, p.name,
      register.survivor(p.unlinks) as unlinks, p.sent_from as "sentFrom", p.state, p.at
    from ${proposals} where ${condition} order by p.at, a.slug, p.name, p.id`.execute(db);
  return rows;
}

export function waitingLinks(ctx: Reader): Promise<LinkProposal[]> {
  return proposalsWhere(ctx.db, sql`p.state = 'waiting' and ${owned(ctx, 'a')}`);
}

export function waitingLinkCount(ctx: Reader): RawBuilder<number> {
  return sql`(select count(*)::int from ${proposals} where p.state = 'waiting' and ${owned(ctx, 'a')})`;
}

/** A company is never shown its links to team-only organisations. */
export async function readCompanyLinks(db: ReadDb, actorId: string): Promise<CompanyLinks> {
  const held = (await outgoingLinks(db, [actorId])).flatMap((link) => {
    const question = questionOf(link);
    return question && link.isPublic ? { question, name: link.name, unlinks: link.toId } : [];
  });
  const sent = await proposalsWhere(db, sql`a.id = ${actorId}::uuid`);
  const lastAt = sent.at(-1)?.at.getTime();
  return {
    held,
    waiting: sent.filter(({ state }) => state === 'waiting'),
    refused: sent.filter(({ state, at }) => state === 'refused' && at.getTime() === lastAt),
  };
}

/** The organisations, listed or archived, that a proposed name may mean. For the team only. */
export async function proposedTargets(ctx: Reader, text: string): Promise<KnownActor[]> {
  const [index, others] = [await actorIndex(ctx), await nonCompanyIds(ctx)];
  const name = index.named(text).length > 0 ? { name: text } : readTargetName(text);
  return findTarget(index, name, (id) => !others.has(id)).filter(({ state }) => state !== 'withdrawn');
}
