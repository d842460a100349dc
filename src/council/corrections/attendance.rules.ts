// What a corrected attendance entry changes in each quorum and each count, and when it cannot be accepted.
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { closedSession } from '../debate/closed-session.rules.ts';
import { quorumOf } from '../law/quorum.rules.ts';
import { countPhrases } from '../minutes/phrases.rules.ts';
import { itemHeadcount, itemVoices, presentOrRepresented } from '../model/item-voices.rules.ts';
import { quorumRequiredNow, quorumRequiredToSit } from '../model/quorum-required.rules.ts';
import {
  type CorrectedAttendance,
  type CorrectedVote,
  type CorrectionBody,
  type CorrectionLine,
  type CorrectionValue,
  currentItem,
  type ItemNow,
  type Position,
  type SeatNow,
  withAmendments,
} from '../model/sitting.rules.ts';
import { countVote } from '../model/vote-count.rules.ts';
import { correctedPresences } from '../sittings/corrections.rules.ts';
import { type HeldSitting, hallAt, itemAt, presentAt } from '../sittings/history.rules.ts';
import {
  candidatesOf,
  clerkBallot,
  countLines,
  figureOf,
  isProclaimed,
  judge,
  type ProclaimedVote,
  type Refusal,
} from './count.rules.ts';
import { linePhrases } from './lines.rules.ts';
import { type Attendance, attendanceOf, attendanceWords, entryOf, holdersOf } from './periods.rules.ts';

export interface AttendanceGiven extends Attendance {
  /** The vote of whoever the correction adds to a vote. A secret ballot gets no more papers. */
  readonly position: Position | null;
}

interface Change {
  readonly before: HeldSitting;
  readonly after: HeldSitting;
  readonly seat: SeatNow;
  readonly position: Position | null;
}

function refusal(code: Refusal['code'], item?: ItemNow): Result<never, Refusal> {
  return refuse({ field: null, code, text: item?.amends ? item.title.fr : String(item?.rank) });
}

/** Whose voice counted for an item at that moment. */
export function voterIdsAt(
  { sitting, past }: HeldSitting,
  item: ItemNow,
  at: Date,
): Map<string, string | null> {
  const { own, represented } = itemVoices(hallAt(sitting, past, at), itemAt(item, past, at));
  return new Map([
    ...own.map((id) => [id, null] as const),
    ...represented.map((one) => [one.grantorId, one.holderId] as const),
  ]);
}

export function correctAttendance(
  before: HeldSitting,
  seat: SeatNow,
  given: AttendanceGiven,
  { start, now }: { readonly start: Date; readonly now: Date },
): Result<CorrectionBody, Refusal> {
  const { sitting } = before;
  if (currentItem(sitting)) return refusal('ITEM_UNDER_WAY');
  const attendance = entryOf(before, seat, given, start);
  const after = withEntry(before, attendance);
  const change = { before, after, seat, position: given.position };
  const code = entryFault(change, attendance, start, now);
  if (code) return refusal(code);
  const was = attendanceOf(before, seat.id, start);
  const lines = entryLines(change, was, given);
  const votes: CorrectedVote[] = [];
  const quorums: NonNullable<CorrectionBody['quorums']>[number][] = [];
  const headcounts: NonNullable<CorrectionBody['headcounts']>[number][] = [];
  const ranks = new Set<number>();
  for (const recorded of withAmendments(sitting.items)) {
    const quorum = recorded.quorum.map((found) => quorumAfter(change, recorded, found));
    const item = { ...recorded, quorum };
    for (const [index, found] of quorum.entries()) {
      const earlier = recorded.quorum[index];
      if (!earlier || found === earlier || item.amends) continue;
      if (found.reached !== earlier.reached && quorumRequiredNow(sitting, item, found.at).required === 'yes')
        return refusal('QUORUM_CHANGES', item);
      quorums.push({ itemId: item.id, index, found });
      lines.push(...figureLine(item, linePhrases.atOpening, earlier.present, found.present));
    }
    for (const vote of item.votes.filter(isProclaimed)) {
      if (hallDiffers(change, vote.count.at)) ranks.add(item.rank);
      else if (quorum.every((found, index) => found === recorded.quorum[index])) continue;
      const counted = countAgain(change, item, vote);
      if (!counted.ok) return counted;
      const judged = judge({ sitting, item, vote }, counted.value);
      if (!judged.ok) return judged;
      votes.push(judged.value);
      lines.push(...countLines(item, vote, counted.value));
    }
    const at = item.changedAt;
    if (!item.withoutVote || !at || !hallDiffers(change, at)) continue;
    if (losesChair(change, item, at)) return refusal('CHAIR_ABSENT', item);
    const [earlier, room] = [roomAt(before, item, at), roomAt(after, item, at)];
    ranks.add(item.rank);
    headcounts.push({ itemId: item.id, ...room });
    lines.push(...figureLine(item, countPhrases.present, earlier.present, room.present));
    lines.push(...figureLine(item, countPhrases.represented, earlier.represented, room.represented));
  }
  for (const line of lines) if (line.rank !== null) ranks.add(line.rank);
  return ok({ ranks: [...ranks], lines, attendance, votes, quorums, headcounts });
}

function withEntry({ sitting, past }: HeldSitting, attendance: CorrectedAttendance): HeldSitting {
  const others = sitting.proxies.filter((one) => one.grantorSeatId !== attendance.seatId);
  const whole = { attendance: { ...attendance, replaces: past.presences.length } };
  return {
    sitting: { ...sitting, proxies: [...others, ...attendance.proxies] },
    past: { ...past, presences: correctedPresences(past.presences, [whole]) },
  };
}

function hallDiffers({ before, after, seat }: Change, at: Date): boolean {
  const [was, is] = [before, after].map(({ sitting, past }) => {
    if (presentAt(past.presences, at).has(seat.id)) return 'present';
    return hallAt(sitting, past, at).proxies.find((one) => one.grantorSeatId === seat.id)?.holderSeatId;
  });
  return was !== is;
}

function roomAt(
  { sitting, past }: HeldSitting,
  item: ItemNow,
  at: Date,
): { present: number; represented: number } {
  const { quorum, represented } = itemHeadcount(hallAt(sitting, past, at), itemAt(item, past, at));
  return { present: quorum.present, represented };
}

function losesChair({ before, after, seat }: Change, item: ItemNow, at: Date): boolean {
  const [was, is] = [before, after].map(({ past }) => presentAt(past.presences, at).has(seat.id));
  return itemAt(item, before.past, at).chairSeatId === seat.id && was === true && !is;
}

/** What concerns the whole sitting: the proxies, the desk's own list, the quorum to sit, a closed session's majority. */
function entryFault(
  change: Change,
  entry: CorrectedAttendance,
  start: Date,
  now: Date,
): Refusal['code'] | null {
  const { before, after } = change;
  const { sitting } = before;
  for (const proxy of entry.proxies) {
    const holder = proxy.holderSeatId;
    const held = after.sitting.proxies.filter(
      (one) =>
        one.holderSeatId === holder &&
        (!one.endedAt || one.endedAt > proxy.givenAt) &&
        (!proxy.endedAt || one.givenAt < proxy.endedAt),
    );
    if (held.length > sitting.rules.proxiesPerHolder.value) return 'HOLDER_HAS_PROXY';
    const isNew = !entry.replacedProxies.includes(proxy.id);
    if (isNew && !after.past.presences.some((one) => one.seatId === holder)) return 'HOLDER_ABSENT';
  }
  // The votes to come are counted from the desk's list, which a correction does not change.
  if (sitting.state !== 'closed' && hallDiffers(change, now)) return 'DESK_FIRST';
  const reached = ({ past }: HeldSitting, at: Date): boolean =>
    quorumOf({
      inOffice: sitting.seats.length,
      present: presentAt(past.presences, at).size,
      rule: sitting.rules.quorum,
    }).reached;
  const judged = [start, ...sitting.transitions.filter((one) => one.event === 'resume').map((one) => one.at)];
  if (
    quorumRequiredToSit(sitting) === 'yes' &&
    judged.some((at) => reached(before, at) !== reached(after, at))
  )
    return 'SITTING_QUORUM_CHANGES';
  for (const request of sitting.closedSessions.filter((one) => hallDiffers(change, one.at))) {
    const room = presentOrRepresented(hallAt(after.sitting, after.past, request.at));
    const voices = room.present + room.represented;
    // Hands were counted without names: whoever is taken out may have voted for.
    const removed = Math.max(0, request.present + request.represented - voices);
    const vote = { requestedBy: 'president', members: 0, presentOrRepresented: voices } as const;
    const isGranted = request.result === 'granted';
    if (closedSession({ ...vote, for: request.for - (isGranted ? removed : 0) }).granted !== isGranted)
      return 'CLOSED_SESSION_CHANGES';
  }
  return null;
}

function quorumAfter(
  change: Change,
  item: ItemNow,
  found: ItemNow['quorum'][number],
): ItemNow['quorum'][number] {
  const { before, after, seat } = change;
  const [was, is] = [before, after].map(({ past }) => presentAt(past.presences, found.at).has(seat.id));
  if (was === is) return found;
  const present =
    found.present + roomAt(after, item, found.at).present - roomAt(before, item, found.at).present;
  return {
    ...found,
    present,
    reached: present >= found.required ? 'reached' : 'not_reached',
    seatIds: [...found.seatIds.filter((id) => id !== seat.id), ...(present > found.present ? [seat.id] : [])],
  };
}

/** Takes out the voices that were not there, adds those that were, and counts as the close of the vote does. */
function countAgain(change: Change, item: ItemNow, vote: ProclaimedVote): Result<ProclaimedVote, Refusal> {
  const { before, after, position } = change;
  const { at } = vote.count;
  if (losesChair(change, item, at)) return refusal('CHAIR_ABSENT', item);
  const [was, is] = [voterIdsAt(before, item, at), voterIdsAt(after, item, at)];
  const gone = [...was.keys()].filter((id) => !is.has(id));
  const added = [...is.keys()].filter((id) => !was.has(id) && !vote.ballots.some((one) => one.seatId === id));
  const moved = (id: string): boolean => was.has(id) && was.get(id) !== is.get(id);
  const atOpening = voterIdsAt(after, item, vote.openedAt);
  // A member may vote from their own page and leave before the close.
  const own = [...vote.ballots.filter((one) => one.origin === 'member'), ...vote.secretVoters];
  const stays = (id: string): boolean => own.some((one) => one.seatId === id);
  if (own.some(({ seatId }) => moved(seatId) && (is.has(seatId) || !atOpening.has(seatId))))
    return refusal('VOTED_IN_PERSON', item);
  if (added.length > 0 && position === null && vote.mode !== 'secret' && !item.nomination)
    return refuse({ field: 'position', code: 'POSITION_REQUIRED', text: String(item.rank) });
  const answer = item.nomination && position !== 'abstain' ? 'none' : (position ?? 'none');
  const voting = vote.mode === 'public' && answer !== 'none' ? added : [];
  const ballots = [
    ...vote.ballots.filter((one) => stays(one.seatId) || !gone.includes(one.seatId)),
    ...voting.map((id) => clerkBallot(vote, id, answer)),
  ].map((one) =>
    is.has(one.seatId) && was.get(one.seatId) !== is.get(one.seatId)
      ? { ...one, castBySeatId: is.get(one.seatId) ?? null }
      : one,
  );
  const entered = vote.entered && enteredAfter(vote.entered, gone, added, answer);
  const box = {
    ...vote.count.counted,
    abstain: vote.count.counted.abstain - vote.count.counted.deemedAbstaining,
  };
  const heard = { ...itemAt(item, after.past, at), quorum: item.quorum.filter((one) => one.at <= at) };
  const changed = { ...vote, ballots, entered };
  const count = countVote(hallAt(after.sitting, after.past, at), heard, changed, box);
  const candidates = vote.mode === 'public' ? candidatesOf(vote, ballots) : vote.candidates;
  return ok({ ...changed, candidates, count: { ...count, at } });
}

/** In a show of hands, a member who was not named is counted for. */
function enteredAfter(
  entered: NonNullable<ProclaimedVote['entered']>,
  gone: readonly string[],
  added: readonly string[],
  position: Position,
): ProclaimedVote['entered'] {
  const { against, abstain, notTakingPart } = entered;
  const counts = { for: 0, against, abstain, notTakingPart };
  for (const id of gone) counts[figureOf(entered.named?.[id])] -= 1;
  counts[figureOf(position)] += added.length;
  const named = Object.fromEntries([
    ...Object.entries(entered.named ?? {}).filter(([id]) => !gone.includes(id)),
    ...(position === 'for' ? [] : added.map((id) => [id, position] as const)),
  ]);
  const { for: _derived, ...typed } = counts;
  return { ...entered, ...typed, ...(entered.named && { named }) };
}

function figureLine(item: ItemNow, label: CorrectionValue, before: number, after: number): CorrectionLine[] {
  return before === after ? [] : [{ rank: item.rank, label, before: String(before), after: String(after) }];
}

function entryLines({ before, seat }: Change, was: Attendance, is: Attendance): CorrectionLine[] {
  const holder = (id: string | undefined): CorrectionValue => {
    const number = before.sitting.seats.find((one) => one.id === id)?.number;
    return number === undefined ? '' : { seat: number };
  };
  const [earlier, later] = [holdersOf(was), holdersOf(is)];
  const line = { rank: null, seat: seat.number };
  return [
    { ...line, label: linePhrases.attendance, before: attendanceWords(was), after: attendanceWords(is) },
    ...Array.from({ length: Math.max(earlier.length, later.length) }, (_, index) => ({
      ...line,
      label: linePhrases.holder,
      before: holder(earlier[index]),
      after: holder(later[index]),
    })),
  ].filter((one) => JSON.stringify(one.before) !== JSON.stringify(one.after));
}
