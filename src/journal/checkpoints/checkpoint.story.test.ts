import assert from 'node:assert/strict';
import { ok, present } from '#kit/base/result.ts';
import { memoryKeyFile } from '../../../test/harness/key-file.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { onEmpty, type World } from '../../../test/harness/world.ts';
import { chainedRows, verifyJournal } from '../chain.queries.ts';
import { entryHash } from '../chain.rules.ts';
import { record } from '../record.ts';
import { currentCheckpoint, documentCheckpoint, verifyCheckpoint } from './checkpoint.queries.ts';
import { type Checkpoint, checkpointLine } from './checkpoint.rules.ts';
import { changeKey, setUpKeys } from './keys.actions.ts';

const subject = 'test/thing/1';

async function write(world: World, count: number, event = 'thing.done'): Promise<void> {
  const events = Array.from({ length: count }, () => ({ event, subject }));
  await record(world.ctx, events, async () => ok(null));
}

/** A journal of 30 rows, and the file that a citizen saved from it. */
async function saved(world: World): Promise<string> {
  await setUpKeys(world.ctx);
  await write(world, 29);
  await sqlOn(world, 'alter table journal.entry disable trigger entry_only_added');
  return (await world.visitor().raw('/journal/point-de-controle.json')).text();
}

async function verdict(world: World, checkpoint: string | Checkpoint | null): Promise<string> {
  const text =
    typeof checkpoint === 'string' ? checkpoint : checkpointLine(present(checkpoint, 'a checkpoint'));
  const { result, reason } = await verifyCheckpoint(world.ctx, Buffer.from(text));
  return `${result} ${reason}`;
}

const moveHead =
  'update journal.head set (seq, hash) = (select seq, hash from journal.entry order by seq desc limit 1)';

onEmpty('a citizen checks a saved file or a printed line on the public page', async (world) => {
  const file = await saved(world);
  await write(world, 2);
  const send = async (field: string, value: string | File): Promise<string> => {
    const body = new FormData();
    body.set(field, value);
    const answer = await world.visitor().raw('/en/journal/point-de-controle', { method: 'POST', body });
    return `${answer.status} ${await answer.text()}`;
  };
  const valid = /^200 .*Valid\..*\(32 rows\) extends this checkpoint: up to row 30,/s;
  assert.match(await send('file', new File([file], 'checkpoint-30.json')), valid);
  assert.match(await send('line', JSON.parse(file).line), valid);
  assert.match(await send('line', 'totem1 30 ab'), /^422 .*Invalid\..*truncated.*totem1 30 ab<\/textarea>/s);
  assert.match(await send('file', new File([file.padEnd(70_000)], 'big.json')), /^422 .*at most 64 KiB/s);
  assert.match(
    (await world.visitor().get('/en/journal/verification')).text,
    /What verification does not prove/,
  );
});

onEmpty('a row edited with the chain recomputed is caught', async (world) => {
  const file = await saved(world);
  await sqlOn(world, `update journal.entry set data = '{"edited": true}' where seq = 5`);
  assert.equal(await verdict(world, file), 'invalid CHAIN_BROKEN');
  const rows = await chainedRows(world.ctx, { subject, events: ['thing.done'] });
  let previous = rows[0]?.previous ?? '';
  for (const { seq, text } of rows) {
    const hash = entryHash(previous, seq, text);
    await sqlOn(
      world,
      `update journal.entry set previous = '${previous}', hash = '${hash}' where seq = ${seq}`,
    );
    previous = hash;
  }
  await sqlOn(world, moveHead);
  assert.equal((await verifyJournal(world.ctx)).intact, true);
  assert.equal(await verdict(world, file), 'invalid JOURNAL_REWRITTEN');
});

onEmpty(
  'twenty rows cut with the head updated are caught, also once the journal has grown again',
  async (world) => {
    const file = await saved(world);
    await sqlOn(world, 'delete from journal.entry where seq > 10');
    await sqlOn(world, moveHead);
    assert.equal((await verifyJournal(world.ctx)).intact, true);
    assert.equal(await verdict(world, file), 'invalid JOURNAL_CUT');
    await write(world, 25, 'thing.redone');
    assert.equal(await verdict(world, file), 'invalid JOURNAL_REWRITTEN');
    await changeKey(world.ctx, { kind: 'compromise', keyId: null, since: world.ctx.now() });
    assert.equal(await verdict(world, file), 'unverifiable KEY_COMPROMISED');
  },
);

onEmpty('another instance’s checkpoint cannot be verified, and an altered one is invalid', async (world) => {
  const ours = present(await currentCheckpoint(world.ctx), 'a checkpoint');
  assert.equal(await verdict(world, ours), 'valid EXTENDS');
  assert.equal(await verdict(world, { ...ours, seq: 1n }), 'invalid BAD_SIGNATURE');
  const other = { ...world.ctx, keyFile: memoryKeyFile(null) };
  await setUpKeys(other);
  assert.equal(await verdict(world, await currentCheckpoint(other)), 'unverifiable UNKNOWN_KEY');
});

onEmpty(
  'a document keeps its checkpoint through rotations, and one older than the key has none',
  async (world) => {
    const printed = (rank: number) =>
      documentCheckpoint(world.ctx, subject, ['minutes.settled'], (rows) => rows[rank]);
    await write(world, 1, 'minutes.settled');
    await setUpKeys(world.ctx);
    const first: (Checkpoint | null)[] = [null];
    for (const rank of [1, 2, 3]) {
      await write(world, 1, 'minutes.settled');
      first.push(await printed(rank));
      await changeKey(world.ctx, { kind: 'rotate' });
    }
    for (const [rank, checkpoint] of first.entries()) {
      assert.deepEqual(await printed(rank), checkpoint);
      if (rank > 0) assert.equal(await verdict(world, checkpoint), 'valid EXTENDS');
    }
  },
);
