import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Changes } from '#kit/fields/record.ts';
import { columnsOf, insertRow, updateRow } from '#kit/fields/sql.ts';
import { those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import type { EventValues } from '../core/fields.rules.ts';
import { eventFields } from '../core/fields.rules.ts';
import { eventPermissions } from '../core/permissions.ts';
import { lockEvent } from '../core/queries.ts';
import { agendaTopic, type Picture, type TerritoryEvent } from '../core/rules.ts';
import { announceMove, announceState } from '../invitations/notices.actions.ts';
import { storePicture } from '../pictures/actions.ts';
import { copyQuestions } from '../questions/actions.ts';
import { readRegistrations } from '../registrations/queries.ts';
import { isActive } from '../registrations/rules.ts';
import { fillSeats, type Locked, type Sender, tell } from '../registrations/seats.actions.ts';
import { addressWords, freeSlug, moveAddress } from './address.actions.ts';
import {
  changedEvent,
  concernsGuests,
  type EventRefusal,
  hasMoved,
  hasMovedPublicly,
  mayTake,
  type Step,
} from './rules.ts';

const allowed = those(eventPermissions, 'event.manage');

export interface Editor extends Sender {
  /** Guests who have not answered are told too. */
  readonly tellsGuests?: boolean;
}

async function tellEverybody(locked: Locked, kind: Parameters<typeof tell>[2], note = ''): Promise<void> {
  await tell(
    locked,
    (await readRegistrations({ db: locked.tx }, locked.event.id)).filter(isActive),
    kind,
    note,
  );
}

export interface NewEventOptions {
  /** Gives its questions, and its picture unless there is another. */
  readonly model?: TerritoryEvent | undefined;
  readonly picture?: Picture | null;
  readonly publishes?: boolean;
}

/** Adds an event, as a draft unless said, or edits the event with this id. Answers its id. */
export function saveEvent(
  { ctx, site, isSilent = false, tellsGuests = false }: Editor,
  editedId: string | null,
  changes: Changes<EventValues>,
  once: string,
  { model, picture, publishes = false }: NewEventOptions = {},
): Promise<Result<string, EventRefusal | Repeated>> {
  const id = editedId ?? newId(ctx.now());
  const names = publishes ? ['event.saved', 'event.published'] : ['event.saved'];
  return runAction<string, EventRefusal>(ctx, {
    allowed,
    once,
    events: () => names.map((event) => ({ event, subject: `events/event/${id}`, topic: agendaTopic })),
    work: async (tx) => {
      const before = editedId ? found(await lockEvent({ db: tx, territory: ctx.territory }, id)) : null;
      const changed = changedEvent(before, changes);
      if (!changed.ok) return changed;
      const values = changed.value;
      const columns = { ...columnsOf(eventFields, values), updated_at: ctx.now() };
      const territoryId = found(ctx.territory).id;
      if (!before) {
        const state = publishes ? 'published' : 'draft';
        await insertRow(tx, 'events.event', {
          id,
          territory_id: territoryId,
          slug: await freeSlug(tx, territoryId, id, values.title),
          state,
          revision: 0,
          ...columns,
        });
        const shown = picture ?? model?.picture;
        if (shown) await storePicture(tx, id, shown);
        if (model) await copyQuestions(tx, model.id, id);
        return ok(id);
      }
      const isRenamed = addressWords(values.title) !== addressWords(before.title);
      const slug = isRenamed ? await moveAddress(tx, territoryId, id, values.title) : before.slug;
      const event = { ...before, ...values, slug, revision: before.revision + 1, updatedAt: ctx.now() };
      await updateRow(tx, 'events.event', id, { ...columns, revision: event.revision });
      const locked = { ctx, site, isSilent, tx, event };
      if (before.state === 'published' && hasMoved(before, values)) await tellEverybody(locked, 'eventMoved');
      if (hasMovedPublicly(before, values))
        await announceMove(locked, tellsGuests && before.state === 'published');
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
  { ctx, site, isSilent = false, tellsGuests = false }: Editor,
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
      const state = step === 'publish' ? 'published' : 'cancelled';
      const event: TerritoryEvent = { ...before, state, revision: before.revision + 1, updatedAt: ctx.now() };
      if (concernsGuests(step, before)) {
        const kind = step === 'publish' ? 'restored' : 'cancelled';
        await announceState({ ctx, site, tx, event }, kind, tellsGuests, note);
      }
      if (step === 'delete') {
        await sql`delete from events.event where id = ${id}`.execute(tx);
        return ok(null);
      }
      await sql`update events.event set state = ${state}, revision = revision + 1, updated_at = ${ctx.now()} where id = ${id}`.execute(
        tx,
      );
      const locked: Locked = { ctx, site, isSilent, tx, event };
      if (before.state !== 'draft')
        await tellEverybody(locked, step === 'cancel' ? 'eventCancelled' : 'eventRestored', note);
      await fillSeats(locked);
      return ok(null);
    },
  });
}
