import assert from 'node:assert/strict';
import { test } from 'node:test';
import { verifyFiles } from '#journal/stored-files.queries.ts';
import { issuedBefore09 } from '#kit/context/releases.ts';
import { filesFolder } from '../harness/files-folder.ts';
import { issuedHashes, storeIssuedDocuments, withOtherSurroundings } from '../harness/issued-files.ts';
import { fixture, readSnapshot } from './snapshot.ts';
import { upgraded } from './upgraded.ts';

for (const release of ['7153cd828', 'dca61ab00'])
  test(`${release}: the task stores a replacement of each document, and they no longer change`, async (t) => {
    const name = `${release}-example`;
    const snapshot = readSnapshot(fixture(`${name}.json.br`));
    const world = await upgraded(snapshot, filesFolder());
    t.after(() => world.source.close());
    const upgradedAt = new Date(snapshot.takenAt).getTime();
    const isEarlier = (ms: number) => issuedBefore09(world.ctx, new Date(upgradedAt + ms));
    assert.deepEqual([await isEarlier(-1), await isEarlier(1)], [true, false]);

    await storeIssuedDocuments(world);
    const issued = await issuedHashes(world);
    assert.ok(Object.keys(issued).length > 10);
    assert.deepEqual((await verifyFiles(world.ctx)).faults, []);
    await withOtherSurroundings(world, async () => assert.deepEqual(await issuedHashes(world), issued));
  });
