import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { root } from '../kinds.ts';
import { conflictTests, hiddenAnswers } from './exceptions.ts';
import { publishesPaysOrMails } from './hidden-fields.ts';
import { fewSteps, listLength } from './long-lists.ts';
import { recordedProbes } from './recorded.ts';

const probes = recordedProbes();

for (const [route, own] of Map.groupBy(probes, (probe) => probe.route)) {
  const lost = own.flatMap(({ checks }) => (checks.lostAtSignIn ? [checks.lostAtSignIn] : []));
  if (lost.length > 0)
    test(`POST ${route} gives back what was typed after the sign-in expired`, () => {
      assert.deepEqual(lost.flat(), []);
    });
  const lists = own.flatMap(({ checks }) => checks.longLists);
  if (lists.length > 0)
    test(`POST ${route} does little work for each item of a long list`, () => {
      for (const { place, status, statements, steps, stepsForHalf, statementsForHalf } of lists) {
        assert.notEqual(status, 500, place);
        // An action may take many statements on cold caches, as long as they do not follow the list.
        assert.ok(
          statements < listLength / 2 || statements - (statementsForHalf ?? 0) < listLength / 100,
          `${place}: ${statements} statements, and ${statementsForHalf} for half the list`,
        );
        assert.ok(
          steps <= fewSteps || steps < 3 * (stepsForHalf ?? 0),
          `${place}: ${steps} steps, and ${stepsForHalf} for half the list. Count it first, or use a Set or a Map`,
        );
      }
    });
  const omitted = own.flatMap(({ checks }) => checks.omitted);
  if (omitted.length > 0)
    test(`POST ${route} without one of its hidden fields is refused, or publishes, pays and mails the same`, () => {
      const faults = omitted.filter(
        ({ name, status, differences }) =>
          status >= 500 || (differences.some(publishesPaysOrMails) && !(`${route} ${name}` in hiddenAnswers)),
      );
      assert.deepEqual(faults, []);
    });
  const edits = own.flatMap(({ checks }) => checks.twoEdits ?? []);
  if (edits.length > 0)
    test(`POST ${route}, sent after a second person's save, keeps that save or says that there is a conflict`, () => {
      assert.deepEqual(
        edits.flatMap((one) => one.lost),
        [],
        'give the form its stored values as `saved`, or name its hidden version number `version`',
      );
      assert.ok(
        edits.some((one) => one.played.length > 0) || route in conflictTests,
        'no second save could be made: test its conflict, and name that file in `conflictTests`',
      );
    });
}

test('the forms that edit a record are found', () => {
  const edited = probes.filter(({ checks }) => checks.twoEdits?.played.length).map(({ route }) => route);
  for (const route of ['/territoire/registre', '/territoire/identite', '/financements/dossiers/:id/parties'])
    assert.ok(edited.includes(route), route);
});

test('each edit form that is not played names an existing route and a test file', () => {
  for (const [route, file] of Object.entries(conflictTests)) {
    assert.ok(
      probes.some((one) => one.route === route),
      route,
    );
    assert.ok(file.endsWith('.test.ts') && existsSync(join(root, file)), file);
  }
});

test('hidden fields are left out, and some of those posts are refused', () => {
  const omitted = probes.flatMap(({ checks }) => checks.omitted);
  assert.ok(omitted.length > 500);
  assert.ok(omitted.some(({ status }) => status >= 400));
});

test('every kind of list is found', () => {
  const kinds = probes.flatMap(({ checks }) => checks.longLists).map(({ place }) => place.split(' ')[0]);
  assert.deepEqual(new Set(kinds), new Set(['lines', 'commas', 'repeats', 'numbers', 'JSON']));
});
