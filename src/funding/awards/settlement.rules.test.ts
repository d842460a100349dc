import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Application, Report } from '../model/application.rules.ts';
import type { Entry, EntryKind } from '../model/entry.rules.ts';
import { ordersOf } from '../model/order.rules.ts';
import { type Settlement, settle } from './settlement.rules.ts';

const day = '2026-11-23';
const tranches = [
  { id: 'advance', rank: 1, cents: 700n, basis: 'signature' },
  { id: 'balance', rank: 2, cents: 300n, basis: 'final' },
];
const accepted = {
  review: { outcome: 'accepted', reasons: '', day },
  costReviews: [{ version: 1, rejections: [], entryKey: 'review' }],
};

/** An award of 1,000 cents for 60 % of its costs at most. Each entry is `kind tranche cents`, then `review` if the review posted it. */
function settled(
  entries: readonly string[],
  changes: object,
  rejected = 0,
  amount: bigint | null = null,
): Settlement {
  const report = {
    id: 'r',
    kind: 'final',
    trancheId: null,
    costs: null,
    costReviews: [],
    review: null,
    ...changes,
  } as unknown as Report;
  const award = {
    instrument: 'grant',
    call: { rules: { costShareMax: 6000 } },
    proposal: { tranches },
    accounts: [{ id: 'account', iban: 'FR76', holder: null, details: null }],
    reports: [report],
    entries: ['commitment advance 700', 'commitment balance 300', 'validation advance 700', ...entries].map(
      (text, rank) => {
        const [kind, trancheId, cents = '0', key = 'other'] = text.split(' ');
        const links = {
          reverses: null,
          reversedBy: null,
          resolves: kind === 'payment' ? `${rank - 1}` : null,
        };
        return {
          id: `${rank}`,
          key: `${key}/${rank}`,
          kind: kind as EntryKind,
          trancheId,
          cents: BigInt(cents),
          day,
          ...links,
        } as Entry;
      },
    ),
  } as unknown as Application;
  const rejections = rejected > 0 ? [{ line: 1, cents: rejected, reason: 'Motif' }] : [];
  return settle(award, report, { rejections, amount }, ordersOf(award, new Map()));
}

function moves({ postings, toOrder }: Settlement): string[] {
  return [
    ...postings.map((one) => `${one.reverses ? 'undo ' : ''}${one.kind} ${one.trancheId} ${one.cents}`),
    ...toOrder.map((one) => `order ${one.tranche.id} ${one.cents}`),
  ];
}

const paid = ['order advance 700', 'payment advance 700'];

test('a final report pays the rest, nothing, or leaves an overpayment, and releases the balance', () => {
  assert.deepEqual(moves(settled(paid, { spentCents: 5000n })), [
    'validation balance 300',
    'order balance 300',
  ]);
  assert.deepEqual(moves(settled(paid, { spentCents: 1600n }, 100)), [
    'validation balance 200',
    'decommitment balance 100',
    'order balance 200',
  ]);
  for (const [spentCents, overpaid] of [
    [1167n, 0n],
    [1000n, 100n],
  ]) {
    const settlement = settled(paid, { spentCents });
    assert.deepEqual([moves(settlement), settlement.overpaid], [['decommitment balance 300'], overpaid]);
  }
});

test('an order that is not recorded as paid is under way, unless the review cancels it', () => {
  const underWay = (entries: string[], spentCents: bigint) => settled(entries, { spentCents }).underWay;
  const ordered = ['order advance 700'];
  assert.deepEqual(
    [underWay(ordered, 5000n), underWay(ordered, 1000n), underWay(paid, 5000n)],
    [700n, 0n, 0n],
  );
});

test('an advance that is ordered and no longer all due is ordered again for less', () => {
  assert.deepEqual(moves(settled(['order advance 700'], { spentCents: 1000n })), [
    'void advance 700',
    'undo validation advance 700',
    'validation advance 600',
    'decommitment advance 100',
    'decommitment balance 300',
    'order advance 600',
  ]);
});

test('a correction changes the balance that the report gave, and leaves an unpaid advance as it is', () => {
  const entries = [
    'validation balance 200 review',
    'decommitment balance 100 review',
    'order balance 200 review',
  ];
  assert.deepEqual(moves(settled(entries, { ...accepted, spentCents: 1500n })), []);
  assert.deepEqual(moves(settled(entries, { ...accepted, spentCents: 1500n }, 100)), [
    'void balance 200',
    'undo validation balance 200',
    'validation balance 140',
    'decommitment balance 60',
    'order balance 140',
  ]);
});

test('a claim that leaves nothing to pay is accepted, and one accepted before costs were reviewed is corrected', () => {
  const claim = { kind: 'tranche', trancheId: 'balance' };
  for (const amount of [null, 0n])
    assert.partialDeepStrictEqual(settled(paid, { ...claim, spentCents: 1000n }, 0, amount), {
      postings: [],
      toPay: 0n,
      obstacle: null,
    });
  assert.equal(settled(paid, { ...claim, spentCents: 1500n }, 100, 141n).obstacle?.code, 'OVER_SPENT_SHARE');
  const earlier = { ...claim, review: accepted.review, spentCents: 1500n };
  assert.deepEqual(moves(settled([...paid, 'validation balance 200'], earlier, 100)), [
    'undo validation balance 200',
    'validation balance 140',
  ]);
});
