// A random sitting of one voted item, as plain data: late arrivals, departures, proxies and withdrawals.
import * as fc from 'fast-check';
import { deliberationOf } from '#council/deliberations/queries.ts';
import { firstVersion } from '#council/deliberations/store.actions.ts';
import type { BallotMode } from '#council/law/ballot-mode.rules.ts';
import { outcomeOf } from '#council/law/outcome.rules.ts';
import type { FullRecord } from '#council/minutes/minutes.rules.ts';
import type { Deliberation } from '#council/model/deliberation.rules.ts';
import { itemVoices } from '#council/model/item-voices.rules.ts';
import type { ItemNow, Position, ProxyNow, VoteNow } from '#council/model/sitting.rules.ts';
import { countVote, tallyOf } from '#council/model/vote-count.rules.ts';
import { hallAt, type PresenceStep } from '#council/sittings/history.rules.ts';
import { prose } from '#council/votes/prose.rules.ts';
import { votersOn } from '#council/votes/roll-call.rules.ts';
import { present } from '#kit/base/result.ts';
import { at, itemOf, recordOf, seatId, voteOf } from './sitting-record.ts';

export interface RandomSitting {
  readonly record: FullRecord;
  readonly item: ItemNow;
}

/** Minutes of arrival and departure. The sitting opens at 5, the item at 10, and the vote closes at 31. */
const stays = {
  there: [1],
  late: [20],
  leaves: [1, 25],
  leavesEarly: [1, 7],
  leavesAfter: [1, 35],
  away: [],
} as const;

interface Behaviour {
  readonly stay: keyof typeof stays;
  readonly givesProxy: boolean;
  readonly withdraws: boolean;
  readonly position: Position;
}

const behaviour: fc.Arbitrary<Behaviour> = fc.record({
  stay: fc.constantFrom(
    'there',
    'there',
    'there',
    'late',
    'leaves',
    'leavesEarly',
    'leavesAfter',
    'away',
    'away',
  ),
  givesProxy: fc.boolean(),
  withdraws: fc.constantFrom(false, false, false, false, true),
  position: fc.constantFrom('for', 'for', 'against', 'abstain', 'none'),
});

export const randomSittings: fc.Arbitrary<RandomSitting> = fc
  .tuple(
    fc.array(behaviour, { minLength: 20, maxLength: 20 }),
    fc.constantFrom('ordinary', 'public', 'secret'),
  )
  .map(([members, mode]) => play(members, mode));

function presencesOf(members: readonly Behaviour[]): PresenceStep[] {
  return members
    .flatMap(({ stay }, index) =>
      stays[stay].map(
        (minute, step): PresenceStep => ({
          seatId: seatId(index + 1),
          kind: step === 0 ? 'arrived' : 'left',
          at: at(minute),
        }),
      ),
    )
    .sort((a, b) => a.at.getTime() - b.at.getTime());
}

/** Each proxy goes to the next seat, so nobody holds two. It lapses when its grantor arrives. */
function proxiesOf(members: readonly Behaviour[]): ProxyNow[] {
  return members.flatMap(({ stay, givesProxy }, index): ProxyNow[] => {
    if (!givesProxy || stay === 'there') return [];
    const seats = {
      grantorSeatId: seatId(index + 1),
      holderSeatId: seatId(((index + 1) % members.length) + 1),
    };
    const end =
      stay === 'late'
        ? ({ state: 'lapsed', endedAt: at(20) } as const)
        : ({ state: 'in_force', endedAt: null } as const);
    const given = { writtenOn: '2026-11-20', givenAt: at(stays[stay].at(1) ?? 0) };
    return [
      {
        id: `proxy-${index}`,
        ...seats,
        ...given,
        ...end,
        consecutive: 1,
        illness: 'none',
        origin: 'secretariat',
      },
    ];
  });
}

function play(members: readonly Behaviour[], mode: BallotMode): RandomSitting {
  const presences = presencesOf(members);
  const sitting = { ...recordOf([]).sitting, proxies: proxiesOf(members) };
  const hall = (minute: number) => ({ ...sitting, ...hallAt(sitting, { presences }, at(minute)) });
  const recusals = members.flatMap(({ withdraws }, index): ItemNow['recusals'] =>
    withdraws ? [{ seatId: seatId(index + 1), kind: 'personal_interest', declaredAt: at(2), number: 1 }] : [],
  );
  const { own } = itemVoices(hall(10), itemOf({ recusals }));
  const quorum = itemOf({}).quorum.map((found) => ({ ...found, present: own.length, seatIds: own }));
  const opened = itemOf({ recusals, quorum });
  const answers = votersOn(hall(31), opened).map(({ seat, holder }) => ({
    seatId: seat.id,
    castBySeatId: holder?.id ?? null,
    position: members[seat.number - 1]?.position ?? 'for',
  }));
  const size = (position: Position): number => answers.filter((one) => one.position === position).length;
  const ballots = answers.flatMap(({ position, ...voter }): VoteNow['ballots'] =>
    position === 'none'
      ? []
      : [{ ...voter, choice: position, candidacyId: null, attempt: 1, castAt: at(30), origin: 'clerk' }],
  );
  const box = { for: size('for'), against: size('against'), abstain: size('abstain'), blank: 0, null: 0 };
  const named = Object.fromEntries(
    answers.filter((one) => one.position !== 'for').map((one) => [one.seatId, one.position]),
  );
  const cast = {
    mode,
    ballots: mode === 'public' ? ballots : [],
    secretVoters: mode === 'secret' ? ballots : [],
    entered:
      mode === 'ordinary'
        ? { ...box, notTakingPart: size('none'), rank: 1, chairChoice: null, named, at: at(30) }
        : null,
  };
  const count = { ...countVote(hall(31), opened, cast, box), at: at(31) };
  const tally = tallyOf(opened, mode, count);
  const proclamation = {
    ...count,
    ...outcomeOf(tally),
    at: at(32),
    inOffice: members.length,
    prose: prose(tally),
  };
  const item = { ...opened, votes: [{ ...voteOf(mode), ...cast, count, proclamation }] };
  return { item, record: recordOf([], { presences, sitting: { ...sitting, items: [item] } }) };
}

/** The deliberation that the proclamation stores, as its page and the exports read it back. */
export function actOf({ record: { sitting }, item }: RandomSitting): Deliberation {
  const vote = present(item.votes[0], 'the item was voted');
  const proclamation = present(vote.proclamation, 'the vote was proclaimed');
  const version = firstVersion({
    id: 'd',
    sitting,
    item,
    vote,
    proclamation,
    represented: proclamation.represented,
  });
  return deliberationOf({
    head: {
      id: 'd',
      slug: 'x-point-1',
      standing: 'rehearsal',
      subject: null,
      assembly_id: 'a',
      assembly_slug: 'a',
      assembly_name: 'Métropole',
      organisation_id: 'o',
      siret: null,
      profile: 'common',
      open_to: 'everybody',
      number: null,
      number_source: null,
      sitting_slug: 'x',
      sitting_fr: 'Séance',
      sitting_en: null,
      item_rank: 1,
    },
    versions: [{ ...version, sources: [] }],
    matter: null,
    positions: [],
    quorum: item.quorum[0] ?? null,
  });
}
