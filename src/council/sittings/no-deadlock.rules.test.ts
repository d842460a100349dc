import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import type { Viewer } from '#kit/context/viewer.ts';
import { ballotStates } from '../law/ballot-state.rules.ts';
import { commonRules } from '../law/profiles.rules.ts';
import { statesOf } from '../model/amendment-state.rules.ts';
import { canChair, isUnfinished } from '../model/chair.rules.ts';
import {
  type ItemNow,
  lastVote,
  type SittingNow,
  type VoteNow,
  withAmendments,
} from '../model/sitting.rules.ts';
import { entryRefusals } from '../votes/roll-call.rules.ts';
import { itemChecks } from './checks.rules.ts';
import { askingOf } from './conduct.rules.ts';
import { offeredSteps, sittingSteps } from './steps.rules.ts';

// The real state tables and guards decide what may be done; the model only stores each step's effect.

const now = new Date('2026-11-29T18:00:00Z');
const viewerAs = (role: string) => ({ personId: 'x', acting: { role, organisationId: 'o' } }) as Viewer;
const clerk = viewerAs('council_secretariat');

function item(rank: number, given: object = {}): ItemNow {
  const blank = {
    id: `i${rank}`,
    rank,
    kind: 'deliberation',
    state: 'scheduled',
    presidentSeatId: 's1',
    chairSeatId: 's1',
    recusals: [],
    votes: [],
    amendments: [],
    amends: null,
    nomination: null,
    carriedFrom: null,
  };
  return { ...blank, ...given } as unknown as ItemNow;
}

function convened(notice: string, venue: string, candidates: number, present: number): SittingNow {
  const candidacies = ['a', 'b'].slice(0, candidates).map((id) => ({ id, state: 'standing', born: null }));
  return {
    state: 'convened',
    standing: 'real',
    members: 'real',
    plannedAt: now,
    venue,
    rules: commonRules,
    assembly: { organisationId: 'o', openTo: 'everybody' },
    broadcast: { live: 'https://exemple.invalid' },
    convocation: { notice, urgency: notice === 'urgent' ? 'to_rule' : 'none' },
    proxies: [],
    seats: [1, 2, 3, 4, 5].map((n) => ({
      id: `s${n}`,
      personId: `p${n}`,
      presence: n <= present ? 'present' : 'absent',
      sits: 'titular',
    })),
    items: [
      item(1, { kind: 'nomination', nomination: { candidacies, posts: 1 } }),
      item(2, { carriedFrom: 'earlier', amendments: [item(2001, { amends: { parentId: 'i2' } })] }),
      item(3, { kind: 'accounts' }),
    ],
  } as unknown as SittingNow;
}

function changed(sitting: SittingNow, id: string, change: Partial<ItemNow>): SittingNow {
  const apply = (one: ItemNow): ItemNow => ({
    ...one,
    amendments: one.amendments.map(apply),
    ...(one.id === id && change),
  });
  return { ...sitting, items: sitting.items.map(apply) };
}

const tallies = [2, 3].map((forA) => [
  { id: 'a', votes: forA },
  { id: 'b', votes: 2 },
]);

/** Every step that this person may take, with the sitting that follows. */
function* stepsOf(sitting: SittingNow, viewer: Viewer): Generator<[string, SittingNow]> {
  for (const step of sittingSteps(sitting, viewer.acting?.role ?? null, now))
    if (step.refusals.length === 0 && step.event !== 'cancel')
      yield [step.event, { ...sitting, state: step.to }];
  for (const one of withAmendments(sitting.items)) {
    const asking = askingOf(sitting, viewer, one);
    const vote = lastVote(one);
    const withVote = (change: object) => [...one.votes.slice(0, -1), { ...vote, ...change } as VoteNow];
    const allows = (event: string) =>
      vote !== null &&
      offeredSteps(ballotStates, vote.state, {}, asking).some(
        (step) => step.event === event && step.refusals.length === 0,
      );
    const isSecret = one.nomination && one.state === 'under_discussion';
    if (isSecret && entryRefusals(sitting, one, askingOf(sitting, clerk, one), 'secret').length === 0)
      for (const candidates of tallies) {
        const counted = { number: one.votes.length + 1, state: 'closed', count: {}, candidates } as VoteNow;
        yield ['paper_count', changed(sitting, one.id, { state: 'voting', votes: [...one.votes, counted] })];
      }
    if (allows('close'))
      for (const candidates of tallies) {
        yield [
          'close_vote',
          changed(sitting, one.id, { votes: withVote({ state: 'closed', count: {}, candidates }) }),
        ];
      }
    for (const { event, to, refusals } of offeredSteps(
      statesOf(one),
      one.state,
      itemChecks(sitting, one),
      asking,
    )) {
      const ends = event === 'annul_vote' ? 'annul' : event.startsWith('proclaim') && 'proclaim';
      if (refusals.length > 0 || (ends && !allows(ends))) continue;
      const called = { number: one.votes.length + 1, state: 'open', count: null } as VoteNow;
      const ended = ends ? withVote({ state: ends === 'annul' ? 'annulled' : 'proclaimed' }) : one.votes;
      yield [
        event,
        changed(sitting, one.id, {
          state: to,
          votes: event === 'call_vote' ? [...one.votes, called] : ended,
        }),
      ];
    }
  }
}

/** Arrivals, departures, recusals and changes of chair. */
function roomChanges(sitting: SittingNow): SittingNow[] {
  return sitting.seats.flatMap((seat) => {
    const presence = seat.presence === 'present' ? 'absent' : 'present';
    const moved: SittingNow = {
      ...sitting,
      seats: sitting.seats.map((one) => (one === seat ? { ...one, presence } : one)),
    };
    const recusal = { seatId: seat.id, kind: 'personal_interest', declaredAt: now, number: 1 } as const;
    const items = sitting.items.filter((one) => isUnfinished(one) && canChair(one, seat));
    return [
      moved,
      moved,
      ...items.map((one) => changed(sitting, one.id, { chairSeatId: seat.id })),
      ...items.slice(0, 1).map((one) => changed(sitting, one.id, { recusals: [...one.recusals, recusal] })),
    ];
  });
}

/** The clerk's way out, with nobody's help and no arrival. */
function clerkCloses(start: SittingNow): boolean {
  const order = ['close', 'record_lack_of_quorum', 'annul_vote', 'postpone', 'open'];
  let sitting = start;
  for (let turn = 0; turn < 12 && sitting.state !== 'closed'; turn += 1) {
    const steps = new Map(stepsOf(sitting, clerk));
    const next = order.map((event) => steps.get(event)).find(Boolean);
    if (!next) return false;
    sitting = next;
  }
  return sitting.state === 'closed';
}

test('from every state of a random walk, the clerk alone can close the sitting', async () => {
  const taken = new Set<string>();
  const start = fc.tuple(
    fc.constantFrom('first', 'first', 'second', 'urgent'),
    fc.constantFrom('hall', 'hall', 'video'),
    fc.constantFrom(1, 2, 2),
    fc.constantFrom(2, 3, 5, 5),
  );
  const walk = fc.array(fc.nat(9999), { minLength: 40, maxLength: 40 });
  const property = fc.property(start, walk, (plan, choices) => {
    let sitting = convened(...plan);
    for (const choice of choices) {
      // Most steps carry on with the agenda, or walks would end before any vote.
      const ending = /^(close|withdraw|postpone|take_note|suspend|reopen|record_lack_of_quorum)$/;
      const steps = [...stepsOf(sitting, viewerAs('council_president'))].filter(
        ([event]) => choice % 7 === 0 || !ending.test(event),
      );
      const room = roomChanges(sitting).map((next): [string, SittingNow] => ['room', next]);
      const among = choice % 3 === 0 || steps.length === 0 ? room : steps;
      const [event, next] = among[Math.floor(choice / 21) % among.length] as [string, SittingNow];
      taken.add(event);
      sitting = next;
      assert.ok(clerkCloses(sitting), `stuck after ${event}`);
      if (sitting.state === 'closed') return;
    }
  });
  await fc.assert(property, { numRuns: 400, seed: 26 });
  for (const event of [
    'suspend',
    'close_vote',
    'paper_count',
    'annul_vote',
    'proclaim',
    'proclaim_round',
    'appoint',
    'record_lack_of_quorum',
  ])
    assert.ok(taken.has(event), `the walks include ${event}`);
});
