import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { after, test } from 'node:test';
import { root } from '../kinds.ts';
import { summary } from '../summary.ts';
import { bundleTests, runTestFiles } from '../test-process.ts';

const folder = mkdtempSync(join(tmpdir(), 'totem-summary-'));
after(() => rmSync(folder, { recursive: true }));

function write(name: string, text: string) {
  writeFileSync(join(folder, name), text, { mode: 0o755 });
  return join(folder, name);
}

/** Without that variable, Node would refuse to run test files from within a test. */
delete process.env['NODE_TEST_CONTEXT'];

async function run(files, options = {}) {
  return runTestFiles(await bundleTests(files), files, { print: () => {}, ...options });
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
  const { text, succeeded } = summary([{ kind: 'stories', seconds: 1, ...(await run(files)) }]);
  assert.equal(succeeded, false);
  assert.deepEqual(text.trimEnd().split('\n').slice(-5), [
    `FAILED ${files[1]} [stories] with a stack: first line second line`,
    `FAILED ${files[2]} [stories] without a stack: no`,
    `FAILED ${files[3]} [stories] ${files[3]}: broken`,
    '0 skipped',
    '1 passed, 3 failed',
  ]);
});

test('`describe` groups tests, and an uncaught error names its test', async () => {
  const file = write(
    'e.test.ts',
    `import { describe, test } from 'node:test';
    describe('a group', () => {
      test('passes', () => {});
      test('throws later', () => new Promise(() => setImmediate(() => { throw new Error('uncaught'); })));
    });`,
  );
  const failures = [{ file, name: 'throws later', reason: 'uncaught' }];
  assert.deepEqual(await run([file]), { passed: 1, skipped: 0, failures });
});

test('--name runs the tests that contain the text, and does not count the others as skipped', async () => {
  const file = write(
    'f.test.ts',
    `import { test } from 'node:test';
    test('Pays (1/2)', (t) => t.test('a step', () => {}));
    test('pays 1/2', () => Promise.reject('no'));`,
  );
  const result = await run([file], { name: 'pays (1/' });
  assert.deepEqual(result, { passed: 2, skipped: 0, failures: [] });
});

test('without a browser the journey is skipped, with what to install', {
  skip: process.platform !== 'linux',
}, () => {
  const files = ['test/browser/journey.test.ts', 'test/house/released-migrations.test.ts'];
  const { status, stdout } = spawnSync(process.execPath, ['test/run.ts', ...files], {
    cwd: root,
    env: { PATH: folder },
    encoding: 'utf8',
  });
  assert.equal(status, 0);
  assert.match(stdout, /\nSKIPPED first-journey, .*CHROMIUM_PATH\n1 skipped\n/);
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
  const result = await run([file], { print: (text) => write('printed', text) });
  assert.deepEqual([result.passed, result.failures.length], [1, 1]);
});

test('a process that ends before its last file fails, whatever its exit code', async () => {
  for (const code of [0, 3]) {
    const text = `import { test } from 'node:test'; test('ends', () => process.exit(${code}));`;
    const { failures } = await run([write('h.test.mjs', text)]);
    assert.ok(failures.length > 0, `exit code ${code}`);
  }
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
    write('npm', `#!/bin/sh\ncase "$*" in\ntest) ${first};;\n'run test:rest') ${rest};;\nesac\n`);
    const env = { ...process.env, PATH: folder + delimiter + process.env['PATH'] };
    const run = spawnSync(join(root, '.ci/run'), { env, encoding: 'utf8' });
    assert.equal(run.status, status);
    assert.match(run.stdout, ending);
  });
