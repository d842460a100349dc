import assert from 'node:assert/strict';
import { generateKeyPairSync } from 'node:crypto';
import { readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { ok, present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { keyFileAt } from '#kit/files/key-file.ts';
import { filesFolder } from '../../../test/harness/files-folder.ts';
import { memoryKeyFile } from '../../../test/harness/key-file.ts';
import { onEmpty } from '../../../test/harness/world.ts';
import { checkpointLine, currentCheckpoint, keyRing, listEntries } from '../public.ts';
import { record } from '../record.ts';
import { isSignatureValid } from './checkpoint.rules.ts';
import { changeKey, setUpKeys } from './keys.actions.ts';
import { withNewKey } from './keys.rules.ts';

const events = async (ctx: Ctx): Promise<string[]> =>
  (await listEntries(ctx, { subject: 'journal/keys', limit: 20 })).map((row) => row.event).reverse();
const states = async (ctx: Ctx): Promise<string[]> => (await keyRing(ctx)).keys.map((key) => key.state);

onEmpty('the first start makes one private key, journalled once', async (world) => {
  const folder = join(filesFolder(), 'keys');
  const path = join(folder, 'signing-keys.json');
  const ctx = { ...world.ctx, keyFile: keyFileAt(path) };
  const { signer } = await setUpKeys(ctx);
  await ctx.keyFile.create('a slower process');
  assert.deepEqual((await setUpKeys(ctx)).signer?.key, present(signer, 'a key').key);
  // Windows has no file modes.
  if (process.platform !== 'win32') assert.equal((await stat(path)).mode & 0o777, 0o600);
  assert.deepEqual(await readdir(folder), ['signing-keys.json']);
  assert.deepEqual(await events(ctx), ['key.created']);
  const checkpoint = present(await currentCheckpoint(ctx), 'a checkpoint');
  assert.match(checkpointLine(checkpoint), /^totem1 1 [0-9a-f]{16}( [0-9a-f]{64}){3}$/);
});

onEmpty(
  'CRD-10: a rotation keeps the old public key, and a copy made before it stops signing',
  async ({ ctx }) => {
    await setUpKeys(ctx);
    const before = present(await currentCheckpoint(ctx), 'a checkpoint');
    const stale = { ...ctx, keyFile: memoryKeyFile() };
    await changeKey(ctx, { kind: 'rotate' });
    const [old, active] = (await keyRing(ctx)).keys;
    assert.deepEqual(await events(ctx), ['key.created', 'key.retired', 'key.created']);
    assert.ok(old && active && isSignatureValid(before, old) && !isSignatureValid(before, active));
    assert.equal((await currentCheckpoint(ctx))?.keyId, active.id);
    assert.equal((await setUpKeys(stale)).problem, 'KEY_DIFFERS');
    assert.deepEqual(await changeKey(stale, { kind: 'rotate' }), { ok: false, refusals: ['KEY_DIFFERS'] });
  },
);

onEmpty('CRD-11: a compromised key is replaced, and its date can only move earlier', async ({ ctx }) => {
  const keyId = present((await setUpKeys(ctx)).signer, 'a key').key.id;
  for (const day of ['2026-06-01', '2026-05-01', '2026-07-01'])
    await changeKey(ctx, { kind: 'compromise', keyId, since: new Date(day) });
  assert.deepEqual(await states(ctx), ['compromised', 'active']);
  assert.equal((await keyRing(ctx)).keys[0]?.since, '2026-05-01T00:00:00.000Z');
  assert.deepEqual(await changeKey(ctx, { kind: 'compromise', keyId: 'none', since: ctx.now() }), {
    ok: false,
    refusals: ['KEY_UNKNOWN'],
  });
});

onEmpty('a lost key is replaced only on request, and a damaged file never', async (world) => {
  await setUpKeys(world.ctx);
  const damaged = { ...world.ctx, keyFile: memoryKeyFile('{"format":1') };
  assert.equal((await setUpKeys(damaged)).problem, 'KEY_UNREADABLE');
  assert.equal((await changeKey(damaged, { kind: 'replace-lost' })).ok, false);
  assert.equal((await changeKey(world.ctx, { kind: 'replace-lost' })).ok, false);
  const lost = { ...world.ctx, keyFile: memoryKeyFile(null) };
  assert.equal((await setUpKeys(lost)).problem, 'KEY_MISSING');
  assert.equal(await currentCheckpoint(lost), null);
  assert.deepEqual(await states(lost), ['active']);
  await changeKey(lost, { kind: 'replace-lost' });
  assert.deepEqual(await states(lost), ['retired', 'active']);
});

onEmpty('a key written to the database alone is not published', async ({ ctx }) => {
  const { keys } = await setUpKeys(ctx);
  const [data = null] = withNewKey([], generateKeyPairSync('ed25519').privateKey, ctx.now()).keys;
  await record(ctx, { event: 'key.created', subject: 'journal/keys', data }, async () => ok(null));
  assert.deepEqual(await keyRing(ctx), { keys, signer: null, problem: 'KEY_DIFFERS' });
});
