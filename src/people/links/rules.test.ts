import assert from 'node:assert/strict';
import { test } from 'node:test';
import { dataDeclarations } from '#app/data.ts';
import { declaredLinks } from '#kit/context/declared-tables.ts';
import { readingLinkKind } from '#label/candidature/team/link-kind.rules.ts';
import { surveyLinkKind } from '#register/actors/core/link-kinds.rules.ts';
import { isLinkSecret, linkHash, linkState, newLink } from './rules.ts';

const at = new Date('2026-11-23T09:00:00Z');

test('each kind lasts as long as it was released', () => {
  const ends = declaredLinks(dataDeclarations).map((kind) => [
    kind.name,
    newLink(kind, at).expiresAt?.toISOString() ?? null,
  ]);
  assert.partialDeepStrictEqual(Object.fromEntries(ends), {
    signIn: '2026-11-23T09:15:00.000Z',
    emailChange: '2026-11-24T09:00:00.000Z',
    claim: '2026-11-30T09:00:00.000Z',
    signUp: '2026-11-30T09:00:00.000Z',
    reading: '2026-12-07T09:00:00.000Z',
    letter: '2026-12-23T09:00:00.000Z',
    juror: '2027-01-22T09:00:00.000Z',
    unsubscribe: null,
    setUp: null,
    survey: null,
    convocation: null,
    registration: null,
  });
  assert.equal(newLink(readingLinkKind, at, { days: 7 }).expiresAt.toISOString(), '2026-11-30T09:00:00.000Z');
});

test('each link has its own secret, kept as its SHA-256 in hexadecimal', () => {
  const [one, other] = [newLink(surveyLinkKind, at), newLink(surveyLinkKind, at)];
  assert.notEqual(one.secret, other.secret);
  assert.deepEqual([isLinkSecret(one.secret), isLinkSecret(`${one.secret}/`)], [true, false]);
  assert.equal(one.hash, linkHash(one.secret));
  assert.equal(linkHash('abc'), 'ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad');
});

test('a link opens until its end, to the millisecond, and what ended it comes before its expiry', () => {
  const before = new Date(at.getTime() - 1);
  assert.equal(linkState(at, before, null), 'open');
  assert.equal(linkState(at, at, null), 'expired');
  assert.equal(linkState(null, at, null), 'open');
  assert.equal(linkState(at, before, 'revoked'), 'revoked');
  assert.equal(linkState(at, at, 'used'), 'used');
});
