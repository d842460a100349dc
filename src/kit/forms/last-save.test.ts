import assert from 'node:assert/strict';
import { test } from 'node:test';
import { compactBody, keepaliveBytesMax, lastSaveBody, ownUnanswered, wholeTexts } from './last-save.ts';

const long = 'L’été & 5 % = a+b 😀\n'.repeat(4000).trim();

test('a long text arrives whole, whether or not the unanswered save was stored', async () => {
  const edits = [`${long} et fin`, `Début ${long}`, long.replace('😀', '😁'), long.slice(0, -6), long];
  for (const text of edits) {
    const sent = text.replace('fin', 'f').replace('Début', 'Dé');
    const body = compactBody(
      lastSaveBody(new URLSearchParams({ text }), { text: long }, [new URLSearchParams({ text: sent })]),
    );
    assert.ok(body.size < keepaliveBytesMax);
    const typed = Object.fromEntries(new URLSearchParams(await body.text()));
    for (const stored of [long, sent])
      assert.equal(wholeTexts(typed, { text: stored })?.['text'], text.trim());
    assert.deepEqual(ownUnanswered(['text'], typed, { text: sent }), ['text']);

    const theirs = { text: long.replaceAll('5', '6') };
    assert.equal(wholeTexts(typed, theirs), null);
    assert.deepEqual(ownUnanswered(['text'], typed, theirs), []);
  }
});
