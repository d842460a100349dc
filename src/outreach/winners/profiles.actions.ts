import type { JournalEvent } from '#journal/record.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import type { Tx } from '#kit/db/database.ts';
import { updateRow } from '#kit/fields/sql.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { LinkedApplication, ProfileOffer } from '#register/public.ts';
import { callEvent, changeCall, type Done } from '../calls/actions.ts';
import type { PlaceCall } from '../calls/call.rules.ts';
import type { WinnerOffer } from './profiles.queries.ts';
import { updateSeats } from './seats.actions.ts';

/** The register's own write, which `app/` passes in. */
export type FillProfile = (
  tx: Tx,
  visit: Visit,
  application: LinkedApplication,
  ticked: ProfileOffer,
) => Promise<Result<JournalEvent[], 'LOGO_UNREADABLE'>>;

export interface Completion {
  readonly links: readonly ({ readonly id: string; readonly actorId: string } | null)[];
  /** With only what was ticked. */
  readonly offers: readonly WinnerOffer[];
}

export function completeProfiles(
  visit: Visit,
  loaded: PlaceCall,
  fill: FillProfile,
  { values, key }: Submitted<Completion>,
): Done {
  return changeCall(actionContextOf(visit), loaded, key, async (tx, call) => {
    const events = [callEvent(call, 'profiles_completed')];
    for (const { id, application, offer } of values.offers) {
      const filled = await fill(tx, visit, application, offer);
      if (!filled.ok) return refuse({ field: `logo-${id}`, code: 'LOGO_UNREADABLE' });
      events.push(...filled.value);
    }
    const links = values.links.filter((one) => one !== null);
    for (const { id, actorId } of links)
      await updateRow(tx, 'outreach.application', id, { actor_id: actorId, is_outside: false });
    return ok([...events, ...(links.length > 0 ? await updateSeats(visit.ctx, tx, call) : [])]);
  });
}
