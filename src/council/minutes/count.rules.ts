// Who was there and who voted. Minutes and extracts take every count and every list of names from this file.
import { type BlockLine, headerBlock } from '../deliberations/figures.rules.ts';
import type { BallotMode } from '../law/ballot-mode.rules.ts';
import type { Choice } from '../law/outcome.rules.ts';
import type { Deliberation, MarkedCount } from '../model/deliberation.rules.ts';
import { itemVoices } from '../model/item-voices.rules.ts';
import type { Member } from '../model/member-list.rules.ts';
import type { ItemNow, Position, VoteCount, VoteNow } from '../model/sitting.rules.ts';
import { votedSeatIds } from '../model/vote-count.rules.ts';
import { hallAt, presentAt } from '../sittings/history.rules.ts';
import type { Count, Figures, FullRecord, MinutesVoice, Named, Voter } from './minutes.rules.ts';

type Pair = VoteCount['representedSeats'][number];

/** Seats by id. `present` and `proxies` are those that the recorded figures count. */
interface Room {
  readonly present: ReadonlySet<string>;
  readonly proxies: readonly Pair[];
  /** Members kept out by an interest. */
  readonly withdrawn: readonly string[];
  /** Proxies that an interest leaves without effect. */
  readonly voidProxies: readonly Pair[];
}

/** The numbers of a deliberation, as its page and the exports give them. */
export function figuresOf(act: Pick<Deliberation, 'counts' | 'others' | 'quorum' | 'mode'>): Figures {
  const lines = Object.entries(headerBlock(act)).map(([line, { value }]) => [line, value]);
  return Object.fromEntries(lines) as Record<BlockLine, number | null>;
}

/**
 * The attendance at one moment: a vote, an item decided without one, or the opening (no item).
 * A vote's figures count members who withdraw and void proxies, as present or represented and as taking no part.
 * Without a vote, the figures leave them out.
 */
export function countOf(
  record: FullRecord,
  member: Named,
  moment: { readonly at: Date; readonly item?: ItemNow; readonly vote?: VoteNow },
): Count {
  const { sitting } = record;
  const { at, item, vote } = moment;
  const hall = hallAt(sitting, { presences: record.presences }, at);
  const room = vote?.count ? roomOfVote(record, vote, vote.count) : roomWithoutVote(hall, item ?? null);
  const holders = new Map([...room.proxies, ...room.voidProxies].map((one) => [one.grantor, one.holder]));
  const voters = (ids: Iterable<string>): Voter[] =>
    [...new Set(ids)]
      .map((id) => {
        const holder = holders.get(id);
        return holder ? { member: member(id), by: member(holder, at) } : { member: sitter(id), by: null };
      })
      .sort((a, b) => a.member.seat - b.member.seat);
  // A departure does not say who sat, so the last arrival does.
  const sitter = (id: string): Member => {
    const arrival = record.presences.findLast(
      (one) => one.seatId === id && one.kind === 'arrived' && one.at <= at,
    );
    return member(id, arrival?.substituteId ? 'substitute' : 'titular');
  };
  const seats = sitting.seats.map((seat) => seat.id);
  const out = seats.filter((id) => !room.present.has(id) && !holders.has(id) && !room.withdrawn.includes(id));
  const came = new Set(record.presences.filter((one) => item && one.at <= at).map((one) => one.seatId));
  const away = out.filter((id) => !came.has(id));
  const gaveProxy = new Set(hall.proxies.map((one) => one.grantorSeatId));
  const isExcused = (id: string): boolean => record.excused.has(id) || gaveProxy.has(id);
  const voided = new Set(room.voidProxies.map((one) => one.grantor));
  const sides = vote ? sidesOf(vote) : null;
  return {
    mode: vote?.mode ?? null,
    figures: figuresOf(recordedFigures(seats.length, room, item, vote)),
    present: seats.filter((id) => room.present.has(id)).map(sitter),
    represented: voters(room.proxies.map((one) => one.grantor).filter((id) => !voided.has(id))),
    excused: away.filter(isExcused).map((id) => member(id)),
    absent: away.filter((id) => !isExcused(id)).map((id) => member(id)),
    departed: out.filter((id) => came.has(id)).map(sitter),
    withdrawn: room.withdrawn.map(sitter),
    voidProxies: voters(voided),
    against: voters(sides?.against ?? []),
    abstaining: voters(sides?.abstain ?? []),
    left: (vote?.count?.leftSeatIds ?? []).map(sitter),
    notVoting: voters(sides?.none ?? []),
    voices: vote?.mode === 'public' ? voicesOf(vote, member) : null,
  };
}

function roomOfVote({ presences }: FullRecord, vote: VoteNow, count: VoteCount): Room {
  const grantors = new Set(count.representedSeats.map((one) => one.grantor));
  const inRoom = vote.mode === 'ordinary' ? presentAt(presences, count.at) : votedSeatIds(vote);
  const there = [...inRoom, ...count.silentSeatIds, ...count.leftSeatIds, ...count.recusedSeatIds];
  return {
    present: new Set(there.filter((id) => !grantors.has(id))),
    proxies: count.representedSeats,
    withdrawn: count.recusedSeatIds.filter((id) => !grantors.has(id)),
    voidProxies: count.representedSeats.filter((one) => count.recusedSeatIds.includes(one.grantor)),
  };
}

function roomWithoutVote(hall: ReturnType<typeof hallAt>, item: ItemNow | null): Room {
  const { own, represented, recused, idle } = itemVoices(hall, item);
  const pair = (one: (typeof idle)[number]): Pair => ({ grantor: one.grantorId, holder: one.holderId });
  return {
    present: new Set(own),
    proxies: represented.map(pair),
    withdrawn: recused,
    voidProxies: idle.map(pair),
  };
}

/** What the proclamation stored, in the shape in which a deliberation keeps it. */
function recordedFigures(
  inOffice: number,
  room: Room,
  item: ItemNow | undefined,
  vote: VoteNow | undefined,
): Parameters<typeof figuresOf>[0] {
  const proclaimed = vote?.proclamation;
  const counted = proclaimed?.counted;
  const sides = vote?.candidates.length ? undefined : counted;
  const known = (value: number | undefined): MarkedCount => ({ value: value ?? null, mark: 'S' });
  const mode: BallotMode | null = vote?.mode ?? null;
  return {
    mode,
    quorum: item?.quorum.findLast((one) => one.reached === 'reached') ?? null,
    counts: {
      inOffice: known(proclaimed?.inOffice ?? inOffice),
      present: known(proclaimed?.present ?? room.present.size),
      represented: known(proclaimed?.represented ?? room.proxies.length),
      for: known(sides?.for),
      against: known(sides?.against),
      abstain: known(sides?.abstain),
    },
    others: {
      blank: counted?.blank ?? null,
      null: counted?.null ?? null,
      notTakingPart: counted?.notTakingPart ?? null,
    },
  };
}

/** The seats known to have voted against, abstained or cast no vote. A secret ballot only tells the last (L2121-21 CGCT). */
function sidesOf(vote: VoteNow): Record<Exclude<Position, 'for'>, string[]> {
  const named = Object.entries(vote.mode === 'ordinary' ? (vote.entered?.named ?? {}) : {});
  const ballots = vote.mode === 'public' ? vote.ballots : [];
  const seats = (position: Choice | 'none'): string[] => [
    ...named.filter((one) => one[1] === position).map(([seatId]) => seatId),
    ...ballots.filter((one) => one.choice === position).map((one) => one.seatId),
  ];
  return {
    against: seats('against'),
    abstain: seats('abstain'),
    none: [...seats('none'), ...(vote.count?.silentSeatIds ?? [])],
  };
}

function voicesOf(vote: VoteNow, member: Named): MinutesVoice[] {
  return vote.ballots
    .map((one) => ({
      // By proxy, it is the member's voice; in person, that of whoever sat when it was cast.
      member: member(one.seatId, one.castBySeatId === null ? one.castAt : undefined),
      choice: one.choice,
      candidate: vote.candidates.find((each) => each.id === one.candidacyId)?.name ?? null,
      by: one.castBySeatId === null ? null : member(one.castBySeatId),
    }))
    .toSorted((a, b) => a.member.seat - b.member.seat);
}
