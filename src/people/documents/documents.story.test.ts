import assert from 'node:assert/strict';
import { unzipSync } from 'fflate';
import { journalHead } from '#journal/public.ts';
import { record } from '#journal/record.ts';
import { Scheduler } from '#journal/scheduler/actions.ts';
import { verifyFiles } from '#journal/stored-files.queries.ts';
import { sha256 } from '#kit/base/ids.ts';
import { ok } from '#kit/base/result.ts';
import { defaultTimeZone, setTimeZone } from '#kit/dates/instant.ts';
import { isStored } from '#kit/files/file-store.ts';
import { filedDossier } from '#label/candidature/downloads/source.component.ts';
import { laterVoteWords } from '#label/candidature/filing/later-votes.messages.ts';
import { depositReceipt } from '#label/candidature/filing/receipt.page.ts';
import { eraseSignatory } from '#label/candidature/letters/files/erasure.actions.ts';
import { outsideVoteWords } from '#label/candidature/team/outside-vote.messages.ts';
import { externalWords } from '#label/elsewhere/external/messages.ts';
import { eraseAddress } from '../../../test/harness/community-steps.ts';
import { fileRehearsal, rehearsalFile } from '../../../test/harness/filed-candidature.ts';
import { saysReplacement } from '../../../test/harness/issued-files.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { canReadPdf, pdfText } from '../../../test/harness/pdf-text.ts';
import { runTask } from '../../../test/harness/scheduler.ts';
import { storedRow, storedRows } from '../../../test/harness/stored.ts';
import { signedPdf, signer, startExternal, uploadLetter } from '../../../test/harness/support-steps.ts';
import type { Visitor } from '../../../test/harness/visitor.ts';
import { onPeople, story, type World } from '../../../test/harness/world.ts';
import { renamePerson } from '../account/former-names.writes.ts';
import { letterheadWords } from '../letterhead/messages.ts';
import { issuedFile } from './actions.ts';
import { replacementWords } from './messages.ts';
import { documentsTask } from './tasks.ts';

const table = 'people.issued_document';

/** Files a dossier that has one letter. Its title makes its files this story's own, in a store that stories share. */
async function fileDossier(world: World) {
  const lead = await world.enter('mandate/territory-lead');
  const dossier = await startExternal(lead);
  await uploadLetter(lead, dossier, `Banque ${crypto.randomUUID()}`);
  await lead.send((await lead.get(`${dossier}/externe/depot`)).form(externalWords.save), {});
  return { lead, dossier, version: `${dossier}/depots/1` };
}

async function bytesAt(who: Visitor, path: string): Promise<Buffer> {
  const response = await who.raw(path);
  assert.equal(response.status, 200, path);
  return Buffer.from(await response.arrayBuffer());
}

async function recordVote(lead: Visitor, dossier: string, object: string): Promise<void> {
  const form = (await lead.get(`${dossier}/dossier/deliberations`)).form(outsideVoteWords.save);
  // Dated before the filing.
  const vote = {
    assembly: 'Conseil d’Armor',
    date: '2026-11-02',
    number: '2026-14',
    object,
    outcome: 'adopted',
  };
  (await lead.send(form, { ...vote, files: signedPdf(object) })).withStatus(200);
}

onPeople(
  'a filing stores nothing, the task stores its files, and a later vote is shown beside them',
  async (world) => {
    const { lead, dossier, version } = await fileDossier(world);
    assert.deepEqual(await storedRows(world, table), []);
    const head = await journalHead(world.ctx);
    await runTask(world, 'documents');
    assert.deepEqual(await journalHead(world.ctx), head);
    assert.equal((await storedRows(world, table, { kind: 'label.dossier' })).length, 4);
    const { sha256: hash } = await storedRow(world, table, {
      kind: 'label.dossier',
      lang: 'fr',
      format: 'pdf',
    });
    const zip = await bytesAt(lead, `${version}/dossier.zip`);
    assert.equal(sha256(Object.values(unzipSync(zip))[0]), hash);
    // 23 November 2026 at 10:00, in the format of a zip's first entry.
    assert.deepEqual([zip.readUInt16LE(10), zip.readUInt16LE(12)], [10 << 11, (46 << 9) + (11 << 5) + 23]);
    (await lead.get(version)).lacks(laterVoteWords.title);

    world.at('2026-11-24T09:00:00Z');
    const later = await world.enter('mandate/territory-lead');
    await recordVote(later, dossier, 'Soutien tardif');
    for (const path of [version, `${dossier}/externe`])
      (await later.get(path)).shows('Soutien tardif', () => laterVoteWords.added.fr('24 novembre 2026'));
    const call = (await later.get(`${dossier}/externe/appel`)).form(externalWords.save);
    (await later.send(call, { organiser: 'Agence Suroît' })).withStatus(200);
    assert.deepEqual(await bytesAt(later, `${version}/dossier.zip`), zip);

    // The cover follows a correction of the filing, whose files were stored.
    const filing = (await later.get(`${dossier}/externe/depot`)).form(externalWords.save);
    (await later.send(filing, { reference: 'REF-2026-41' })).withStatus(200);
    const corrected = unzipSync(await bytesAt(later, `${version}/dossier.docx`))['word/document.xml'];
    assert.ok(Buffer.from(corrected).includes('REF-2026-41'));
    assert.ok(!Buffer.from(corrected).includes('Suroît'));
  },
);

story('a version that is rendered late still says what was true at filing', async (world) => {
  const lead = await fileRehearsal(world);
  const [dossier, version] = [rehearsalFile, `${rehearsalFile}/depots/1`];
  const paths = ['dossier.pdf', 'dossier.docx', 'recepisse.pdf'].map((name) => `${version}/${name}`);
  const hashesFor = async (who: Visitor) => {
    const hashes = [];
    for (const path of paths) hashes.push(sha256(await bytesAt(who, path)));
    return hashes;
  };
  const atFiling = await hashesFor(lead);
  await sqlOn(world, `delete from ${table}`);
  world.at('2026-11-24T09:00:00Z');
  const later = await world.enter('mandate/territory-lead');
  await recordVote(later, dossier, 'Soutien tardif');
  const { person_id } = await storedRow(world, 'label.deposit');
  await record(world.ctx, [], async (tx) =>
    ok(await renamePerson(tx, person_id, 'Yann Successeur', world.ctx.now())),
  );
  const link = (await later.get('/reglages')).root.querySelector('a[href*="/reglages/en-tete/"]');
  const form = (await later.get(link?.getAttribute('href') ?? '')).form(letterheadWords.save);
  (await later.send(form, { above: 'Nouvel en-tête' })).withStatus(200);
  const inOtherZone = { record: (await storedRow(world, 'label.deposit')).id, lang: 'fr', format: 'pdf' };
  setTimeZone('Pacific/Honolulu');
  await issuedFile(world.ctx, depositReceipt, inOtherZone).finally(() => setTimeZone(defaultTimeZone));
  assert.deepEqual(await hashesFor(later), atFiling);
});

onPeople(
  'verification finds a lost file; it is put back, or its replacement says that it is one',
  async (world) => {
    const { lead, version } = await fileDossier(world);
    const path = `${version}/dossier.pdf`;
    const [first, second] = await Promise.all([bytesAt(lead, path), bytesAt(lead, path)]);
    assert.deepEqual(second, first);
    const { id } = await storedRow(world, table);
    await world.ctx.files.remove(sha256(first));
    assert.deepEqual((await verifyFiles(world.ctx)).faults, [{ fault: 'FILE_MISSING', table, key: id }]);
    assert.deepEqual(await bytesAt(lead, path), first);
    assert.deepEqual((await verifyFiles(world.ctx)).faults, []);

    const original = Buffer.from(`made by an earlier layout ${crypto.randomUUID()}`);
    await sqlOn(world, `update ${table} set sha256 = $1`, [sha256(original)]);
    const copy = await bytesAt(lead, path);
    assert.equal((await verifyFiles(world.ctx)).faultCount, 1, 'the original may still be found');
    assert.equal(await isStored(world.ctx.files, sha256(copy)), true);
    await world.ctx.files.remove(sha256(copy));
    assert.deepEqual(await bytesAt(lead, path), copy, 'a lost replacement is made again');

    await world.ctx.files.put(sha256(original), original, 'application/pdf');
    assert.deepEqual(await bytesAt(lead, path), original);
    assert.deepEqual((await verifyFiles(world.ctx)).faults, []);

    await sqlOn(world, 'update label.letter_signatory set name = null');
    await runTask(world, 'documents');
    assert.equal(await isStored(world.ctx.files, sha256(copy)), false, 'an erasure reaches the replacement');
    if (!canReadPdf()) return;
    assert.deepEqual(
      [first, copy].map((pdf) => saysReplacement(pdfText(pdf))),
      [false, true],
    );
  },
);

onPeople(
  'a document that cannot be stored is still served, and keeps no other from being stored',
  async (world) => {
    const { lead, version } = await fileDossier(world);
    const { put } = world.ctx.files;
    Object.assign(world.ctx.files, { put: () => Promise.reject(new Error('the disk is full')) });
    await bytesAt(lead, `${version}/dossier.pdf`).finally(() => Object.assign(world.ctx.files, { put }));
    assert.deepEqual(await storedRows(world, table), []);

    let tries = 0;
    const broken = {
      ...filedDossier,
      name: 'broken',
      describe: () => Promise.reject(new Error(`try ${++tries}`)),
    };
    const documents = [broken, filedDossier];
    const logged = [];
    const ctx = { ...world.ctx, data: [{ tables: {}, documents }] };
    const scheduler = new Scheduler(ctx, [documentsTask({ isDemo: false })], {
      publicUrl: '',
      log: (line) => logged.push(line),
    });
    for (const [time, expected] of [
      ['09:00', 4],
      ['09:01', 4],
      ['10:01', 8],
    ]) {
      world.at(`2026-11-23T${time}:00Z`);
      await scheduler.runDue();
      await scheduler.idle();
      assert.equal(tries, expected, time);
    }
    assert.deepEqual(
      logged.map((line) => line.task),
      ['documents', 'documents', 'documents'],
    );
    assert.equal((await storedRow(world, 'journal.task_run', { name: 'documents' })).succeeded_at, null);
    assert.equal((await storedRows(world, table, { kind: 'label.dossier' })).length, 4);
  },
);

onPeople(
  'an erased name leaves the stored files, on a restored site too, and their replacement says so',
  async (world) => {
    const { lead, version } = await fileDossier(world);
    await runTask(world, 'documents');
    const issued = (await storedRows(world, table, { kind: 'label.dossier' })).map((row) => row.sha256);
    const stillStored = async () =>
      (await Promise.all(issued.map((hash) => isStored(world.ctx.files, hash)))).filter(Boolean);

    // As a restore does: it erases again, and nothing may be deleted until the site is confirmed.
    await sqlOn(
      world,
      `insert into totem.site_state (mode) values ('unconfirmed') on conflict (is_only) do update set mode = 'unconfirmed'`,
    );
    await sqlOn(world, 'update label.letter_signatory set name = null');
    const replacement = await bytesAt(lead, `${version}/dossier.pdf`);
    const docx = Buffer.from(
      unzipSync(await bytesAt(lead, `/en${version}/dossier.docx`))['word/document.xml'],
    ).toString();
    assert.ok(docx.includes(replacementWords.erased.en('23 November 2026')) && !docx.includes(signer.name));
    assert.equal((await stillStored()).length, 4);

    await sqlOn(world, `update totem.site_state set mode = 'live'`);
    await runTask(world, 'documents');
    assert.deepEqual(await stillStored(), []);
    assert.deepEqual(await bytesAt(lead, `${version}/dossier.pdf`), replacement);
    assert.deepEqual((await verifyFiles(world.ctx)).faults, []);
    if (canReadPdf()) {
      assert.ok(pdfText(replacement).includes(replacementWords.erased.fr('23 novembre 2026').slice(0, 80)));
      assert.ok(!pdfText(replacement).includes(signer.name));
    }
  },
);

story('erasing whoever filed replaces the receipt, and leaves the dossier as it was', async (world) => {
  const lead = await fileRehearsal(world);
  const [receipt, dossier] = ['recepisse', 'dossier'].map((name) => `${rehearsalFile}/depots/1/${name}.pdf`);
  const before = [await bytesAt(lead, receipt), await bytesAt(lead, dossier)];
  const { person_id } = await storedRow(world, 'label.deposit');
  const { name, email } = await storedRow(world, 'people.person', { id: person_id });
  await eraseAddress(world, email);
  assert.equal(await isStored(world.ctx.files, sha256(before[0])), false);
  assert.partialDeepStrictEqual(await storedRow(world, table, { kind: 'label.receipt' }), { sha256: null });

  const office = await world.enter('mandate/programme-office');
  assert.deepEqual(await bytesAt(office, dossier), before[1]);
  const replacement = await bytesAt(office, receipt);
  if (!canReadPdf()) return;
  assert.deepEqual(
    [before[0], replacement].map((pdf) => pdfText(pdf).includes(name)),
    [true, false],
  );
  assert.ok(pdfText(replacement).includes(replacementWords.erased.fr('').slice(0, 50)));
});

onPeople(
  'a version whose signatory is erased from the letter’s page is a replacement, even if its file was never stored',
  async (world) => {
    const { lead, version } = await fileDossier(world);
    const { candidature_id: candidatureId, invitation_id: invitationId } = await storedRow(
      world,
      'label.letter',
    );
    const docx = await bytesAt(lead, `${version}/dossier.docx`);
    await eraseSignatory(world.ctx, { candidatureId, invitationId });
    assert.equal(await isStored(world.ctx.files, sha256(docx)), false);

    // As in a backup that is older than the file.
    await sqlOn(world, `delete from ${table}`);
    const text = Buffer.from(
      unzipSync(await bytesAt(lead, `/en${version}/dossier.docx`))['word/document.xml'],
    );
    assert.ok(text.includes(replacementWords.erased.en('23 November 2026')) && !text.includes(signer.name));
  },
);

onPeople(
  'a version filed before release 0.9 gets a replacement, and its later correction is an original',
  async (world) => {
    const { lead, dossier, version } = await fileDossier(world);
    await sqlOn(world, `update totem.migration set applied_at = '2026-11-24' where name >= '1936'`);
    const textAt = async (path: string) =>
      Buffer.from(unzipSync(await bytesAt(lead, path))['word/document.xml']).toString();
    assert.ok((await textAt(`/en${version}/dossier.docx`)).includes('issued on 23 November 2026'));
    assert.ok(saysReplacement(await textAt(`${version}/dossier.docx`)));
    assert.equal((await storedRows(world, table)).length, 2);

    const filing = (await lead.get(`${dossier}/externe/depot`)).form(externalWords.save);
    (await lead.send(filing, { reference: 'REF-2026-41' })).withStatus(200);
    assert.ok(!saysReplacement(await textAt(`${version}/dossier.docx`)));
  },
);
