import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { createBucketProbe, fileStoreWarning } from '#cli/file-store-checks.ts';
import type { ConnectionSource } from '#kit/db/connection.ts';
import { createS3Store } from '#kit/files/s3-store.ts';
import { mockBucket } from '../harness/s3-mock.ts';

async function bucketWithout(t: TestContext, ...denied: string[]) {
  const { s3, objects, close } = await mockBucket(...denied);
  t.after(close);
  const store = createS3Store(s3);
  // With the embedded database, the check sends no statement.
  const source = { kind: 'pglite' } as ConnectionSource;
  return { objects, store, warning: () => fileStoreWarning({ s3, dataFolder: '' }, source, store, 'en') };
}

test('a key with the four permissions gets no warning, and the check leaves no file', async (t) => {
  const { warning, objects } = await bucketWithout(t);
  assert.deepEqual([await warning(), objects.size], [null, 0]);
});

test('a start names each missing permission, and no other', async (t) => {
  for (const denied of [
    ['ListBucket'],
    ['GetObject'],
    ['PutObject'],
    ['DeleteObject'],
    ['ListBucket', 'PutObject'],
  ]) {
    const { warning } = await bucketWithout(t, ...denied);
    assert.deepEqual((await warning())?.match(/(?<=s3:)\w+/g), denied);
  }
});

test('a refused reading is never taken for a missing file, and names the likely cause', async (t) => {
  const { store } = await bucketWithout(t, 'ListBucket');
  await assert.rejects(store.get('0'.repeat(64)), /403.*s3:ListBucket/);
});

test('a wrong region fails the probe, and the log repeats the store’s explanation alone', async (t) => {
  const { store, warning } = await bucketWithout(t, 'region');
  const explanation = /\(AuthorizationHeaderMalformed: expecting 'fr-par'\)/;
  assert.match((await warning()) ?? '', explanation);
  await assert.rejects(createBucketProbe(store, () => new Date())(), explanation);
});

test('the probe needs the rights to write and to read, and writes once an hour', async (t) => {
  for (const denied of ['PutObject', 'GetObject'])
    await assert.rejects(
      createBucketProbe((await bucketWithout(t, denied)).store, () => new Date())(),
      /403/,
    );
  const { store, objects } = await bucketWithout(t, 'DeleteObject');
  let minutes = 0;
  const probe = createBucketProbe(store, () => new Date(minutes * 60_000));
  const writes = [];
  for (minutes of [0, 59, 60]) {
    await probe();
    writes.push(objects.size);
    objects.clear();
  }
  assert.deepEqual(writes, [1, 0, 1]);
});
