import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { cpSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { recurringTasks } from '#app/tasks.ts';
import { fileStoreOf, keyFileOf } from '#cli/adapters.ts';
import { readArchive, signingKeysName } from '#cli/backup/archive.ts';
import { newKeyFile } from '#cli/backup/encryption.ts';
import { checkBackup } from '#cli/backup/restore-backup.ts';
import { declareInstance } from '#cli/instance.ts';
import { openHome } from '#cli/open-home.ts';
import { setUpKeys } from '#journal/checkpoints/keys.actions.ts';
import { journalHead } from '#journal/public.ts';
import { Scheduler } from '#journal/scheduler/actions.ts';
import { sha256 } from '#kit/base/ids.ts';
import { fileAddress } from '#kit/files/file-store.ts';
import type { S3Place } from '#kit/files/s3-place.ts';
import { backupRefusals, backupWords } from '#site/backups/messages.ts';
import { readBackupStatus } from '#site/backups/queries.ts';
import { backupSettingsPath, healthPath, readBackupName } from '#site/backups/rules.ts';
import { startBackups } from '#site/backups/runs.actions.ts';
import { healthWords } from '#site/health/messages.ts';
import { cleanEnvironment, startApp } from '../browser/start-app.ts';
import { filesFolder } from '../harness/files-folder.ts';
import { administratorEmail, host, settingsWith, signInAdministrator } from '../harness/hosted-site.ts';
import { sendTo } from '../harness/http-visitor.ts';
import { until } from '../harness/local-servers.ts';
import { mockBucket } from '../harness/s3-mock.ts';
import { runTask } from '../harness/scheduler.ts';
import { smallDisk } from '../harness/small-disk.ts';
import { storedRow } from '../harness/stored.ts';
import { Visitor } from '../harness/visitor.ts';
import { type World, worldOn } from '../harness/world.ts';
import { root } from '../kinds.ts';
import { freshDatabase, postgresServer } from '../postgres/server.ts';

type Variables = Record<string, string>;

function totem(env: Variables, ...args: string[]): Promise<{ error?: string; intact?: boolean }> {
  const options = { cwd: root, env: { ...cleanEnvironment(), ...env } };
  return new Promise((resolve) =>
    execFile(process.execPath, ['bin/totem.mjs', ...args, '--json'], options, (_, out, err) =>
      resolve(out ? JSON.parse(out) : { error: err }),
    ),
  );
}

/** A new site with a clock that the test moves. It is on a PostgreSQL server where there is one, which is quicker. */
async function newSite(t: TestContext, env: Variables) {
  const server = await postgresServer({ tuned: true });
  const settings = settingsWith({ ...env, ...(server && { DATABASE_URL: await freshDatabase(server) }) });
  const home = await openHome(settings, () => {});
  let closing: Promise<unknown> | undefined;
  const close = (): Promise<unknown> => {
    closing ??= home.close().then(() => server?.stop());
    return closing;
  };
  t.after(close);
  const world = worldOn(home.source, { example: false, sandbox: false });
  Object.assign(world.parts, { files: fileStoreOf(settings), keyFile: keyFileOf(settings) });
  host(world, settings);
  await setUpKeys(world.ctx);
  await declareInstance(home.database, 'own', world.ctx.now());
  await startBackups(world.ctx);
  return { world, settings, close };
}

function bucketVariables(s3: S3Place): Variables {
  return {
    TOTEM_BACKUP_S3_ENDPOINT: s3.endpoint,
    TOTEM_BACKUP_S3_BUCKET: s3.bucket,
    TOTEM_BACKUP_S3_ACCESS_KEY_ID: s3.accessKeyId,
    TOTEM_BACKUP_S3_SECRET_ACCESS_KEY: s3.secretAccessKey,
  };
}

const backupsIn = (folder: string): string[] => readdirSync(folder).filter(readBackupName);

const nightOf = (day: number): string => new Date(Date.UTC(2026, 10, 23 + day, 2, 1)).toISOString();

async function faultAfterNight(world: World, day: number): Promise<string | null> {
  world.at(nightOf(day));
  await runTask(world, 'backups');
  return (await readBackupStatus(world.ctx)).fault;
}

async function addFile({ ctx }: World, size: number): Promise<string> {
  const bytes = randomBytes(size);
  await ctx.files.put(sha256(bytes), bytes, 'application/octet-stream');
  return sha256(bytes);
}

test('five weeks pass, the data folder is destroyed, and the site is restored from the bucket', async (t) => {
  const { s3, objects, faults, close: closeBucket } = await mockBucket();
  t.after(closeBucket);
  const { world, settings, close } = await newSite(t, { TOTEM_BACKUP_ALLOW: 'loopback' });
  const [identity, wrong] = [join(filesFolder(), 'key'), join(filesFolder(), 'key')];
  for (const path of [identity, wrong]) writeFileSync(path, await newKeyFile());
  assert.equal(await faultAfterNight(world, 1), null);
  const anna = await signInAdministrator(world);
  const [publicKey = ''] = readFileSync(identity, 'utf8').split('\n');
  await anna.send((await anna.get(backupSettingsPath)).form(backupWords.save), {
    place: 'bucket',
    ...s3,
    publicKey,
  });
  const badNights = new Map([
    [10, ['down', 'BUCKET']],
    [11, ['damaged', 'READ_BACK']],
    [12, ['PutObject', 'BUCKET']],
  ]);
  for (let day = 2; day < 37; day += 1) {
    const [fault, expected = null] = badNights.get(day) ?? [];
    const before = [...objects.keys()];
    if (fault) faults.add(fault);
    assert.equal(await faultAfterNight(world, day), expected, `night ${day}`);
    if (fault) assert.deepEqual([...objects.keys()], before);
    faults.clear();
  }
  const hash = await addFile(world, 5_100_000);
  (await (await signInAdministrator(world)).get(healthPath)).shows(
    backupWords.checked,
    healthWords.keyInBackup,
  );
  assert.equal(await faultAfterNight(world, 37), null);
  assert.equal(
    [...objects.keys()].map((name) => /\d\d-\d\d(?=T)/.exec(name)).join(' '),
    '11-30 12-07 12-14 12-21 12-24 12-25 12-26 12-27 12-28 12-29 12-30',
  );
  assert.deepEqual(readdirSync(join(settings.dataFolder, 'backups')), []);
  const [head, key] = [await journalHead(world.ctx), readFileSync(settings.keyFile, 'utf8')];
  await close();
  rmSync(settings.dataFolder, { recursive: true });

  const env = { TOTEM_DATA: settings.dataFolder, ...bucketVariables(s3) };
  assert.equal((await totem(env, 'restore', '--from-bucket')).error, 'KEY_NEEDED');
  assert.equal((await totem(env, 'restore', '--from-bucket', '--identity', wrong)).error, 'WRONG_KEY');
  assert.equal((await totem(env, 'restore', '--from-bucket', '--identity', identity)).error, undefined);
  assert.equal((await totem(env, 'verify')).intact, true);
  assert.equal(readFileSync(settings.keyFile, 'utf8'), key);
  assert.equal(sha256(readFileSync(join(settings.dataFolder, 'files', fileAddress(hash)))), hash);
  const restored = await openHome({ ...settings, databaseUrl: null }, () => {});
  t.after(restored.close);
  const recovered = worldOn(restored.source, { example: false, sandbox: false });
  const { previous } = await storedRow(recovered, 'journal.entry', { event: 'backup.restored' });
  assert.deepEqual([previous, (await readBackupStatus(recovered.ctx)).settings?.state], [head, 'restored']);
});

test('two schedulers make one backup, with the signing key beside it; a damaged upload keeps the last complete one', async (t) => {
  const folder = filesFolder();
  const { world, settings } = await newSite(t, { TOTEM_BACKUP_FOLDER: folder });
  const tasks = recurringTasks(world.parts).filter(({ name }) => name === 'backups');
  const schedulers = [1, 2].map(() => new Scheduler(world.ctx, tasks, world.parts));
  const hash = await addFile(world, 10);
  world.at(nightOf(1));
  await Promise.all(schedulers.map((one) => one.runDue().then(() => one.idle())));
  const [keyCopy = '', first = '', ...others] = readdirSync(folder);
  assert.equal(readFileSync(join(folder, keyCopy), 'utf8'), readFileSync(settings.keyFile, 'utf8'));
  assert.equal(statSync(join(folder, keyCopy)).mode & 0o077, 0);
  assert.deepEqual([others, (await readBackupStatus(world.ctx)).fault], [[], null]);
  for await (const { name } of readArchive(join(folder, first))) assert.notEqual(name, signingKeysName);
  writeFileSync(join(settings.dataFolder, 'files', fileAddress(hash)), 'damaged');
  assert.equal(await faultAfterNight(world, 60), 'INCOMPLETE');
  assert.equal(readdirSync(folder)[1], first);
});

test('without an encryption key nothing goes to the bucket, and the backup on the server restores a site that signs', async (t) => {
  const { s3, objects, close: closeBucket } = await mockBucket();
  t.after(closeBucket);
  const { world, settings, close } = await newSite(t, bucketVariables(s3));
  assert.equal(await faultAfterNight(world, 1), 'NOT_ENCRYPTED');
  await runTask(world, 'obligations');
  assert.equal(objects.size, 0);
  const saved = filesFolder();
  cpSync(join(settings.dataFolder, 'backups'), saved, { recursive: true });
  const [backup = ''] = backupsIn(saved);

  const anna = await signInAdministrator(world);
  const form = (await anna.get(backupSettingsPath)).form(backupWords.save);
  assert.deepEqual((await anna.send(form)).refusals(backupRefusals), { publicKey: 'KEY_NEEDED' });
  await anna.send(form, { publicKey: (await newKeyFile()).split('\n')[0] ?? '' });
  assert.equal(await faultAfterNight(world, 2), null);
  assert.match([...objects.keys()].join(), /^totem-[^,]+\.age$/);
  await close();
  rmSync(settings.dataFolder, { recursive: true });

  const env = { TOTEM_DATA: filesFolder() };
  assert.equal((await totem(env, 'restore', join(saved, backup))).error, undefined);
  assert.partialDeepStrictEqual(await totem(env, 'keys'), { problem: null, keys: [{ state: 'active' }] });
});

test('a backup stops before the disk is full, and a small disk keeps fewer', async (t) => {
  const disk = await smallDisk(t, 212);
  if (!disk) return t.skip('no small disk can be mounted here');
  const folder = join(disk.folder, 'backups');
  const TOTEM_BACKUP_PUBLIC_KEY = /age1\w+/.exec(await newKeyFile())?.[0] ?? '';
  const { world } = await newSite(t, { TOTEM_BACKUP_FOLDER: folder, TOTEM_BACKUP_PUBLIC_KEY });
  await addFile(world, 2_000_000);
  for (let day = 1; day <= 6; day += 1) assert.equal(await faultAfterNight(world, day), null);
  const before = readdirSync(folder);
  assert.equal(before.length, 4);
  disk.leave(201);
  assert.equal(await faultAfterNight(world, 7), 'NO_SPACE');
  assert.deepEqual(readdirSync(folder), before);
  disk.clear();
  assert.equal(await faultAfterNight(world, 8), null);
});

test('an embedded site that is killed during a backup keeps the last one, and says so', async (t) => {
  const dataFolder = filesFolder();
  const folder = join(dataFolder, 'backups');
  const start = async () => {
    const app = await startApp({ dataFolder, args: ['--empty', '--administrator', administratorEmail] });
    t.after(app.kill9);
    await until('the link', 30, async () => app.output().includes('/connexion/'));
    const anna = new Visitor(sendTo(app.url));
    await anna.post(/\/connexion\/\S+/.exec(app.output())?.[0] ?? '', {});
    const shows = (text: string) =>
      until(text, 120, async () => (await anna.get(healthPath)).text.includes(text));
    return { app, shows, backUp: () => anna.post(healthPath, { act: 'backup' }) };
  };
  const backups = (): string[] => backupsIn(folder);
  const first = await start();
  await first.backUp();
  await first.shows(backupWords.checked.fr);
  const [good = ''] = backups();
  await first.backUp();
  await until('the copy', 120, async () => readdirSync(join(dataFolder, 'snapshots')).length > 0);
  await first.app.kill9();

  const second = await start();
  await second.backUp();
  await second.shows(backupWords.failed.fr);
  assert.equal((await fetch(`${second.app.url}/readyz?strict`)).status, 503);
  await checkBackup(join(folder, good));
  await second.backUp();
  await until('a new backup', 120, async () => (await fetch(`${second.app.url}/readyz?strict`)).ok);
  assert.deepEqual([backups().length, readdirSync(join(dataFolder, 'snapshots'))], [2, []]);
});

test('on a small host, an embedded site is backed up without a second database', async (t) => {
  const dataFolder = filesFolder();
  const args = ['--empty', '--administrator', administratorEmail];
  const app = await startApp({ dataFolder, args, env: { NODE_OPTIONS: '--max-old-space-size=256' } });
  t.after(app.kill9);
  await until('the link', 30, async () => app.output().includes('/connexion/'));
  const anna = new Visitor(sendTo(app.url));
  await anna.post(/\/connexion\/\S+/.exec(app.output())?.[0] ?? '', {});
  await anna.post(healthPath, { act: 'backup' });
  const isChecked = async () => (await anna.get(healthPath)).text.includes(backupWords.checked.fr);
  await until('the backup', 120, isChecked);
  const folder = join(dataFolder, 'backups');
  const [backup = ''] = backupsIn(folder);
  await checkBackup(join(folder, backup));
  assert.ok(!readdirSync(dataFolder).includes('snapshots'));
});
