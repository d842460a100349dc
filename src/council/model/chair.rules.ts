import { recusalOf } from './item-voices.rules.ts';
import { currentItem, type ItemNow, type SeatNow, type SittingNow } from './sitting.rules.ts';
import { sitterOf } from './substitute.rules.ts';

type Hall = Pick<SittingNow, 'seats' | 'items'>;

/** The item whose chair conducts the sitting: the current one, else the next, else the last one dealt with. */
export function chairedItem(sitting: Pick<SittingNow, 'items'>): ItemNow | null {
  const changed = (item: ItemNow): number => item.changedAt?.getTime() ?? 0;
  return (
    currentItem(sitting) ??
    sitting.items.find((item) => item.state === 'scheduled') ??
    sitting.items.toSorted((a, b) => changed(a) - changed(b)).at(-1) ??
    null
  );
}

/** A chair is in the room in person and takes part in the item. */
export function canChair(item: ItemNow, seat: SeatNow): boolean {
  return sitterOf(seat) === 'titular' && recusalOf(item, seat.id, seat.sits) === null;
}

/** The recorded chair of an item. Null when none is recorded, or when they have left or must withdraw. */
export function chairOf(sitting: Hall, item: ItemNow | null = chairedItem(sitting)): SeatNow | null {
  const seat = sitting.seats.find((one) => one.id === item?.chairSeatId);
  return item && seat && canChair(item, seat) ? seat : null;
}

export function isUnfinished(item: Pick<ItemNow, 'state'>): boolean {
  return item.state === 'scheduled' || item.state === 'under_discussion' || item.state === 'voting';
}

/** What is known of a member that decides who replaces the president. */
export interface Precedence {
  readonly vicePresidentRank: number | null;
  readonly born: string | null;
}

export interface ChairProposal {
  readonly seat: SeatNow;
  readonly as: 'president' | 'vice_president' | 'eldest';
  /** Members who could chair and whose date of birth is missing; 0 unless the eldest is proposed. */
  readonly birthsUnknown: number;
}

/**
 * Who should chair an item: the eldest member while there is no president and for their election (L2122-8, L5211-9 CGCT),
 * else the president, else the first vice-president who can (L2122-17, L5211-2). Null: the council chooses.
 */
export function proposeChair(
  { seats }: Pick<SittingNow, 'seats'>,
  item: ItemNow,
  byPerson: ReadonlyMap<string, Precedence>,
): ChairProposal | null {
  const able = seats.filter((seat) => canChair(item, seat));
  const first = (key: keyof Precedence): readonly SeatNow[] =>
    able
      .flatMap((seat) => {
        const value = byPerson.get(seat.personId)?.[key] ?? null;
        return value === null ? [] : [{ seat, value }];
      })
      .toSorted((a, b) => Number(a.value > b.value) - Number(a.value < b.value))
      .map((one) => one.seat);
  if (item.presidentSeatId === null || item.kind === 'election_president') {
    const dated = first('born');
    if (dated[0]) return { seat: dated[0], as: 'eldest', birthsUnknown: able.length - dated.length };
    if (item.kind === 'election_president') return null;
  }
  const president = able.find((seat) => seat.id === item.presidentSeatId);
  if (president) return { seat: president, as: 'president', birthsUnknown: 0 };
  const [deputy] = first('vicePresidentRank');
  return deputy ? { seat: deputy, as: 'vice_president', birthsUnknown: 0 } : null;
}
