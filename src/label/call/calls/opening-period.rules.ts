import { hasClosed } from '#intake/public.ts';
import { lastDay } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { earliestDay, type PartialDate } from '#kit/dates/partial-date.ts';
import type { CandidatureState } from '../../model/candidature-states.rules.ts';

/** Whether a call takes candidatures. `until` is its last day, null for a call « sans date butoir » (F1.1). */
export type CallDoor =
  | { readonly kind: 'open'; readonly until: PartialDate | null; readonly closesAt?: string }
  | { readonly kind: 'to_come'; readonly opens: PartialDate }
  | { readonly kind: 'closed'; readonly closes: PartialDate; readonly closesAt?: string }
  /** A dated call whose closing nobody knows: nothing can be received in time. */
  | { readonly kind: 'not_known' };

export interface CallDates {
  readonly kind: 'permanent' | 'dated';
  readonly opens: PartialDate | null;
  readonly closes: PartialDate | null;
  readonly content?: {
    readonly closesAt?: string;
    readonly parameters?: { readonly validUntil: PartialDate | null };
  };
}

/**
 * Does a call take candidatures at this instant (LBL-02)? From the first instant of its first day to the last of its last one, on the
 * clock of Paris: « le 11 avril à minuit » (F2.3) is the end of the 11th. What arrives at 24:00:00 arrives on the 12th, too late.
 * A closing hour ends the last day earlier. A call whose labels all end on one day is over after it, whatever its own dates.
 */
export function callDoor(call: CallDates, at: Date): CallDoor {
  const door = doorByDates(call, at);
  const end = call.content?.parameters?.validUntil;
  return door.kind === 'open' && end && civilDay(at) > lastDay(end) ? { kind: 'closed', closes: end } : door;
}

function doorByDates({ kind, opens, closes, content }: CallDates, at: Date): CallDoor {
  const today = civilDay(at);
  if (opens !== null && today < earliestDay(opens)) return { kind: 'to_come', opens };
  if (kind === 'permanent') return { kind: 'open', until: null };
  if (closes === null) return { kind: 'not_known' };
  const hour = content?.closesAt ? { closesAt: content.closesAt } : {};
  return hasClosed({ closesOn: lastDay(closes), ...hour }, at)
    ? { kind: 'closed', closes, ...hour }
    : { kind: 'open', until: closes, ...hour };
}

/**
 * Whether a deposit received at this instant comes in time. The dates bind the first one only: what the Mission asks for afterwards, and
 * a fuller version of a file received in time, come when they come (T7, T7b). An erratum that gives more time gives it to every
 * draft; one that gives less takes nothing from a draft opened before it [I].
 */
export function depositDoor(
  { state, call }: { readonly state: CandidatureState; readonly call: CallDates },
  received: Date,
  inForce: CallDates | null = null,
): CallDoor {
  if (state !== 'draft') return { kind: 'open', until: null };
  const own = callDoor(call, received);
  return own.kind === 'open' || inForce === null ? own : callDoor(inForce, received);
}
