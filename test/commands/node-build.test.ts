import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';

test('a build of Node without Temporal is named as the cause, before anything is opened', () => {
  const totem = fileURLToPath(new URL('../../bin/totem.mjs', import.meta.url));
  const { status, stderr } = spawnSync(process.execPath, ['--no-harmony-temporal', totem, '--help'], {
    encoding: 'utf8',
  });
  assert.equal(status, 1);
  assert.match(stderr, /no Temporal.*nodejs\.org/);
});
