import assert from 'node:assert/strict';
import { randomInt, randomUUID } from 'node:crypto';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { callVote, requestBallot } from '#council/votes/call.actions.ts';
import { closeVote } from '#council/votes/close.actions.ts';
import { exampleId } from '#kit/base/ids.ts';
import { openPglite } from '#kit/db/pglite-source.ts';
import { createDiskStore } from '#kit/files/disk-store.ts';
import { dataFolderOf, startApp } from '../browser/start-app.ts';
import { councilViewer } from '../harness/open-vote.ts';
import { playedSitting } from '../harness/played-sitting.ts';
import { storedRow, storedRows } from '../harness/stored.ts';
import { worldOn } from '../harness/world.ts';

const clerk = councilViewer('council-secretariat', 'council_secretariat');
const item = () => ({ slug: 'repetition', rank: 1, once: randomUUID() });
const seats = Array.from({ length: 45 }, (_, at) => at + 1);
const choiceOf = (seat) => (seat % 4 === 0 ? 'against' : 'for');

async function onFolder(dataFolder, work) {
  const source = await openPglite({ folder: join(dataFolder, 'database'), template: null });
  const world = worldOn(source, { example: true, sandbox: false });
  const files = createDiskStore(join(dataFolder, 'files'));
  world.at(new Date().toISOString());
  return work({ ...world, ctx: { ...world.ctx, files } }).finally(() => source.close());
}

async function post(url, path, fields, cookie = '') {
  const headers = { cookie, origin: url };
  const answer = await fetch(url + path, {
    method: 'POST',
    headers,
    body: new URLSearchParams(fields),
    redirect: 'manual',
  });
  await answer.arrayBuffer();
  assert.equal(answer.status, 303, path);
  return answer.headers.getSetCookie()[0]?.split(';')[0];
}

test('kill -9 during a secret vote: each acknowledged ballot is counted', async () => {
  const dataFolder = dataFolderOf('crash');
  const vote = await onFolder(dataFolder, async (world) => {
    const play = playedSitting(world);
    await play.arrive(1, 70);
    await play.open();
    await play.openItem(1);
    assert.ok((await requestBallot(world.ctx, clerk, { ...item(), seats, wanted: 'secret' })).ok);
    assert.ok((await callVote(world.ctx, clerk, { ...item(), mode: 'secret' })).ok);
    return (await storedRow(world, 'council.vote', { state: 'open' })).id;
  });
  const acknowledged = [];
  for (const round of [seats.slice(0, 15), seats.slice(15, 30), seats.slice(30)]) {
    const { url, kill9 } = await startApp({ dataFolder });
    const cookies = [];
    for (const seat of round)
      cookies.push(
        await post(url, '/entrer-comme', { mandate: exampleId(`mandate/council-member-${seat}`) }),
      );
    const killedAt = acknowledged.length + 1 + randomInt(8);
    let killed = null;
    const ballots = round.map(async (seat, at) => {
      const fields = { vote, seat, choice: choiceOf(seat), once: randomUUID() };
      await post(url, '/conseil/seances/repetition/ma-place/bulletin', fields, cookies[at]);
      if (acknowledged.push(seat) === killedAt) killed = kill9();
    });
    const [first] = await Promise.allSettled(ballots);
    await (killed ?? kill9().then(() => assert.fail(first.reason)));
  }
  await onFolder(dataFolder, async (world) => {
    assert.ok((await closeVote(world.ctx, clerk, item())).ok);
    const numbers = new Map((await storedRows(world, 'council.seat')).map(({ id, number }) => [id, number]));
    const voters = (await storedRows(world, 'council.secret_voter')).map(({ seat_id }) =>
      numbers.get(seat_id),
    );
    assert.deepEqual(
      acknowledged.filter((seat) => !voters.includes(seat)),
      [],
    );
    const choices = (await storedRows(world, 'council.secret_ballot')).map(({ choice }) => choice);
    assert.deepEqual(choices.sort(), voters.map(choiceOf).sort());
  });
  rmSync(dataFolder, { recursive: true, force: true });
});
