import assert from 'node:assert/strict';
import { test } from 'node:test';
import { at, itemOf, recordOf, seatId, upTo, voteOf } from '../../../test/harness/sitting-record.ts';
import type { ItemNow, VoteNow } from '../model/sitting.rules.ts';
import { minutesOf } from './build.rules.ts';
import type { FullRecord } from './minutes.rules.ts';
import { minutesText } from './text.rules.ts';

const textOf = (record: FullRecord) =>
  JSON.stringify(minutesText(minutesOf(record), 'fr').blocks).replace(/\s/g, ' ');

test('who was there is read from the log, not from where they are when the minutes are written', () => {
  const minutes = minutesOf(recordOf([itemOf({})]));
  assert.deepEqual(
    minutes.opening?.present.map((one) => one.seat),
    upTo(12),
  );
  assert.deepEqual(minutes.movements, [
    { member: { seat: 13, name: null }, kind: 'arrived', at: at(20) },
    { member: { seat: 2, name: null }, kind: 'left', at: at(42) },
  ]);
  assert.deepEqual(
    minutes.quorum?.map((one) => [one.on, one.present, one.reached]),
    [
      ['opening', 12, 'reached'],
      ['resumption', 12, 'reached'],
    ],
  );
  assert.deepEqual(minutes.suspensions, [{ from: at(40), to: at(45) }]);
  assert.equal(minutes.president?.seat, 1);
  assert.equal(minutes.items[0]?.number, '2026.1');
});

test('a public ballot gives names and senses, proxies marked; blank and null lines belong to a secret one', () => {
  const text = textOf(recordOf([itemOf({})]));
  assert.match(text, /"sièges 1 à 8"/);
  assert.match(text, /siège 9 ; siège 20 \(pouvoir à siège 1\)/);
  assert.match(text, /siège 20, pouvoir du 20 novembre 2026 à siège 1/);
  assert.doesNotMatch(text, /Bulletins blancs/);
});

test('a secret ballot gives its counts, blanks and nulls apart, and no name with any sense', () => {
  const record = recordOf([itemOf({ votes: [voteOf('secret')] })]);
  const [vote] = minutesOf(record).items[0]?.votes ?? [];
  assert.deepEqual([vote?.count?.voices, vote?.count?.against, vote?.count?.abstaining], [null, [], []]);
  const text = textOf(record);
  assert.match(text, /Votants : 14 /);
  assert.match(text, /Suffrages exprimés : 10 /);
  assert.match(text, /Bulletins blancs : 1 /);
  assert.match(text, /Bulletins nuls : 2 /);
  assert.doesNotMatch(text, /(Ont|A) voté|"Abstentions?"/);
  const ordinary = minutesOf(recordOf([itemOf({ votes: [voteOf('ordinary')] })])).items[0]?.votes[0];
  assert.equal(ordinary?.count?.voices, null, 'a show of hands names nobody either');
});

test('an annulled ballot is told without any name or number', () => {
  const annulled: VoteNow = { ...voteOf('public'), state: 'annulled', proclamation: null };
  const [vote] =
    minutesOf(recordOf([itemOf({ state: 'withdrawn', votes: [annulled] })])).items[0]?.votes ?? [];
  assert.deepEqual([vote?.state, vote?.result, vote?.count], ['annulled', null, null]);
});

test('interests are worded, by kind, and take no part in the debate nor in the vote', () => {
  const recusals: ItemNow['recusals'] = [
    { seatId: seatId(12), kind: 'personal_interest', declaredAt: at(2), number: 1 },
    { seatId: seatId(14), kind: 'personal_interest', declaredAt: at(2), number: 1 },
    { seatId: seatId(15), kind: 'designated_by_law', declaredAt: at(2), number: 1 },
  ];
  const text = textOf(recordOf([itemOf({ recusals })]));
  assert.match(
    text,
    /Sièges 12 et 14, ayant un intérêt à l’affaire, ne prennent part ni au débat ni au vote \(L2131-11 CGCT\)\./,
  );
  assert.match(text, /Siège 15, siégeant dans l’organisme concerné en application de la loi, ne prend part/);
  const accounts = textOf(recordOf([itemOf({ kind: 'accounts', chairSeatId: seatId(4) })]));
  assert.match(accounts, /Siège 1, qui exerce la présidence, se retire au moment du vote de ses comptes/);
  assert.match(accounts, /"Présidence de séance","value":"siège 4"/);
});

test('requests are counted on members present when the vote opened: who, how many of how many, granted or not', () => {
  const asking = (numbers: readonly number[], wanted: 'public' | 'secret') =>
    numbers.map((number) => ({ seatId: seatId(number), wanted, at: at(25), number: 1 }));
  // Thirteen present when the vote opened: four make the quarter, five the third. Seat 19 was not there.
  const few = minutesOf(recordOf([itemOf({ requests: asking([2, 3, 4, 19], 'secret') })])).items[0];
  assert.deepEqual(few?.requests, [
    {
      wanted: 'secret',
      members: [2, 3, 4].map((seat) => ({ seat, name: null })),
      present: 13,
      required: 5,
      granted: 'not_granted',
    },
  ]);
  const both = [...asking([2, 3, 4, 5, 6], 'secret'), ...asking([7, 8, 9, 10], 'public')];
  const granted = minutesOf(recordOf([itemOf({ requests: both })])).items[0]?.requests;
  assert.deepEqual(
    granted?.map((one) => [one.wanted, one.required, one.granted]),
    [
      ['public', 4, 'granted'],
      ['secret', 5, 'granted'],
    ],
  );
  const text = textOf(recordOf([itemOf({ requests: both })]));
  assert.match(
    text,
    /Scrutin secret demandé par 5 des 13 membres présents \(sièges 2 à 6\), 5 requis \(le tiers, L2121-21 CGCT\) : demande accordée/,
  );
});

test('in a real sitting members are named; an erased name leaves the number of the seat', () => {
  const names = new Map<string, string | null>([
    ['p1', 'Membre Un'],
    ['p3', null],
  ]);
  const record = recordOf([itemOf({})], { names });
  const minutes = minutesOf({ ...record, sitting: { ...record.sitting, standing: 'real' } });
  assert.equal(minutes.president?.name, 'Membre Un');
  assert.deepEqual(minutes.secretaries, [{ seat: 3, name: null }]);
});

test('the same minutes give the same text, in both languages, with as many blocks', () => {
  const record = recordOf([itemOf({})]);
  assert.equal(textOf(record), textOf(record));
  const [fr, en] = (['fr', 'en'] as const).map((lang) => minutesText(minutesOf(record), lang));
  assert.equal(fr?.blocks.length, en?.blocks.length);
  assert.match(JSON.stringify(en), /Courtesy translation/);
});
