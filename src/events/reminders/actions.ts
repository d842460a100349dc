import { record } from '#journal/record.ts';
import { ok, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { updateRow } from '#kit/fields/sql.ts';
import { findEventAnywhere, lockEvent } from '../core/queries.ts';
import { firstDayOf } from '../core/schedule.rules.ts';
import { readRegistrations } from '../registrations/queries.ts';
import { type Sender, tell } from '../registrations/seats.actions.ts';
import { nearEvents } from './queries.ts';
import { isReminderDue } from './rules.ts';

async function remind({ ctx, site }: Sender, id: string): Promise<void> {
  const entry = { event: 'event.reminded', subject: `events/event/${id}` };
  await record<null, 'NOT_DUE'>(ctx, entry, async (tx) => {
    const event = await lockEvent({ db: tx, territory: ctx.territory }, id);
    if (!event || !isReminderDue(event, ctx.now())) return refuse('NOT_DUE');
    await updateRow(tx, 'events.event', id, { reminded_for: firstDayOf(event) });
    const seated = (await readRegistrations({ db: tx }, id)).filter((row) => row.state === 'registered');
    await tell({ ctx, site, tx, event }, seated, 'reminder');
    return ok(null);
  });
}

export async function sendReminders(ctx: Ctx, publicUrl: string): Promise<void> {
  for (const { id, organiser } of await nearEvents(ctx)) {
    const event = await findEventAnywhere(ctx, id);
    if (!event || !isReminderDue(event, ctx.now())) continue;
    const site = { publicUrl, mail: 'smtp', identity: { name: organiser } } as const;
    await remind({ ctx: { ...ctx, territory: event.territory }, site }, id);
  }
}
