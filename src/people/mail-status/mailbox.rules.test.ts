import assert from 'node:assert/strict';
import { test } from 'node:test';
import { mailboxOf } from './mailbox.rules.ts';

test('the spellings of one mailbox count as one, and other mailboxes stay apart', () => {
  for (const spelling of [
    'Zoe@Été.example',
    'zoe+a+b@xn--t-9fab.example',
    'zoe@été.example.',
    'ｚoe@été.example',
  ])
    assert.equal(mailboxOf(spelling), 'zoe@xn--t-9fab.example');
  assert.equal(mailboxOf('z.o.e@googlemail.com'), 'zoe@gmail.com');
  assert.equal(mailboxOf('z.oe@example.org'), 'z.oe@example.org');
});
