import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ok } from '#kit/base/result.ts';
import { readValues } from '#kit/fields/submitted.ts';
import { formOf } from '#kit/http/form.ts';
import type { Deciding, Limit } from '../model/deciding.rules.ts';
import { balanceText, shortfallOf } from './balance.rules.ts';
import { sheetFields } from './fields.component.tsx';
import { runningTotals } from './line.rules.ts';
import {
  type CallState,
  hasFreedRoom,
  openRows,
  type PlannedRow,
  planOf,
  type Waiting,
  waitingListOf,
} from './rules.ts';

interface Case {
  /** `<id><rank>:<euros>`, without the rank for an application that has no score. */
  readonly rows: string;
  readonly limit: Limit | null;
  readonly typed?: Record<string, string>;
  /** The ids of those below a pass mark. */
  readonly failing?: readonly string[];
  readonly draws?: boolean;
  readonly waiting?: Record<string, number>;
  readonly advice?: Record<string, string>;
}

const euros = (left: number): Limit => ({ unit: 'cents', left: BigInt(left * 100) });
const places = (left: number): Limit => ({ unit: 'places', left: BigInt(left) });
const identity = { organisationId: '', names: [], sirens: [], territories: [], letters: [] };

async function plan({
  rows,
  limit,
  typed = {},
  failing = [],
  draws = true,
  waiting = {},
  advice = {},
}: Case): Promise<PlannedRow[]> {
  const given = rows.split(' ').map((row) => {
    const [, id = '', rank = '', asked = '0'] = /^(\w)(\d*)(?::(\d+))?$/.exec(row) ?? [];
    return { id, rank: rank === '' ? null : Number(rank), askedCents: BigInt(asked) * 100n };
  });
  const items = Object.entries(advice).map(([applicationId, one]) => ({
    applicationId,
    advice: one,
    withdrawn: [],
    reasons: '',
  }));
  const state: CallState = {
    scored: given.map(({ id, rank }) => ({
      application: { id, title: id, applicant: id, path: '', identity, isOpen: true },
      ...{ rank, mean: rank, reviews: 1, assigned: 1 },
      missed: failing.includes(id) ? [{ criterion: null, mean: 1, mark: 2, mustExceed: false }] : [],
    })),
    waiting: Object.entries(waiting).map(([applicationId, position]) => ({
      ...{ applicationId, position, cents: null, remainder: 0n },
    })),
    meeting: { version: 1, heldOn: '2027-01-01', at: new Date(0), present: [], guests: '', notes: '', items },
  };
  const deciding: Deciding = {
    limit,
    standing: (id) => ({ askedCents: given.find((one) => one.id === id)?.askedCents }),
    decide: async () => ok(null),
  };
  const form = formOf(new URLSearchParams(typed));
  const open = openRows(state, deciding);
  const fields = sheetFields('fr', { deciding, state, rows: open });
  const read = await readValues(fields, { form, lang: 'fr', today: '2027-01-02' });
  assert.ok(read.ok);
  return planOf(open, read.value.rows, limit, read.value.settings, draws);
}

const choices = async (one: Case) =>
  (await plan(one)).map((row) => `${row.id}:${row.choice ?? '?'}`).join(' ');

test('the line stops at the first rank that does not fit, and no smaller request passes it', async () => {
  const one = { rows: 'a1:60 b2:30 c3:20 d4:5 e:1', limit: euros(100) };
  assert.equal(await choices(one), 'a:chosen b:chosen c:refused d:refused e:later');
  assert.deepEqual(runningTotals(await plan(one)), [6000n, 9000n, null, null, null]);
  assert.equal(await choices({ ...one, limit: euros(110) }), 'a:chosen b:chosen c:chosen d:refused e:later');
  assert.equal(
    await choices({ ...one, typed: { 'amount-a': '45,00' } }),
    'a:chosen b:chosen c:chosen d:chosen e:later',
  );
  assert.equal(await choices({ ...one, limit: euros(0) }), 'a:refused b:refused c:refused d:refused e:later');
});

test('a tie across the line is asked, in whichever order the equals come', async () => {
  assert.equal(
    await choices({ rows: 'a1:60 b2:30 c2:50 d4:5', limit: euros(100) }),
    'a:chosen b:? c:? d:refused',
  );
  assert.equal(
    await choices({ rows: 'a1:60 c2:50 b2:30 d4:5', limit: euros(100) }),
    'a:chosen c:? b:? d:refused',
  );
  assert.equal(
    await choices({ rows: 'a1:60 b2:50 c2:50', limit: euros(100) }),
    'a:chosen b:refused c:refused',
  );
  assert.equal(await choices({ rows: 'a1 b2 c2 d4', limit: places(2) }), 'a:chosen b:? c:? d:refused');
  assert.equal(
    await choices({ rows: 'a1 b2 c2 d4', limit: places(3) }),
    'a:chosen b:chosen c:chosen d:refused',
  );
});

test('the settings give a lower limit, a waiting list that keeps equals together, and a choice for the unscored', async () => {
  const rows = 'a1 b2 c3 d3 e5 f';
  assert.equal(await choices({ rows, limit: null }), 'a:chosen b:chosen c:chosen d:chosen e:chosen f:later');
  const typed = { lineTarget: '1', lineWaiting: '2', lineBelow: 'later', lineUnranked: 'refused' };
  assert.equal(
    await choices({ rows, limit: null, typed }),
    'a:chosen b:waiting c:waiting d:waiting e:later f:refused',
  );
  assert.equal(
    await choices({ rows: 'a1 b2', limit: places(1), typed: { lineTarget: '5' } }),
    'a:chosen b:refused',
  );
});

test('an application that the manager or the meeting took out leaves its room to the next', async () => {
  const one = { rows: 'a1 b2 c3 d4', limit: places(2) };
  const typed = { 'choice-a': 'later', 'choice-b': 'chosen', 'choice-c': 'refused', 'choice-d': 'refused' };
  assert.equal(await choices({ ...one, typed }), 'a:later b:chosen c:chosen d:refused');
  assert.equal(await choices({ ...one, typed, draws: false }), 'a:later b:chosen c:refused d:refused');
  const advice = { a: 'unfavourable', b: 'waiting_list', c: 'favourable' };
  assert.equal(await choices({ ...one, advice }), 'a:refused b:waiting c:chosen d:chosen');
});

test('a row that the form did not have is not decided, and too many chosen state their shortfall', async () => {
  const typed = { 'choice-a': 'chosen', 'choice-b': 'chosen' };
  const one = { rows: 'a1:60 b2:55 c3:1', limit: euros(100), typed, draws: false };
  assert.equal(await choices(one), 'a:chosen b:chosen c:later');
  assert.equal(shortfallOf(await plan(one), one.limit), 1500n);
  assert.equal(
    balanceText(await plan(one), one.limit, 'en'),
    'Applications chosen: 2. Total: €115. Shortfall: €15.',
  );
  const seats = { ...one, rows: 'a1 b2 c3', limit: places(1) };
  assert.equal(
    balanceText(await plan(seats), seats.limit, 'en'),
    'Applications chosen this time: 2. Chosen beyond the places left: 1.',
  );
});

test('the waiting list is offered in its own order, after a better rank that was left for later', async () => {
  const one = { rows: 'a1 b5 c6 d7 e8', waiting: { d: 1, b: 2, c: 2 } };
  assert.equal(await choices({ ...one, limit: places(2) }), 'a:chosen d:chosen b:waiting c:waiting e:later');
  assert.equal(await choices({ ...one, limit: places(3) }), 'a:chosen d:chosen b:? c:? e:later');
  assert.equal(
    await choices({ rows: 'a b c', waiting: { c: 1, a: 2 }, limit: places(1) }),
    'c:chosen a:waiting b:later',
  );
});

test('a typed position is taken, and the others keep their order and their ties', async () => {
  const list = async (positions: Record<string, string>) => {
    const rows = await plan({
      rows: 'a1 b2 c2 d4',
      limit: places(0),
      typed: { lineBelow: 'waiting', ...positions },
    });
    return waitingListOf(rows, places(0), 0n)
      .map((one) => one.applicationId + one.position)
      .join(' ');
  };
  assert.equal(await list({}), 'a1 b2 c2 d4');
  assert.equal(await list({ 'position-d': '1' }), 'd1 a2 b3 c3');
  assert.equal(await list({ 'position-a': '4' }), 'b1 c1 d3 a4');
  assert.equal(await list({ 'position-c': '2' }), 'a1 c2 b3 d4');
});

test('room is freed only beyond what was left, and only for somebody who still waits', () => {
  const list: Waiting[] = [{ applicationId: 'a', position: 1, cents: null, remainder: 5n }];
  assert.deepEqual(
    [4n, 5n, 6n].map((left) => hasFreedRoom(list, left, () => true)),
    [false, false, true],
  );
  assert.equal(
    hasFreedRoom(list, 6n, () => false),
    false,
  );
});

test('a released post may choose those below the line, and an unknown setting is ignored', async () => {
  const one = { rows: 'a1 b2 c', limit: places(1) };
  assert.equal(await choices({ ...one, typed: { lineBelow: 'chosen' } }), 'a:chosen b:chosen c:later');
  assert.equal(
    await choices({ ...one, typed: { lineBelow: 'x', lineUnranked: 'x' } }),
    'a:chosen b:refused c:later',
  );
});

test('no setting preselects an application below a pass mark, and it takes no room', async () => {
  const one = { rows: 'a1 b2 c3', limit: places(1), failing: ['a'] };
  assert.equal(await choices(one), 'b:chosen c:refused a:refused');
  const generous = { lineBelow: 'chosen', lineUnranked: 'chosen', 'choice-a': 'chosen' };
  assert.equal(await choices({ ...one, typed: generous }), 'b:chosen c:chosen a:later');
  assert.equal(await choices({ ...one, typed: { lineWaiting: '5' } }), 'b:chosen c:waiting a:refused');
  assert.equal(await choices({ ...one, limit: places(3), waiting: { a: 1 } }), 'b:chosen c:chosen a:later');
});
