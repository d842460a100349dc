import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { eventPermissions } from '../core/permissions.ts';
import { lockEvent } from '../core/queries.ts';
import { agendaTopic, type EventValues } from '../core/rules.ts';
import { readRegistrations } from '../registrations/queries.ts';
import { isActive } from '../registrations/rules.ts';
import { fillSeats, type Locked, type Sender, tell } from '../registrations/seats.actions.ts';
import { hasMoved, mayTake, type Step } from './rules.ts';

const allowed = those(eventPermissions, 'event.manage');

async function tellEverybody(locked: Locked, kind: Parameters<typeof tell>[2], note = ''): Promise<void> {
  await tell(
    locked,
    (await readRegistrations({ db: locked.tx }, locked.event.id)).filter(isActive),
    kind,
    note,
  );
}

/** Adds a draft, or edits the event with this id. Answers its id. */
export function saveEvent(
  { ctx, site }: Sender,
  editedId: string | null,
  values: EventValues,
  once: string,
): Promise<Result<string, Repeated>> {
  const id = editedId ?? newId(ctx.now());
  const { title, description, startsAt, endsAt, venue, place, takesRegistrations, capacity } = values;
  return runAction<string>(ctx, {
    allowed,
    once,
    events: { event: 'event.saved', subject: `events/event/${id}`, topic: agendaTopic },
    work: async (tx) => {
      const before = editedId && found(await lockEvent({ db: tx, territory: ctx.territory }, id));
      await sql`insert into events.event as e (id, territory_id, state, title, description, starts_at, ends_at, venue, place,
          takes_registrations, capacity, revision, updated_at)
        values (${id}, ${found(ctx.territory).id}, 'draft', ${title}, ${description}, ${startsAt}, ${endsAt}, ${venue}, ${place},
          ${takesRegistrations}, ${capacity}, 0, ${ctx.now()})
        on conflict (id) do update set title = excluded.title, description = excluded.description, starts_at = excluded.starts_at,
          ends_at = excluded.ends_at, venue = excluded.venue, place = excluded.place, capacity = excluded.capacity,
          takes_registrations = excluded.takes_registrations, revision = e.revision + 1, updated_at = excluded.updated_at`.execute(
        tx,
      );
      if (!before) return ok(id);
      const locked = { ctx, site, tx, event: { ...before, ...values } };
      if (before.state === 'published' && hasMoved(before, values)) await tellEverybody(locked, 'eventMoved');
      await fillSeats(locked);
      return ok(id);
    },
  });
}

const journalNames = {
  publish: 'event.published',
  cancel: 'event.cancelled',
  delete: 'event.deleted',
} as const;

/** Publishes, cancels or deletes an event. `note` is added to the mail that announces a cancellation. */
export function takeStep(
  { ctx, site }: Sender,
  id: string,
  { step, note, once }: { readonly step: Step; readonly note: string; readonly once: string },
): Promise<Result<null, 'STATE_CHANGED' | Repeated>> {
  return runAction<null, 'STATE_CHANGED'>(ctx, {
    allowed,
    once,
    events: { event: journalNames[step], subject: `events/event/${id}`, topic: agendaTopic },
    work: async (tx) => {
      const before = found(await lockEvent({ db: tx, territory: ctx.territory }, id));
      if (!mayTake(step, before)) return refuse('STATE_CHANGED');
      if (step === 'delete') {
        await sql`delete from events.event where id = ${id}`.execute(tx);
        return ok(null);
      }
      const state = step === 'publish' ? 'published' : 'cancelled';
      await sql`update events.event set state = ${state}, revision = revision + 1, updated_at = ${ctx.now()} where id = ${id}`.execute(
        tx,
      );
      const locked: Locked = { ctx, site, tx, event: { ...before, state } };
      if (before.state !== 'draft')
        await tellEverybody(locked, step === 'cancel' ? 'eventCancelled' : 'eventRestored', note);
      await fillSeats(locked);
      return ok(null);
    },
  });
}
