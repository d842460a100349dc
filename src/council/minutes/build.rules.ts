import { quorumOf } from '../law/quorum.rules.ts';
import { declarationsOn } from '../model/declarations.rules.ts';
import { electionRecord, roundCounts } from '../model/election.rules.ts';
import { recusalOf } from '../model/item-voices.rules.ts';
import type { Member } from '../model/member-list.rules.ts';
import { fillsPost } from '../model/nomination-round.rules.ts';
import { publicSpeeches, wasInClosedSession } from '../model/public-debate.rules.ts';
import { quorumRequiredNow } from '../model/quorum-required.rules.ts';
import { deliberationSlugOf, type ItemNow, type SittingNow, type VoteNow } from '../model/sitting.rules.ts';
import { electedProse } from '../nominations/proclamation.rules.ts';
import { elapsedAt, speechOf } from '../sittings/clock.rules.ts';
import { presentAt, sitsAt } from '../sittings/history.rules.ts';
import { requestsNow } from '../votes/callable-modes.rules.ts';
import { countOf } from './count.rules.ts';
import type {
  FullRecord,
  Minutes,
  MinutesAmendment,
  MinutesItem,
  MinutesProxy,
  MinutesQuorum,
  MinutesRequest,
  MinutesSpeech,
  MinutesVote,
  Movement,
  Named,
  SittingRecord,
} from './minutes.rules.ts';

/** One item as minutes tell it (L2121-15, L2121-21, L2131-11 CGCT). */
export function minutesItem(record: FullRecord, item: ItemNow, member: Named): MinutesItem {
  const written = record.written.get(item.id);
  const slug = deliberationSlugOf(item);
  const away = item.chairSeatId !== null && item.chairSeatId !== item.presidentSeatId;
  const isOver = item.state !== 'under_discussion' && item.state !== 'voting';
  return {
    rank: item.rank,
    kind: item.kind,
    decision: decisionOf(item),
    title: item.title,
    object: item.object,
    state: item.state,
    chair: away && item.chairSeatId !== null ? member(item.chairSeatId) : null,
    rapporteur: item.rapporteur,
    number: slug === null ? null : (record.numbers.get(slug) ?? null),
    // The report is what the secretary named, else the note the members had received.
    report: filled(written?.report) ?? record.notes.get(item.id) ?? null,
    openedAt: item.openedAt,
    endedAt: isOver ? item.changedAt : null,
    quorum: itemQuorum(record.sitting, item),
    text: record.texts.get(item.id) ?? null,
    note: filled(record.noteTexts.get(item.id)),
    annexes: record.annexes.get(item.id) ?? [],
    amendments: item.amendments.flatMap((one) => amendmentOf(record, one, member)),
    count: decisionCount(record, item, member),
    speeches: speechesOf(record.sitting, item, member),
    closedSession: wasInClosedSession(record.sitting, item),
    summary: filled(written?.summary),
    recusals: record.sitting.seats.flatMap((seat) => {
      const declared = item.recusals.find((one) => one.seatId === seat.id)?.declaredAt;
      const at = declared ?? item.openedAt ?? undefined;
      const sits = at ? sitsAt(record.presences, seat.id, at) : 'titular';
      const recusal = recusalOf(item, seat.id, sits);
      const kind =
        recusal === 'accounts_withdrawal'
          ? recusal
          : (declarationsOn(item).find((one) => one.seatId === seat.id)?.kind ?? null);
      return kind === null ? [] : [{ member: member(seat.id, at), kind }];
    }),
    requests: requestsMade(record, item, member),
    votes: votesOf(record, item, member),
  };
}

function filled(text: string | undefined): string | null {
  const trimmed = text?.trim() ?? '';
  return trimmed === '' ? null : trimmed;
}

/** The speeches that the public heard, each under the name of whoever sat in the seat when it began. */
export function speechesOf(sitting: SittingNow, item: ItemNow, member: Named): MinutesSpeech[] {
  return publicSpeeches(sitting, item)
    .flatMap((one): MinutesSpeech[] => {
      const speech = speechOf(one.events);
      if (speech === null) return [];
      const at = new Date(speech.begin);
      const speaker = (one.seatId && member(one.seatId, at).name) || one.speaker;
      const group = sitting.groups.find((each) => each.id === one.groupId)?.name ?? null;
      const seconds = Math.round(
        elapsedAt(speech, speech.end ?? item.changedAt?.getTime() ?? speech.begin) / 1000,
      );
      return [{ at, speaker, group, kind: one.kind, seconds }];
    })
    .toSorted((a, b) => a.at.getTime() - b.at.getTime());
}

/**
 * Who asked for which ballot, counted on the members present when the vote opened, or when the item was left without a
 * vote: the same count as the counters of the desk, read from the log of presences.
 */
function requestsMade(record: SittingRecord, item: ItemNow, member: Named): MinutesRequest[] {
  if (item.requests.length === 0) return [];
  const { sitting } = record;
  const at = item.votes[0]?.openedAt ?? item.changedAt ?? item.openedAt;
  if (at === null) return [];
  const there = presentAt(record.presences, at);
  const seats = sitting.seats.map((seat) => ({
    ...seat,
    presence: there.has(seat.id) ? ('present' as const) : ('absent' as const),
    sits: sitsAt(record.presences, seat.id, at),
  }));
  const counters = requestsNow({ ...sitting, seats }, item);
  return (['public', 'secret'] as const).flatMap((wanted): MinutesRequest[] => {
    const asking = item.requests.filter(
      (one) =>
        one.wanted === wanted &&
        there.has(one.seatId) &&
        recusalOf(item, one.seatId, sitsAt(record.presences, one.seatId, at)) === null,
    );
    if (asking.length === 0) return [];
    const { required, granted } = counters[wanted];
    return [
      {
        wanted,
        members: asking.map((one) => member(one.seatId, one.at)).sort((a, b) => a.seat - b.seat),
        present: counters.present,
        required,
        granted: granted ? 'granted' : 'not_granted',
      },
    ];
  });
}

function amendmentOf(record: FullRecord, item: ItemNow, member: Named): MinutesAmendment[] {
  if (item.amends === null) return [];
  const { number, text, authorSeatNumber, authorGroupId, receivedAt } = item.amends;
  const { seats, groups } = record.sitting;
  const seat = seats.find((one) => one.number === authorSeatNumber);
  const group = groups.find((one) => one.id === authorGroupId);
  const author = seat
    ? member(seat.id, receivedAt)
    : (group?.name ?? { seat: authorSeatNumber ?? 0, name: null });
  return [{ number, text, author, state: item.state, votes: votesOf(record, item, member) }];
}

function votesOf(record: FullRecord, item: ItemNow, member: Named): MinutesVote[] {
  return item.votes.flatMap((vote): MinutesVote[] => {
    const { mode, proclamation } = vote;
    const at = vote.count?.at ?? vote.closedAt ?? vote.openedAt;
    if (vote.state === 'annulled')
      return [{ mode, state: 'annulled', at, result: null, count: null, round: null }];
    if (proclamation === null) return [];
    return [
      {
        mode,
        state: 'proclaimed',
        at: proclamation.at,
        result: { outcome: proclamation.outcome, wording: proclamation.prose },
        count: countOf(record, member, { at, item, vote }),
        round: roundCounts(item, vote),
      },
    ];
  });
}

/** An item that fills several posts makes one deliberation, which names all those elected. */
export function decisionOf(item: ItemNow): MinutesItem['decision'] {
  const { withoutVote, nomination, state } = item;
  if (withoutVote && state === 'appointed')
    return { outcome: state, mode: 'no_ballot', wording: withoutVote.wording };
  if (withoutVote) return { outcome: 'noted', mode: 'noted', wording: withoutVote.wording };
  const vote = decidingVote(item);
  const result = vote?.proclamation;
  if (!result || result.outcome === 'not_appointed') return null;
  const names = electionRecord(item)?.filled.map((one) => one.candidacy.name) ?? [];
  const wording = nomination && nomination.posts > 1 ? electedProse(nomination, names) : result.prose;
  return { outcome: result.outcome, mode: vote.mode, wording };
}

function decidingVote({ state, votes }: ItemNow): VoteNow | undefined {
  return state === 'voted'
    ? (votes.findLast(fillsPost) ?? votes.findLast((one) => one.proclamation))
    : undefined;
}

function decisionCount(record: FullRecord, item: ItemNow, member: Named): MinutesItem['count'] {
  const vote = decidingVote(item);
  if (vote?.count) return countOf(record, member, { at: vote.count.at, item, vote });
  return item.withoutVote && item.changedAt && countOf(record, member, { at: item.changedAt, item });
}

/** Builds the minutes of a sitting from what was recorded while it was held (L2121-15 CGCT): nothing is made up. */
export function minutesOf(record: FullRecord): Minutes {
  const { sitting } = record;
  const member = memberBy(record);
  const when = momentsOf(sitting);
  const start = when.openedAt ?? when.lackOfQuorumAt;
  return {
    standing: sitting.standing,
    assembly: sitting.assembly.name,
    title: sitting.title,
    venue: sitting.venue,
    place: record.place,
    convenedAt: sitting.convocation?.sentAt ?? null,
    plannedAt: sitting.plannedAt,
    ...when,
    president: presidentOf(sitting, member),
    opening: start === null ? null : countOf(record, member, { at: start }),
    movements: movementsOf(record, when.openedAt, member).filter(
      ({ at }) => !when.closedAt || at < when.closedAt,
    ),
    represented: proxiesOf(sitting, member),
    secretaries: record.secretarySeatIds?.map((id) => member(id)) ?? null,
    quorum: start === null ? null : quorumLines(record, start),
    items: sitting.items.map((item) => minutesItem(record, item, member)),
    ...(sitting.corrections && {
      corrected: { corrections: sitting.corrections, members: sitting.seats.map((seat) => member(seat.id)) },
    }),
  };
}

/**
 * Names a seat: the member's name in a real sitting, the number alone in a rehearsal. With a moment, the substitute who sat
 * then is named, and whose place they took (L5211-6 CGCT); without one, the member.
 */
export function memberBy(
  record: Pick<SittingRecord, 'sitting' | 'names' | 'presences'> & Partial<Pick<FullRecord, 'communes'>>,
): Named {
  const seats = new Map(record.sitting.seats.map((seat) => [seat.id, seat]));
  const nameOf = (personId: string | undefined) => record.names.get(personId ?? '') ?? null;
  return (seatId, who = 'titular') => {
    const seat = seats.get(seatId);
    if (!seat) return { seat: 0, name: null };
    const name = nameOf(seat.personId);
    const sits = who instanceof Date ? sitsAt(record.presences, seatId, who) : who;
    const commune = record.communes?.get(seat.personId);
    const place = { seat: seat.number, ...(commune && { commune }) };
    if (sits === 'titular') return { ...place, name };
    return { ...place, name: nameOf(seat.substitute?.personId), substituteOf: { name } };
  };
}

/** The seat of the president of the sitting: whoever chairs the items that nobody else was elected to chair. */
export function presidentSeatId(sitting: Pick<SittingNow, 'items' | 'seats'>): string | null {
  const president = sitting.items.find((item) => item.presidentSeatId !== null)?.presidentSeatId ?? null;
  if (sitting.seats.some((seat) => seat.id === president && seat.since !== null)) return president;
  // There is no president yet, or they never came: the first member recorded as chair presided.
  return sitting.items.find((item) => item.chairSeatId !== president)?.chairSeatId ?? president;
}

function presidentOf(sitting: SittingNow, member: (seatId: string) => Member): Member | null {
  const seatId = presidentSeatId(sitting);
  return seatId === null ? null : member(seatId);
}

/** When a sitting opened, was suspended and closed. */
export function momentsOf({
  transitions,
}: Pick<SittingNow, 'transitions'>): Pick<
  Minutes,
  'openedAt' | 'closedAt' | 'lackOfQuorumAt' | 'suspensions'
> {
  const at = (event: string) => transitions.find((one) => one.event === event)?.at ?? null;
  const suspensions: { from: Date; to: Date | null }[] = [];
  for (const { event, at: moment } of transitions) {
    if (event === 'suspend') suspensions.push({ from: moment, to: null });
    const last = suspensions.at(-1);
    if ((event === 'resume' || event === 'close') && last?.to === null) last.to = moment;
  }
  return {
    openedAt: at('open'),
    lackOfQuorumAt: at('record_lack_of_quorum'),
    closedAt: transitions.find((one) => one.to === 'closed')?.at ?? null,
    suspensions,
  };
}

/** Arrivals and departures after the opening; a member who arrives sends the substitute away at the same moment. */
function movementsOf({ presences }: SittingRecord, opened: Date | null, member: Named): Movement[] {
  return presences.flatMap((step, rank): Movement[] => {
    const { seatId, kind, at } = step;
    if (opened === null || at <= opened) return [];
    const before = presences.slice(0, rank).findLast((one) => one.seatId === seatId);
    const sat = before?.substituteId ? 'substitute' : 'titular';
    // Who leaves is who sat: a departure does not say it.
    if (kind === 'left') return [{ member: member(seatId, sat), kind, at }];
    const sits = step.substituteId ? 'substitute' : 'titular';
    const arrived: Movement = { member: member(seatId, sits), kind, at };
    const replaced = before?.kind === 'arrived' && sat !== sits;
    return replaced ? [{ member: member(seatId, sat), kind: 'left', at }, arrived] : [arrived];
  });
}

function proxiesOf({ proxies }: SittingNow, member: (seatId: string) => Member): MinutesProxy[] {
  return proxies.map((one) => ({
    grantor: member(one.grantorSeatId),
    holder: member(one.holderSeatId),
    writtenOn: one.writtenOn,
    givenAt: one.givenAt,
    state: one.state,
    endedAt: one.endedAt,
  }));
}

/** Judged at the opening and after each suspension; each item has its own (CE Ass., n° 77054). */
function quorumLines(record: SittingRecord, start: Date): MinutesQuorum[] {
  const { sitting, presences } = record;
  const own = new Set(sitting.seats.map((seat) => seat.id));
  const ofSitting = (on: 'opening' | 'resumption', at: Date): MinutesQuorum => {
    const seats = [...presentAt(presences, at)].filter((id) => own.has(id));
    const inOffice = sitting.seats.length;
    const { required, reached } = quorumOf({ inOffice, present: seats.length, rule: sitting.rules.quorum });
    return {
      on,
      at,
      inOffice,
      notCounted: 0,
      present: seats.length,
      required,
      reached: reached ? 'reached' : 'not_reached',
      exempt: null,
    };
  };
  const resumed = sitting.transitions.filter((one) => one.event === 'resume').map((one) => one.at);
  return [ofSitting('opening', start), ...resumed.map((at) => ofSitting('resumption', at))].toSorted(
    (a, b) => a.at.getTime() - b.at.getTime(),
  );
}

/** A count that found the quorum missing, on an item that needed none then: by which text. */
function exemptBy(sitting: SittingNow, item: SittingNow['items'][number], at: Date): string | null {
  const rule = quorumRequiredNow(sitting, item, at);
  return rule.required === 'no' ? rule.article : null;
}

function itemQuorum(sitting: SittingNow, item: ItemNow): MinutesQuorum[] {
  return item.quorum.map(({ seatIds: _, ...found }) => ({
    on: 'item',
    ...found,
    exempt: exemptBy(sitting, item, found.at),
  }));
}
