import type { PdfDocument } from '#kit/pdf/pdf-document.ts';
import { memberBy, minutesItem, momentsOf } from '../minutes/build.rules.ts';
import { type FullRecord, isTextOutdated, type MinutesItem } from '../minutes/minutes.rules.ts';
import type { Deliberation } from '../model/deliberation.rules.ts';
import { recusalOf } from '../model/item-voices.rules.ts';
import type { Member } from '../model/member-list.rules.ts';
import type { SavedText } from '../model/resolution-text.rules.ts';
import type { ItemNow } from '../model/sitting.rules.ts';

/** What an extract takes from the sitting. */
export interface ExtractDetails {
  readonly itemId: string;
  readonly openedAt: Date | null;
  readonly convenedAt: Date | null;
  readonly place: string | null;
  /** Null when none is recorded, or when the recorded one withdrew from the item or was not there. */
  readonly chair: Member | null;
  /** The members who withdrew from the item. */
  readonly withdrawn: readonly Member[];
  readonly secretaries: readonly Member[];
  /** The item as the minutes tell it, with its counts and its names. */
  readonly item: MinutesItem;
  readonly text: SavedText | null;
  /** Every member in office, to name the seats of a correction. */
  readonly members: readonly Member[];
  /** How many corrections of this item these details include. */
  readonly corrections: number;
}

export function extractDetails(record: FullRecord, item: ItemNow): ExtractDetails {
  const { sitting } = record;
  const member = memberBy(record);
  const told = minutesItem(record, item, member);
  const withdrawn = sitting.seats.filter((seat) => recusalOf(item, seat.id)).map((seat) => member(seat.id));
  const chair = told.chair ?? (item.presidentSeatId === null ? null : member(item.presidentSeatId));
  const isChair = (one: Member): boolean => one.seat === chair?.seat;
  const hasChaired = !withdrawn.some(isChair) && (told.count?.present.some(isChair) ?? true);
  return {
    itemId: item.id,
    openedAt: momentsOf(sitting).openedAt,
    convenedAt: sitting.convocation?.sentAt ?? null,
    place: record.place,
    chair: hasChaired ? chair : null,
    withdrawn,
    secretaries: record.secretarySeatIds?.map((id) => member(id)) ?? [],
    item: told,
    text: told.text,
    members: sitting.seats.map((seat) => member(seat.id)),
    corrections: sitting.corrections?.filter((one) => one.ranks.includes(item.rank)).length ?? 0,
  };
}

/** What an extract says apart from its stamp. It is stored at publication, and never built again. */
export interface ExtractContent extends Pick<PdfDocument, 'meta' | 'blocks'> {
  readonly subtitle: string;
  /** How it can be challenged; null where that is not known. */
  readonly appeal: string | null;
}

export type Lack = 'number' | 'visas' | 'articles' | 'amended' | 'chair' | 'secretary' | 'matter';

/** What an extract would be published without. These are warnings: no text that was read makes them conditions. */
export function lacksOf(
  act: Pick<Deliberation, 'number' | 'matter' | 'outcome'>,
  details: ExtractDetails,
): Lack[] {
  const { text } = details;
  const lacks: readonly (readonly [Lack, boolean])[] = [
    ['number', act.number === null],
    ['visas', !text?.visas && !text?.recitals],
    ['articles', act.outcome === 'adopted' && !text?.articles],
    ['amended', isTextOutdated(details.item)],
    ['chair', details.chair === null],
    ['secretary', details.secretaries.length === 0],
    ['matter', act.matter === null],
  ];
  return lacks.filter(([, lacking]) => lacking).map(([lack]) => lack);
}
