import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { VisitNotes } from '../../model/site-visit.rules.ts';
import { mergeNotes, notesAsTyped, notesTyped } from './report.rules.ts';

const plan = { places: ['Gare'], attendees: [], criteria: ['C1', 'C2'] };
const notes = (c1: string, c2: string, ...gaps: [string, string][]): VisitNotes => ({
  texts: { 'observed-C1': c1, 'observed-C2': c2 },
  gaps: gaps.map(([says, seen]) => ({ says, seen })),
});

test('two people who write in different places lose nothing', () => {
  const base = notes('a', 'b', ['x', 'y']);
  const merged = mergeNotes(
    base,
    notes('a1', 'b', ['x', 'y'], ['m', 'n']),
    notes('a', 'b1', ['x', 'y2'], ['t', 'u']),
  );
  assert.deepEqual(merged.clashes, []);
  assert.deepEqual(merged.notes, notes('a1', 'b1', ['x', 'y2'], ['t', 'u'], ['m', 'n']));
});

test('what both changed in one place is a clash: mine in place, theirs told; the same words are none', () => {
  const merged = mergeNotes(
    notes('a', 'b', ['x', 'y']),
    notes('mine', 'same', ['', '']),
    notes('theirs', 'same', ['x', 'z']),
  );
  assert.equal(merged.notes.texts['observed-C1'], 'mine');
  assert.equal(merged.notes.texts['observed-C2'], 'same');
  assert.deepEqual(merged.clashes, [
    { field: 'observed-C1', theirs: 'theirs' },
    { field: 'gap-seen-1', theirs: 'z' },
  ]);
});

test('saved a second time over what was told, mine stands', () => {
  const theirs = notes('theirs', 'b');
  const merged = mergeNotes(theirs, notes('mine', 'b'), theirs);
  assert.deepEqual([merged.clashes, merged.notes.texts['observed-C1']], [[], 'mine']);
});

test('the same addition sent twice is one', () => {
  const mine = notes('', '', ['m', 'n']);
  assert.equal(mergeNotes(notes('', ''), mine, mine).notes.gaps.length, 1);
});

test('a form gives back the notes it was drawn from, emptied rows in their place', () => {
  const kept = notes('a', 'b', ['', ''], ['x', 'y']);
  const typed = notesAsTyped(kept);
  const read = notesTyped(plan, (field) => typed[field] ?? '');
  assert.deepEqual(read.gaps, kept.gaps);
  assert.equal(read.texts['observed-C1'], 'a');
  assert.deepEqual(Object.keys(read.texts), [
    ...['present-mission', 'present-team', 'present-others'],
    ...['observed-C1', 'observed-C2', 'observed-other'],
  ]);
});
