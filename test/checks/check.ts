// Declares a test that runs one of the installed tools.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { test } from 'node:test';
import { root } from '../kinds.ts';

export function check(name, script, args, env = {}) {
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
