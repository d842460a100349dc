// An erasure empties the personal data of a request, and keeps its rows for the counts.

import { type RawBuilder, sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Gate } from '#kit/http/route.ts';
import { contactRetentionYears, introductionRetention, undoDays } from '#people/public.ts';
import { announcing, eraseMessages, revokeLinksWhere } from '#people/writes.ts';
import { introductionLinkKind } from '#register/actors/core/link-kinds.rules.ts';
import { owned } from '#register/actors/core/territory.queries.ts';
import { deleteSearchesOf, followSubject } from '#register/community/following/actions.ts';
import { editors } from '#register/team-table/table/change.actions.ts';
import { eraseMails } from './mail.actions.ts';
import { lockIntroductions } from './queries.ts';
import { introductionKeys, type WithSender } from './rules.ts';

/** Answers the ids. A company's link stays, to say that the request is closed. */
async function eraseWhere(tx: Tx, which: RawBuilder<unknown>, at: Date): Promise<string[]> {
  const { rows } = await sql<{ id: string }>`
    update register.introduction set name = null, email = null, organisation = null, message = null, contact_email = null
    where ${which} returning id`.execute(tx);
  const ids = rows.map((row) => row.id);
  const theirs = sql`introduction_id = any(${ids}::uuid[])`;
  await eraseMails(tx, theirs, at);
  await eraseMessages(tx, announcing(introductionKeys(ids, 'visitor'), 'retracted'), at);
  await revokeLinksWhere(tx, introductionLinkKind, sql`${theirs} and side = 'visitor'`, at);
  return ids;
}

/** An unconfirmed request may be a stranger's, so it says nothing of the rest of its address's data. */
function sendersOf(rows: readonly WithSender[]): string[] {
  return rows.filter((row) => row.state !== 'unconfirmed').map((row) => row.sender.email);
}

async function eraseRequests(tx: Tx, ctx: Ctx, rows: readonly WithSender[]): Promise<number> {
  await lockIntroductions(tx, ctx);
  const theirs = sql`${owned(ctx)} and (email = any(${sendersOf(rows)}::text[]) or id = any(${rows.map((row) => row.id)}::uuid[]))`;
  return (await eraseWhere(tx, theirs, ctx.now())).length;
}

/** Erases all that these people asked of the territory. An unconfirmed request is erased alone. */
export function eraseSenders(
  ctx: Ctx,
  allowed: Gate,
  rows: readonly WithSender[],
): Promise<Result<number, never>> {
  return runAction<number>(ctx, {
    allowed,
    once: null,
    events: (count) => ({ event: 'introductions.erased', subject: 'register/introduction', data: { count } }),
    work: async (tx) => ok(await eraseRequests(tx, ctx, rows)),
  });
}

interface Erased {
  readonly requests: number;
  readonly searches: number;
}

/** The same from the visitor's link. It proves the address, so the searches that they follow are erased too. */
export function eraseVisitor(
  ctx: Ctx,
  allowed: Gate,
  rows: readonly WithSender[],
): Promise<Result<Erased, never>> {
  return runAction<Erased>(ctx, {
    allowed,
    once: null,
    events: ({ requests, searches }) => [
      { event: 'introductions.erased', subject: 'register/introduction', data: { count: requests } },
      ...(searches > 0
        ? [{ event: 'followed_search.stopped', subject: followSubject, data: { count: searches } }]
        : []),
    ],
    work: async (tx) =>
      ok({
        requests: await eraseRequests(tx, ctx, rows),
        searches: await deleteSearchesOf(tx, ctx, sendersOf(rows)),
      }),
  });
}

/** In every territory. A request of the single company's form keeps the periods that this form announces. */
export async function eraseExpiredIntroductions(ctx: Ctx): Promise<void> {
  const now = sql`${ctx.now()}::timestamptz`;
  const { unconfirmedDays, months } = introductionRetention;
  const isExpired = sql`case
    when request_id is null then decided_at < ${now} - make_interval(days => ${undoDays})
      or at < ${now} - make_interval(years => ${contactRetentionYears})
    when state = 'unconfirmed' then at <= ${now} - make_interval(days => ${unconfirmedDays})
    else request_id in (select request_id from register.introduction where request_id is not null group by request_id
      having max(greatest(at, confirmed_at, decided_at, answered_at)) < ${now} - make_interval(months => ${months})) end`;
  const holdsData = sql`(email is not null or contact_email is not null
    or id in (select introduction_id from register.introduction_link))`;
  await runAction<number, never>(ctx, {
    allowed: editors,
    once: null,
    events: (count) =>
      count === 0 ? [] : { event: 'introductions.erased', subject: 'register/introduction', data: { count } },
    work: async (tx) => {
      const ids = await eraseWhere(tx, sql`${holdsData} and ${isExpired}`, ctx.now());
      await revokeLinksWhere(tx, introductionLinkKind, sql`introduction_id = any(${ids}::uuid[])`, ctx.now());
      return ok(ids.length);
    },
  });
}
