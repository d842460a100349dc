import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isDeadAddress } from './rules.ts';

test('only a refusal of the address itself marks it as dead', () => {
  const dead = [
    '550 5.1.1 Unknown',
    '550 No such user here',
    '550 Requested action not taken: mailbox unavailable',
  ];
  const others = [
    '552 5.2.2 Mailbox full',
    '554 5.7.1 Spam',
    '552 Too big',
    '550 <unknown.user@a.invalid> refused',
  ];
  assert.deepEqual([...dead, ...others].filter(isDeadAddress), dead);
});
