// The checks of the source. Each counts as one test.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { test } from 'node:test';
import { root } from '../kinds.ts';

function check(name, script, args, env = {}) {
  test(name, () => {
    const { status, stdout, stderr } = spawnSync(process.execPath, [`node_modules/${script}`, ...args], {
      cwd: root,
      encoding: 'utf8',
      env: { ...process.env, ...env },
      maxBuffer: 2 ** 26,
    });
    assert.ok(status === 0, stdout + stderr);
  });
}

// One checker takes a quarter less processor time than four, which repeat each other's work. So do fewer collections by Go.
check('types (tsc)', 'typescript/bin/tsc', ['-p', 'tsconfig.json', '--checkers', '1'], {
  GOGC: '300',
  GOMEMLIMIT: '2GiB',
});
check('lint (Biome)', '@biomejs/biome/bin/biome', ['check', '.']);
check('unused code (Knip)', 'knip/bin/knip.js', []);
check('code that only tests use (Knip)', 'knip/bin/knip.js', ['--production', '--include', 'files,exports']);
