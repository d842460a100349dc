// Naming the chair after the close. Without one, the minutes could never be settled (L2121-15 CGCT).
import { recusalOf } from '../model/item-voices.rules.ts';
import type { ItemNow, SittingNow } from '../model/sitting.rules.ts';
import { presidentSeatId } from './build.rules.ts';
import type { RecordRefused } from './checks.rules.ts';
import type { SittingRecord } from './minutes.rules.ts';

type Attended = Pick<SittingRecord, 'sitting' | 'presences'>;

function hasCome({ presences }: Attended, seatId: string | null): boolean {
  return presences.some((step) => step.seatId === seatId);
}

/** The sitting is closed and its president never came. Once a chair is recorded, they can be changed only if no vote was held. */
export function takesLateChair(record: Attended): boolean {
  const { sitting } = record;
  if (sitting.state !== 'closed' || sitting.items.some((item) => hasCome(record, item.presidentSeatId)))
    return false;
  const hasVoted = sitting.items.some((item) =>
    [item, ...item.amendments].some((one) => one.votes.length > 0),
  );
  return !hasVoted || !hasCome(record, presidentSeatId(sitting));
}

/** The items from which this member did not withdraw. */
export function itemsToChair({ items }: Pick<SittingNow, 'items'>, seatId: string): ItemNow[] {
  return items.filter((item) => recusalOf(item, seatId) === null);
}

export function lateChairRefusals(record: Attended, seatNumber: number): RecordRefused[] {
  if (!takesLateChair(record)) return [{ field: null, code: 'CHAIR_RECORDED' }];
  const seat = record.sitting.seats.find((one) => one.number === seatNumber);
  const canChair = seat && hasCome(record, seat.id) && itemsToChair(record.sitting, seat.id).length > 0;
  return canChair ? [] : [{ field: 'chair', code: 'CHAIR_NEVER_CAME' }];
}
