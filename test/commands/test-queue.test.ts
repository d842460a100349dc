import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { readChanges } from '../changes.ts';
import { exampleInputs } from '../harness/example-cache.ts';
import { gathered, inQueueOrder, testedFeatures } from '../queue.ts';
import { firstSenders, planAfterFirstStories } from '../story-log.ts';

const features = ['label/calls', 'label/jury', 'funding/awards', 'site/posts'];
const items = features.map((feature) => ({ feature, file: `src/${feature}/a.story.test.ts` }));
const order = (files, commit = 'a') => inQueueOrder(items, { commit, files }).map(({ feature }) => feature);

test('the features that changed come first, the latest before the others', () => {
  const changed = ['src/label/calls/README.md', 'src/site/posts/queries.ts', 'src/label/jury/page.tsx'];
  for (const commit of 'abcdef')
    assert.deepEqual(order(changed, commit).slice(0, 2), ['site/posts', 'label/jury']);
});

test('the commit’s hash orders the rest: the same way each time, and each comes first over a few commits', () => {
  assert.deepEqual(order([]), order([]));
  assert.deepEqual(order([]).sort(), features.toSorted());
  assert.equal(new Set([...'abcdefghijklmnopqrstuvwxyz'].map((commit) => order([], commit)[0])).size, 4);
});

test('a browser test stands for itself, its helpers and what they import, and that of every page for every feature', () => {
  const [grid, everyPage, token] = ['browser/grid', 'browser/every-page', 'commands/token'].map((name) => ({
    file: `test/${name}.test.ts`,
  }));
  assert.ok(testedFeatures(grid.file).includes('test/browser/chromium.ts'));
  const firstOf = (some, changed) =>
    [...'abcdef'].map((commit) => inQueueOrder(some, { commit, files: [changed] })[0]);
  assert.deepEqual(firstOf([grid, everyPage, token], grid.file), Array(6).fill(grid));
  assert.deepEqual(
    firstOf([grid, everyPage, token], 'src/outreach/hubs/routes.ts'),
    Array(6).fill(everyPage),
  );
  assert.deepEqual(firstOf([grid, token], 'src/cli/commands/token.ts'), Array(6).fill(token));
});

test('repeats share a process up to a length, in the place of the first', () => {
  assert.deepEqual(gathered([3, 'a', 4, 5, 'b', 1], Number.isInteger, Number, 6), [
    [3, 4],
    ['a'],
    [5, 1],
    ['b'],
  ]);
});

test('each form is tried for leaks during the first story that writes with it', () => {
  const story = (name, forms, journalled = forms) => ({ file: 'f', name, forms, journalled });
  const log = [
    story('lock', ['/x'], []),
    story('one', ['/x']),
    story('two', ['/x']),
    story('three', ['/x', '/y'], []),
  ];
  assert.deepEqual(firstSenders(log), { '/x': 'f: one', '/y': 'f: three' });
});

test('changes are the uncommitted files, then those of the recent commits or of the commits since a base', (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'totem-changes-'));
  t.after(() => rmSync(folder, { recursive: true }));
  assert.deepEqual(readChanges(folder), { commit: '', files: [] });
  const git = (args, env) =>
    execFileSync('git', args, { cwd: folder, env: { ...process.env, ...env }, stdio: 'pipe' });
  git(['init']);
  for (const [name, date] of [
    ['old', '2026-01-01T10:00Z'],
    ['earlier', '2026-02-01T08:00Z'],
    ['last', '2026-02-01T10:00Z'],
  ]) {
    writeFileSync(join(folder, name), name);
    git(['add', name]);
    git(
      [
        '-c',
        'user.name=Test',
        '-c',
        'user.email=test@exemple.invalid',
        '-c',
        'commit.gpgsign=false',
        'commit',
        '-m',
        name,
      ],
      { GIT_COMMITTER_DATE: date },
    );
  }
  writeFileSync(join(folder, 'new'), '');
  assert.deepEqual(readChanges(folder).files, ['new', 'last', 'earlier']);
  assert.deepEqual(readChanges(folder, 'HEAD~1').files, ['new', 'last']);
  assert.throws(() => readChanges(folder, 'absent'), /TOTEM_TEST_BASE/);
});

test('the cached example depends on the actions, migrations and data that make it, and not on pages', () => {
  const inputs = exampleInputs();
  for (const start of ['src/journal/action.ts', 'migrations/', 'example/', 'package-lock.json'])
    assert.ok(
      inputs.some((path) => path.startsWith(start)),
      start,
    );
  assert.deepEqual(
    inputs.filter((path) => /\.(page\.tsx|test\.ts)$/.test(path)),
    [],
  );
});

test('after `npm test`, the server skips only the first stories whose forms another one sends', () => {
  const story = (file, isFirst, forms, journalled) => ({ file, name: 'one', isFirst, forms, journalled });
  const log = [
    story('a', true, ['/x', '/locks'], ['/x']),
    story('b', true, ['/x'], ['/x']),
    story('c', false, ['/y'], ['/y']),
  ];
  assert.deepEqual(planAfterFirstStories(log), { probedBy: { '/x': 'a: one' }, except: ['b: one'] });
  assert.deepEqual(planAfterFirstStories([]), { probedBy: {}, except: [] });
});
