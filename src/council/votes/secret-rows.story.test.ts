import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { verifyAll } from '#journal/public.ts';
import { councilViewer } from '../../../test/harness/open-vote.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { castBallots, playedSitting } from '../../../test/harness/played-sitting.ts';
import { runTask } from '../../../test/harness/scheduler.ts';
import { assertUnlinked, storedBallots } from '../../../test/harness/secret-ballots.ts';
import { story, type World } from '../../../test/harness/world.ts';
import { annulVote, callVote, requestBallot } from './call.actions.ts';
import { closeVote } from './close.actions.ts';

const clerk = councilViewer('council-secretariat', 'council_secretariat');
const item = () => ({ slug: 'repetition', rank: 1, once: randomUUID() });

/** Leaves the vote open. Answers the keys of its ballots. */
async function voteOneByOne(world: World): Promise<string[]> {
  const play = playedSitting(world);
  await play.arrive(1, 70);
  await play.open();
  await play.openItem(1);
  const seats = Array.from({ length: 40 }, (_, rank) => rank + 1);
  assert.ok((await requestBallot(world.ctx, clerk, { ...item(), seats, wanted: 'secret' })).ok);
  assert.ok((await callVote(world.ctx, clerk, { ...item(), mode: 'secret' })).ok);
  for (const seat of seats) await castBallots(world, 1, [seat], seat <= 24 ? 'for' : 'against');
  return (await storedBallots(world.source)).map((one) => one.id);
}

for (const [ending, end] of [
  ['closed', closeVote],
  ['annulled', annulVote],
] as const)
  story(`no key, system column or order of rows ties a voter to a ${ending} secret vote`, async (world) => {
    const keys = await voteOneByOne(world);
    assert.ok((await end(world.ctx, clerk, item())).ok);
    await assertUnlinked(world.source);
    assert.ok((await storedBallots(world.source)).every((one) => !keys.includes(one.id)));

    const file = () => sqlOn(world, `select pg_relation_filenode('council.secret_ballot')`);
    const before = await file();
    await runTask(world, 'secret-ballots');
    assert.notDeepEqual(await file(), before);
    await assertUnlinked(world.source);
    assert.partialDeepStrictEqual(await verifyAll(world.ctx), { records: { intact: true } });
    await assert.rejects(sqlOn(world, 'delete from council.secret_ballot'), /ROWS_ARE_ONLY_ADDED/);
  });
