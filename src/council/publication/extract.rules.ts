import { isExemption } from '../law/dated-law.rules.ts';
import { memberBy, minutesItem, momentsOf } from '../minutes/build.rules.ts';
import { type MinutesVoice, type SittingRecord, standingVote } from '../minutes/minutes.rules.ts';
import type { Deliberation } from '../model/deliberation.rules.ts';
import type { Member } from '../model/member-list.rules.ts';
import type { ItemNow, VoteCount } from '../model/sitting.rules.ts';
import { presentAt } from '../sittings/history.rules.ts';
import type { SavedText } from './text.rules.ts';

/** What an extract takes from the sitting. Attendance is that of the moment of the vote. */
export interface ExtractDetails {
  readonly itemId: string;
  readonly openedAt: Date | null;
  readonly convenedAt: Date | null;
  readonly place: string | null;
  readonly chair: Member | null;
  readonly secretaries: readonly Member[];
  readonly present: readonly Member[];
  readonly represented: readonly { readonly grantor: Member; readonly holder: Member }[];
  readonly absent: readonly Member[];
  readonly recused: readonly Member[];
  /** Of a roll call held in public (L2121-21 CGCT); empty otherwise. */
  readonly voices: readonly MinutesVoice[];
  readonly closedSession: boolean;
  /** When the last amendment was adopted. */
  readonly amendedAt: Date | null;
  readonly text: SavedText | null;
  /** Every member in office, to name the seats of a correction. */
  readonly members: readonly Member[];
  /** How many corrections of this item these details include. */
  readonly corrections: number;
}

export function extractDetails(
  record: SittingRecord,
  item: ItemNow,
  act: Pick<Deliberation, 'versions'>,
): Omit<ExtractDetails, 'place' | 'text'> {
  const { sitting } = record;
  const member = memberBy(record);
  const told = minutesItem(record, item, member);
  const count = item.votes.findLast((vote) => vote.state === 'proclaimed')?.count;
  const at = count?.at ?? act.versions[0]?.at ?? new Date(0);
  const there = presentAt(record.presences, at);
  const proxies = count?.representedSeats ?? proxiesAt(record, there, at);
  const seats = sitting.seats.map((seat) => seat.id);
  const away = seats.filter((id) => !there.has(id) && !proxies.some((one) => one.grantor === id));
  const amendments = item.amendments.flatMap((one) => one.votes.map((vote) => vote.proclamation));
  return {
    itemId: item.id,
    openedAt: momentsOf(sitting).openedAt,
    convenedAt: sitting.convocation?.sentAt ?? null,
    chair: told.chair ?? (item.presidentSeatId === null ? null : member(item.presidentSeatId)),
    secretaries: record.secretarySeatIds?.map((id) => member(id)) ?? [],
    present: seats.filter((id) => there.has(id)).map((id) => member(id, at)),
    represented: proxies.map(({ grantor, holder }) => ({
      grantor: member(grantor),
      holder: member(holder, at),
    })),
    absent: away.map((id) => member(id)),
    recused: told.recusals.filter((one) => !isExemption(one.kind)).map((one) => one.member),
    voices: told.closedSession ? [] : (standingVote(told)?.voices ?? []),
    closedSession: told.closedSession,
    members: seats.map((id) => member(id)),
    corrections: sitting.corrections?.filter((one) => one.ranks.includes(item.rank)).length ?? 0,
    amendedAt: amendments.findLast((one) => one?.outcome === 'adopted')?.at ?? null,
  };
}

function proxiesAt(
  { sitting }: SittingRecord,
  there: ReadonlySet<string>,
  at: Date,
): VoteCount['representedSeats'] {
  return sitting.proxies
    .filter((one) => one.givenAt <= at && (one.endedAt === null || one.endedAt > at))
    .filter((one) => there.has(one.holderSeatId) && !there.has(one.grantorSeatId))
    .map((one) => ({ grantor: one.grantorSeatId, holder: one.holderSeatId }));
}

export type Lack = 'number' | 'visas' | 'articles' | 'amended' | 'chair' | 'secretary' | 'matter';

/** What an extract would be published without. These are warnings: no text that was read makes them conditions. */
export function lacksOf(
  act: Pick<Deliberation, 'number' | 'matter' | 'outcome'>,
  details: ExtractDetails,
): Lack[] {
  const { text, amendedAt } = details;
  const lacks: readonly (readonly [Lack, boolean])[] = [
    ['number', act.number === null],
    ['visas', !text?.visas && !text?.recitals],
    ['articles', act.outcome === 'adopted' && !text?.articles],
    ['amended', text !== null && amendedAt !== null && text.at < amendedAt],
    ['chair', details.chair === null],
    ['secretary', details.secretaries.length === 0],
    ['matter', act.matter === null],
  ];
  return lacks.filter(([, lacking]) => lacking).map(([lack]) => lack);
}
