import { ok, type Result, refuse } from '#kit/base/result.ts';
import { applyChanges, type Changes, type FaultAt } from '#kit/fields/record.ts';
import { isWebAddress } from '#kit/formats/markdown.ts';
import type { Objection } from '#kit/http/objection.ts';
import type { EventValues } from '../core/fields.rules.ts';
import { eventFields } from '../core/fields.rules.ts';
import { publicPlace, type TerritoryEvent } from '../core/rules.ts';
import { daysAndHours, endOf, scheduleOf } from '../core/schedule.rules.ts';

export const stateMeanings = { draft: 'waiting', published: 'good', cancelled: 'failed' } as const;

export const stepPaths = { publish: 'publication', cancel: 'annulation', delete: 'suppression' } as const;
export type Step = keyof typeof stepPaths;

/** An event that people have registered for is cancelled, so that they are told, and cannot be deleted. */
export function mayTake(step: Step, { state, registered, waiting }: TerritoryEvent): boolean {
  if (step === 'delete') return registered + waiting === 0;
  return (state === 'published') === (step === 'cancel');
}

export type EventRefusal =
  FaultAt | Objection<'END_BEFORE_START' | 'REQUIRED' | 'LINK_INVALID' | 'REGISTERS_ELSEWHERE'>;

/** An all-day event whose zone changes keeps its days. */
function withDaysKept(
  before: EventValues | null,
  values: Changes<EventValues>['values'],
): Changes<EventValues>['values'] {
  if (!before?.allDay || values.timeZone === undefined) return values;
  const moved = scheduleOf(daysAndHours(before), values.timeZone);
  return moved.ok ? { ...moved.value, ...values } : values;
}

/** The event after these changes. `before` is null for a new one. */
export function changedEvent(
  before: EventValues | null,
  { values: given, ...others }: Changes<EventValues>,
): Result<EventValues, EventRefusal> {
  const values = withDaysKept(before, given);
  // A place belongs to its venue: a private link must not become a public address.
  const keepsPlace = values.venue === undefined || values.venue === before?.venue;
  const changes = { values: keepsPlace ? values : { ...values, place: values.place ?? '' }, ...others };
  const read = applyChanges(eventFields, before, changes, ({ startsAt, endsAt, venue, place }) => {
    const found: Exclude<EventRefusal, FaultAt>[] = [];
    if (startsAt && endsAt && endsAt <= startsAt) found.push({ field: 'endsAt', code: 'END_BEFORE_START' });
    if (venue && venue !== 'online' && place === '') found.push({ field: 'place', code: 'REQUIRED' });
    if (venue === 'online' && place && !isWebAddress(place))
      found.push({ field: 'place', code: 'LINK_INVALID' });
    return found;
  });
  if (!read.ok) return read;
  const { registrationUrl, takesRegistrations } = read.value;
  // A new link replaces the form. Opening the form while the link stays would do nothing.
  if (registrationUrl && takesRegistrations && registrationUrl === before?.registrationUrl)
    return refuse({ field: 'registrationUrl', code: 'REGISTERS_ELSEWHERE' });
  return ok({
    ...read.value,
    endsAt: endOf(read.value),
    takesRegistrations: takesRegistrations && !registrationUrl,
  });
}

export function hasMoved(before: EventValues, after: EventValues): boolean {
  const key = ({ startsAt, endsAt, place }: EventValues): string => JSON.stringify([startsAt, endsAt, place]);
  return key(before) !== key(after);
}

/** Guests were not given the joining link. */
export function hasMovedPublicly(before: EventValues, after: EventValues): boolean {
  const shown = (event: EventValues): EventValues => ({ ...event, place: publicPlace(event, 'fr') });
  return hasMoved(shown(before), shown(after));
}

/** Whether the step calls off or restores what guests were invited to. */
export function concernsGuests(step: Step, { state }: TerritoryEvent): boolean {
  return state === (step === 'publish' ? 'cancelled' : 'published');
}
