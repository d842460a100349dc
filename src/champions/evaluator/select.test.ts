import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { answerTo, type CompanyAnswer } from './answer.rules.ts';
import { compareDecimals, distanceBetween, quotient } from './decimal.rules.ts';
import { readDocument } from './document.rules.ts';

function answer(document: object): CompanyAnswer[] {
  const read = readDocument(document);
  assert.ok(read.ok, JSON.stringify(read));
  return JSON.parse(answerTo(read.value)).companies;
}

function faults(document: unknown): string[] {
  const read = readDocument(document);
  return read.ok ? [] : read.refusals.map(({ code, at }) => `${at} ${code}`);
}

const verdicts = (document: object): string =>
  answer(document)
    .map((one) => one.track ?? one.verdict)
    .join(' ');
const is = (fact: string, op: string, value: string): object => ({ fact, op, value });
const valued = (...values: (string | null)[]): object[] =>
  values.map((x, index) => ({ id: `c${index}`, facts: { x } }));
const ranked = { id: 'top', requires: { all: [] }, rankBy: 'x' };

test('decimals compare exactly, beyond what a double holds', () => {
  assert.equal(compareDecimals('9007199254740993', '9007199254740992'), 1);
  assert.equal(compareDecimals('0.1', '0.10000000000000000001'), -1);
  assert.equal(compareDecimals('-0', '00.00'), 0);
  assert.equal(distanceBetween('-0.1', '0.2'), '0.3');
  assert.equal(compareDecimals(quotient(1n, 3n), '0.33333333333333333333'), 1);
  assert.equal(compareDecimals(quotient(-1n, 3n), '-0.33333333333333333333'), -1);
  const companies = valued('9007199254740992', '9007199254740993');
  assert.equal(verdicts({ tracks: [{ ...ranked, places: 1 }], companies }), 'out top');
});

test('one false decides all, one true decides any, and otherwise one unknown leaves it open', () => {
  const [yes, no, open] = [is('x', '=', '1'), is('x', '=', '2'), is('constructor', '=', '1')];
  const cases: [object, string][] = [
    [{ all: [open, no] }, 'out'],
    [{ all: [open, yes] }, 'undecided'],
    [{ any: [open, yes] }, 't'],
    [{ any: [open, no] }, 'undecided'],
    [{ all: [] }, 't'],
    [{ any: [] }, 'out'],
  ];
  for (const [requires, expected] of cases)
    assert.equal(verdicts({ tracks: [{ id: 't', requires }], companies: valued('1') }), expected);
});

test('a rule naming an unknown fact leaves the company undecided, and names only the facts that matter', () => {
  const requires = { any: [is('turnovr', '>', '1'), { all: [is('x', '>', '5'), is('y', '>', '1')] }] };
  const [one] = answer({ tracks: [{ id: 't', requires }], companies: valued('1') });
  assert.deepEqual(
    [one?.verdict, one?.why.reason, one?.why.missing],
    ['undecided', 'missing_facts', ['turnovr']],
  );
});

test('a company that is out is told its distance to the threshold, or to the last place', () => {
  const tracks = [{ ...ranked, requires: is('x', '>=', '10'), places: 1 }];
  const [, second, third] = answer({ tracks, companies: valued('30', '12.5', '9.99') });
  assert.deepEqual(
    [second?.why.reason, second?.why.tracks[0]?.rank, second?.why.tracks[0]?.distance],
    ['outranked', 2, '17.5'],
  );
  assert.equal(third?.why.tracks[0]?.unmet?.[0]?.distance, '0.01');
});

test('a tie across the last place leaves its places empty, and a later track may still admit the tied', () => {
  const companies = valued('9', '5', '5.0', '4', null);
  assert.equal(
    verdicts({ tracks: [{ ...ranked, places: 2 }], companies }),
    'top undecided undecided out undecided',
  );
  assert.equal(verdicts({ tracks: [{ ...ranked, places: 3 }], companies }), 'top top top out undecided');
  const tracks = [
    { ...ranked, places: 2 },
    { id: 'rest', requires: is('x', '=', '5') },
  ];
  assert.equal(verdicts({ tracks, companies }), 'top rest rest out undecided');
});

test('a tie-break separates equals, unless one of them lacks its fact', () => {
  const tracks = [{ ...ranked, places: 1, tieBreak: [{ fact: 'y', order: 'lowest' }] }];
  const withY = (...all: (string | null)[]): object[] =>
    all.map((y, index) => ({ id: `c${index}`, facts: { x: '1', y } }));
  assert.equal(verdicts({ tracks, companies: withY('3', '2') }), 'out top');
  assert.equal(verdicts({ tracks, companies: withY('3', '2', '2') }), 'out undecided undecided');
  assert.equal(verdicts({ tracks, companies: withY('3', null) }), 'undecided undecided');
});

const inGroups = (...all: string[]): object[] =>
  all.map((one, index) => ({ id: `${one[0]}${index}`, group: one[0], facts: { x: one.slice(1) } }));

test('CHP-12 the regional minimum names the promoted companies and whom they displaced', () => {
  const tracks = [{ ...ranked, places: 6, minimumPerGroup: 2 }];
  const all = answer({
    tracks,
    companies: inGroups('a9', 'a8', 'a7', 'a6', 'b5', 'b4', 'a3', 'c2', 'c1', 'c0'),
  });
  assert.deepEqual(
    all.flatMap(({ id, verdict, why }) =>
      why.tracks.flatMap((one) =>
        one.counterpart ? `${id} ${verdict} ${one.outcome} ${one.counterpart}` : [],
      ),
    ),
    ['a2 out displaced c8', 'a3 out displaced c7', 'c7 in promoted a3', 'c8 in promoted a2'],
  );
  assert.equal(all.filter((one) => one.verdict === 'in').length, 6);
});

test('a regional minimum never chooses among equals, and fills a place that a tie left empty', () => {
  const tracks = [{ ...ranked, places: 2, minimumPerGroup: 1 }];
  assert.equal(
    verdicts({ tracks, companies: inGroups('a9', 'a8', 'b1', 'b1') }),
    'top top undecided undecided',
  );
  assert.equal(verdicts({ tracks, companies: inGroups('a9', 'a9', 'b1') }), 'top top undecided');
  assert.equal(verdicts({ tracks, companies: inGroups('a9', 'a5', 'b5') }), 'top out top');
  assert.equal(verdicts({ tracks, companies: inGroups('a9', 'b8', 'c1') }), 'top top out');
});

test('conflicting thresholds decide only where they agree, and `source` settles them', () => {
  const values = [
    { value: '10', source: 'low' },
    { value: '20', source: 'high' },
  ];
  const document = {
    tracks: [{ id: 't', requires: { fact: 'x', op: '>', values } }],
    companies: valued('5', '15', '25'),
  };
  assert.equal(verdicts(document), 'out undecided t');
  assert.equal(verdicts({ ...document, source: 'low' }), 'out t t');
  assert.equal(verdicts({ ...document, source: 'high' }), 'out out t');
  assert.deepEqual(faults({ ...document, source: 'other' }), ['source UNKNOWN_SOURCE']);
});

test('every fault of a malformed document is named with its path', () => {
  const document = {
    eligibility: { all: [{ fact: 'x', op: '!=', value: 3 }, {}, { all: [], any: [] }] },
    tracks: [{ id: 'a', require: {} }, { id: 'a', rankBy: 'x' }, { places: -1 }, null],
    companies: [
      { id: 'c', facts: { x: '5 $', y: 5, z: '1e3' } },
      { id: 'c', facts: [] },
    ],
  };
  assert.deepEqual(faults(document), [
    'eligibility.all[0].op NOT_OPERATOR',
    'eligibility.all[0].value NOT_DECIMAL',
    'eligibility.all[1] NOT_CONDITION',
    'eligibility.all[2] NOT_CONDITION',
    'tracks[0].require UNKNOWN_KEY',
    'tracks[1].places NEEDS_PLACES',
    'tracks[1].id (a) ID_TWICE',
    'tracks[2].id NOT_TEXT',
    'tracks[2].places NEEDS_RANK_BY',
    'tracks[2].places NOT_COUNT',
    'tracks[3] NOT_OBJECT',
    'companies[0].facts.x NOT_DECIMAL',
    'companies[0].facts.y NOT_DECIMAL',
    'companies[0].facts.z NOT_DECIMAL',
    'companies[1].facts NOT_OBJECT',
    'companies[1].id (c) ID_TWICE',
  ]);
  assert.deepEqual(faults({}), ['tracks NOT_LIST', 'companies NOT_LIST']);
  assert.deepEqual(faults([]), ['$ NOT_OBJECT']);
  const deep = Array.from({ length: 20_000 }).reduce<object>((inner) => ({ all: [inner] }), { all: [] });
  assert.match(faults({ eligibility: deep, tracks: [], companies: [] }).join(), /TOO_DEEP$/);
});

const small = fc.integer({ min: 0, max: 4 });
const fact = fc.constantFrom('x', 'y', 'z');
const maybe = fc.option(small, { freq: 4 });
const someCompanies = fc.array(fc.record({ x: maybe, y: maybe, z: maybe }), { maxLength: 10 });
const texts = (one: object): object =>
  Object.fromEntries(Object.entries(one).map(([key, value]) => [key, value?.toString() ?? null]));

test('the evaluator agrees with a naive reading of the contract', async () => {
  const atLeast = fc.record({ fact, value: small });
  const track = fc.record({
    requires: atLeast,
    ranking: fc.option(fc.record({ rankBy: fact, places: small })),
  });
  const condition = (one: { fact: string; value: number }): object => is(one.fact, '>=', String(one.value));
  await fc.assert(
    fc.property(
      atLeast,
      fc.array(track, { maxLength: 3 }),
      someCompanies,
      (eligibility, tracks, companies) => {
        const expected = companies.map(() => 'out');
        for (const [id, { requires, ranking }] of tracks.entries()) {
          const states = companies.map((one, index) => {
            const parts = [eligibility, requires].map(({ fact, value }) =>
              one[fact] === null ? null : one[fact] >= value,
            );
            if (expected[index]?.startsWith('t') || parts.includes(false)) return 'no';
            return parts.includes(null) || (ranking && one[ranking.rankBy] === null) ? 'open' : 'yes';
          });
          const values = companies.map((one) => (ranking && one[ranking.rankBy]) ?? 0);
          const rivals = values.filter((_, index) => states[index] === 'yes');
          for (const [index, value] of values.entries()) {
            const places = ranking?.places ?? rivals.length;
            if (states[index] === 'open') expected[index] = 'undecided';
            if (states[index] !== 'yes' || rivals.filter((one) => one > value).length >= places) continue;
            expected[index] = rivals.filter((one) => one >= value).length <= places ? `t${id}` : 'undecided';
          }
        }
        const document = {
          eligibility: condition(eligibility),
          tracks: tracks.map((one, id) => ({
            id: `t${id}`,
            requires: condition(one.requires),
            ...one.ranking,
          })),
          companies: companies.map((one, id) => ({ id: String(id), facts: texts(one) })),
        };
        assert.equal(verdicts(document), expected.join(' '));
      },
    ),
    { numRuns: 500 },
  );
});

test('with a regional minimum, the places are never exceeded and the order of the companies changes nothing', async () => {
  await fc.assert(
    fc.property(someCompanies, small, small, (all, places, minimumPerGroup) => {
      const tracks = [{ ...ranked, places, minimumPerGroup, tieBreak: [{ fact: 'y' }] }];
      const companies = all.map((one, id) => ({
        id: String(id),
        facts: texts(one),
        group: one.z?.toString(),
      }));
      const result = verdicts({ tracks, companies }).split(' ');
      assert.ok(result.filter((one) => one === 'top').length <= places);
      assert.deepEqual(verdicts({ tracks, companies: companies.toReversed() }).split(' ').reverse(), result);
    }),
    { numRuns: 500 },
  );
});
