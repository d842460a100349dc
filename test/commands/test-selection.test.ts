import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { seedsToPlay } from '../harness/seeds.ts';
import { filesOf, root, stories } from '../kinds.ts';
import { coveredBy, embeddedStories, isListed, longRules, quickStories, slowFiles } from '../lists.ts';
import { select } from '../selection.ts';

const runsOf = (part, names = [], cwd = root) =>
  select(part, names, cwd).map(({ kind, file }) => `${kind.name}: ${file}`);
const kindsOf = (part, names = []) => [...new Set(select(part, names, root).map(({ kind }) => kind.name))];
const everyFile = select('all', [], root).map(({ file }) => file);

test('a folder selects its own tests, from wherever it is named, and its stories on the server with --all', () => {
  assert.deepEqual(kindsOf('quick', ['src/label/candidature/dossier/']), ['embedded', 'rules']);
  assert.deepEqual(kindsOf('all', ['src/label/candidature/dossier']), ['stories', 'rules']);
  assert.deepEqual(runsOf('quick', ['db'], join(root, 'src/kit')), runsOf('quick', ['src/kit/db']));
  assert.ok(runsOf('quick', ['src/kit/db']).every((run) => run.includes(': src/kit/db/')));
});

test('the write-leak tests and all the stories select each other', () => {
  assert.deepEqual(kindsOf('quick', ['stories']), ['stories', 'write-leaks']);
  assert.deepEqual(runsOf('quick', ['test/write-leaks']), runsOf('quick', ['stories']));
});

test('an argument that matches nothing fails the run, even beside one that matches', () => {
  const args = ['test/run.ts', 'rules', 'src/kit/d'];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: root, encoding: 'utf8' });
  assert.deepEqual([status, stdout], [2, '0 passed, 1 failed\n']);
  assert.match(stderr, /No test matches src\/kit\/d\./);
});

test('a kind without any file is an error', () => {
  assert.throws(() => filesOf({ name: 'moved', files: ['test/moved/*.test.ts'] }), /No file of moved/);
});

test('npm test, the rest and the slow files are together the whole suite, with nothing run twice', () => {
  const slow = runsOf('all').filter((run) => isListed(slowFiles, run.split(': ')[1]));
  assert.deepEqual([...runsOf('quick'), ...runsOf('rest'), ...slow].sort(), runsOf('all').sort());
});

test('npm test runs checks, rules, stories of every module and one browser journey, without a server', () => {
  assert.deepEqual(kindsOf('quick'), ['checks', 'embedded', 'first-journey', 'rules', 'house']);
  const modulesOf = (files) => new Set(files.flatMap((file) => /^src\/\w+/.exec(file) ?? []));
  assert.deepEqual(modulesOf(quickStories), modulesOf(filesOf(stories)));
});

test('each line of a list names a file', () => {
  for (const start of [...quickStories, ...longRules, ...embeddedStories, ...slowFiles])
    assert.ok(
      everyFile.some((file) => file.startsWith(start)),
      start,
    );
});

test('CI runs the tests that are named as covering a slow file', () => {
  const inCi = [...select('quick', [], root), ...select('rest', [], root)].map(({ file }) => file);
  assert.deepEqual(
    Object.values(coveredBy).filter((start) => !inCi.some((file) => file.startsWith(start))),
    [],
  );
});

test('CI upgrades from the oldest and the newest release', () => {
  const table = readFileSync(join(root, 'docs/UPGRADING.md'), 'utf8');
  const releases = [...table.matchAll(/^\| [\d.]+ \| `(\w+)`/gm)].map(([, commit]) => commit);
  for (const commit of [releases[0], releases.at(-1)])
    assert.ok(runsOf('rest').includes(`upgrade: test/upgrade/${commit}-example.test.ts`), commit);
});

test('the shards of the GitHub workflow hold every test once', () => {
  const workflow = readFileSync(join(root, '.github/workflows/test.yml'), 'utf8');
  const shards = /kinds:\n((?: +- .*\n)+)/.exec(workflow)[1].match(/(?<=- ).*/g);
  assert.deepEqual(shards.flatMap((shard) => runsOf('all', shard.split(' '))).sort(), runsOf('all').sort());
});

test('the commit’s seed is added to the usual one, and a seed that is asked for plays alone', () => {
  assert.deepEqual(seedsToPlay(1, {}), [1]);
  assert.deepEqual(seedsToPlay(1, { TOTEM_TEST_COMMIT_SEED: '8' }), [1, 8]);
  assert.deepEqual(seedsToPlay(1, { TOTEM_TEST_COMMIT_SEED: '8', TOTEM_TEST_SEED: '3' }), [3]);
});
