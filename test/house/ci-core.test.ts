import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { routes } from '#app/routes.ts';
import { coreFiles, isQueued, longStoryFiles } from '../core.ts';
import { divideStories, type FormSenders, sendersOf, untriedRoutes } from '../form-senders.ts';
import { seedsToPlay } from '../harness/seeds.ts';
import { root, select } from '../kinds.ts';
import { isPlanned } from '../plan.ts';
import { mergeTimings, recordedSeconds } from '../timings.ts';
import { openRoutes, readOnlyRoutes } from '../write-leaks/exceptions.ts';

test('the core names existing files, with the upgrades from the oldest and the newest release', () => {
  const selected = [...select(['--rest', '--share'], root).files];
  const files = selected.flatMap(([kind, own]) => own.filter((file) => !isQueued(kind, file)));
  const table = readFileSync(join(root, 'docs/UPGRADING.md'), 'utf8');
  const upgrades = [...table.matchAll(/^\| [\d.]+ \| `(\w+)`/gm)].map(
    ([, commit]) => `test/upgrade/${commit}-`,
  );
  const isInCore = (start: string): boolean => files.some((file) => file.startsWith(start));
  assert.deepEqual(upgrades.filter(isInCore), [upgrades[0], upgrades.at(-1)]);
  for (const start of [...coreFiles, ...longStoryFiles]) assert.ok(isInCore(start), start);
});

const [ordinary, leaks] = ['test/stories/rare-forms.test.ts', 'test/stories/leaks.test.ts'];
const recorded = sendersOf([ordinary, leaks], [{ route: '/x', key: '/x', story: `${ordinary}: sender` }]);

function placesOf(record: FormSenders, file: string, name: string): string[] {
  return Object.entries(divideStories([ordinary, leaks], record, []))
    .filter(([, { files, plan }]) => files.includes(file) && isPlanned(plan, { file, name, isFirst: false }))
    .map(([place]) => place);
}

test('the core has the leak tests and the story that sends each form, and the queue has the others', () => {
  assert.deepEqual(placesOf(recorded, ordinary, 'sender'), ['core']);
  assert.deepEqual(placesOf(recorded, ordinary, 'other'), ['queue']);
  assert.deepEqual(placesOf(recorded, leaks, 'other'), ['core']);
});

test('a story file that changed is in the core, and any story may try its forms', () => {
  const outdated = { ...recorded, files: { [ordinary]: 'another hash' } };
  assert.deepEqual(placesOf(outdated, ordinary, 'other'), ['core']);
  assert.deepEqual(divideStories([ordinary], outdated, []).core.plan.probedBy, {});
});

test('the runner looks for the routes that the write-leak tests require', () => {
  const [missing, ...tried] = routes
    .filter(({ method, path }) => method === 'POST' && !(path in openRoutes || path in readOnlyRoutes))
    .map(({ path }) => ({ route: path, key: '', story: '' }));
  assert.deepEqual(untriedRoutes(tried), [missing?.route]);
});

test('a file that did not run keeps its time, and a new one takes the median of its kind', () => {
  const timings = mergeTimings({ crash: { a: [1], b: [2] } }, { crash: { b: [5, 2], c: [90] } });
  assert.deepEqual(
    ['a', 'b', 'c', 'new'].map((file) => recordedSeconds('crash', file, timings)),
    [1, 7, 90, 7],
  );
});

test('the commit’s seed is added to the usual one, and a seed that is asked for plays alone', () => {
  assert.deepEqual(seedsToPlay(1, {}), [1]);
  assert.deepEqual(seedsToPlay(1, { TOTEM_TEST_COMMIT_SEED: '8' }), [1, 8]);
  assert.deepEqual(seedsToPlay(1, { TOTEM_TEST_COMMIT_SEED: '8', TOTEM_TEST_SEED: '3' }), [3]);
});
