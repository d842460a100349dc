// A live site and the sites restored from its backups share two buckets and a mail server. Each test goes on from the one before.
import assert from 'node:assert/strict';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { after, test } from 'node:test';
import { strFromU8, unzipSync } from 'fflate';
import type { Settings } from '#app/settings.ts';
import { recurringTasks } from '#app/tasks.ts';
import { fileStoreOf, keyFileOf } from '#cli/adapters.ts';
import { newKeyFile } from '#cli/backup/encryption.ts';
import { type RestoreCall, restoreCommand } from '#cli/commands/restore.ts';
import type { Io } from '#cli/io.ts';
import { openHome } from '#cli/open-home.ts';
import { setUpKeys } from '#journal/checkpoints/keys.actions.ts';
import { verifyRecords } from '#journal/verification.queries.ts';
import { sha256 } from '#kit/base/ids.ts';
import { smtpMailer } from '#kit/context/mail.ts';
import { nobody } from '#kit/context/viewer.ts';
import { isStored } from '#kit/files/file-store.ts';
import type { S3Place } from '#kit/files/s3-place.ts';
import { eraseSignatory } from '#label/candidature/letters/files/erasure.actions.ts';
import { letterVersions } from '#label/candidature/letters/queries.ts';
import { externalWords } from '#label/elsewhere/external/messages.ts';
import { replacementWords } from '#people/documents/messages.ts';
import { loadPeopleExample } from '#people/example/example.ts';
import { setSubscription } from '#people/outbox/unsubscribe.actions.ts';
import { findUnsubscribeLink } from '#people/outbox/unsubscribe.queries.ts';
import { erasePerson } from '#people/privacy/actions.ts';
import { searchSubjects } from '#people/privacy/subject.queries.ts';
import { revokeToken } from '#people/tokens/actions.ts';
import { readBackupStatus } from '#site/backups/queries.ts';
import { startBackups } from '#site/backups/runs.actions.ts';
import { settleSiteMode } from '#site/restore/actions.ts';
import { restoreWords } from '#site/restore/messages.ts';
import { saveForm } from '../harness/actor-steps.ts';
import { ApiClient, apiAs } from '../harness/api-client.ts';
import { companyWithManager } from '../harness/company-steps.ts';
import { addFact } from '../harness/fact-steps.ts';
import { filesFolder } from '../harness/files-folder.ts';
import { administratorEmail, host, settingsWith, signInAdministrator } from '../harness/hosted-site.ts';
import { judgeList } from '../harness/import-steps.ts';
import { openMail, sendMail } from '../harness/list-steps.ts';
import { chooseOwnFigures, waitAMinute } from '../harness/publishing-steps.ts';
import { mockBucket } from '../harness/s3-mock.ts';
import { runTask } from '../harness/scheduler.ts';
import { smtpServer } from '../harness/smtp-server.ts';
import { outbox, storedRow, storedRows } from '../harness/stored.ts';
import { signer, startExternal, uploadLetter } from '../harness/support-steps.ts';
import { type World, worldOn } from '../harness/world.ts';
import { freshDatabase, postgresServer } from '../postgres/server.ts';

interface Site extends World {
  stop(): Promise<void>;
  destroy(): Promise<void>;
}

const [uploads, backups, smtp] = [await mockBucket(), await mockBucket(), await smtpServer()];
const mailer = smtpMailer(smtp.url, 'totem@exemple.invalid');
const server = await postgresServer({ tuned: true });
const identity = join(filesFolder(), 'key');
writeFileSync(identity, await newKeyFile());
const running = new Set<Site>();
after(async () => {
  for (const site of running) await site.destroy();
  for (const one of [uploads, backups, smtp]) one.close();
  await server?.stop();
});

const liveUrl = 'https://totem.exemple.invalid';
const [erased, refusing, staying] = ['eve@a.invalid', 'remi@b.invalid', 'sam@c.invalid'];
const backupNames = (): string[] => [...backups.objects.keys()].filter((name) => name.startsWith('totem-'));

function variables(prefix: string, s3: S3Place): Record<string, string> {
  return {
    [`${prefix}_ENDPOINT`]: s3.endpoint,
    [`${prefix}_BUCKET`]: s3.bucket,
    [`${prefix}_ACCESS_KEY_ID`]: s3.accessKeyId,
    [`${prefix}_SECRET_ACCESS_KEY`]: s3.secretAccessKey,
  };
}

async function newSettings(address: string): Promise<Settings> {
  return settingsWith({
    PUBLIC_URL: address,
    SMTP_URL: smtp.url,
    TOTEM_BACKUP_PUBLIC_KEY: /age1\w+/.exec(readFileSync(identity, 'utf8'))?.[0] ?? '',
    ...variables('S3', uploads.s3),
    ...variables('TOTEM_BACKUP_S3', backups.s3),
    ...(server && { DATABASE_URL: await freshDatabase(server) }),
  });
}

async function start(settings: Settings, at?: Date): Promise<Site> {
  const home = await openHome(settings, () => {});
  const world = worldOn(home.source, { example: true, sandbox: false });
  if (at) world.at(at.toISOString());
  Object.assign(world.parts, { files: fileStoreOf(settings), keyFile: keyFileOf(settings) });
  const { address } = host(world, settings);
  // For `world.enter`.
  Object.assign(world.parts, { demo: true });
  await settleSiteMode(world.ctx, address, null);
  const site: Site = {
    ...world,
    async stop() {
      running.delete(site);
      await home.close();
    },
    async destroy() {
      await site.stop();
      rmSync(settings.dataFolder, { recursive: true });
    },
  };
  running.add(site);
  return site;
}

/** `totem restore --from-bucket --json`, a minute later on the live site's clock. */
async function runRestore(
  settings: Settings,
  call: Partial<RestoreCall> = {},
): Promise<Record<string, unknown>> {
  waitAMinute(live);
  const lines: string[] = [];
  const io: Io = {
    lang: 'en',
    json: true,
    out: (line) => lines.push(line),
    err: () => {},
    write: () => {},
    input: Readable.from([]),
  };
  await restoreCommand(settings, io, [], { identity, fromBucket: true, ...call }, live.ctx.now);
  return JSON.parse(lines.join(''));
}

async function restored(address: string, call?: Partial<RestoreCall>): Promise<Site> {
  const settings = await newSettings(address);
  assert.equal((await runRestore(settings, call))['message'], undefined);
  return start(settings, live.ctx.now());
}

async function night(site: Site, day: number): Promise<void> {
  site.at(new Date(Date.UTC(2026, 10, 23 + day, 2, 1)).toISOString());
  for (const task of ['backups', 'obligations']) await runTask(site, task);
}

async function deliver(site: Site): Promise<string[]> {
  await runTask(site, 'outbox.mail', { mailer });
  return smtp.delivered.splice(0).sort();
}

async function mailEverybody(site: Site): Promise<void> {
  const team = await site.enter('mandate/territory-lead');
  await sendMail(team, await openMail(team, await team.get('/territoire/acteurs'), 'tout'));
}

async function erase(site: Site, email: string): Promise<void> {
  const [subject] = await searchSubjects(site.ctx, email, false);
  assert.ok(
    subject && (await erasePerson(site.ctx, nobody, { id: subject.id, once: `erase-${subject.id}` })).ok,
  );
}

async function issueReceipt(site: Site, year: number): Promise<unknown> {
  const api = await apiAs(site, 'territory-lead');
  await api.done('POST', '/memberships', { organisation: 'Cyntaris', year, duesCents: 15_000, paid: true });
  await runTask(site, 'memberships');
  return (await storedRow(site, 'register.dues_receipt', { year }))['number'];
}

async function review(site: Site, answers: Record<string, string>): Promise<void> {
  const anna = await signInAdministrator(site);
  const page = await anna.follow(await anna.get('/mon-espace'), restoreWords.task);
  page.shows(restoreWords.payments);
  assert.equal((await anna.send(page.form(restoreWords.save), answers)).status, 200);
}

async function setUp(site: Site): Promise<void> {
  await setUpKeys(site.ctx);
  await loadPeopleExample({ ...site.ctx, author: { kind: 'system', id: 'example', mandateId: null } });
  await startBackups(site.ctx);
  await signInAdministrator(site);
}

const live = await start(await newSettings(liveUrl));

test('a copy at another address runs for six weeks, and the live site loses nothing', async () => {
  await setUp(live);
  const team = await live.enter('mandate/territory-lead');
  for (const [name, email] of Object.entries({ Algorel: erased, Borvane: refusing, Cyntaris: staying })) {
    await saveForm(team, '/acteurs/nouveau', { name, kind: 'startup' });
    await saveForm(team, `/acteurs/${name.toLowerCase()}/contacts/nouveau`, {
      name: `Contact ${email[0]}`,
      email,
    });
  }
  await judgeList(team, `Entreprise;Type;E-mail\nAlgorel;PME;${erased}\n`);
  await deliver(live);
  await mailEverybody(live);
  await night(live, 1);
  const copy = await restored('https://essai.exemple.invalid');
  assert.deepEqual(await deliver(live), [erased, refusing, staying]);
  await erase(copy, erased);
  await copy.ctx.files.put(sha256('the copy’s'), Buffer.from('the copy’s'), 'text/plain');
  await copy.visitor().post('/connexion', { email: administratorEmail });
  assert.deepEqual(await deliver(copy), [administratorEmail]);

  for (let day = 2; day <= 43; day += 1) {
    const before = [new Map(backups.objects), new Map(uploads.objects)];
    await night(copy, day);
    if (day === 21) await review(copy, { mode: 'copy' });
    if (day === 20 || day === 43)
      for (const { name } of recurringTasks(copy.parts)) await runTask(copy, name);
    assert.deepEqual([await deliver(copy), backups.objects, uploads.objects], [[], ...before], `day ${day}`);
    // The other nights' backups would have expired by the end.
    if (day % 7 === 0 || day > 36) await night(live, day);
  }
  const { fault, lastGood } = await readBackupStatus(live.ctx);
  assert.deepEqual(
    [fault, backupNames().length, lastGood?.report?.files, uploads.objects.size],
    [null, 11, 1, 2],
  );
  assert.deepEqual((await verifyRecords(live.ctx)).faults, []);
  await copy.destroy();
});

test('after a lost disk, an erasure, a refusal, a revocation, a hidden figure and a receipt all stand', async () => {
  const { token } = await apiAs(live, 'territory-lead');
  const tokenId = String((await storedRow(live, 'people.api_token'))['id']);
  assert.equal(await issueReceipt(live, 2027), 1);
  await deliver(live);
  live.at('2027-01-06T01:50:00Z');
  await mailEverybody(live);
  const company = await companyWithManager(live);
  await addFact(company.team, company.slug, 'turnover', { date: '2025', value: '731002' });
  const isPublished = async (site: Site): Promise<boolean> =>
    (await site.visitor().get('/acteurs/faits-entreprises.csv')).body.includes('731002');
  assert.ok(await isPublished(live));
  await night(live, 44);

  waitAMinute(live);
  const mails = await outbox(live, { to: refusing });
  const link = await findUnsubscribeLink(
    live.ctx,
    /desabonnement\/([\w-]+)/.exec(mails.map(({ body }) => body).join())?.[1] ?? '',
  );
  assert.ok(link && (await setSubscription(live.ctx, link, false)).ok);
  await chooseOwnFigures(company, 'accounts', 'confidential');
  for (const email of [erased, company.email]) await erase(live, email);
  assert.ok(await revokeToken(live.ctx, tokenId, null));
  assert.equal(await issueReceipt(live, 2028), 2);
  await runTask(live, 'obligations');
  await live.destroy();

  const site = await restored(liveUrl);
  await storedRow(site, 'journal.entry', { event: 'backup.restored' });
  await mailEverybody(site);
  assert.deepEqual(await deliver(site), [staying]);
  assert.deepEqual(await searchSubjects(site.ctx, company.email, false), []);
  assert.equal((await new ApiClient(site, token).send('GET', '/memberships')).status, 401);
  assert.equal(await isPublished(site), false);
  const chosen = await storedRows(site, 'register.figure_choice', { side: 'company' });
  assert.equal(chosen.filter((row) => row['value_id'] !== null).length, 1);
  assert.equal(await issueReceipt(site, 2029), 3);
  assert.deepEqual((await verifyRecords(site.ctx)).faults, []);

  const earlier = backupNames();
  const leftAfter = async (day: number): Promise<number[]> => {
    await night(site, day);
    await runTask(site, 'retention.contacts');
    return [earlier.filter((name) => backups.objects.has(name)).length, uploads.objects.size];
  };
  assert.deepEqual(await leftAfter(45), [11, 2]);
  assert.deepEqual(await deliver(site), []);
  await review(site, { mode: 'live' });
  assert.deepEqual(new Set(await deliver(site)), new Set([staying]));
  assert.deepEqual(await leftAfter(46), [9, 1]);
  live.at(site.ctx.now().toISOString());
  await site.destroy();
});

test('without the record, the last numbers are asked for; a damaged backup names the others', async () => {
  // As on a platform, the target has started once, and has backed itself up to the same bucket.
  const settings = await newSettings(liveUrl);
  const earlier = backupNames();
  const unused = await start(settings);
  await startBackups(unused.ctx);
  await night(unused, 47);
  await unused.stop();
  const [own = ''] = backupNames().filter((name) => !earlier.includes(name));
  assert.equal((await runRestore(settings, { obligations: 'none' }))['message'], undefined);
  assert.ok(backups.objects.delete(own));
  const site = await start(settings, live.ctx.now());
  const { territory_id } = await storedRow(site, 'register.dues_receipt', { number: 1 });
  await review(site, { mode: 'live', [`receipt_${String(territory_id).replaceAll('-', '')}`]: '17' });
  assert.equal(await issueReceipt(site, 2028), 18);

  const [newest = '', ...others] = backupNames().sort().reverse();
  backups.objects.set(newest, Buffer.from(backups.objects.get(newest) ?? '').subarray(0, -9));
  const { error, message } = await runRestore(await newSettings(liveUrl));
  assert.equal(error, 'DAMAGED');
  assert.ok(String(message).endsWith(others.join(', ')));
});

test('a name erased after the backup leaves the restored dossier, whose earlier files go at the confirmation', async () => {
  backups.objects.clear();
  const first = await start(await newSettings(liveUrl));
  await setUp(first);
  const team = await first.enter('mandate/territory-lead');
  const dossier = await startExternal(team);
  await uploadLetter(team, dossier, 'Algorel');
  await uploadLetter(team, dossier, 'Borvane', { name: 'Yann Voisin' });
  await team.send((await team.get(`${dossier}/externe/depot`)).form(externalWords.save), {});
  const printed = async (site: Site): Promise<boolean[]> => {
    const lead = await site.enter('mandate/territory-lead');
    const docx = unzipSync(await lead.download(`/en${dossier}/depots/1/dossier.docx`));
    const text = strFromU8(docx['word/document.xml'] ?? assert.fail('not a DOCX'));
    const note = replacementWords.erased.en('10 January 2027');
    return [signer.name, 'Yann Voisin', note].map((words) => text.includes(words));
  };
  assert.deepEqual(await printed(first), [true, true, false]);
  const letter = await storedRow(first, 'label.letter', { structure_name: 'Algorel' });
  const hashes = [(await storedRow(first, 'people.issued_document'))['sha256'], letter['file_sha256']];
  const stored = (site: Site): Promise<boolean[]> =>
    Promise.all(hashes.map((hash) => isStored(site.ctx.files, String(hash))));
  await night(first, 48);

  waitAMinute(first);
  const [signed] = await letterVersions(first.ctx, String(letter['id']));
  assert.ok(signed && (await eraseSignatory(first.ctx, signed)).ok);
  assert.deepEqual(await stored(first), [false, false]);
  await runTask(first, 'obligations');
  live.at(first.ctx.now().toISOString());
  await first.destroy();

  const site = await restored(liveUrl);
  assert.deepEqual(await printed(site), [false, true, true]);
  assert.deepEqual(await stored(site), [true, true]);
  await review(site, { mode: 'live' });
  for (const { name } of recurringTasks(site.parts))
    if (name === 'documents' || name.startsWith('retention.')) await runTask(site, name);
  assert.deepEqual(await stored(site), [false, false]);
  assert.deepEqual((await verifyRecords(site.ctx)).faults, []);
});
