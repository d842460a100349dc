import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { handOn } from '../../../../test/harness/decision-steps.ts';
import { addLabelled, mailTo, stepOn } from '../../../../test/harness/life-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { story, type World } from '../../../../test/harness/world.ts';
import type { CandidatureEvent } from '../../model/candidature-states.rules.ts';
import { settleDeadlines } from '../deadlines/actions.ts';

const decision = '/decisions/essai';
const own = '/candidatures/essai/decision';
const confirmed = ['audit_opened', 'confirmed'] as const;
const approval = { answer: 'approved', version: '1' };
const settle = (world: World) => settleDeadlines(world.ctx, 'http://localhost:3000');
const mailed = async (world: World) =>
  JSON.stringify(await sqlOn(world, 'select body from people.outbox_message'));

async function labelAfter(world: World, steps: readonly CandidatureEvent[]): Promise<void> {
  world.at('2026-11-23T09:00:00Z');
  await addLabelled(world, 'essai');
  for (const step of steps) await stepOn(world, 'essai', step);
}

async function on(world: World, day: string): Promise<string> {
  const answer = await (await world.visitor().raw(`/labels.json?au=${day}`)).json();
  const { labels } = answer as { labels: { slug: string; standing: { kind: string; state: string } }[] };
  const { kind, state } = labels.find((one) => one.slug === 'essai')?.standing ?? {};
  return `${kind} ${state}`;
}

for (const [was, steps] of [
  ['held labelled_trial', []],
  ['held confirmed', confirmed],
  ['suspended suspended', ['suspended']],
] as const)
  story(
    `a label is withdrawn once its territory was heard, by an act that may be appealed (${was})`,
    async (world) => {
      await labelAfter(world, steps);
      world.at('2027-02-01T09:00:00Z');
      await handOn(world, 'revoked', {}, decision);
      const authority = await world.enter('mandate/deciding-authority');
      const sign = () => authority.post(`${decision}/reponse`, approval);
      assert.equal((await sign()).status, 422);
      await authority.submit(await authority.get(decision), 'Prévenir le candidat');
      assert.equal((await sign()).status, 422);
      assert.doesNotMatch((await world.visitor().get('/candidatures/essai')).text, /retiré|dissoute/);
      const lead = await world.enter('mandate/essai-lead');
      await lead.submit(await lead.get(own), 'Envoyer la réponse', { 'Votre réponse': 'Elle renaît.' });
      assert.equal((await sign()).status, 200);
      assert.match(await (await lead.raw(`${own}s/1/acte.pdf`)).text(), /^%PDF/);
      await lead.submit(await lead.get(own), 'Envoyer le recours', { 'Votre recours': 'Elle siège.' });
      assert.equal(
        (await mailTo(world, 'deciding-authority@exemple.invalid')).length,
        3,
        'the draft, the reply, the appeal',
      );
      assert.match(await mailed(world), /a formé un recours gracieux.*\/decisions\/essai/);
      assert.equal(await on(world, '2027-01-31'), was);
      assert.equal(await on(world, '2027-02-01'), 'without not_confirmed');
      assert.deepEqual(await sqlOn(world, 'select kind from label.deadline where ended_at is null'), []);
    },
  );

story('the authority gives up a withdrawal, and another one is told anew', async (world) => {
  await labelAfter(world, []);
  const { office } = await handOn(world, 'revoked', {}, decision);
  const authority = await world.enter('mandate/deciding-authority');
  const told = await authority.submit(await authority.get(decision), 'Prévenir le candidat');
  assert.equal((await office.post(`${decision}/abandon`, {})).status, 422);
  const kept = (await authority.submit(told, 'Maintenir le label')).withStatus(200);
  assert.ok(told.root.querySelector('#draft') && !kept.root.querySelector('#draft'));
  assert.match(await mailed(world), /renonce au retrait/);
  const late = await (await world.enter('mandate/essai-lead')).post(`${own}/reponse`, {
    reply: 'Elle renaît.',
  });
  assert.match(late.text, /Vous n’avez aucun projet de décision auquel répondre.*Elle renaît/);
  await handOn(world, 'revoked', {}, decision);
  assert.match((await authority.post(`${decision}/reponse`, approval)).text, /n’a pas été prévenu/);
});

for (const [year, steps] of [
  [2029, confirmed],
  [2029, [...confirmed, 'suspended']],
  [2027, ['suspended']],
] as const)
  story(`a label expires by itself after its last day (${steps.join(', ')})`, async (world) => {
    await labelAfter(world, steps);
    world.at(`${year}-11-23T22:59:00Z`);
    assert.equal((await settle(world)).acted, 0);
    world.at(`${year}-11-23T23:00:00Z`);
    assert.equal((await settle(world)).acted, 1);
    assert.doesNotMatch(await on(world, `${year}-11-23`), /without/);
    assert.equal(await on(world, `${year}-11-24`), 'without expired');
  });

story('neither a trial that waits for its audit nor a fact of the past expires', async (world) => {
  await labelAfter(world, ['suspended', 'suspension_lifted']);
  world.at('2028-01-01T09:00:00Z');
  assert.deepEqual(await settle(world), { reminded: 1, acted: 0 });
  for (const step of confirmed) await stepOn(world, 'essai', step);
  await sqlOn(world, `update label.candidature set standing = 'historical' where slug = 'essai'`);
  world.at('2040-01-01T09:00:00Z');
  assert.deepEqual(await settle(world), { reminded: 0, acted: 0 });
});

story('a suspension says that it is appealed by letter', async (world) => {
  await labelAfter(world, []);
  const authority = await world.enter('mandate/deciding-authority');
  await authority.post(`${decision}/suspension`, { event: 'suspended', reasons: 'Enquête.' });
  assert.match(await mailed(world), /ne pouvez pas déposer de recours sur ce site/);
});

story('migration 0134 keeps the decisions it finds, and lets the labels that run expire', async (world) => {
  await labelAfter(world, confirmed);
  await handOn(world, 'revoked', {}, decision);
  for (const slug of ['suspendu', 'en-cours']) await addLabelled(world, slug);
  await stepOn(world, 'suspendu', 'suspended');
  await sqlOn(
    world,
    `insert into label.decision select gen_random_uuid(), candidature_id, 9, steps, 'taken' from label.decision`,
  );
  const held = async () => [
    await sqlOn(world, 'select * from label.decision order by id'),
    await sqlOn(world, 'select * from label.deadline order by id'),
  ];
  const expected = await held();
  const connection = await world.source.acquire();
  try {
    // Both tables as 0126 and 0127 left them.
    await connection.exec(`
      drop index label.decision_number, label.decision_one_open;
      alter table label.decision add constraint decision_number unique (candidature_id, number),
        drop constraint decision_state_check, add check (state in ('writing', 'in_approval', 'taken'));
      create unique index decision_one_open on label.decision (candidature_id) where state <> 'taken';
      update label.deadline set act = null where kind <> 'renewal_end'`);
    await connection.exec(
      await readFile(new URL('../../../../migrations/0134-label-withdrawal.sql', import.meta.url), 'utf8'),
    );
  } finally {
    world.source.release(connection);
  }
  assert.deepEqual(await held(), expected);
  world.at('2030-01-01T09:00:00Z');
  assert.equal((await settle(world)).acted, 2);
});
