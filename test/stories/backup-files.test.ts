import assert from 'node:assert/strict';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { record } from '#journal/record.ts';
import { filesSubject, verifyFiles } from '#journal/stored-files.queries.ts';
import { verifyRecords } from '#journal/verification.queries.ts';
import { exampleId, sha256 } from '#kit/base/ids.ts';
import { ok } from '#kit/base/result.ts';
import { inTransaction } from '#kit/db/connection.ts';
import { createDiskStore } from '#kit/files/disk-store.ts';
import type { FileStore } from '#kit/files/file-store.ts';
import { noteWords } from '#label/candidature/council-note/messages.ts';
import { loadPeopleExample } from '#people/example/example.ts';
import { checkBackup, restoreBackup } from '../../src/cli/backup/restore-backup.ts';
import { type BackupReport, writeBackup } from '../../src/cli/backup/write-backup.ts';
import { confirmImport, judgeList } from '../harness/import-steps.ts';
import { sqlOn } from '../harness/other-file.ts';
import { storedRow } from '../harness/stored.ts';
import { startExternal, uploadLetter } from '../harness/support-steps.ts';
import { blankArchive, openInThread, preparedArchive } from '../harness/test-database.ts';
import { type World, worldOn } from '../harness/world.ts';

/** A backup opens its own transaction, so it cannot run in a story's. */
async function withInstance(work: (world: World, folder: string) => Promise<void>): Promise<void> {
  const source = await openInThread(await preparedArchive());
  const folder = await mkdtemp(join(tmpdir(), 'totem-backup-'));
  try {
    const world = worldOn(source, { example: false, sandbox: false });
    await loadPeopleExample({ ...world.ctx, author: { kind: 'system', id: 'example', mandateId: null } });
    await work(world, folder);
  } finally {
    await source.close();
    await rm(folder, { recursive: true });
  }
}

function backUp({ source, ctx }: World, path: string, files = ctx.files): Promise<BackupReport> {
  return writeBackup(path, source, async () => source, { ...ctx, files });
}

/** Uploads a letter of support and writes a council note. Answers how to read the hashes of their downloads on a site. */
async function addDossierPapers(world: World): Promise<(site: World) => Promise<string[]>> {
  const lead = await world.enter('mandate/territory-lead');
  const dossier = await startExternal(lead);
  await uploadLetter(lead, dossier, 'Banque du Port');
  const form = (await lead.get(`${dossier}/dossier/notes`)).form(noteWords.create);
  const note = await lead.send(form, { council: 'Conseil du Cap', project: 'Un projet' });
  const { id } = await storedRow(world, 'label.letter');
  return async (site) => {
    const reader = await site.enter('mandate/territory-lead');
    const hashes: string[] = [];
    for (const path of [
      `${dossier}/dossier/lettres/${id}/lettre.pdf`,
      `${note.withStatus(200).path}/note.pdf`,
    ]) {
      const response = await reader.raw(path);
      assert.equal(response.headers.get('content-type'), 'application/pdf', path);
      hashes.push(sha256(Buffer.from(await response.arrayBuffer())));
    }
    return hashes;
  };
}

test('a backup taken while an import deletes its file restores to a copy that verifies, with its papers', () =>
  withInstance(async (world, folder) => {
    const lead = await world.enter('mandate/territory-lead');
    const list = 'Entreprise;Type;Nom;Prénom;E-mail\nAlgorel;PME;Fictive;Anne;anne@exemple.invalid\n';
    const preview = await judgeList(lead, list);
    const papersOn = await addDossierPapers(world);
    let copies = 0;
    const files: FileStore = {
      ...world.ctx.files,
      async *list() {
        if (++copies === 1) await confirmImport(lead, preview);
        yield* world.ctx.files.list();
      },
    };
    const path = join(folder, 'backup');
    assert.deepEqual([(await backUp(world, path, files)).missing.size, copies], [0, 2]);

    const target = await openInThread(await blankArchive());
    try {
      const store = createDiskStore(join(folder, 'files'));
      await restoreBackup(path, await checkBackup(path), (work) => inTransaction(target, work), store);
      const copy = worldOn(target, { example: false, sandbox: false });
      assert.deepEqual((await verifyRecords({ ...copy.ctx, files: store })).faults, []);
      assert.deepEqual(await sqlOn(copy, 'select name from register.actor'), [{ name: 'Algorel' }]);
      Object.assign(copy.parts, { files: store });
      assert.deepEqual(await papersOn(copy), await papersOn(world));
    } finally {
      await target.close();
    }
  }));

test('a draft batch’s lost logo fails verification, and a backup until the loss is accepted', () =>
  withInstance(async (world, folder) => {
    const [id, hash] = [exampleId('batch'), sha256('a lost logo')];
    const files = [
      { path: 'a.png', logo: { sha256: hash, icon: '' } },
      { path: 'b.png', fault: {} },
    ];
    await sqlOn(
      world,
      `insert into register.logo_batch select $1, id, 'draft', $2::jsonb, '[]' from people.organisation limit 1`,
      [id, JSON.stringify(files)],
    );
    assert.deepEqual((await verifyFiles(world.ctx)).faults, [
      { fault: 'FILE_MISSING', table: 'register.logo_batch', key: id },
    ]);
    // As in an earlier release's database.
    await sqlOn(world, 'drop table site.page_image');
    await sqlOn(world, 'alter table reports.edition drop docx_fr_sha256 cascade');
    assert.deepEqual([...(await backUp(world, join(folder, 'first'))).missing], [hash]);
    await record(
      world.ctx,
      { event: 'files.accepted', subject: filesSubject, data: { missing: 1 } },
      async () => ok(null),
    );
    assert.equal((await backUp(world, join(folder, 'second'))).missing.size, 0);
  }));
