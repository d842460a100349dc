import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { cleanEnvironment, startApp } from '../browser/start-app.ts';
import { postFields, signedInAsLead } from '../crash/restart-under-traffic.ts';
import { filesFolder } from '../harness/files-folder.ts';
import { root } from '../kinds.ts';

/** Rejects unless the command exits with 0. */
async function totem(
  data: string,
  ...args: string[]
): Promise<{ intact?: boolean; records?: { files: number } }> {
  const command = ['bin/totem.mjs', ...args, '--data', data, '--json'];
  const { stdout } = await promisify(execFile)(process.execPath, command, {
    cwd: root,
    env: cleanEnvironment(),
  });
  return JSON.parse(stdout);
}

test('a backup taken while serving is restored, verifies with its files, and serves the last write', async (t) => {
  const folder = filesFolder();
  const [backup, dataFolder] = [join(folder, 'backup.tar.gz'), join(folder, 'restored')];
  const app = await startApp();
  try {
    await (await signedInAsLead(app.url)).post('/actualites/nouvelle', postFields('Zqmark'));
    await totem(app.dataFolder, 'backup', '--out', backup);
  } finally {
    await app.stop();
  }

  await totem(dataFolder, 'restore', backup);
  const { intact, records } = await totem(dataFolder, 'verify');
  assert.equal(intact, true);
  assert.ok(records && records.files > 0);
  const restored = await startApp({ dataFolder });
  t.after(restored.stop);
  assert.match(await (await fetch(`${restored.url}/actualites`)).text(), /Zqmark/);
});
