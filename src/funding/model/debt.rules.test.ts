import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Application, Recovery } from './application.rules.ts';
import { aidAmount } from './de-minimis.rules.ts';
import { debtOf, publicDebt, withholdsCosts } from './debt.rules.ts';
import { letterEnd } from './recovery.rules.ts';

const entry = (kind: string, cents: bigint) => ({ id: kind, kind, cents, envelopeId: 'e' });
const paid = [entry('commitment', 1500n), entry('past_payment', 1500n)];

/** 1,500 paid, and 1,020 due on the costs. */
function award(changes: object = {}, costShareMax: number | null = 6000, spentCents = 1700n): Application {
  const review = { outcome: 'accepted', day: '2026-06-01' };
  const reports = [{ kind: 'final', spentCents, review, costReviews: [] }];
  const call = { rules: { costShareMax } };
  return {
    instrument: 'grant',
    call,
    reports,
    entries: paid,
    recoveries: [],
    reportWaiver: null,
    ...changes,
  } as unknown as Application;
}

function notice(changes: object = {}): Recovery {
  const dates = { day: '2026-06-01', replyUntil: '2026-07-01' };
  const sequel = { replies: [], claims: [], abandonment: null, entryIds: [] };
  return { cents: 480n, overpaidCents: 480n, ...dates, ...sequel, ...changes } as unknown as Recovery;
}

const claims = [{ cents: 300n, dueOn: '2026-08-01' }];

test('a debt is public only once it is claimed', () => {
  for (const [recoveries, today, stage, shown] of [
    [[], '2026-06-01', 'to_notify', 0n],
    [[notice()], '2026-07-01', 'notified', 0n],
    [[notice()], '2026-07-02', 'unanswered', 0n],
    [[notice({ replies: [{}] })], '2026-06-02', 'replied', 0n],
    [[notice({ claims })], '2026-07-02', 'claimed', 300n],
  ] as const) {
    const one = award({ recoveries });
    assert.deepEqual(
      [debtOf(one, today)?.stage, publicDebt(one), withholdsCosts(one)],
      [stage, shown, shown === 0n],
    );
  }
  assert.equal(publicDebt(award({ recoveries: [notice({ claims })] }, 6000, 2500n)), 0n);
});

test('a claim is replaced on the day of its next version, and what stood is withdrawn with the recovery', () => {
  const versions = ['2026-07-02', '2026-07-03', '2026-07-04'].map((day, rank) => ({
    version: rank + 1,
    day,
  }));
  const ends = (abandonment: object | null) => {
    const recovery = notice({ claims: versions, abandonment });
    return [undefined, ...recovery.claims].map((claim) => letterEnd(recovery, claim));
  };
  const replaced = ['2026-07-03', '2026-07-04'].map((day) => ({ how: 'replaced', day }));
  const withdrawn = { how: 'withdrawn', day: '2026-07-05' };
  assert.deepEqual(ends(null), [null, ...replaced, null]);
  assert.deepEqual(ends({ day: withdrawn.day }), [withdrawn, ...replaced, withdrawn]);
});

test('a grant without a share of costs is overpaid above its costs, and a loan never', () => {
  assert.equal(debtOf(award({}, null, 1000n), '2026-06-01')?.cents, 500n);
  assert.equal(debtOf(award({ instrument: 'loan' }, null, 1000n), '2026-06-01'), null);
});

test('an overpayment that was dropped is not asked again, unless the notice was about something else', () => {
  const after = (changes: object) =>
    debtOf(award({ recoveries: [notice({ abandonment: {}, ...changes })] }), '2026-07-01')?.stage;
  assert.equal(after({}), undefined);
  assert.equal(after({ overpaidCents: null }), undefined);
  assert.equal(after({ overpaidCents: 0n }), 'to_notify');
  assert.equal(after({ overpaidCents: null, day: '2026-05-01' }), 'to_notify');
});

test('repayments and releases reduce a de minimis aid; instalments of a loan and write-offs do not', () => {
  const entries = [...paid, entry('repayment', 200n), entry('write_off', 100n)];
  const recoveries = [notice({ claims, entryIds: ['repayment', 'write_off'] })];
  assert.equal(aidAmount(award({ entries })), 1300n);
  assert.equal(aidAmount(award({ entries, instrument: 'loan' })), 1500n);
  assert.equal(aidAmount(award({ entries, instrument: 'loan', recoveries })), 1300n);
  assert.equal(
    aidAmount(award({ entries: [entry('commitment', 1500n), entry('decommitment', 400n)] })),
    1100n,
  );
});
