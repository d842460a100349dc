import assert from 'node:assert/strict';
import { mkdirSync, readdirSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { newKeyFile } from '#cli/backup/encryption.ts';
import { record } from '#journal/record.ts';
import { ok } from '#kit/base/result.ts';
import { siteMaySendUnasked } from '#kit/context/site-mode.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { formWords } from '#kit/forms/messages.ts';
import { frameWords } from '#kit/http/messages.ts';
import { deliverOutbox } from '#people/outbox/delivery.actions.ts';
import { mailingWords } from '#people/outbox/mailing.messages.ts';
import { addMessage } from '#people/writes.ts';
import { membersPath } from '#register/community/memberships/rules.ts';
import { editWords } from '#register/directory/persons/edit.messages.ts';
import { saveForm } from '../../../test/harness/actor-steps.ts';
import { apiAs } from '../../../test/harness/api-client.ts';
import { filesFolder } from '../../../test/harness/files-folder.ts';
import {
  administratorEmail,
  host,
  settingsWith,
  signInAdministrator,
  withMail,
} from '../../../test/harness/hosted-site.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { pdfText } from '../../../test/harness/pdf-text.ts';
import { waitAMinute } from '../../../test/harness/publishing-steps.ts';
import { mockBucket } from '../../../test/harness/s3-mock.ts';
import { runTask } from '../../../test/harness/scheduler.ts';
import { lastEntry, storedRow, storedRows } from '../../../test/harness/stored.ts';
import { onEmpty, onPeople, story, type World } from '../../../test/harness/world.ts';
import { backupWords } from '../backups/messages.ts';
import { readBackupStatus } from '../backups/queries.ts';
import { backupSettingsPath, healthPath } from '../backups/rules.ts';
import { startBackups } from '../backups/runs.actions.ts';
import { siteWords } from '../posts/messages.ts';
import { settleSiteMode } from '../restore/actions.ts';
import { type FinishedRestore, finishRestore } from '../restore/finish.actions.ts';
import { modeWords, restoreWords } from '../restore/messages.ts';
import { readObligations } from '../restore/queries.ts';
import type { ObligationRecord } from '../restore/record.rules.ts';
import { neverRestored, restorePath } from '../restore/rules.ts';
import { healthWords } from './messages.ts';

const [first, second] = ['https://a.invalid', 'https://b.invalid'];

function restore({ ctx }: World, ...found: ObligationRecord[]): Promise<FinishedRestore> {
  return finishRestore(ctx, { backupAt: ctx.now(), seq: 0, found, mode: null });
}

const modeAt = async ({ ctx }: World, address: string): Promise<string> =>
  (await settleSiteMode(ctx, address, null)).mode;

onEmpty(
  'a site restored at another address sends only sign-in links until it is called live',
  async (world) => {
    host(world, settingsWith({ ...withMail, PUBLIC_URL: second }));
    const anna = await signInAdministrator(world);
    const sent = async (): Promise<number> => (await deliverOutbox(world.ctx, { send: async () => {} })).sent;
    await sent();
    await modeAt(world, first);
    await restore(world);
    assert.deepEqual([await modeAt(world, first), await modeAt(world, second)], ['unconfirmed', 'held']);
    await anna.send((await anna.get(healthPath)).form(healthWords.test));
    assert.equal(await sent(), 0);
    (await anna.get('/mon-espace/courriels')).shows(frameWords.mailHeldDetail);
    await world.visitor().post('/connexion', { email: administratorEmail });
    assert.equal(await sent(), 1);

    const page = await anna.follow(await anna.get('/mon-espace'), restoreWords.task);
    page.shows(modeWords.held, restoreWords.missing, restoreWords.payments);
    assert.equal((await anna.send(page.form(restoreWords.save))).status, 422);
    await anna.send(page.form(restoreWords.save), { mode: 'live' });
    assert.partialDeepStrictEqual(await lastEntry(world), {
      event: 'site_mode.chosen',
      role: 'administrator',
    });
    assert.deepEqual([await sent(), await modeAt(world, second)], [1, 'live']);
    (await anna.get('/mon-espace')).lacks(restoreWords.task);

    await settleSiteMode(world.ctx, second, 'copy');
    await anna.send((await anna.get(healthPath)).form(healthWords.test));
    assert.ok((await anna.get('/')).body.includes(frameWords.testCopy.fr));
    await anna.send((await anna.get(restorePath)).form(restoreWords.save), {
      mode: 'live',
    });
    assert.ok(!(await anna.get('/')).body.includes(frameWords.testCopy.fr));
    assert.deepEqual([await sent(), await modeAt(world, first)], [0, 'held']);
  },
);

onEmpty(
  'a copied folder at another address is held like a restore, until it is called live',
  async (world) => {
    host(world, settingsWith({ ...withMail, PUBLIC_URL: second }));
    const anna = await signInAdministrator(world);
    const sent = async (): Promise<number> => (await deliverOutbox(world.ctx, { send: async () => {} })).sent;
    await sent();
    assert.deepEqual(
      [await modeAt(world, 'http://localhost:3000'), await modeAt(world, first)],
      ['live', 'live'],
    );
    await anna.send((await anna.get(healthPath)).form(healthWords.test));
    assert.deepEqual(
      [await modeAt(world, second), await modeAt(world, second), await sent()],
      ['held', 'held', 0],
    );
    assert.equal((await readBackupStatus(world.ctx)).target, null);
    (await anna.follow(await anna.get('/mon-espace'), restoreWords.task)).shows(modeWords.held, first);
    await settleSiteMode(world.ctx, second, 'live');
    assert.deepEqual([await sent(), await modeAt(world, second)], [1, 'live']);
  },
);

for (const how of ['restored', 'copied'] as const)
  onPeople(`on a ${how} site, a scheduled post waits until a person schedules it again`, async (world) => {
    let lead = await world.enter('mandate/territory-lead');
    const path = '/actualites/annonce';
    await lead.send((await lead.get('/actualites/nouvelle')).form(formWords.publish), {
      titleFr: 'Annonce',
      bodyFr: 'Texte',
      publishDay: '23/11/2026',
      publishHour: '12h',
    });
    const statusAt = async (time: string): Promise<number> => {
      world.at(`2026-11-23T${time}:00Z`);
      await runTask(world, 'posts');
      return (await world.visitor().get(path)).status;
    };
    await modeAt(world, first);
    waitAMinute(world);
    if (how === 'restored') await restore(world);
    const address = how === 'restored' ? first : second;
    await modeAt(world, address);
    assert.equal(await statusAt('11:01'), 404);
    await settleSiteMode(world.ctx, address, 'live');
    assert.equal(await statusAt('11:02'), 404);

    host(world, settingsWith({}));
    Object.assign(world.parts, { demo: true });
    lead = await world.enter('mandate/territory-lead');
    const post = await lead.follow(await lead.get('/mon-espace'), siteWords.heldTask);
    post.shows((lang) => siteWords.held[lang](formatInstant(new Date('2026-11-23T11:00Z'), lang)));
    await lead.send((await lead.follow(post, siteWords.reschedule)).form(siteWords.save), {
      publishHour: '14h',
    });
    (await lead.get('/mon-espace')).lacks(siteWords.heldTask);
    assert.deepEqual([await statusAt('12:59'), await statusAt('13:00')], [404, 200]);
  });

story('a restored site signs no credential until it is confirmed', async (world) => {
  const issued = async (): Promise<number> => {
    await runTask(world, 'credentials', { publicUrl: second });
    return (await storedRows(world, 'proof.credential', { origin: second })).length;
  };
  await restore(world);
  assert.equal(await issued(), 0);
  await settleSiteMode(world.ctx, second, 'live');
  assert.ok((await issued()) > 0);
});

onEmpty(
  'after a restore, waiting and automatic mail is held until it is confirmed or discarded',
  async (world) => {
    host(world, settingsWith({ ...withMail, PUBLIC_URL: first }));
    const anna = await signInAdministrator(world);
    const queue = (id: string, subject: string): Promise<unknown> =>
      record({ ...world.ctx, author: { kind: 'system', id, mandateId: null } }, [], async (tx) =>
        ok(await addMessage(tx, { recipient: 'eve@a.invalid', subject, body: subject }, world.ctx.now())),
      );
    const sent = async (): Promise<string[]> => {
      const subjects: string[] = [];
      await deliverOutbox(world.ctx, { send: async ({ subject }) => void subjects.push(subject) });
      return subjects.sort();
    };
    await sent();
    // The first backup has no address, like those before release 0.7. The second has this one.
    for (const discardsMail of [false, true]) {
      await queue('visitor', 'waiting');
      await restore(world);
      assert.equal(await modeAt(world, first), 'unconfirmed');
      await queue('memberships', 'reminder');
      await queue('visitor', 'asked');
      assert.deepEqual([await sent(), await siteMaySendUnasked(world.ctx)], [['asked'], false]);
      (await anna.get('/mon-espace/courriels')).shows(frameWords.automaticMailHeld);
      const page = await anna.get(restorePath);
      page.shows(restoreWords.mailWaits);
      await anna.send(page.form(restoreWords.save), { mode: 'live', discardsMail });
      assert.deepEqual(
        [await sent(), await siteMaySendUnasked(world.ctx)],
        [discardsMail ? [] : ['reminder', 'waiting'], true],
      );
    }
  },
);

onPeople('a copy marks the receipts that it issues, and earlier ones keep their bytes', async (world) => {
  const team = await world.enter('mandate/territory-lead');
  await saveForm(team, '/acteurs/nouveau', { name: 'Cyntaris', kind: 'startup' });
  await saveForm(team, '/acteurs/cyntaris/contacts/nouveau', { name: 'Sam', email: 'sam@c.invalid' });
  const api = await apiAs(world, 'territory-lead');
  const issue = async (year: number): Promise<() => Promise<Buffer>> => {
    await api.done('POST', '/memberships', { organisation: 'Cyntaris', year, duesCents: 15_000, paid: true });
    await runTask(world, 'memberships');
    const { membership_id } = await storedRow(world, 'register.dues_receipt', { year });
    return async () =>
      Buffer.from(await (await team.raw(`${membersPath}/${membership_id}/recu`)).arrayBuffer());
  };
  const earlier = await issue(2026);
  const bytes = await earlier();
  waitAMinute(world);
  await settleSiteMode(world.ctx, first, 'copy');
  const later = await issue(2027);
  assert.ok(bytes.equals(await earlier()));
  assert.match(pdfText(await later()), /TEST COPY/);
});

story('a site’s own record names nobody and changes nothing; a later one hides and ends', async (world) => {
  const record = { ...(await readObligations(world.ctx, neverRestored)), at: 0, seq: 1 };
  assert.doesNotMatch(JSON.stringify(record), /@|\p{L} \p{L}/u);
  const nothing = { erasures: 0, refusals: 0, access: 0, hidden: 0, numbers: 0 };
  assert.deepEqual((await restore(world, record)).applied, nothing);

  const obligations = {
    'people.mandate': await sqlOn(
      world,
      `select id, '2026-11-23' as ends_on from people.mandate where ends_on is null limit 1`,
    ),
    'register.actor': await sqlOn(world, `select id from register.actor where visibility = 'public' limit 1`),
    'register.figures': await sqlOn(world, 'select id, actor_id from register.actor_figure limit 1'),
    'site.post_withdrawal': await sqlOn(
      world,
      'select id from site.post where id not in (select post_id from site.post_withdrawal) limit 1',
    ),
  };
  const later = { ...record, since: world.ctx.now().getTime(), obligations, numbers: { act_: ['90'] } };
  assert.deepEqual((await restore(world, later)).applied, { ...nothing, access: 1, hidden: 3, numbers: 1 });
  assert.deepEqual((await restore(world, later)).applied, nothing);
  assert.equal((await storedRows(world, 'journal.entry', { event: 'backup.restored' })).length, 3);
});

onEmpty(
  'the host’s variables do not erase the bucket, and a return to the data’s disk is reported',
  async (world) => {
    const bucket = await mockBucket();
    const usual = settingsWith({ TOTEM_BACKUP_ALLOW: 'loopback' });
    host(world, usual);
    const anna = await signInAdministrator(world);
    const save = async (answers = {}): Promise<unknown> =>
      anna.send((await anna.get(backupSettingsPath)).form(backupWords.save), answers);
    await save({ place: 'bucket', ...bucket.s3, publicKey: (await newKeyFile()).split('\n')[0] });
    bucket.close();
    host(world, settingsWith({ TOTEM_BACKUP_FOLDER: usual.dataFolder }));
    await save();
    assert.partialDeepStrictEqual(await storedRow(world, 'totem.backup_settings'), {
      bucket: { bucket: 'totem' },
    });

    host(world, usual);
    await sqlOn(world, `update totem.backup_settings set bucket = null, outside_place = 'elsewhere'`);
    assert.equal((await readBackupStatus(world.ctx)).fault, 'MOVED');
    await save();
    assert.equal((await readBackupStatus(world.ctx)).fault, null);
  },
);

onEmpty('the record is written beside the backups, and not by a copy', async (world) => {
  const folder = filesFolder();
  host(world, settingsWith({ TOTEM_BACKUP_FOLDER: folder }));
  await startBackups(world.ctx);
  for (const [mode, files] of [
    ['copy', 0],
    ['live', 1],
  ] as const) {
    await settleSiteMode(world.ctx, first, mode);
    await runTask(world, 'obligations');
    assert.equal(readdirSync(folder).length, files);
  }
});

onEmpty(
  'the copy made before an upgrade is deleted after 35 days, and the host’s own folders stay',
  async (world) => {
    const settings = settingsWith({});
    host(world, settings);
    const folder = join(settings.dataFolder, 'backups');
    const [copy, own] = ['before-1550-automatic-backups', 'before-2027-move'];
    for (const name of [copy, `${copy}.unfinished-1`, own]) {
      mkdirSync(join(folder, name), { recursive: true });
      utimesSync(join(folder, name), world.ctx.now(), world.ctx.now());
    }
    const leftOn = async (day: string): Promise<string[]> => {
      world.at(`${day}T09:00:00Z`);
      await runTask(world, 'retention.upgrade-copies');
      return readdirSync(folder);
    };
    assert.deepEqual([await leftOn('2026-12-27'), await leftOn('2026-12-29')], [[copy, own], [own]]);
  },
);

for (const mode of ['unconfirmed', 'live', 'copy'] as const)
  onPeople(`a restored site that is ${mode} sends no scheduled mailing by itself`, async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    await saveForm(
      lead,
      '/territoire/personnes/nouvelle',
      { email: 'a@courrier.invalid', consentText: 'Forum' },
      editWords.add.fr,
    );
    const form = (await lead.get('/territoire/personnes/selection/courriel?selection=tout')).form(
      mailingWords.send,
    );
    await lead.send(form, {
      subject: 'Lettre',
      text: 'Bonjour',
      when: 'later',
      sendDay: '24/11/2026',
      sendHour: '9h',
    });
    await modeAt(world, first);
    world.at('2026-11-24T07:00:00Z');
    await restore(world);
    assert.equal((await settleSiteMode(world.ctx, first, mode === 'unconfirmed' ? null : mode)).mode, mode);
    world.at('2026-11-24T08:00:30Z');
    await runTask(world, 'outbox.mailings');
    assert.partialDeepStrictEqual(await storedRow(world, 'people.mailing'), {
      state: 'held',
      hold: 'restored',
    });
    assert.deepEqual(await storedRows(world, 'people.outbox_message', { subject: 'Lettre' }), []);
  });
