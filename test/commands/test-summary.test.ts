import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { after, test } from 'node:test';
import { loaderOptions } from '../../bin/source-loader.mjs';
import { root } from '../kinds.ts';
import { readResult, summary } from '../summary.ts';
import { runTestFiles } from '../test-process.ts';

const folder = mkdtempSync(join(tmpdir(), 'totem-summary-'));
after(() => rmSync(folder, { recursive: true }));

function write(name: string, text: string) {
  writeFileSync(join(folder, name), text, { mode: 0o755 });
  return join(folder, name);
}

test('the summary names the file of a failed story, although a harness declares the test', async () => {
  write(
    'harness.mjs',
    `import { test } from 'node:test'; export const story = (name, work) => test(name, work);`,
  );
  const head = `import { story } from './harness.mjs';`;
  const files = [
    write('a.test.mjs', `${head} story('passes', () => {});`),
    write(
      'b.test.mjs',
      `${head} story('with ' + 'a stack', () => { throw new Error('first line\\n  second line'); });`,
    ),
    write('c.test.mjs', `${head} story('without a stack', () => Promise.reject('no'));`),
    write('d.test.mjs', `throw new Error('broken');`),
  ];
  const { result } = await runTestFiles('stories', files, { print: () => {} });
  const { text, succeeded } = summary([{ label: 'stories', seconds: 1, ...result }]);
  assert.equal(succeeded, false);
  assert.deepEqual(text.trimEnd().split('\n').slice(-5), [
    `FAILED ${files[1]} [stories] with a stack: first line second line`,
    `FAILED ${files[2]} [stories] without a stack: no`,
    `FAILED ${files[3]} [stories] load file ${files[3]}: broken`,
    '0 skipped',
    '1 passed, 3 failed',
  ]);
});

test('the plan chooses among a file’s stories, and a test that needs no world runs with the later ones', async () => {
  const file = write(
    'e.story.test.ts',
    `import { declareStory, testAmongStories } from ${JSON.stringify(join(root, 'test/plan.ts'))};
    testAmongStories('plain', () => Promise.reject('no'));
    for (const name of ['one', 'two']) declareStory(name, () => Promise.reject('no'));`,
  );
  const namesWith = async (plan) =>
    (await runTestFiles('stories', [file], { plan, print: () => {} })).result.failures.map(
      ({ name }) => name,
    );
  assert.deepEqual(await namesWith({ first: 'only' }), ['one']);
  assert.deepEqual(await namesWith({ first: 'except' }), ['plain', 'two']);
  assert.deepEqual(await namesWith({ only: [`${file}: two`] }), ['two']);
});

test('--name runs the tests that contain the text, and does not count the others as skipped', async () => {
  const file = write(
    'f.test.ts',
    `import { test } from 'node:test';
    test('Pays (1/2)', (t) => t.test('a step', () => {}));
    test('pays 1/2', () => Promise.reject('no'));`,
  );
  const { result } = await runTestFiles('rules', [file], { name: 'pays (1/', print: () => {} });
  assert.deepEqual(result, { passed: 2, skipped: 0, failures: [] });
});

test('without a browser the journey is skipped, with what to install', {
  skip: process.platform !== 'linux',
}, () => {
  const files = ['test/browser/journey.test.ts', 'test/house/released-migrations.test.ts'];
  const { status, stdout } = spawnSync(
    process.execPath,
    [...loaderOptions, 'bin/run-source.mjs', 'test/run.ts', ...files],
    {
      cwd: root,
      env: { PATH: folder },
      encoding: 'utf8',
    },
  );
  assert.equal(status, 0);
  assert.match(stdout, /\nSKIPPED browser, .*CHROMIUM_PATH\n1 skipped\n/);
});

test('after its deadline the queue starts nothing, names what it left out, and counts none of it as passed', () => {
  const files = ['test/commands/token.test.ts', 'test/house/released-migrations.test.ts'];
  const { status, stdout } = spawnSync(
    process.execPath,
    ['bin/with-types.mjs', 'test/run.ts', '--share', ...files],
    {
      cwd: root,
      env: { ...process.env, INIT_CWD: root, TOTEM_TEST_DEADLINE: '1' },
      encoding: 'utf8',
    },
  );
  assert.equal(status, 0);
  assert.match(stdout, /\nSHARE commands: 0 of 1 files, 0% .*\nSHARE house: 1 of 1 files, 100% /);
  assert.match(stdout, /\nLEFT OUT 1 files of commands: token\n0 skipped\n1 passed, 0 failed\n$/);
});

test('a failure is printed while its process is still running', async () => {
  const file = write(
    'g.test.mjs',
    `import { existsSync } from 'node:fs';
    import { test } from 'node:test';
    import { setTimeout } from 'node:timers/promises';
    test('fails', () => Promise.reject('no'));
    test('waits until that is printed', { timeout: 60_000 }, async ({ signal }) => {
      while (!existsSync(${JSON.stringify(join(folder, 'printed'))})) await setTimeout(20, null, { signal });
    });`,
  );
  const { result } = await runTestFiles('rules', [file], { print: (text) => write('printed', text) });
  assert.deepEqual([result.passed, result.failures.length], [1, 1]);
});

test('a process that never ends can be stopped, and fails', async () => {
  const file = write('h.test.mjs', `console.log('✖'); setInterval(() => {}, 1000);`);
  const stopping = new AbortController();
  const { result } = await runTestFiles('crash', [file], {
    print: () => stopping.abort(),
    stop: stopping.signal,
  });
  assert.equal(result.failures.length, 1);
});

test('a process that fails without naming a test is one failure', () => {
  const died = { title: 'races', code: 1 };
  const silent = write('silent.json', JSON.stringify({ passed: 3, skipped: 0, failures: [] }));
  assert.deepEqual(readResult(silent, died).failures, [{ file: 'races', name: 'exit code 1' }]);
  assert.equal(readResult(join(folder, 'absent.json'), died).failures.length, 1);
});

const passes = 'echo 1 skipped; echo 5 passed, 0 failed';
const fails = 'echo FAILED a.test.ts; echo 1 skipped; echo 3 passed, 2 failed; exit 1';
for (const [name, first, rest, status, ending] of [
  ['both parts pass', passes, passes, 0, /\n2 skipped\n10 passed, 0 failed\n$/],
  ['the first fails', fails, passes, 1, /FAILED a\.test\.ts\n.*\n2 skipped\n8 passed, 2 failed\n$/],
  ['the second fails', passes, fails, 1, /FAILED a\.test\.ts\n2 skipped\n8 passed, 2 failed\n$/],
  ['one prints no counts', 'exit 0', passes, 1, /\n5 passed, 1 failed\n$/],
  ['one fails after its counts', passes, `${passes}; exit 1`, 1, /\n10 passed, 1 failed\n$/],
] as const)
  test(`.ci/run runs both parts and prints one total when ${name}`, () => {
    write('npm', `#!/bin/sh\ncase "$*" in\ntest) ${first};;\n'run test:rest -- --share') ${rest};;\nesac\n`);
    const env = { ...process.env, PATH: folder + delimiter + process.env['PATH'] };
    const run = spawnSync(join(root, '.ci/run'), { env, encoding: 'utf8' });
    assert.equal(run.status, status);
    assert.match(run.stdout, ending);
  });
