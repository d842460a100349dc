import assert from 'node:assert/strict';
import { test } from 'node:test';
import { checkAccount, type RelatedAccount } from './account-check.rules.ts';
import type { Application } from './application.rules.ts';
import { accountKey } from './bank-account.rules.ts';
import type { Order } from './order.rules.ts';

function awardWith(...ibans: readonly string[]): Application {
  const accounts = ibans.map((iban, rank) => ({ id: `${rank}`, iban, details: null, holder: null }));
  const call = { envelope: { standing: 'real' } };
  return { siret: '00000011700010', beneficiary: 'Ondine', accounts, call } as unknown as Application;
}

function order(accountId: string, state: Order['state'], accountReason: string | null = null): Order {
  return { state, approval: { accountId, accountReason } } as Order;
}

function related(iban: string, more: Partial<RelatedAccount> = {}): RelatedAccount {
  const usual = { seq: 1, isEarlier: true, isApproved: false, legalUnit: '000000117', standing: 'real' };
  return { iban, details: null, ...usual, ...more } as RelatedAccount;
}

const stranger = { legalUnit: '000000125' };

for (const [name, award, orders, others, kinds, needsReason] of [
  ['an ordinary account', awardWith('A'), [], [], [], false],
  ['the same account for two awards of one company', awardWith('A'), [], [related('A')], [], false],
  ['an account of two companies', awardWith('A'), [], [related('A', stranger)], ['shared'], true],
  [
    'an account that practice books borrow',
    awardWith('A'),
    [],
    [related('A', { ...stranger, standing: 'rehearsal' })],
    [],
    false,
  ],
  [
    'a shared account that was paid',
    awardWith('A'),
    [order('0', 'paid')],
    [related('A', stranger)],
    ['shared'],
    false,
  ],
  [
    'a shared account that was only approved',
    awardWith('A'),
    [order('0', 'voided')],
    [related('A', stranger)],
    ['shared'],
    true,
  ],
  ['a change after a payment', awardWith('A', 'B'), [order('0', 'paid')], [], ['changed'], true],
  [
    'a change that was explained',
    awardWith('A', 'B'),
    [order('1', 'voided', 'Appel')],
    [],
    ['changed'],
    false,
  ],
  [
    'an explained change, given again',
    awardWith('A', 'B', 'B'),
    [order('1', 'paid', 'Appel')],
    [],
    ['changed'],
    false,
  ],
  ['a return to the first account', awardWith('A', 'B', 'A'), [order('0', 'paid')], [], ['changed'], true],
  ['another account than for an earlier award', awardWith('B'), [], [related('A')], ['differs'], true],
  [
    'another account than for a later award',
    awardWith('A'),
    [],
    [related('B', { isEarlier: false })],
    [],
    false,
  ],
  [
    'another account than the one paid since',
    awardWith('A'),
    [],
    [related('B', { isEarlier: false, isApproved: true })],
    ['differs'],
    true,
  ],
  [
    'the account that was last paid',
    awardWith('B'),
    [],
    [related('A', { isApproved: true }), related('B', { seq: 2, isApproved: true })],
    [],
    false,
  ],
] as const)
  test(`${name} ${needsReason ? 'needs a' : 'needs no'} reason`, () => {
    const check = checkAccount(award, orders, others);
    assert.deepEqual([check.warnings.map((one) => one.kind), check.needsReason], [kinds, needsReason]);
  });

test('an account without an IBAN is known by its number, however it is typed', () => {
  assert.equal(accountKey({ iban: null, details: '12-345 ab\nBanque 1' }), '12345AB');
});
