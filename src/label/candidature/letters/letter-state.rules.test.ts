import assert from 'node:assert/strict';
import { test } from 'node:test';
import { letterState } from './letter.rules.ts';

const sent = new Date('2026-11-23T09:00:00Z');
const end = new Date('2026-12-23T09:00:00Z');
const fresh = { revokedAt: null, signedAt: null, openedAt: null, linksEndAt: end };

test('one state per invitation', () => {
  assert.equal(letterState(fresh, sent), 'invited');
  assert.equal(letterState({ ...fresh, openedAt: sent }, sent), 'opened');
  assert.equal(letterState({ ...fresh, openedAt: sent }, end), 'expired');
  assert.equal(letterState({ ...fresh, openedAt: sent, signedAt: sent }, end), 'signed');
  assert.equal(letterState({ ...fresh, signedAt: sent, revokedAt: sent }, sent), 'revoked');
});
