import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { gunzipSync } from 'node:zlib';
import { castBallot } from '#council/votes/ballot.actions.ts';
import { annulVote, callVote, requestBallot } from '#council/votes/call.actions.ts';
import { closeVote } from '#council/votes/close.actions.ts';
import { verifyAll } from '#journal/public.ts';
import { openPglite } from '#kit/db/pglite-source.ts';
import { createDiskStore } from '#kit/files/disk-store.ts';
import type { FileStore } from '#kit/files/file-store.ts';
import { createS3Store } from '#kit/files/s3-store.ts';
import { writeBackup } from '../../src/cli/backup/write-backup.ts';
import { filesFolder } from '../harness/files-folder.ts';
import { councilViewer, memberOfSeat } from '../harness/open-vote.ts';
import { sqlOn } from '../harness/other-file.ts';
import { castBallots, playedSitting } from '../harness/played-sitting.ts';
import { mockBucket } from '../harness/s3-mock.ts';
import { runTask } from '../harness/scheduler.ts';
import { assertUnlinked, storedBallots } from '../harness/secret-ballots.ts';
import { storedRow } from '../harness/stored.ts';
import { exampleArchive, story, type World, worldOn } from '../harness/world.ts';

const clerk = councilViewer('council-secretariat', 'council_secretariat');
const item = () => ({ slug: 'repetition', rank: 1, once: randomUUID() });
const seatsUpTo = (last: number): number[] => Array.from({ length: last }, (_, rank) => rank + 1);

async function openSitting(world: World): Promise<void> {
  const play = playedSitting(world);
  await play.arrive(1, 70);
  await play.open();
  await play.openItem(1);
  assert.ok(
    (await requestBallot(world.ctx, clerk, { ...item(), seats: seatsUpTo(40), wanted: 'secret' })).ok,
  );
}

async function callSecretVote(world: World): Promise<string> {
  assert.ok((await callVote(world.ctx, clerk, { ...item(), mode: 'secret' })).ok);
  return String((await storedRow(world, 'council.vote', { state: 'open' }))['id']);
}

function withStore(world: World, files: FileStore): World {
  Object.assign(world.parts, { files });
  return { ...world, ctx: { ...world.ctx, files } };
}

function filesUnder(folder: string): Buffer[] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => readFileSync(join(entry.parentPath, entry.name)));
}

/** For each file that has some, the choices that follow the vote's id, as PostgreSQL stores a row. */
function choicesIn(folder: string, voteId: string): string[] {
  const id = Buffer.from(voteId.replaceAll('-', ''), 'hex');
  return filesUnder(folder).flatMap((bytes) => {
    const choices: string[] = [];
    for (let at = bytes.indexOf(id); at >= 0; at = bytes.indexOf(id, at + 1))
      choices.push(
        ...(bytes.toString('latin1', at + 17, at + 24).match(/^(?:for|against|abstain|blank)/) ?? []),
      );
    return choices.length > 0 ? [choices.join(' ')] : [];
  });
}

test('no file of the data folder, and no backup, gives a member’s secret vote once it has ended', async () => {
  const folder = filesFolder();
  const source = await openPglite({ folder: join(folder, 'database'), template: await exampleArchive() });
  try {
    const files = createDiskStore(join(folder, 'files'));
    const world = withStore(worldOn(source, { example: true, sandbox: false }), files);
    const cast = seatsUpTo(24).map((seat) => (['for', 'against', 'blank'] as const)[seat % 3] ?? 'for');
    await openSitting(world);
    for (const end of [annulVote, closeVote]) {
      const voteId = await callSecretVote(world);
      const lengths: number[] = [];
      for (const [index, choice] of cast.entries()) {
        await castBallots(world, 1, [index + 1], choice);
        const { encrypted_ballots } = await storedRow(world, 'council.vote', { id: voteId });
        lengths.push(Buffer.from(String(encrypted_ballots), 'base64').length);
      }
      assert.equal(new Set(lengths.slice(1).map((length, index) => length - (lengths[index] ?? 0))).size, 1);
      assert.deepEqual(choicesIn(folder, voteId), []);
      const [name = ''] = await files.keys.list();
      const key = String(await files.keys.get(name));
      const holdsKey = (bytes: Buffer): boolean =>
        bytes.includes(key) || bytes.includes(Buffer.from(key, 'base64'));
      assert.equal(filesUnder(folder).filter(holdsKey).length, 1);
      const backup = join(filesFolder(), 'backup.tar.gz');
      await writeBackup(backup, source, async () => source, world.ctx);
      assert.equal(holdsKey(gunzipSync(readFileSync(backup))), false);

      assert.ok((await end(world.ctx, clerk, item())).ok);
      await sqlOn(world, 'checkpoint');
      assert.equal(filesUnder(folder).some(holdsKey), false);
      const found = choicesIn(folder, voteId);
      assert.equal(found.length > 0, end === closeVote);
      assert.ok(found.every((choices) => !choices.includes(cast.join(' '))));
    }
    assert.partialDeepStrictEqual(await storedRow(world, 'council.vote_count'), {
      counted: { for: 8, against: 8, blank: 8 },
    });
  } finally {
    await source.close();
  }
});

story(
  'ballots cast in clear before an upgrade are counted with the others, and lose their order',
  async (world) => {
    await openSitting(world);
    const voteId = await callSecretVote(world);
    await sqlOn(
      world,
      `with voters as (
      insert into council.secret_voter (vote_id, seat_id) select '${voteId}', seat.id from council.seat
      where number <= 24 and assembly_id = (select assembly_id from council.sitting where slug = 'repetition') returning vote_id
    ) insert into council.secret_ballot (vote_id, choice) select vote_id, 'for' from voters`,
    );
    await castBallots(world, 1, seatsUpTo(40).slice(24), 'against');
    const ids = (await storedBallots(world.source)).map((one) => one.id);
    assert.ok((await closeVote(world.ctx, clerk, item())).ok);
    await assertUnlinked(world.source);
    assert.ok((await storedBallots(world.source)).every((one) => !ids.includes(one.id)));

    const file = () => sqlOn(world, `select pg_relation_filenode('council.secret_ballot')`);
    const before = await file();
    await runTask(world, 'secret-ballots');
    assert.notDeepEqual(await file(), before);
    await assertUnlinked(world.source);
    await assert.rejects(sqlOn(world, 'delete from council.secret_ballot'), /ROWS_ARE_ONLY_ADDED/);
  },
);

story(
  'without its key, as after a restore, a secret vote can only be annulled and held again',
  async (world) => {
    await openSitting(world);
    const voteId = await callSecretVote(world);
    await castBallots(world, 1, [1, 2], 'for');
    for (const name of await world.ctx.files.keys.list()) await world.ctx.files.keys.remove(name);
    const refused = { ok: false, refusals: [{ code: 'BALLOT_KEY_MISSING' }] };
    const ballot = { ...item(), voteId, seatNumber: 3, choice: 'for' } as const;
    assert.deepEqual(await castBallot(world.ctx, memberOfSeat(3), ballot), refused);
    assert.deepEqual(await closeVote(world.ctx, clerk, item()), refused);
    assert.ok((await annulVote(world.ctx, clerk, item())).ok);
    await callSecretVote(world);
    await castBallots(world, 1, [1, 2, 3], 'against');
    assert.ok((await closeVote(world.ctx, clerk, item())).ok);
    assert.partialDeepStrictEqual(await storedRow(world, 'council.vote_count'), {
      counted: { for: 0, against: 3 },
    });
    assert.partialDeepStrictEqual(await verifyAll(world.ctx), { records: { intact: true } });
  },
);

story(
  'in a bucket, a key is stored before its first ballot, and deleted only by the site that ended its vote',
  async (base) => {
    const bucket = await mockBucket('PutObject');
    try {
      const world = withStore(base, createS3Store(bucket.s3));
      const otherSite = `keys/${randomUUID()}.${randomUUID()}`;
      bucket.objects.set(otherSite, Buffer.from('key'));
      await openSitting(world);
      await callSecretVote(world);
      await assert.rejects(castBallots(world, 1, [1], 'for'), /PutObject/);
      assert.deepEqual(await sqlOn(world, 'select from council.secret_voter'), []);
      bucket.faults.clear();
      await castBallots(world, 1, [1], 'for');
      await runTask(world, 'secret-ballots');
      assert.equal(bucket.objects.size, 2);

      await sqlOn(world, 'insert into totem.site_state default values on conflict do nothing');
      await sqlOn(world, `update totem.site_state set mode = 'copy', since = '2026-11-24'`);
      world.at('2026-11-25T09:00:00Z');
      assert.ok((await annulVote(world.ctx, clerk, item())).ok);
      const ofLiveSite = [...bucket.objects.keys()];
      assert.equal(ofLiveSite.length, 2);
      await callSecretVote(world);
      await castBallots(world, 1, [1, 2], 'against');
      bucket.faults.add('DeleteObject');
      assert.ok((await closeVote(world.ctx, clerk, item())).ok);
      assert.equal(bucket.objects.size, 3);
      bucket.faults.clear();
      await runTask(world, 'secret-ballots');
      assert.deepEqual([...bucket.objects.keys()], ofLiveSite);

      await sqlOn(world, `update totem.site_state set mode = 'live'`);
      await runTask(world, 'secret-ballots');
      assert.deepEqual([...bucket.objects.keys()], [otherSite]);
    } finally {
      bucket.close();
    }
  },
);
