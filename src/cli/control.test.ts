import assert from 'node:assert/strict';
import { test } from 'node:test';
import { siteUrlOn } from './control.ts';

test('commands reach the running site at the address it listens on', () => {
  assert.equal(siteUrlOn('localhost', 3000), 'http://localhost:3000');
  assert.equal(siteUrlOn('192.0.2.11', 3000), 'http://192.0.2.11:3000');
  assert.equal(siteUrlOn('2001:db8::11', 3000), 'http://[2001:db8::11]:3000');
  for (const every of ['0.0.0.0', '::']) assert.equal(siteUrlOn(every, 3000), 'http://localhost:3000');
});
