import { runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { iCalendar } from '#kit/formats/icalendar.ts';
import { those } from '#kit/http/route-line.ts';
import { addressesOf } from '#people/public.ts';
import { addMessage, type MailAttachment } from '#people/writes.ts';
import { lockOwnDraft } from '../agenda/sitting.actions.ts';
import { convocationPermissions } from '../core/permissions.ts';
import type { ConvocationTables } from '../model/convocation.tables.ts';
import { sittingTransition } from '../model/sitting-state.rules.ts';
import { sittingEvent, storeSittingStep } from '../sittings/transaction.actions.ts';
import { isLatestSending, isStillMember } from '../sittings/unconvened.queries.ts';
import { sittingEntry } from './calendar.messages.ts';
import { calendarProduct } from './calendar.rules.ts';
import {
  type ConvocationRefusal,
  cancellationFaults,
  cancellationMessage,
  convocationConstraints,
} from './checks.rules.ts';
import { calendarSittings } from './queries.ts';
import { tellSubstitutes } from './send.actions.ts';

/** Writes why the sitting is cancelled. The second one at the same second violates `cancelled_once`. */
export async function storeCancellation(tx: Tx, sittingId: string, reason: string, at: Date): Promise<void> {
  await tx
    .withTables<ConvocationTables>()
    .insertInto('council.sitting_cancellation')
    .values({ sitting_id: sittingId, reason, at })
    .execute();
}

/**
 * Tells whoever was convened to this sitting, in the transaction that cancels it: by e-mail where an address is known today,
 * else to be handed over in writing, each following its own sending. Answers how many, and how many by e-mail.
 */
export async function tellCancelled(
  tx: Tx,
  sittingId: string,
  said: { readonly subject: string; readonly body: string },
  at: Date,
): Promise<{ readonly convocation: string | null; readonly members: number; readonly byEmail: number }> {
  const db = tx.withTables<ConvocationTables>();
  const sendings = await db
    .selectFrom('council.convocation_sending as sending')
    .innerJoin('council.convocation as convocation', 'convocation.id', 'sending.convocation_id')
    .select(['sending.id', 'sending.person_id', 'sending.convocation_id'])
    .where('convocation.sitting_id', '=', sittingId)
    .where(isLatestSending)
    .where(isStillMember)
    .execute();
  const addresses = await addressesOf(
    { db: tx },
    sendings.map((one) => one.person_id),
  );
  const notices = [];
  for (const { id, person_id: person } of sendings) {
    const recipient = addresses.get(person);
    const message = recipient ? await addMessage(tx, { recipient, ...said }, at) : null;
    const channel = message === null ? ('by_hand' as const) : ('email' as const);
    notices.push({ sending_id: id, channel, message_id: message, at });
  }
  if (notices.length > 0) await db.insertInto('council.cancellation_notice').values(notices).execute();
  return {
    convocation: sendings[0]?.convocation_id ?? null,
    members: notices.length,
    byEmail: notices.filter((one) => one.channel === 'email').length,
  };
}

/** Replaces the entry that a member took from the sitting's page. A private assembly gives none. */
async function calendarAttachment(ctx: Ctx, slug: string, url: string): Promise<MailAttachment | undefined> {
  const [sitting] = await calendarSittings(ctx, { slug });
  if (!sitting) return undefined;
  const events = [sittingEntry('fr', sitting, url)];
  return { name: `${slug}.ics`, text: iCalendar({ product: calendarProduct, events }) };
}

/**
 * Cancels a convened sitting, with a reason, and tells whoever was convened, or received a copy, by the ways of the convocation, in one act.
 * Nothing of what was sent is touched. The reason is on the page, not in the journal, from which nothing can be erased.
 */
export function cancelSitting(
  ctx: Ctx,
  viewer: Viewer,
  given: {
    readonly slug: string;
    readonly reason: string;
    readonly once: string;
    readonly pageOf: (slug: string) => string;
  },
): Promise<Result<readonly JournalEvent[], ConvocationRefusal>> {
  const at = ctx.now();
  return runAction(ctx, {
    allowed: those(convocationPermissions, 'sitting.cancel'),
    once: given.once,
    lock: (tx) => lockOwnDraft(tx, viewer, given.slug, at, 'sitting.cancel'),
    work: async (tx, { sitting, draft }): Promise<Result<readonly JournalEvent[], ConvocationRefusal>> => {
      const reason = given.reason.trim();
      const faults = cancellationFaults(sitting.state, reason);
      const step = sittingTransition(sitting.state, 'cancel');
      if (faults.length > 0 || !step.ok) return refuse(...faults);
      await storeCancellation(tx, sitting.id, reason, at);
      const page = given.pageOf(draft.slug);
      const attachment = await calendarAttachment({ ...ctx, db: readOnly(tx) }, draft.slug, page);
      const said = { ...cancellationMessage(draft, { reason, page }), attachment };
      const told = await tellCancelled(tx, sitting.id, said, at);
      const copies = told.convocation ? await tellSubstitutes(tx, told.convocation, said, at) : 0;
      await storeSittingStep(tx, sitting, step.value, at);
      const counted = { ...told, ...(copies > 0 && { substitutes: copies }) };
      return ok([sittingEvent(sitting, 'sitting.cancelled', counted)]);
    },
    events: (events) => events,
    constraints: convocationConstraints,
  });
}
