import assert from 'node:assert/strict';
import { bringToAdvice, decided, handOn, teamDecision } from '../../../../test/harness/decision-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { story, type World } from '../../../../test/harness/world.ts';

async function writeChain(world: World, fields: Readonly<Record<string, string>>) {
  return (await world.enter('mandate/programme-office')).post('/decisions/circuit', { seen: '0', ...fields });
}

story('an authority that is its whole chain can hear the candidate, then refuse', async (world) => {
  await bringToAdvice(world);
  await writeChain(world, { 'role-1': 'deciding_authority' });
  const authority = await world.enter('mandate/deciding-authority');
  const text = { seen: '0', outcome: 'refused', 'side-C3': 'against', 'reason-C3': 'Trop peu.' };
  await authority.submit(await authority.post(`${decided}/projet`, text), 'Prévenir le candidat');
  await (await world.enter('mandate/territory-lead')).post(`${teamDecision}/reponse`, { reply: 'Lu.' });
  const signed = await authority.submit(await authority.get(decided), 'Signer la décision');
  assert.match(signed.text, /Label refusé\./);
});

story('no chain leaves the authority with nothing but to sign', async (world) => {
  await bringToAdvice(world);
  await writeChain(world, { 'role-1': 'programme_office', 'role-2': 'deciding_authority' });
  await handOn(world, 'refused');
  const authority = await world.enter('mandate/deciding-authority');
  const back = await authority.submit(await authority.get(decided), 'Demander une modification', {
    Commentaire: 'Non.',
  });
  assert.equal(back.status, 200);
});

story('a chain written over a version that never was is refused', async (world) => {
  for (const seen of ['7', '-1', 'x'])
    assert.equal((await writeChain(world, { seen, 'role-1': 'deciding_authority' })).status, 422);
  const authority = await world.enter('mandate/deciding-authority');
  assert.equal((await authority.post('/decisions/circuit', { seen: '7' })).status, 403);
});

story('no label is given until a term of its call that has passed', async (world) => {
  await bringToAdvice(world);
  await sqlOn(
    world,
    `update label.candidature set edition_id = (select id from label.edition where content #>> '{parameters,validUntil}' = '2025')
     where slug = 'digital-grenoble-repetition'`,
  );
  const past = /La date de fin des labels prévue par l’appel est passée/;
  assert.match((await handOn(world, 'labelled')).page.text, past);
  assert.doesNotMatch((await handOn(world, 'labelled', { until: '2028-06-30' })).page.text, past);
});
