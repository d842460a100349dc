// A new undo or import fails here until `test/stories/undo-and-repeat` plays it. The stories' forms give the buttons of each route.
import { test } from 'node:test';
import { repeatedElsewhere, undoneElsewhere } from '../stories/undo-and-repeat/covered-elsewhere.ts';
import { subjects } from '../stories/undo-and-repeat/subjects.ts';
import { assertCovered, importWriters, undoWriters } from '../stories/undo-and-repeat/writers.ts';
import { recordedProbes } from './recorded.ts';

const buttons = recordedProbes().map(({ key }) => key);

test('every route and action that undoes or restores is played, or names its test', () => {
  const actions = Object.values(subjects).flatMap((subject) => Object.values(subject.actions));
  assertCovered(undoWriters(buttons), actions, undoneElsewhere);
});

test('every route and action that imports is played, or names its test', () => {
  const imports = Object.values(subjects).flatMap((subject) => Object.values(subject.imports));
  assertCovered(importWriters(buttons), imports, repeatedElsewhere);
});
