import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Order } from '../model/order.rules.ts';
import { transferObstacle } from './pain-001.rules.ts';

const ibanAt = (bank: string): string => `FR76${bank}000010000000000100`;

function obstacle(beneficiaryBank: string, funderBank: string): ReturnType<typeof transferObstacle> {
  const award = {
    beneficiary: 'Alpha',
    call: { envelope: { funder: { name: 'Cap', iban: ibanAt(funderBank) } } },
  };
  return transferObstacle({
    cents: 100n,
    account: { iban: ibanAt(beneficiaryBank), holder: 'Alpha' },
    award,
  } as Order);
}

test('a transfer to or from a Pacific bank is made by hand, although its IBAN starts with FR', () => {
  assert.deepEqual(
    [obstacle('30004', '30004'), obstacle('17499', '30004'), obstacle('30004', '17469')],
    [null, 'byHand', 'byHand'],
  );
});
