import { sql } from 'kysely';
import { type JournalEvent, record } from '#journal/record.ts';
import type { Said } from '#kit/base/i18n.ts';
import { ok } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { mailAbout } from '#kit/context/mail-topic.ts';
import { daysBetween } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { addressesOfRole } from '#people/public.ts';
import type { Message } from '#people/writes.ts';
import { addMessage } from '#people/writes.ts';
import { openEditions } from '../../call/calls/queries.ts';
import { endDeadlines } from '../../candidature/candidatures/deadlines.actions.ts';
import { deadlineTopic } from '../../candidature/candidatures/mail-topic.queries.ts';
import { takeStep } from '../../candidature/candidatures/steps.actions.ts';
import type { CandidatureEvent } from '../../model/candidature-states.rules.ts';
import { type Audience, type DeadlineKind, deadlinePages } from '../../model/label-deadlines.rules.ts';
import type { LifeTables } from '../../model/label-life.tables.ts';
import type { LabelTables } from '../../model/tables.ts';
import { expiryBasis, expiryMessage, reminderMessage } from './messages.ts';

/** A deadline with something to do today, and whose label it is. */
export interface DueDeadline {
  readonly id: string;
  readonly candidatureId: string;
  readonly organisationId: string;
  readonly slug: string;
  readonly title: Said;
  readonly kind: DeadlineKind;
  readonly due: string;
  readonly act: CandidatureEvent | null;
}

/** What has something to do: a reminder whose day has come, or an act of the calendar whose day has passed. */
const isDue = (today: string) => sql<boolean>`(
  (deadline.act is not null and deadline.due < ${today}::date) or exists (
    select 1 from label.deadline_reminder as reminder
    where reminder.deadline_id = deadline.id and reminder.sent_at is null and reminder.remind_on <= ${today}::date))
  and not exists (select 1 from label.candidature as past where past.id = deadline.candidature_id and past.standing = 'historical')`;

/** Asked before holding anything, so that an idle program opens no transaction. */
export async function somethingDue(ctx: Pick<Ctx, 'db' | 'now'>): Promise<boolean> {
  const due = await ctx.db
    .withTables<LifeTables>()
    .selectFrom('label.deadline as deadline')
    .select('deadline.id')
    .where('deadline.ended_at', 'is', null)
    .where(isDue(civilDay(ctx.now())))
    .limit(1)
    .executeTakeFirst();
  return due !== undefined;
}

/** Nothing left to do; or another program did it between the question and the answer. */
export type NoneHeld = 'none' | 'overtaken';

/**
 * Holds a label with something due until the end of this transaction, passing over those that are in other hands, and answers its oldest
 * due deadline. The candidature is held first, as every step does: an act and the calendar that cross are put in one order.
 */
export async function holdDueDeadline(tx: Tx, today: string): Promise<DueDeadline | NoneHeld> {
  const held = await tx
    .withTables<LabelTables & LifeTables>()
    .selectFrom('label.candidature as candidature')
    .select(['candidature.id', 'candidature.organisation_id', 'candidature.slug', 'title_fr', 'title_en'])
    .where(({ exists, selectFrom }) =>
      exists(
        selectFrom('label.deadline as deadline')
          .select('deadline.id')
          .whereRef('deadline.candidature_id', '=', 'candidature.id')
          .where('deadline.ended_at', 'is', null)
          .where(isDue(today)),
      ),
    )
    .orderBy('candidature.id')
    .limit(1)
    .forUpdate()
    .skipLocked()
    .executeTakeFirst();
  if (!held) return 'none';
  const deadline = await tx
    .withTables<LifeTables>()
    .selectFrom('label.deadline as deadline')
    .select(['deadline.id', 'deadline.kind', 'deadline.due', 'deadline.act'])
    .where('deadline.candidature_id', '=', held.id)
    .where('deadline.ended_at', 'is', null)
    .where(isDue(today))
    .orderBy('deadline.due')
    .limit(1)
    .executeTakeFirst();
  if (!deadline) return 'overtaken';
  const { id: candidatureId, organisation_id: organisationId, slug, title_fr, title_en } = held;
  return { ...deadline, candidatureId, organisationId, slug, title: { fr: title_fr, en: title_en } };
}

/**
 * Marks the reminders of a deadline whose day has come as sent, and answers whom they are for: several that were missed make one
 * message.
 */
export async function takeDueReminders(tx: Tx, deadlineId: string, at: Date): Promise<readonly Audience[]> {
  const taken = await tx
    .withTables<LifeTables>()
    .updateTable('label.deadline_reminder')
    .set({ sent_at: at })
    .where('deadline_id', '=', deadlineId)
    .where('sent_at', 'is', null)
    .where('remind_on', '<=', civilDay(at))
    .returning('who')
    .execute();
  return taken.flatMap(({ who }) => who);
}

/** At most so many a round, so that stopping the program never waits long; the next round takes the others. */
const perRoundMax = 200;

type Settled = 'reminded' | 'acted' | 'moot';

/**
 * Works out the deadlines whose day has come: writes to whom it must, once, then does what the calendar does by itself (T23). Run while
 * the program runs, by as many programs as there are: each holds one deadline at a time and skips those held by others. After months
 * without any program, each label gets one message that says where it stands, and expires as it would have.
 */
export async function settleDeadlines(
  ctx: Ctx,
  publicUrl: string,
): Promise<{ readonly reminded: number; readonly acted: number }> {
  const signed: Ctx = { ...ctx, author: { kind: 'system', id: 'calendar', mandateId: null } };
  const count = { reminded: 0, acted: 0 };
  for (let round = 0; round < perRoundMax && (await somethingDue(signed)); round += 1) {
    const settled = await settleOne(signed, publicUrl);
    // What is left is in the hands of another program.
    if (settled === 'none') break;
    if (settled === 'reminded') count.reminded += 1;
    if (settled === 'acted') count.acted += 1;
  }
  return count;
}

async function settleOne(ctx: Ctx, publicUrl: string): Promise<Settled | NoneHeld> {
  const at = ctx.now();
  const done = await record<{ settled: Settled; deadline: DueDeadline } | NoneHeld, never>(
    ctx,
    (one) => (typeof one === 'string' ? [] : eventOf(one.settled, one.deadline)),
    async (tx) => {
      const deadline = await holdDueDeadline(tx, civilDay(at));
      if (typeof deadline === 'string') return ok(deadline);
      const link = `${publicUrl}/candidatures/${deadline.slug}/suivi`;
      const reminded = await takeDueReminders(tx, deadline.id, at);
      if (deadline.act !== null && deadline.due < civilDay(at))
        return ok({ settled: await act(ctx, tx, { ...deadline, act: deadline.act }, link), deadline });
      const daysLeft = daysBetween(civilDay(at), deadline.due);
      const lacksCall =
        deadline.kind === 'period_end' &&
        (await openEditions({ db: readOnly(tx), now: ctx.now })).length === 0;
      await tell(ctx, tx, deadline, reminded, (who) => {
        const path = deadlinePages[deadline.kind][who]?.replace(':slug', deadline.slug);
        const mail = reminderMessage({
          ...deadline,
          daysLeft,
          lacksCall,
          link: path ? publicUrl + path : link,
        });
        return { ...mail, about: mailAbout(deadlineTopic, deadline.id) };
      });
      return ok({ settled: 'reminded', deadline });
    },
  );
  const settled = done.ok ? done.value : 'none';
  return typeof settled === 'string' ? settled : settled.settled;
}

function eventOf(settled: Settled, { id, candidatureId, kind, due }: DueDeadline): JournalEvent {
  const subject = `label/candidature/${candidatureId}`;
  return { event: `deadline.${settled}`, subject, data: { deadline: id, kind, due } };
}

/** What the calendar does the day after; `moot` when the label has moved on another way. */
async function act(
  ctx: Ctx,
  tx: Tx,
  deadline: DueDeadline & { readonly act: CandidatureEvent },
  link: string,
): Promise<Settled> {
  const { act: event, candidatureId, due, kind } = deadline;
  const basis = { fr: expiryBasis.fr(due), en: expiryBasis.en(due) };
  await endDeadlines(tx, ctx.now(), candidatureId, [kind], 'acted');
  // The label was held up to that day, whenever the program noticed that it had passed.
  const step = { candidatureId, event, basis, details: { until: due } };
  const taken = await takeStep(tx, ctx.now(), 'clock', step);
  if (!taken.ok) return 'moot';
  await tell(ctx, tx, deadline, ['team', 'office', 'authority'], () => expiryMessage({ ...deadline, link }));
  return 'acted';
}

const roleOf = {
  team: 'territory_lead',
  office: 'programme_office',
  authority: 'deciding_authority',
} as const;

async function tell(
  ctx: Ctx,
  tx: Tx,
  deadline: DueDeadline,
  who: readonly Audience[],
  messageTo: (audience: Audience) => Omit<Message, 'recipient'>,
): Promise<void> {
  const held = { db: readOnly(tx), now: ctx.now };
  const addresses = new Map<string, Audience>();
  for (const one of new Set(who)) {
    const on = one === 'team' ? deadline.organisationId : undefined;
    for (const address of await addressesOfRole(held, roleOf[one], on)) addresses.set(address, one);
  }
  const from = { role: 'programme_office' } as const;
  for (const [recipient, audience] of addresses)
    await addMessage(tx, { recipient, ...messageTo(audience), from }, ctx.now());
}
