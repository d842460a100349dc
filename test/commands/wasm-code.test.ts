import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { fileURLToPath } from 'node:url';

const folder = mkdtempSync(join(tmpdir(), 'totem-wasm-'));
after(() => rmSync(folder, { recursive: true, force: true }));

// A first start strips every file of its types, in WebAssembly too; a later one reads them back from the cache.
for (const [start, cache] of [
  ['first', { NODE_DISABLE_COMPILE_CACHE: '1' }],
  ['later', {}],
] as const)
  test(`a ${start} start never has V8 free WebAssembly code, which can abort the process`, () => {
    const { status, stdout } = spawnSync(
      process.execPath,
      ['--trace-wasm-code-gc', 'bin/totem.mjs', 'migrate', '--data', join(folder, start)],
      {
        cwd: fileURLToPath(new URL('../../', import.meta.url)),
        encoding: 'utf8',
        env: { ...process.env, DATABASE_URL: '', ...cache },
      },
    );
    assert.equal(status, 0);
    assert.doesNotMatch(stdout, /\[wasm-gc\]/);
  });

test('on a host of 1 GB, a busy embedded database stays under 600 MB', () => {
  const options = {
    cwd: fileURLToPath(new URL('../../', import.meta.url)),
    encoding: 'utf8',
    env: { ...process.env, DATABASE_URL: '' },
  };
  const data = join(folder, 'later');
  assert.equal(spawnSync(process.execPath, ['bin/totem.mjs', 'migrate', '--data', data], options).status, 0);
  // Enough statements for V8 to optimise the SQL parser, then a wait until its compiler is idle.
  const script = `
    import './bin/engine.mjs';
    import { setTimeout } from 'node:timers/promises';
    import { PGlite } from '@electric-sql/pglite';
    const db = new PGlite(process.argv[1]);
    for (let n = 0; n < 1500; n += 1) await db.exec('select 1' + ', 1 + 1'.repeat(60));
    let used;
    do {
      used = process.cpuUsage();
      await setTimeout(700);
    } while (process.cpuUsage(used).user > 30000);
    await db.close();
    console.log(process.resourceUsage().maxRSS);
    process.exit(0);`;
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    ['--max-old-space-size=512', '--input-type=module', '--eval', script, join(data, 'database')],
    options,
  );
  assert.equal(status, 0, stderr);
  assert.ok(Number.parseInt(stdout, 10) < 600_000, `${stdout} KiB`);
});
