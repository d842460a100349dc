import assert from 'node:assert/strict';
import { test } from 'node:test';
import { formOf } from '../../http/form.ts';
import type { FormContent } from '../form-spec.ts';
import { versionOf } from '../form-version.ts';
import { boxesField, newerBoxes, withNewerFields } from './newer-fields.ts';

const saved = { title: 'Titre', open: 'yes', shown: 'yes', note: 'Note' };
const spec: FormContent = {
  saved,
  newerFields: [['open'], ['shown', 'note']],
  questions: [
    { kind: 'text', name: 'title', label: '' },
    { kind: 'tick', name: 'open', label: '' },
    { kind: 'tick', name: 'shown', label: '' },
    { kind: 'text', name: 'note', label: '' },
  ],
};

function read(fields: Record<string, string>): string[] {
  const form = withNewerFields(spec, formOf(new URLSearchParams(fields)), 'fr');
  return Object.keys(saved).map((name) => form.text(name));
}

test('a post that lacks the newer fields leaves them as stored, whichever version it read', () => {
  for (const names of [[], ['title'], [...Object.keys(saved), boxesField]])
    assert.deepEqual(read({ _version: versionOf(names, saved) }), ['', 'yes', 'yes', 'Note']);
});

test('a newer box is unticked by a sender that knows it', () => {
  assert.deepEqual(newerBoxes(spec, 'fr'), ['open']);
  assert.deepEqual(read({ [boxesField]: 'open', note: '' }), ['', '', '', '']);
  assert.deepEqual(read({ open: '' }), ['', '', 'yes', 'Note']);
  assert.deepEqual(read({ _version: versionOf(Object.keys(saved), saved), note: 'Note' }), [
    '',
    '',
    '',
    'Note',
  ]);
});
