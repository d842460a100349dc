import assert from 'node:assert/strict';
import { test } from 'node:test';
import { textDifference } from './text-difference.rules.ts';

const said = (before: string, after: string) =>
  textDifference(before, after)
    .map(({ kind, text }) => `${{ same: '', added: '+', removed: '-' }[kind]}${text.trim()}`)
    .join(' | ');

test('what changed is said by the fewest words', () => {
  const cases: readonly [string, string, string][] = [
    ['', '', ''],
    ['', 'Un projet', '+Un projet'],
    ['Un projet', '', '-Un projet'],
    ['Un projet clair', 'Un projet clair', 'Un projet clair'],
    ['Un projet clair et court', 'Un projet court', 'Un projet | -clair et | court'],
    ['trois axes pour dix ans', 'quatre axes pour dix ans', '-trois | +quatre | axes pour dix ans'],
    // A line break alone is no change of words.
    ['un deux', 'un\n\ndeux', 'un\n\ndeux'],
  ];
  for (const [before, after, expected] of cases) assert.equal(said(before, after), expected);
});

test('a long text is compared by paragraph, then by word, and nothing of either is lost', () => {
  const line = (at: number) => `Paragraphe ${at} qui dit quelque chose de la ville et de ses usages.\n`;
  const before = Array.from({ length: 400 }, (_, at) => line(at)).join('');
  const after = before.replace('Paragraphe 200 qui dit', 'Paragraphe 200 qui tait').replace(line(17), '');
  const parts = textDifference(before, after);
  const of = (left: 'added' | 'removed') =>
    parts
      .filter((one) => one.kind !== left)
      .map((one) => one.text)
      .join('');
  assert.equal(of('removed'), after);
  assert.equal(of('added'), before);
  assert.deepEqual(
    parts.filter((one) => one.kind !== 'same').map((one) => one.text.trim()),
    [line(17).trim(), 'dit', 'tait'],
  );
});

test('past the work limit, a rewritten paragraph is shown whole and the others still word by word', () => {
  const long = (word: string) => Array.from({ length: 3000 }, (_, at) => word + at).join(' ');
  assert.equal(
    said(`${long('a')}\nInchangé.\ntrois axes`, `${long('b')}\nInchangé.\nquatre axes`),
    `-${long('a')} | +${long('b')} | Inchangé. | -trois | +quatre | axes`,
  );
});
