// A closed sitting of twenty seats as plain data, for the rule tests of minutes and extracts.
import type { Choice } from '#council/law/outcome.rules.ts';
import { commonRules } from '#council/law/profiles.rules.ts';
import type { FullRecord } from '#council/minutes/minutes.rules.ts';
import type { ItemNow, SittingNow, VoteNow } from '#council/model/sitting.rules.ts';
import { prose } from '#council/votes/prose.rules.ts';

export const at = (minute: number) => new Date(Date.UTC(2026, 10, 23, 17, minute));
export const seatId = (number: number) => `s${number}`;
export const upTo = (last: number) => Array.from({ length: last }, (_, index) => index + 1);

/** Nine for, one against by proxy, one abstention, blanks and nulls where the ballot is secret. */
export function voteOf(mode: VoteNow['mode']): VoteNow {
  const secret = mode === 'secret';
  const counted = {
    for: 8,
    against: 2,
    abstain: 1,
    deemedAbstaining: 0,
    blank: secret ? 1 : 0,
    null: secret ? 2 : 0,
    notTakingPart: 2,
  };
  const tally = { ...counted, mode, chairVote: 'for' as const, accounts: false };
  const choices: readonly Choice[] = [...Array<Choice>(8).fill('for'), 'against', 'abstain'];
  return {
    id: 'v',
    number: 1,
    mode,
    state: 'proclaimed',
    openedAt: at(30),
    closedAt: at(31),
    ballots: [
      ...choices.map((choice, index) => ({
        seatId: seatId(index + 1),
        choice,
        candidacyId: null,
        attempt: 1,
        castAt: at(30),
        castBySeatId: null,
        origin: 'member' as const,
      })),
      {
        seatId: seatId(20),
        choice: 'against' as const,
        candidacyId: null,
        attempt: 1,
        castAt: at(30),
        castBySeatId: seatId(1),
        origin: 'member' as const,
      },
    ],
    secretVoters: [],
    entered: null,
    candidates: [],
    count: {
      at: at(31),
      present: 12,
      represented: 1,
      representedSeats: [{ grantor: seatId(20), holder: seatId(1) }],
      recusedSeatIds: [seatId(12), seatId(14)],
      counted,
      leftSeatIds: [],
      silentSeatIds: [],
      chairChoice: 'for',
    },
    proclamation: {
      at: at(32),
      inOffice: 20,
      present: 12,
      represented: 1,
      counted,
      outcome: 'adopted',
      reason: 'majority',
      prose: prose(tally),
    },
    deliberationSlug: 'x-point-1',
  };
}

export function itemOf(given: Partial<ItemNow>): ItemNow {
  return {
    id: 'i1',
    rank: 1,
    title: { fr: 'Un projet', en: 'A project' },
    object: 'Un projet',
    subject: null,
    rapporteur: null,
    kind: 'deliberation',
    presidentSeatId: seatId(1),
    chairSeatId: seatId(1),
    chairChanges: 0,
    recusals: [],
    requests: [],
    carriedFrom: null,
    nomination: null,
    withoutVote: null,
    amends: null,
    amendments: [],
    groupTimes: [],
    matterCode: null,
    matterName: null,
    state: 'voted',
    openedAt: at(10),
    changedAt: at(32),
    quorum: [
      {
        at: at(10),
        inOffice: 20,
        notCounted: 0,
        present: 12,
        required: 11,
        reached: 'reached',
        seatIds: upTo(12).map(seatId),
      },
    ],
    interventions: [],
    votes: [voteOf('public')],
    ...given,
  };
}

export function recordOf(items: readonly ItemNow[], given: Partial<FullRecord> = {}): FullRecord {
  const sitting: SittingNow = {
    id: 'x',
    slug: 'x',
    title: { fr: 'Séance', en: 'Sitting' },
    standing: 'rehearsal',
    venue: 'hall',
    state: 'closed',
    version: 1,
    plannedAt: null,
    convocation: null,
    members: 'fictitious',
    closedSessions: [],
    broadcast: { live: null, recording: null },
    cancellation: null,
    profile: 'common',
    rules: commonRules,
    assembly: {
      id: 'a',
      slug: 'a',
      name: 'Métropole',
      organisationId: 'o',
      siret: null,
      seats: 20,
      openTo: 'everybody',
    },
    groups: [],
    seats: upTo(20).map((number) => ({
      id: seatId(number),
      number,
      personId: `p${number}`,
      groupId: 'g',
      // After the sitting everybody has gone: nothing may be read from where they are now.
      presence: 'absent',
      since: at(59),
      substitute: null,
      sits: 'titular' as const,
      presenceEvents: 2,
    })),
    proxies: [
      {
        id: 'proxy',
        grantorSeatId: seatId(20),
        holderSeatId: seatId(1),
        writtenOn: '2026-11-20',
        consecutive: 1,
        illness: 'none',
        origin: 'secretariat',
        givenAt: at(0),
        state: 'in_force',
        endedAt: null,
      },
    ],
    items,
    transitions: [
      { event: 'open', to: 'opened', at: at(5) },
      { event: 'suspend', to: 'suspended', at: at(40) },
      { event: 'resume', to: 'opened', at: at(45) },
      { event: 'close', to: 'closed', at: at(58) },
    ],
  };
  return {
    sitting,
    presences: [
      ...upTo(12).map((number) => ({ seatId: seatId(number), kind: 'arrived' as const, at: at(1) })),
      { seatId: seatId(13), kind: 'arrived', at: at(20) },
      { seatId: seatId(2), kind: 'left', at: at(42) },
      ...upTo(13).map((number) => ({ seatId: seatId(number), kind: 'left' as const, at: at(59) })),
    ],
    secretarySeatIds: [seatId(3)],
    secretariesNamedAt: at(6),
    namings: 1,
    written: new Map(),
    notes: new Map(),
    place: null,
    texts: new Map(),
    noteTexts: new Map(),
    communes: new Map(),
    excused: new Set(),
    areExcusesFinal: false,
    annexes: new Map(),
    names: new Map(),
    numbers: new Map([['x-point-1', '2026.1']]),
    ...given,
  };
}
