import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { builtUrl } from '../../../test/harness/built.ts';
import { FolderInUse, lockFolder } from './folder-lock.ts';

// The lock of macOS is a Unix socket, which Node lacks on Windows.
const isWindows = process.platform === 'win32';

for (const platform of new Set([process.platform, isWindows ? 'win32' : 'darwin'] as const)) {
  test(`the lock used on ${platform} goes to exactly one newcomer after its holder was killed`, async (t) => {
    const folder = mkdtempSync(join(tmpdir(), 'totem-lock-'));
    t.after(() => rmSync(folder, { recursive: true }));
    const holder = `const [, module, ...args] = process.argv;
      import(module).then((lock) => lock.lockFolder(...args)).then(() => process.kill(process.pid, 'SIGKILL'));`;
    const { signal } = spawnSync(process.execPath, [
      '-e',
      holder,
      await builtUrl(new URL('./folder-lock.ts', import.meta.url)),
      folder,
      platform,
    ]);
    assert.equal(signal, isWindows ? null : 'SIGKILL');
    const tries = await Promise.allSettled([1, 2, 3].map(() => lockFolder(folder, platform)));
    const held = tries.filter((one) => one.status === 'fulfilled');
    assert.equal(held.length, 1);
    await assert.rejects(lockFolder(folder, platform), FolderInUse);
    await held[0]?.value();
    await (await lockFolder(folder, platform))();
  });
}

test('on macOS, the lock ignores TMPDIR', {
  skip: isWindows,
}, async (t) => {
  const usual = tmpdir();
  const folder = mkdtempSync('/tmp/totem-lock-');
  t.after(() => {
    process.env['TMPDIR'] = usual;
    rmSync(folder, { recursive: true });
  });
  const lockWith = (temporary: string): ReturnType<typeof lockFolder> => {
    process.env['TMPDIR'] = temporary;
    return lockFolder(folder, 'darwin');
  };
  const values = ['/tmp/', join(folder, 'absent'), join(folder, 'long'.repeat(30)), folder];
  for (const first of values) {
    const unlock = await lockWith(first);
    for (const second of values) await assert.rejects(lockWith(second), FolderInUse);
    await unlock();
  }
});

test('on Linux, a folder held under another version of Node is in use', {
  skip: process.platform !== 'linux',
}, async (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'totem-lock-'));
  t.after(() => rmSync(folder, { recursive: true }));
  const name = `\0totem-${createHash('sha256').update(realpathSync(folder)).digest('hex').slice(0, 32)}`;
  const other = createServer().listen(name.padEnd(108, '.')).unref();
  await once(other, 'listening');
  await assert.rejects(lockFolder(folder), FolderInUse);
  await once(other.close(), 'close');
  await (await lockFolder(folder))();
});

for (const [system, setUp] of [
  ['with flock', 'true'],
  ['without flock', 'mount --bind /dev/null /usr/bin/flock'],
])
  test(`two network namespaces ${system} exclude each other until the holder is killed`, async (t) => {
    const container = ['-rnm', 'sh', '-c', `${setUp} && exec "$@"`, 'sh'];
    if (spawnSync('unshare', [...container, 'true']).status !== 0)
      return t.skip('no namespace can be created here');
    const folder = mkdtempSync(join(tmpdir(), `totem-lock-${'long'.repeat(30)}`));
    t.after(() => rmSync(folder, { recursive: true }));
    const script = `import(process.argv[1]).then((lock) => lock.lockFolder(process.argv[2])
      .then(() => 'locked', (error) => error instanceof lock.FolderInUse ? 'in use' : String(error)))
      .then((answer) => { process.stdout.write(answer); process.stdin.resume(); });`;
    const module = await builtUrl(new URL('./folder-lock.ts', import.meta.url));
    const args = [...container, process.execPath, '-e', script, module, folder];
    const holder = spawn('unshare', args);
    t.after(() => holder.kill());
    assert.equal(String(await once(holder.stdout, 'data')), 'locked');
    assert.equal(String(spawnSync('unshare', args).stdout), 'in use');
    holder.kill('SIGKILL');
    await once(holder, 'exit');
    assert.equal(String(spawnSync('unshare', args).stdout), 'locked');
  });
