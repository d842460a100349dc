import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { verifyFiles } from '#journal/stored-files.queries.ts';
import { sha256 } from '#kit/base/ids.ts';
import { declaredDocuments } from '#kit/context/declared-tables.ts';
import { inTransaction } from '#kit/db/connection.ts';
import { createDiskStore } from '#kit/files/disk-store.ts';
import { checkBackup, restoreBackup } from '../../src/cli/backup/restore-backup.ts';
import { writeBackup } from '../../src/cli/backup/write-backup.ts';
import { type Downloads, issueEveryKind } from '../harness/every-document.ts';
import { filesFolder } from '../harness/files-folder.ts';
import { issuedHashes, storeIssuedDocuments, withOtherSurroundings } from '../harness/issued-files.ts';
import { sqlOn } from '../harness/other-file.ts';
import { blankArchive, openInThread } from '../harness/test-database.ts';
import { exampleArchive, type World, worldOn } from '../harness/world.ts';

async function downloaded(site: World, downloads: Downloads): Promise<Record<string, string>> {
  const hashes: Record<string, string> = {};
  for (const [kind, [enter, path]] of Object.entries(downloads)) {
    const response = await (await enter(site)).raw(path);
    assert.equal(response.status, 200, path);
    hashes[kind] = sha256(Buffer.from(await response.arrayBuffer()));
  }
  return hashes;
}

// A backup opens its own transaction, so this cannot be a story.
test('every kind of issued document keeps its bytes when all around it changes, also through a backup', async (t) => {
  const [source, target] = [
    await openInThread(await exampleArchive()),
    await openInThread(await blankArchive()),
  ];
  t.after(() => Promise.all([source.close(), target.close()]));
  const world = worldOn(source, { example: true, sandbox: false });
  const downloads = await issueEveryKind(world);
  const kinds = declaredDocuments(world.ctx.data).map(({ name }) => name);
  assert.deepEqual(Object.keys(downloads).sort(), kinds.toSorted(), 'issue each kind in every-document.ts');

  await storeIssuedDocuments(world);
  const [issued, given] = [await issuedHashes(world), await downloaded(world, downloads)];
  for (const kind of kinds) {
    const stored = Object.entries(issued).filter(([key]) => key.startsWith(`${kind} `));
    assert.ok(
      stored.some(([, hash]) => hash === given[kind]),
      `the page of a ${kind} serves its stored file`,
    );
  }

  const folder = filesFolder();
  const [backup, files] = [join(folder, 'backup'), createDiskStore(join(folder, 'files'))];
  await writeBackup(backup, source, async () => source, world.ctx);
  await restoreBackup(backup, await checkBackup(backup), (work) => inTransaction(target, work), files);
  const restored = worldOn(target, { example: true, sandbox: false });
  const copy = { ...restored, ctx: { ...restored.ctx, files } };
  assert.deepEqual((await verifyFiles(copy.ctx)).faults, []);
  await withOtherSurroundings(copy, async () => assert.deepEqual(await issuedHashes(copy), issued));

  await withOtherSurroundings(world, async () => {
    assert.deepEqual(await issuedHashes(world), issued);
    assert.deepEqual(await downloaded(world, downloads), given);
    // Without their stored files, these changes do reach every kind.
    await sqlOn(world, 'delete from people.issued_document');
    const again = await downloaded(world, downloads);
    assert.deepEqual(
      kinds.filter((kind) => again[kind] === given[kind]),
      [],
    );
  });
});
