import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { runSql } from '../../../test/harness/association-board.ts';
import { clerkCouncil } from '../../../test/harness/clerk-council.ts';
import { accepted } from '../../../test/harness/own-council.ts';
import { signIn } from '../../../test/harness/real-assembly.ts';
import { SeenForm } from '../../../test/harness/seen-form.ts';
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
  ['clerk', 'demandes', { rank: '1', seats: '2,3,4', wanted: 'secret' }],
  [
    'clerk',
    'points/1/vote',
    { mode: 'secret', envelopes: '6', blank: '1', null: '1', for: '2', against: '2' },
  ],
];

onPeople('after random steps, the buttons of the clerk’s desk alone close the sitting', async (world) => {
  const { clerk, base } = await clerkCouncil(world, { members: 6, items: 2 });
  const people = { clerk, president: await signIn(world, 'membre-1@exemple.invalid') };
  await accepted(clerk, `${base}/presences`, { arrived: 'all' });
  for (const path of ['ouverture', 'points/1/ouverture']) await accepted(clerk, `${base}/${path}`);
  const walks = await fc.sample(fc.shuffledSubarray([...moves], { minLength: 7 }), { numRuns: 6, seed: 26 });
  // A paper count needs its request first, which a shuffle seldom gives.
  walks.push([...moves.slice(-2), ...moves.slice(0, -2)]);
  let paperCounts = 0;
  for (const walk of walks) {
    await runSql(world, 'savepoint walk');
    for (const [who, path, fields] of walk) {
      const body = new URLSearchParams(fields);
      const { status } = await people[who].raw(`${base}/${path}`, { method: 'POST', body });
      assert.ok(status < 500, path);
      if (fields['envelopes'] && status === 303) paperCounts += 1;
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
  assert.ok(paperCounts > 0);
});
