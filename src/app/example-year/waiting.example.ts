// Work that waits for the roles outside the team, so that each can be tried alone.

import { sql } from 'kysely';
import { notePresence } from '#council/attendance/presence.actions.ts';
import { startRehearsal } from '#council/rehearsal/start.actions.ts';
import { openItem } from '#council/sittings/items.actions.ts';
import { moveSitting } from '#council/sittings/sitting.actions.ts';
import { callVote } from '#council/votes/call.actions.ts';
import { applicationsById } from '#funding/applications/queries.ts';
import { rehearseOrder, Stage } from '#funding/example/example.ts';
import { tranchesNow } from '#funding/model/application-state.rules.ts';
import { eventRows } from '#journal/public.ts';
import { exampleId } from '#kit/base/ids.ts';
import { present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { addWaitingApplications } from '#label/example/waiting.example.ts';
import { markSent } from '#people/outbox/delivery.actions.ts';
import { saved, viewerOf } from './year.ts';

const once = 'example/year/meeting';

/** Enough for a quorum. The clerk has the last seats to record. */
const arrivedSeats = { by: 'range', first: 1, last: 118 } as const;

/** Once somebody has signed in, the meeting, the committee and the payments may be in any state. */
export async function isUnused({ db }: Ctx): Promise<boolean> {
  const { rows } = await sql`select from ${eventRows('session.opened')} as sessions limit 1`.execute(db);
  return rows.length === 0;
}

/** `ctx` is in one transaction, so its mail is marked as sent before any server can get it. Answers the records added. */
export async function addWaitingWork(ctx: Ctx): Promise<number> {
  const earlier = await messageIds(ctx);
  const added = (await addWaitingApplications(ctx)) + (await addMeetings(ctx));
  for (const id of await messageIds(ctx)) if (!earlier.has(id)) await markSent(ctx, { id, attempts: 1 });
  return added;
}

/** A payment for the operator to approve. The ledger has transactions of its own. Answers 0 when it was ordered before. */
export async function addPaymentOrder(ctx: Ctx): Promise<number> {
  const [award] = await applicationsById(ctx, [exampleId('application/week')]);
  // An interrupted load of the funds may have stopped before this award.
  if (!award || !tranchesNow(award).some((one) => one.state === 'payable')) return 0;
  await rehearseOrder(new Stage(ctx), award.id, 0);
  return 1;
}

async function messageIds({ db }: Ctx): Promise<Set<string>> {
  const { rows } = await sql<{ id: string }>`select id from people.outbox_message`.execute(db);
  return new Set(rows.map((row) => row.id));
}

/** One rehearsal is ready to open. A second has a vote open, so that a member does not wait for the president. */
async function addMeetings(ctx: Ctx): Promise<number> {
  const clerk = present(await viewerOf(ctx, 'council-secretariat'), 'the example has its clerk');
  const president = present(
    await viewerOf(ctx, 'council-president', 'council-seat-1'),
    'the example has its president',
  );
  const kind = 'arrived';
  await saved(notePresence(ctx, clerk, { slug: 'repetition', whose: arrivedSeats, kind, once: `${once}/1` }));
  const slug = await saved(startRehearsal(ctx, clerk, `${once}/2`));
  await saved(notePresence(ctx, clerk, { slug, whose: { by: 'all' }, kind, once: `${once}/attendance` }));
  await saved(moveSitting(ctx, president, { slug, event: 'open', once: `${once}/opening` }));
  await saved(openItem(ctx, president, { slug, rank: 1, event: 'open', once: `${once}/item` }));
  await saved(callVote(ctx, president, { slug, rank: 1, mode: 'public', once: `${once}/vote` }));
  return 1;
}
