import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { actOf, randomSittings } from '../../../test/harness/random-sitting.ts';
import { at, itemOf, recordOf, seatId, voteOf } from '../../../test/harness/sitting-record.ts';
import type { ItemKind } from '../law/item-kind.rules.ts';
import { extractDetails } from './extract.rules.ts';
import { extractContent } from './register.component.ts';
import { registerWords } from './register.messages.ts';

test('the appeal notice follows the kind of item', async () => {
  const [played] = await fc.sample(randomSittings, { numRuns: 1, seed: 1 });
  assert.ok(played);
  const act = { ...actOf(played), outcome: 'appointed' } as const;
  const appeal = (kind: ItemKind) =>
    extractContent('fr', act, extractDetails(played.record, { ...played.item, kind })).appeal;
  for (const kind of ['election_president', 'election_bureau'] as const)
    assert.equal(appeal(kind), registerWords.electionAppeal.fr('L2122-13, D2122-2, L5211-2'));
  assert.equal(appeal('election_delegates'), null);
  assert.equal(appeal('nomination'), registerWords.appeal.fr);
});

test('a member who left before the item is not listed as absent', () => {
  const item = itemOf({ votes: [voteOf('public')] });
  const { presences } = recordOf([]);
  const visit = (['arrived', 'left'] as const).map((kind, index) => ({
    seatId: seatId(15),
    kind,
    at: at(6 + index),
  }));
  const { count } = extractDetails(recordOf([item], { presences: [...visit, ...presences] }), item).item;
  assert.ok(count?.departed.some((one) => one.seat === 15));
  assert.deepEqual(
    count?.absent.map((one) => one.seat),
    [16, 17, 18, 19],
  );
});
