import assert from 'node:assert/strict';
import fc from 'fast-check';
import { runSql } from '../../../test/harness/association-board.ts';
import { clerkCouncil } from '../../../test/harness/clerk-council.ts';
import { accepted } from '../../../test/harness/own-council.ts';
import { signIn } from '../../../test/harness/real-assembly.ts';
import { SeenForm } from '../../../test/harness/visitor.ts';
import { onPeople } from '../../../test/harness/world.ts';

const moves: readonly (readonly ['clerk' | 'president', string, Record<string, string>])[] = [
  ['clerk', 'presences', { left: '1' }],
  ['clerk', 'presences', { left: 'others', seats: '2' }],
  ['clerk', 'presidence', { rank: '1', chair: '2', rest: 'yes' }],
  ['clerk', 'points/1/vote', { mode: 'public', 'group-1': 'against' }],
  ['clerk', 'points/1/compte', { against: '3', abstain: '0', notTakingPart: '0', close: 'yes' }],
  ['president', 'points/1/scrutin', { mode: 'ordinary' }],
  ['president', 'points/1/amendements', { seat: '2', text: 'Texte.' }],
  ['president', 'points/1001/scrutin', { mode: 'public' }],
  ['president', 'huis-clos', { by: 'president', for: '6', against: '0', abstain: '0' }],
  ['president', 'suspension', {}],
];

onPeople('after random steps, the buttons of the clerk’s desk alone close the sitting', async (world) => {
  const { clerk, base } = await clerkCouncil(world, { members: 6, items: 2 });
  const people = { clerk, president: await signIn(world, 'membre-1@exemple.invalid') };
  await accepted(clerk, `${base}/presences`, { arrived: 'all' });
  for (const path of ['ouverture', 'points/1/ouverture']) await accepted(clerk, `${base}/${path}`);
  const walks = fc.sample(fc.shuffledSubarray([...moves], { minLength: 7 }), { numRuns: 6, seed: 26 });
  for (const walk of walks) {
    await runSql(world, 'savepoint walk');
    for (const [who, path, fields] of walk) {
      const body = new URLSearchParams(fields);
      assert.ok((await people[who].raw(`${base}/${path}`, { method: 'POST', body })).status < 500, path);
    }
    let desk = await clerk.get(`${base}/secretariat`);
    for (const ending of ['/annulation', '/report', '/levee']) {
      const form = desk.root.querySelector(`form[action^="${base}"][action$="${ending}"]`);
      const button = form?.querySelector('button');
      if (!form || !button) continue;
      const { action, fields } = new SeenForm(form, button);
      desk = await accepted(clerk, action, fields);
    }
    assert.equal(desk.root.querySelector('.sitting-head .badge')?.text, 'levée', JSON.stringify(walk));
    await runSql(world, 'rollback to savepoint walk');
    // The sitting is cached by its version, which the next walk would otherwise use again.
    await runSql(world, `update council.sitting set version = version + 100`);
  }
});
