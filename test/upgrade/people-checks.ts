// The example's people with nothing else but what stories wrote: never started, which would load the example over them.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { verifyAll } from '#journal/public.ts';
import { filesFolder } from '../harness/files-folder.ts';
import { fixture, lostRows, readSnapshot } from './snapshot.ts';
import { assertAnswers } from './upgrade-checks.ts';
import { upgraded } from './upgraded.ts';

/** Declares the test of one `-people` fixture. */
export function testPeople(label: string): void {
  test(`${label}: rows, seals and answers are kept`, async (t) => {
    const snapshot = readSnapshot(fixture(`${label}.json.br`));
    const world = await upgraded(snapshot, filesFolder());
    t.after(() => world.source.close());
    assert.deepEqual(await lostRows(world.source, snapshot), []);
    assert.partialDeepStrictEqual(await verifyAll(world.ctx), { records: { intact: true, faults: [] } });
    // A story changed the signing keys, whose file is not part of a snapshot.
    const answers = snapshot.answers.filter(({ path }) => !/(did|cles)\.json$/.test(path));
    await assertAnswers({ label, snapshot: { ...snapshot, answers }, world });
  });
}
