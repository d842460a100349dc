import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { test } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { globSync } from 'tinyglobby';
import { chosenStoryFiles } from '../chosen-stories.ts';
import { filesOf, root, select, serverStories, stories, withoutServer, writeLeaks } from '../kinds.ts';
import { isPlanned } from '../plan.ts';
import { inPool, longestFirst } from '../pool.ts';
import { readShard, shardOf } from '../shards.ts';
import { split } from '../timings.ts';

test('a folder selects its own tests, from wherever it is named, and its stories on the server with --all', () => {
  const { files } = select(['src/kit/db/'], root);
  assert.deepEqual(
    [...files.keys()].map((kind) => kind.name),
    ['stories', 'rules'],
  );
  assert.deepEqual(select(['--all', 'src/kit/db'], root).files.get(serverStories), files.get(stories));
  assert.ok([...files.values()].flat().every((file) => file.startsWith('src/kit/db/')));
  assert.deepEqual(select(['db'], join(root, 'src/kit')).files, files);
});

test('the write-leak tests and all the stories select each other', () => {
  const { files } = select(['stories'], root);
  assert.ok(files.has(writeLeaks) && files.has(stories));
  assert.deepEqual(select(['test/write-leaks'], root).files, files);
});

test('an argument that matches nothing fails the run, even beside one that matches', () => {
  const args = ['bin/with-types.mjs', 'test/run.ts', 'rules', 'src/kit/d'];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: root, encoding: 'utf8' });
  assert.deepEqual([status, stdout], [2, '0 passed, 1 failed\n']);
  assert.match(stderr, /No test matches src\/kit\/d\./);
});

test('a kind without any file is an error', () => {
  assert.throws(() => filesOf({ name: 'moved', files: ['test/moved/*.test.ts'] }), /No file of moved/);
});

const runsOf = (args: string[]) => runsIn(select(args, root));

const runsIn = ({ checks, files }) => {
  const runs = [...files].flatMap(([kind, own]) => own.map((file) => `${kind.label ?? kind.name}: ${file}`));
  return checks ? ['checks', ...runs] : runs;
};

test('npm test and the rest are together the whole suite, with nothing run twice', () => {
  const [quick, rest] = [runsOf([]), runsOf(['--rest'])];
  assert.deepEqual([...new Set([...quick, ...rest])].sort(), runsOf(['--all']).sort());
  const inBoth = quick.filter((run) => rest.includes(run));
  assert.deepEqual(inBoth, chosenStoryFiles.map((file) => `stories: ${file}`).sort());
  for (const isFirst of [true, false]) {
    const story = { file: 'a', name: 'b', isFirst };
    assert.deepEqual(
      [isPlanned({ first: 'only' }, story), isPlanned({ first: 'except' }, story)],
      [isFirst, !isFirst],
    );
  }
  const selected = new Set([...select(['--all'], root).files.values()].flat());
  assert.deepEqual([...selected].sort(), globSync('{src,test}/**/*.test.ts', { cwd: root }).sort());
});

test('npm test runs the checks, every rule and one browser journey, without a server', () => {
  const { checks, files } = select([], root);
  const selected = [...files.values()].flat();
  assert.ok(checks);
  assert.ok([...files.keys()].every((kind) => !kind.server));
  assert.deepEqual(
    globSync('{src,test/house}/**/*.test.ts', { cwd: root, ignore: '**/*.story.test.ts' }).filter(
      (file) => !selected.includes(file),
    ),
    [],
  );
  assert.deepEqual(
    [...files].flatMap(([kind, own]) => (kind.browser ? own : [])),
    ['test/browser/journey.test.ts'],
  );
});

test('CI runs a test of the grid, of backups and of SMTP outside its queue', () => {
  const always = [...select(['--rest', '--share'], root).files].flatMap(([kind, own]) =>
    kind.queued ? [] : own,
  );
  for (const name of ['grid', 'backup', 'smtp'])
    assert.ok(always.includes(`test/smoke/${name}.test.ts`), name);
});

test('the generated tests and the write probes run on the server, or on the embedded database without one', () => {
  const leaks = 'test/stories/leaks.test.ts';
  const { files } = select(['--rest'], root);
  assert.ok(files.has(writeLeaks) && !files.get(stories)?.includes(leaks));
  assert.ok(files.get(serverStories)?.includes(leaks));
  assert.deepEqual(withoutServer(files).get(stories), files.get(serverStories));
  assert.deepEqual(withoutServer(select([leaks], root).files).get(stories), [leaks]);
  assert.deepEqual(withoutServer(select([], root).files), select([], root).files);
});

test('shards hold every test once, and the write-leak tests stay with the stories that feed them', () => {
  const all = select(['--all'], root);
  const shards = [1, 2, 3].map((index) => shardOf(all, { index, count: 3 }));
  assert.deepEqual(shards.flatMap(runsIn).sort(), runsIn(all).sort());
  assert.deepEqual(
    shards.find(({ files }) => files.has(writeLeaks))?.files.get(serverStories),
    all.files.get(serverStories),
  );
  assert.deepEqual(['2/3', '0/3', '4/3', '2', ''].map(readShard), [
    { index: 2, count: 3 },
    null,
    null,
    null,
    null,
  ]);
});

test('files are split by their time, and none is lost', () => {
  const seconds = { a: 1, b: 9, c: 2, d: 3, e: 4 };
  assert.deepEqual(
    split(Object.keys(seconds), 2, (file) => seconds[file]),
    [
      ['a', 'b'],
      ['c', 'd', 'e'],
    ],
  );
  assert.deepEqual(
    split(['a'], 2, () => 1),
    [['a']],
  );
});

test('every job runs once, the longest first, and two browsers run together only when nothing else is left', async () => {
  const started: string[] = [];
  const job = (name: string, turns: number, seconds: number) => ({
    seconds,
    browser: name.startsWith('browser'),
    run: async () => {
      started.push(name);
      for (let turn = 0; turn < turns; turn += 1) await setImmediate();
    },
  });
  const jobs = longestFirst([
    job('house', 1, 1),
    job('stories', 1, 5),
    job('browser 1', 9, 4),
    job('browser 2', 1, 3),
    job('crash', 1, 2),
  ]);
  await inPool(jobs, 2);
  assert.deepEqual(started.splice(0), ['stories', 'browser 1', 'crash', 'house', 'browser 2']);
  const example = job('example', 5, 9);
  await inPool([example, { ...job('stories', 1, 5), needs: [example] }, job('house', 1, 1)], 2);
  assert.deepEqual(started, ['example', 'house', 'stories']);
});
