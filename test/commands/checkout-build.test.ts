import assert from 'node:assert/strict';
import { cpSync, mkdtempSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { asUser } from '../harness/installed-package.ts';

test('a checkout runs its sources as they are now, and builds only when they change', async (t) => {
  const root = fileURLToPath(new URL('../../', import.meta.url));
  const copy = mkdtempSync(join(tmpdir(), 'totem-checkout-'));
  t.after(() => rmSync(copy, { recursive: true, force: true }));
  for (const name of ['bin', 'src', 'package.json', 'tsconfig.json'])
    cpSync(join(root, name), join(copy, name), { recursive: true });
  symlinkSync(join(root, 'node_modules'), join(copy, 'node_modules'), 'junction');
  const edit = (source: string): void => writeFileSync(join(copy, 'src/start.ts'), source);
  const run = (): Promise<string> => asUser(copy, 'node', ['bin/totem.mjs']);

  edit("process.stdout.write('one');");
  await asUser(copy, 'node', ['bin/prepare.mjs']);
  assert.equal(await run(), 'one');
  edit("process.stdout.write('two');");
  assert.deepEqual(await Promise.all([run(), run()]), ['two', 'two']);
  edit('process.stdout.write(');
  await assert.rejects(run(), /src\/start\.ts/);
  assert.equal(readdirSync(join(copy, '.builds')).length, 1);
});
