import { sql } from 'kysely';
import { cached } from '#journal/public.ts';
import { present } from '#kit/base/result.ts';
import { prepared } from '#kit/db/connection.ts';
import { waitingRequests } from '../company-facts/requests.queries.ts';
import type { ActorName } from '../core/actor.rules.ts';
import { cachedForActors } from '../core/cache.queries.ts';
import { listedRows } from '../core/listed.queries.ts';
import { owned, type Reader, territoriesCached } from '../core/territory.queries.ts';
import { countWaitingFindings } from '../discovery/queries.ts';
import { listImports } from '../imports/queries.ts';
import { waitingIntroductionCount } from '../introductions/queries.ts';
import { waitingLogos } from '../logos/queries.ts';
import { waitingSubmissionCount } from '../submissions/queries.ts';
import { waitingAnswerCounts } from '../survey/queries.ts';
import { unconfirmedClaimantCount } from '../updates/claimants.queries.ts';
import { countWaiting } from '../updates/corrections.queries.ts';

interface Listed {
  readonly all: number;
  readonly startups: number;
}

export async function countListed(ctx: Reader): Promise<Listed> {
  const rows = await listedRows(ctx);
  return { all: rows.length, startups: rows.filter((row) => row.kind === 'startup').length };
}

interface Queues {
  readonly corrections: number;
  readonly logos: number;
  readonly facts: number;
}

/** How many of the organisations' own requests wait for an answer. */
export const countRequests = cachedForActors({
  actors: () => sql`select actor_id from register.claim where id in (
    select claim_id from register.logo_proposal except select claim_id from register.logo_answer)`,
  load: async (ctx): Promise<Queues> => ({
    corrections: await countWaiting(ctx),
    logos: (await waitingLogos(ctx)).length,
    facts: (await waitingRequests(ctx)).length,
  }),
});

interface Inbox {
  readonly claimants: number;
  readonly submissions: number;
  readonly introductions: number;
  /** For each survey. */
  readonly answers: readonly { readonly id: string; readonly count: number }[];
  readonly findings: number;
}

/** What else waits for the team. One statement, because the side menu reads it again after every write. */
export async function countInbox(ctx: Reader, now: Date): Promise<Inbox> {
  const { rows } = await sql<Omit<Inbox, 'findings'> & { hasFindings: boolean }>`${prepared}
    select ${unconfirmedClaimantCount(ctx, now)} as claimants, ${waitingSubmissionCount(ctx)} as submissions,
      ${waitingIntroductionCount(ctx)} as introductions,
      (select coalesce(json_agg(one order by id), '[]') from (${waitingAnswerCounts(ctx)}) as one) as answers,
      exists (select from register.finding where ${owned(ctx)}) as "hasFindings"`.execute(ctx.db);
  const { hasFindings, ...counts } = present(rows[0], 'a select without a table has one row');
  return { ...counts, findings: hasFindings ? await countWaitingFindings(ctx) : 0 };
}

/** The imports that were begun and not applied. */
export const draftImports = cached({
  dependsOn: ['register/import'],
  limit: territoriesCached,
  load: async (ctx: Reader, territoryId: string): Promise<{ id: string; title: string }[]> =>
    (await listImports(ctx.db, territoryId))
      .filter((one) => one.state === 'draft')
      .map(({ id, source }) => ({ id, title: source.title })),
});

/** Null for an actor that is not, or no longer, in this territory's directory. */
export async function listedName(ctx: Reader, id: string): Promise<ActorName | null> {
  return (await listedRows(ctx)).find((row) => row.id === id) ?? null;
}
