import assert from 'node:assert/strict';
import { execFile, execFileSync, spawn, spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  utimesSync,
  watch,
  writeFileSync,
} from 'node:fs';
import { basename, join } from 'node:path';
import { after, type TestContext, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { gunzipSync, gzipSync } from 'node:zlib';
import { type Entry, manifestName, readArchive, writeArchive } from '#cli/backup/archive.ts';
import { otherStore } from '#cli/file-store.queries.ts';
import { fileStoreWarning } from '#cli/file-store-checks.ts';
import { exampleId, sha256 } from '#kit/base/ids.ts';
import { type ConnectionSource, inTransaction } from '#kit/db/connection.ts';
import { openDatabase, readOnly } from '#kit/db/database.ts';
import { migrationFiles } from '#kit/db/migrate.ts';
import { openPglite } from '#kit/db/pglite-source.ts';
import { openServer } from '#kit/db/server-source.ts';
import { someTables } from '#kit/db/table-load.ts';
import { createDiskStore } from '#kit/files/disk-store.ts';
import { cleanEnvironment, dataFolderOf, startApp } from '../browser/start-app.ts';
import { postFields, signedInAsLead, until } from '../crash/restart-under-traffic.ts';
import { filesFolder } from '../harness/files-folder.ts';
import { visitorAt } from '../harness/http-visitor.ts';
import { addEndpoint } from '../harness/webhook-receiver.ts';
import { freshDatabase, postgresServer } from '../postgres/server.ts';
import { readSnapshot, restore, select } from '../upgrade/snapshot.ts';

const program = fileURLToPath(new URL('../../bin/totem.mjs', import.meta.url));
const root = filesFolder();
const at = (name: string): string => join(root, name);
const backup = at('first.tar.gz');
/** Exports hold the site's address. */
const site = { PUBLIC_URL: 'http://localhost' };
const server = await postgresServer({ tuned: true });
after(() => server?.stop());

type Answer = { readonly code: number; readonly error?: string; readonly [key: string]: unknown };

/** Runs `totem … --json` on this data folder, and on this server database if one is given. */
function totem(args: readonly string[], data: string, url = ''): Promise<Answer> {
  const env = { ...cleanEnvironment(), ...site, DATABASE_URL: url };
  return new Promise((resolve) =>
    execFile(process.execPath, [program, ...args, '--data', data, '--json'], { env }, (error, out, err) =>
      resolve({ code: Number(error?.code ?? 0), err, ...JSON.parse(out || '{}') }),
    ),
  );
}

async function done(args: readonly string[], data: string, url = ''): Promise<Answer> {
  const answer = await totem(args, data, url);
  assert.equal(answer.code, 0, JSON.stringify(answer));
  return answer;
}

async function refusal(args: readonly string[], data: string, url = ''): Promise<string> {
  const { code, error } = await totem(args, data, url);
  return `${code} ${error}`;
}

function hashesIn(folder: string): Record<string, string> {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' });
  const files = names.filter((name) => statSync(join(folder, name)).isFile());
  return Object.fromEntries(files.map((name) => [name, sha256(readFileSync(join(folder, name)))]));
}

async function exported(data: string, url = ''): Promise<Record<string, string>> {
  const out = at(randomUUID());
  await done(['export', '--out', out], data, url);
  return hashesIn(out);
}

async function entriesOf(file: string): Promise<Entry[]> {
  const entries: Entry[] = [];
  for await (const entry of readArchive(file)) entries.push(entry);
  return entries;
}

/** Every row and sequence of a backup. Sorted, since text keys sort by each database's collation. */
async function contentOf(file: string): Promise<unknown> {
  const [manifest, ...others] = await entriesOf(file);
  const tables = others.filter(({ name }) => name.startsWith('tables/'));
  const lines = tables.flatMap(({ name, bytes }) =>
    String(bytes)
      .match(/.+/g)
      ?.map((line) => `${name.split('/')[1]} ${line}`),
  );
  const changedByRestore = /^(journal\.head |totem\.site_state |journal\.entry .*\tbackup\.restored\t)/;
  return [
    JSON.parse(String(manifest?.bytes)).sequences,
    lines.filter((line) => !changedByRestore.test(line ?? '')).sort(),
  ];
}

/** An empty database that belongs to a role without special rights, as at a hosting provider. */
async function serverDatabase(t: TestContext): Promise<{ url: string; source: ConnectionSource }> {
  assert.ok(server);
  const url = new URL(await freshDatabase(server));
  const source = openServer(url.href);
  const role = url.pathname.slice(1);
  const run = (sql: string): Promise<void> => inTransaction(source, (connection) => connection.exec(sql));
  await run(`create role ${role} login password '${role}'; alter database ${role} owner to ${role}`);
  t.after(() => run(`reassign owned by ${role} to current_user; drop role ${role}`).finally(source.close));
  return { url: Object.assign(url, { username: role, password: role }).href, source };
}

const webhookUrl = 'https://exemple.invalid/totem';
const original = { exports: {}, files: {} };

test('a backup taken while serving restores into the embedded database, with equal exports and files', async (t) => {
  const dataFolder = dataFolderOf('backup');
  const app = await startApp({ dataFolder, env: site });
  t.after(() => app.stop().finally(() => rmSync(dataFolder, { recursive: true })));
  await (await signedInAsLead(app.url)).post('/actualites/nouvelle', postFields('Gardé', 'a\tb\\N\n« é »'));
  const lead = visitorAt(app.url);
  await lead.post('/entrer-comme', { mandate: exampleId('mandate/territory-lead') });
  const { secret } = await addEndpoint(lead, webhookUrl, ['contact']);
  writeFileSync(
    at('checkpoint.json'),
    await (await fetch(`${app.url}/journal/point-de-controle.json`)).text(),
  );
  await done(['backup', '--out', backup], dataFolder);
  assert.equal(statSync(backup).mode & 0o077, 0);
  await until(() => readdirSync(join(dataFolder, 'snapshots')).length === 0);
  const verify = ['verify', '--checkpoint', at('checkpoint.json')];
  assert.equal((await done(verify, dataFolder))['intact'], true);
  original.exports = await exported(dataFolder);
  original.files = hashesIn(join(dataFolder, 'files'));
  assert.ok(Object.keys(original.exports).length > 10 && Object.keys(original.files).length > 0);

  await done(['restore', backup], at('embedded'));
  assert.deepEqual(await exported(at('embedded')), original.exports);
  assert.deepEqual(hashesIn(at('embedded/files')), original.files);
  assert.equal(await refusal(['restore', backup], at('embedded')), '3 TARGET_NOT_EMPTY');

  // The key is not in the backup: an auditor verifies without it, and signing resumes once its copy is back.
  assert.ok(!gunzipSync(readFileSync(backup)).includes('PRIVATE KEY'));
  assert.ok(!gunzipSync(readFileSync(backup)).includes(secret.slice('whsec_'.length)));
  assert.match(JSON.stringify((await done(verify, at('embedded')))['checkpoint']), /"EXTENDS"/);
  assert.equal(await refusal(['keys', 'rotate'], at('embedded')), '3 KEY_MISSING');
  copyFileSync(join(dataFolder, 'signing-keys.json'), at('embedded/signing-keys.json'));
  assert.match(
    JSON.stringify((await done(['keys', 'rotate'], at('embedded')))['keys']),
    /"retired".*"active"/,
  );
});

async function dumpAndRepair(t: TestContext, url: string): Promise<void> {
  const major = (version: unknown): number => Number(/\d+/.exec(String(version))?.[0]);
  if (major(spawnSync('pg_dump', ['--version']).stdout) !== major(server?.version))
    return t.skip('no pg_dump of the server’s version here');
  const [copy, repaired] = [await serverDatabase(t), await serverDatabase(t)];
  execFileSync('pg_dump', ['--format=custom', `--file=${at('totem.dump')}`, url]);
  execFileSync('pg_restore', ['--no-owner', '--exit-on-error', `--dbname=${copy.url}`, at('totem.dump')]);
  assert.partialDeepStrictEqual(await done(['verify'], at('server'), copy.url), {
    definitions: { intact: true },
  });

  await select(
    copy.source,
    'create or replace view register.standing_company_fact as table register.company_fact',
  );
  assert.partialDeepStrictEqual(await totem(['verify'], at('server'), copy.url), {
    code: 1,
    intact: false,
    definitions: { faults: [{ fault: 'CHANGED', kind: 'view', name: 'register.standing_company_fact' }] },
  });
  await done(['backup', '--out', at('altered.tar.gz')], at('server'), copy.url);
  await done(['restore', at('altered.tar.gz')], at('server'), repaired.url);
  await done(['verify'], at('server'), repaired.url);
}

test('the same backup restores into a server, whose own backup holds the same rows', async (t) => {
  if (!server) return t.skip('no PostgreSQL server here');
  const { url, source } = await serverDatabase(t);
  await done(['restore', backup], at('server'), url);
  assert.deepEqual(await exported(at('server'), url), original.exports);
  assert.deepEqual(hashesIn(at('server/files')), original.files);
  await done(['backup', '--out', at('second.tar.gz')], at('server'), url);
  // But for the webhook, which a restore pauses.
  const before = JSON.stringify(await contentOf(backup));
  const paused = before.replace(`${webhookUrl}\\tactive`, `${webhookUrl}\\trestored`);
  assert.notEqual(paused, before);
  assert.deepEqual(await contentOf(at('second.tar.gz')), JSON.parse(paused));
  await assert.rejects(select(source, 'delete from journal.entry'), /ROWS_ARE_ONLY_ADDED/);
  await assert.rejects(
    select(source, `insert into evidence.piece_withdrawal values (gen_random_uuid(), now(), 'x')`),
    { code: '23503' },
  );
  assert.equal(await refusal(['restore', backup], at('server'), url), '3 TARGET_NOT_EMPTY');

  await t.test('another file store is noticed, and its backup replaces no complete one', async () => {
    const other = async (name: string): Promise<string | null> => {
      const store = createDiskStore(at(`${name}/files`));
      assert.equal(await fileStoreWarning({ s3: null, dataFolder: at(name) }, source, store, 'en'), null);
      return otherStore({ db: readOnly(openDatabase(source)), files: store });
    };
    assert.deepEqual([await other('server'), await other('server')], [null, null]);
    assert.equal(await other('elsewhere'), at('server/files'));
    const before = readFileSync(at('second.tar.gz'));
    assert.equal(
      await refusal(['backup', '--out', at('second.tar.gz')], at('elsewhere'), url),
      '1 FILES_MISSING',
    );
    assert.ok(readFileSync(at('second.tar.gz')).equals(before) && existsSync(at('second.tar.gz.incomplete')));
  });
  await t.test(
    'pg_dump and pg_restore raise no alarm; a replaced view does, and a backup and restore repairs it',
    (own) => dumpAndRepair(own, url),
  );
});

test('a truncated, altered, newer or foreign file is refused, and nothing is written', async (t) => {
  const whole = readFileSync(backup);
  const tar = gunzipSync(whole);
  tar.write('X', tar.indexOf('Gardé'));
  const entries = await entriesOf(backup);
  await writeArchive(
    at('newer'),
    (async function* () {
      const manifest = String(entries[0]?.bytes).replace('"migrations": {', '$&"9999-later.sql": "0",');
      yield* [{ name: manifestName, bytes: Buffer.from(manifest) }, ...entries.slice(1)];
    })(),
  );
  const cases: [Uint8Array | string, string][] = [
    [whole.subarray(0, whole.length >> 1), '2 DAMAGED'],
    [whole.subarray(0, -1), '2 DAMAGED'],
    [gzipSync(tar), '2 DAMAGED'],
    ['nom;siren\n', '2 NOT_A_BACKUP'],
    [readFileSync(at('newer')), '3 NEWER'],
  ];
  for (const [bytes, expected] of cases) {
    writeFileSync(at('bad'), bytes);
    assert.equal(await refusal(['restore', at('bad')], at('untouched')), expected);
  }
  assert.equal(await refusal(['restore', at('absent')], at('untouched')), '2 UNREADABLE');
  if (server) {
    const { url, source } = await serverDatabase(t);
    writeFileSync(at('bad'), whole.subarray(0, -1));
    assert.equal(await refusal(['restore', at('bad')], at('untouched'), url), '2 DAMAGED');
    assert.equal(await refusal(['verify'], at('untouched'), url), '1 NO_DATABASE');
    assert.deepEqual(await inTransaction(source, someTables), []);
  }
  assert.equal(existsSync(at('untouched')), false);
});

test('commands that only read fail on a mistyped folder and create nothing; a backup replaces no other file', async () => {
  const commands = [
    'verify',
    `export --out ${at('out')}`,
    'funding export --format fec',
    `backup --out ${at('out')}`,
  ];
  for (const command of commands)
    assert.equal(await refusal(command.split(' '), at('mistyped')), '1 NO_DATABASE', command);
  assert.deepEqual([existsSync(at('mistyped')), existsSync(at('out'))], [false, false]);
  writeFileSync(at('notes.txt'), 'mine');
  assert.equal(await refusal(['backup', '--out', at('notes.txt')], at('embedded')), '3 FILE_EXISTS');
});

test('a stopped backup removes its unfinished file, and the next backup removes that of a killed one', async () => {
  const folder = at('nightly');
  mkdirSync(folder);
  const command = ['backup', '--out', join(folder, 'totem.tar.gz')];
  const stopWhileWriting = async (signal: NodeJS.Signals): Promise<string[]> => {
    const child = spawn(process.execPath, [program, ...command, '--data', at('embedded')], {
      env: cleanEnvironment(),
    });
    const watcher = watch(folder, () => {
      watcher.close();
      child.kill(signal);
    });
    await once(child, 'exit').finally(() => watcher.close());
    return readdirSync(folder);
  };
  assert.deepEqual(await stopWhileWriting('SIGTERM'), []);
  assert.match(String(await stopWhileWriting('SIGKILL')), /^totem\.tar\.gz\.totem-\d+\.part$/);

  const running = [`totem.tar.gz.totem-${process.pid}.part`, 'tuesday.tar.gz.totem-99999999.part'];
  const foreign = 'film.2024.part';
  const old = ['monday.tar.gz.totem-1.part', foreign];
  for (const name of [...running, ...old, 'totem.tar.gz.99999999.part'])
    writeFileSync(join(folder, name), 'x');
  for (const name of old) utimesSync(join(folder, name), 0, 0);
  await done(command, at('embedded'));
  assert.deepEqual(readdirSync(folder).sort(), [foreign, 'totem.tar.gz', ...running]);
});

test('a backup of the first release’s data restores at this version', async (t) => {
  if (!server) return t.skip('no PostgreSQL server here');
  const snapshot = readSnapshot(new URL('../upgrade/fixtures/2431bf4-own.json.br', import.meta.url));
  const url = await freshDatabase(server);
  const released = openServer(url);
  await restore(released, snapshot).finally(released.close);
  for (const [path, content] of Object.entries(snapshot.files))
    await createDiskStore(at('released/files')).put(basename(path), Buffer.from(content, 'base64'), '');
  await done(['backup', '--out', at('released.tar.gz')], at('released'), url);
  const target = await serverDatabase(t);
  await done(['restore', at('released.tar.gz')], at('later'), target.url);
  assert.equal(
    (await select(target.source, 'select from totem.migration')).length,
    (await migrationFiles()).length,
  );
  const { rows } = await done(['verify'], at('later'), target.url);
  // The upgrade only adds entries that seal what it found, and the restore adds its own.
  const sealing = await select(target.source, "select from journal.entry where event = 'records.sealed'");
  assert.ok(sealing.length > 0);
  assert.equal(
    Number(rows) - sealing.length - 1,
    snapshot.tables.find(({ name }) => name === 'journal.entry')?.rows.length,
  );
  assert.deepEqual(hashesIn(at('later/files')), hashesIn(at('released/files')));
});

test('the embedded database is copied before a migration, and refused when it is newer than the program', async () => {
  const ask = async (folder: string, sql: string): Promise<unknown[]> => {
    const source = await openPglite({ folder: at(folder), template: null });
    return select(source, sql).finally(source.close);
  };
  await ask(
    'embedded/database',
    `do $$ begin drop table totem.file_store; delete from totem.migration where name like '0211-%'; end $$`,
  );
  assert.match(String((await done(['migrate'], at('embedded')))['err']), /before-0211-totem-file-store/);
  assert.deepEqual(
    await ask(
      'embedded/backups/before-0211-totem-file-store',
      `select to_regclass('totem.file_store') as added from site.post where slug = 'garde'`,
    ),
    [{ added: null }],
  );
  await ask('embedded/database', `insert into totem.migration values ('9999-later.sql', '', now())`);
  assert.equal(await refusal(['start', '--port', '0'], at('embedded')), '3 NEWER_DATABASE');
});
