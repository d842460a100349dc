// A data folder of release 0.11 moves to today's PostgreSQL. TOTEM_TEST_KILLS adds that many kills at random moments.
import assert from 'node:assert/strict';
import { type ChildProcess, spawn } from 'node:child_process';
import { hash } from 'node:crypto';
import { once } from 'node:events';
import { cpSync, readdirSync, readFileSync, renameSync } from 'node:fs';
import { join, relative } from 'node:path';
import { test } from 'node:test';
import { deleteOldUpgradeCopies } from '#cli/embedded-folder.ts';
import { wallClock } from '#kit/dates/clock.ts';
import { openPglite } from '#kit/db/pglite-source.ts';
import { cleanEnvironment } from '../browser/start-app.ts';
import { filesFolder } from '../harness/files-folder.ts';
import { smallDisk } from '../harness/small-disk.ts';
import { fixture, lostRows, readSnapshot, rowsOf } from '../upgrade/snapshot.ts';
import { writeReleasedFolder } from '../upgrade/upgraded.ts';

const snapshot = readSnapshot(fixture('b9f855037-texts.json.br'));
const dataFolder = filesFolder();
await writeReleasedFolder(snapshot, dataFolder);
const original = hashesIn(join(dataFolder, 'database'));

interface Run {
  readonly folder?: string;
  readonly nodeOptions?: string;
  /** Called with each line of progress. */
  readonly onLine?: (line: string, child: ChildProcess) => void;
}

async function totem(args: readonly string[], { folder = dataFolder, nodeOptions = '', onLine }: Run = {}) {
  const child = spawn(process.execPath, ['bin/totem.mjs', ...args, '--data', folder, '--lang', 'en'], {
    env: { ...cleanEnvironment(), NODE_OPTIONS: nodeOptions },
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  let said = '';
  child.stderr.setEncoding('utf8').on('data', (line: string) => {
    said += line;
    onLine?.(line, child);
  });
  const [code, signal] = await once(child, 'close');
  return { end: code ?? signal, said };
}

function hashesIn(folder: string): Record<string, string> {
  const paths = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name));
  return Object.fromEntries(paths.map((path) => [relative(folder, path), hash('sha1', readFileSync(path))]));
}

function databasesIn(folder: string): string[] {
  return readdirSync(folder).filter((name) => name.startsWith('database'));
}

function assertUnchanged(folder: string): void {
  assert.deepEqual(databasesIn(folder), ['database']);
  assert.deepEqual(hashesIn(join(folder, 'database')), original);
}

test('with too little memory, the move says what to do and changes nothing', async () => {
  const { end, said } = await totem(['migrate'], { nodeOptions: '--max-old-space-size=128' });
  assert.match(said, /needs \d+ MB of memory, and Totem has 256.*totem migrate/);
  assert.equal(end, 1);
  assertUnchanged(dataFolder);
});

test('a disk that is too small, or that fills during the move, leaves the folder as it was', async (t) => {
  const disk = await smallDisk(t, 500);
  if (!disk) return t.skip('cannot mount a tmpfs with unshare here');
  const { folder } = disk;
  cpSync(dataFolder, folder, { recursive: true });
  disk.leave(100);
  const refused = await totem(['migrate'], { folder });
  assert.match(refused.said, /^Disk full: \d+ MB are left for .*, and at least \d{3} are needed/);
  assertUnchanged(folder);

  disk.clear();
  const onLine = (line: string): void => {
    if (line.includes('Step 3 of 3')) disk.leave(0);
  };
  const { end, said } = await totem(['migrate'], { folder, onLine });
  assert.match(said, /Step 3 of 3.*Disk full/s);
  assert.equal(end, 1);
  assertUnchanged(folder);
});

test('a backup reads the folder without moving it', async () => {
  const { end, said } = await totem(['backup', '--out', join(filesFolder(), 'backup.tar.gz')]);
  assert.equal(end, 0, said);
  assertUnchanged(dataFolder);
});

test('a move that is killed starts again, and keeps every row', async (t) => {
  let moveMs = 0;
  let began = 0;
  const killAfterComparing: Run['onLine'] = (line, child) => {
    began ||= performance.now();
    moveMs = performance.now() - began;
    if (line.includes('Migrating')) child.kill('SIGKILL');
  };
  assert.equal((await totem(['migrate'], { onLine: killAfterComparing })).end, 'SIGKILL');
  assert.deepEqual(hashesIn(join(dataFolder, 'database')), original);
  for (let left = Number(process.env['TOTEM_TEST_KILLS'] ?? 1); left > 0; left -= 1) {
    const delay = Math.random() * moveMs;
    let timer: NodeJS.Timeout | undefined;
    const onLine: Run['onLine'] = (line, child) => {
      timer ??= setTimeout(() => child.kill('SIGKILL'), delay);
      if (line.includes('Migrating')) child.kill('SIGKILL');
    };
    const { end, said } = await totem(['migrate'], { onLine });
    clearTimeout(timer);
    t.diagnostic(`killed after ${Math.round(delay)} ms, at « ${said.trim().split('\n').at(-1)} »`);
    assert.equal(end, 'SIGKILL', said);
    assert.deepEqual(hashesIn(join(dataFolder, 'database')), original);
  }

  const { end, said } = await totem(['verify']);
  assert.equal(end, 0, said);
  const [, kept = '', ...others] = databasesIn(dataFolder).sort();
  assert.deepEqual(others, []);
  assert.ok(said.includes(kept), said);
  assert.deepEqual(hashesIn(join(dataFolder, kept)), original);

  // As after a kill between the two renamings.
  renameSync(join(dataFolder, 'database'), join(dataFolder, 'database.moved'));
  assert.equal((await totem(['migrate'])).end, 0);
  const source = await openPglite({ folder: join(dataFolder, 'database'), template: null });
  t.after(() => source.close());
  assert.deepEqual(await lostRows(source, snapshot), []);
  // A restore would end the sessions, and record itself.
  const tables = snapshot.tables.filter(({ name }) => ['people.session', 'totem.site_state'].includes(name));
  assert.equal(tables.length, 2);
  for (const table of tables)
    assert.equal((await rowsOf(source, table)).length, table.rows.length, table.name);
});

test('the former folder is deleted after 35 days', async () => {
  const after = (days: number): Date => new Date(wallClock().getTime() + days * 86_400_000);
  await deleteOldUpgradeCopies(dataFolder, after(34));
  assert.equal(databasesIn(dataFolder).length, 2);
  await deleteOldUpgradeCopies(dataFolder, after(36));
  assert.deepEqual(databasesIn(dataFolder), ['database']);
});
