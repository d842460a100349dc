import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { newKeyFile } from '#cli/backup/encryption.ts';
import { healthReadings } from '#cli/health-metrics.ts';
import { createHosting } from '#cli/hosting.ts';
import { Scheduler } from '#journal/scheduler/actions.ts';
import { workspaceWords } from '#people/workspace/messages.ts';
import {
  administratorEmail,
  host,
  settingsWith,
  signInAdministrator,
  withMail,
} from '../../../test/harness/hosted-site.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { mockBucket } from '../../../test/harness/s3-mock.ts';
import { runTask } from '../../../test/harness/scheduler.ts';
import { lastEntry, outbox, storedRow, storedRows } from '../../../test/harness/stored.ts';
import { tablesWith } from '../../../test/harness/tables-with.ts';
import { filled } from '../../../test/harness/wording.ts';
import { onEmpty, onPeople, type World } from '../../../test/harness/world.ts';
import { backupFaults, backupRefusals, backupWords } from '../backups/messages.ts';
import { backupSettingsPath, healthPath } from '../backups/rules.ts';
import { startBackups } from '../backups/runs.actions.ts';
import { healthWords } from './messages.ts';

const [publicKey = ''] = (await newKeyFile()).split('\n');

const alerts = async (world: World): Promise<number> =>
  (await outbox(world, { to: administratorEmail })).filter(({ body }) => body.includes(healthPath)).length;

const metric = async ({ ctx, parts }: World, name: string): Promise<number | undefined> =>
  healthReadings(ctx, parts)
    .find((one) => one.name === name)
    ?.read();

onEmpty('a bucket that is down is a task, a mail and a metric', async (world) => {
  const bucket = await mockBucket();
  host(world, settingsWith({ ...withMail, TOTEM_BACKUP_ALLOW: 'loopback' }));
  await startBackups(world.ctx);
  const anna = await signInAdministrator(world);
  const settings = await anna.follow(await anna.get('/mon-espace'), healthWords.backupStep);
  const saved = await anna.send(settings.form(backupWords.save), {
    place: 'bucket',
    ...bucket.s3,
    publicKey,
  });
  saved.shows(backupWords.running);
  assert.partialDeepStrictEqual(await lastEntry(world), {
    event: 'backups.configured',
    role: 'administrator',
  });
  assert.deepEqual(await tablesWith(world, bucket.s3.secretAccessKey), []);

  bucket.faults.add('down');
  for (const time of ['09:01', '09:30', '10:02']) {
    world.at(`2026-11-23T${time}:00Z`);
    await runTask(world, 'backups');
  }
  assert.equal((await storedRows(world, 'totem.backup', { failure: 'BUCKET' })).length, 2);
  assert.deepEqual([await alerts(world), await metric(world, 'totem_backup_failed')], [1, 1]);
  const status = await anna.follow(await anna.get('/mon-espace'), backupWords.failed);
  status.shows(backupFaults.BUCKET, healthWords.toCheck);
  await anna.send(status.form(backupWords.now));
  assert.partialDeepStrictEqual(await storedRow(world, 'totem.backup_settings'), { is_requested: true });

  await anna.send((await anna.get(backupSettingsPath)).form(backupWords.save), { place: 'none' });
  assert.equal(await metric(world, 'totem_backup_failed'), 0);
  bucket.faults.clear();
  await anna.send((await anna.get(backupSettingsPath)).form(backupWords.save), { place: 'bucket' });
  assert.partialDeepStrictEqual(await storedRow(world, 'totem.backup_settings'), { state: 'on' });
  bucket.close();
});

onEmpty('a private address, a refused key or a wrong public key is not saved', async (world) => {
  const bucket = await mockBucket('DeleteObject');
  host(world, settingsWith({}));
  const anna = await signInAdministrator(world);
  const settings = await anna.get(backupSettingsPath);
  const refusals = async (answers: Record<string, string>): Promise<unknown> =>
    (await anna.send(settings.form(backupWords.save), answers)).refusals(backupRefusals);
  const entered = { place: 'bucket', ...bucket.s3, publicKey };
  assert.deepEqual(await refusals({ ...entered, publicKey: '' }), { publicKey: 'KEY_NEEDED' });
  assert.deepEqual(await refusals(entered), { endpoint: 'ADDRESS' });
  assert.equal(bucket.objects.size, 0);
  const allowing = settingsWith({ TOTEM_BACKUP_ALLOW: 'loopback' });
  host(world, { ...allowing, s3: bucket.s3 });
  assert.deepEqual(await refusals(entered), { bucket: 'SAME_BUCKET' });
  host(world, allowing);
  assert.deepEqual(await refusals(entered), { bucket: 'BUCKET_REFUSED' });
  assert.deepEqual(await refusals({ ...entered, secretAccessKey: '' }), { secretAccessKey: 'SECRET_NEEDED' });
  const keyFile = await anna.download(backupSettingsPath, settings.form(backupWords.newKey).bodyWith({}));
  const [firstLine = '', privateKey = ''] = keyFile.toString().split('\n');
  assert.deepEqual(await refusals({ publicKey: privateKey }), { publicKey: 'KEY_PRIVATE' });
  assert.deepEqual(await refusals({ publicKey: firstLine.slice(0, -1) }), { publicKey: 'KEY_INVALID' });
  world.at('2026-11-23T09:31:00Z');
  assert.match(
    (await anna.send(settings.form(backupWords.save), { publicKey: firstLine })).path,
    /^\/connexion/,
  );
  assert.deepEqual(await storedRows(world, 'totem.backup_settings'), []);
  bucket.close();
});

onEmpty('a failing task is mailed each week, once alerts are on', async (world) => {
  const task = { name: 'trial', every: { minutes: 1 }, run: () => Promise.reject(new Error('Zqfault')) };
  const scheduler = new Scheduler(world.ctx, [task], { publicUrl: '', log: () => {} });
  host(world, settingsWith({ ...withMail, TOTEM_BACKUP: 'false' })).scheduler = scheduler;
  const anna = await signInAdministrator(world);
  await scheduler.runDue();
  await runTask(world, 'alerts');
  assert.deepEqual([await alerts(world), await metric(world, 'totem_tasks_failed')], [0, 1]);
  const status = await anna.follow(await anna.get('/mon-espace'), filled(healthWords.taskFailed, 'trial'));
  status.row(healthWords.lastRuns, 'trial').cell(healthWords.result).is(healthWords.failed);
  await anna.send((await anna.follow(status, backupWords.settings)).form(backupWords.save));
  for (const [day, count] of [
    ['11-24', 1],
    ['11-30', 1],
    ['12-01', 2],
  ]) {
    world.at(`2026-${day}T09:00:00Z`);
    await runTask(world, 'alerts');
    assert.equal(await alerts(world), count);
  }
});

onEmpty('the starting steps begin with a passkey or a test mail', async (world) => {
  host(world, settingsWith({}));
  await startBackups(world.ctx);
  const anna = await signInAdministrator(world);
  const steps = async () => (await anna.get('/mon-espace')).find('region', workspaceWords.firstSteps);
  (await steps()).shows(healthWords.passkeyStep, healthWords.lockOut, healthWords.backupStep);
  (await anna.get(healthPath)).shows(healthWords.noMail, backupWords.data, healthWords.keyNotSaved);
  host(world, settingsWith(withMail));
  await anna.send((await anna.follow(await steps(), healthWords.testStep)).form(healthWords.test));
  assert.equal((await outbox(world, { to: administratorEmail, body: healthWords.testBody })).length, 1);
  await sqlOn(world, `update people.outbox_message set state = 'sent', sent_at = created_at`);
  (await steps()).lacks(healthWords.testStep);
});

onEmpty('a download needs the host’s consent and a fresh sign-in, and is journalled', async (world) => {
  const settings = settingsWith({ TOTEM_BACKUP_DOWNLOAD: 'true' });
  const folder = join(settings.dataFolder, 'backups');
  mkdirSync(folder);
  for (const name of ['kept', 'other']) writeFileSync(join(folder, name), name);
  await startBackups(world.ctx);
  await sqlOn(world, `insert into totem.backup values ('kept', $1, 'checked', $2)`, [
    folder,
    world.ctx.now(),
  ]);
  host(world, settingsWith({ TOTEM_DATA: settings.dataFolder }));
  const anna = await signInAdministrator(world);
  const ask = (name: string) => anna.post(healthPath, { act: 'download', name });
  assert.equal((await ask('kept')).status, 403);
  host(world, settings);
  const form = (await anna.get(healthPath)).form(backupWords.download);
  assert.equal(String(await anna.download(healthPath, form.bodyWith({}))), 'kept');
  assert.partialDeepStrictEqual(await lastEntry(world), {
    event: 'backup.downloaded',
    role: 'administrator',
  });
  assert.deepEqual((await ask('other')).refusals(backupRefusals), { _form: 'BACKUP_GONE' });
  world.at('2026-11-23T09:31:00Z');
  assert.match((await ask('kept')).path, /^\/connexion/);
});

onPeople('no backup leaves a demo, and a public one shows nothing of the server', async (world) => {
  const settings = settingsWith({ TOTEM_BACKUP_DOWNLOAD: 'true' });
  Object.assign(world.parts, { hosting: createHosting(world.ctx, settings, world.source, true) });
  const administrator = await world.enter('mandate/administrator');
  assert.equal((await administrator.post(healthPath, { act: 'download', name: 'any' })).status, 403);
  const refused = await administrator.post(backupSettingsPath, { place: 'bucket' });
  assert.deepEqual(refused.refusals(), { place: 'NOT_OFFERED' });
  Object.assign(world.parts, { publicDemo: true });
  assert.ok(!(await administrator.get(healthPath)).body.includes(settings.dataFolder));
  assert.equal((await administrator.post(backupSettingsPath, { place: 'server' })).status, 403);
  assert.equal((await (await world.enter('mandate/territory-lead')).get(healthPath)).status, 403);
});
