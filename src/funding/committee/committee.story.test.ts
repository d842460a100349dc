import assert from 'node:assert/strict';
import { convocationRefusals, convocationWords } from '#council/convocations/messages.ts';
import { exampleId } from '#kit/base/ids.ts';
import { present } from '#kit/base/result.ts';
import { award, id, path, propose, slug } from '../../../test/harness/committee-file.ts';
import { committeeVotes, constituteCommittee } from '../../../test/harness/investment-committee.ts';
import { taskButtons } from '../../../test/harness/task-pages.ts';
import { story, type World } from '../../../test/harness/world.ts';
import { type Fields, Stage } from '../example/example.ts';
import { proposalSubject } from '../model/committee.rules.ts';
import { taskWords } from '../overview/workspace.messages.ts';
import { committeeRefusals, committeeWords } from './messages.ts';
import { committeeOf, lastVote } from './queries.ts';

async function constitution(world: World) {
  const operator = await world.enter('mandate/operator');
  const { action, fields } = (await operator.get(`${path}/constitution`)).form('Constituer le comité');
  return (changed: Fields) => operator.post(action, { ...fields, ...changed });
}

story(
  'nothing is awarded without a vote, after a rejection, or on terms changed since the vote',
  async (world) => {
    await propose(world, '300 000');
    assert.deepEqual(await award(world), ['NO_VOTE']);
    await constituteCommittee(world, slug);
    await committeeVotes(world, slug, 'against');
    assert.deepEqual(await award(world), ['NO_VOTE']);
    const [first] = await taskButtons(await world.enter('mandate/fund-manager'), taskWords.revise);
    assert.equal(first, `/financements/dossiers/${id}/proposition`);
    await propose(world, '200 000');
    const { clerk } = await committeeVotes(world, slug, 'for');
    assert.match((await clerk.get(path)).text, /Vote favorable/);
    await propose(world, '250 000');
    assert.deepEqual(await award(world), ['NO_VOTE']);
    assert.match((await clerk.get(path)).text, /250 000 € À inscrire/);
  },
);

story(
  'FND-04: the decision cites the vote, auditors read the minutes, and the doors stay closed',
  async (world) => {
    await propose(world, '212 345');
    await (await constitution(world))({ 'member-4-email': 'beneficiary-2@exemple.invalid' });
    const { base, members } = await committeeVotes(world, slug, 'for');
    for (const [personId, member] of members)
      assert.equal(
        /212 345 €.*Bail signé.*Conditions d’éligibilité/.test((await member.get(base)).text),
        personId !== exampleId('person/beneficiary-2'),
      );
    const address = `/financements/dossiers/${id}`;
    const { title, description, proposal } = await new Stage(world.ctx).application(id);
    const [, member] = present(
      [...members].find(([one]) => one !== exampleId('person/beneficiary-2')),
      'a member',
    );
    const read = await member.follow(await member.get(path), title);
    assert.equal(read.path, address);
    read.shows(description);
    assert.equal((await member.get(`${address}/comite/${exampleId('none')}`)).status, 404);
    assert.equal((await world.visitor().get(address)).status, 404);
    const subject = `/sujets/${proposalSubject(proposal?.id ?? '')}`;
    assert.equal((await member.get(subject)).path, address);
    const outsiders = [members.get(exampleId('person/beneficiary-2')), await world.enter('mandate/expert')];
    for (const outsider of outsiders) assert.notEqual((await outsider?.get(subject))?.path, address);
    for (const who of ['mandate/expert', 'mandate/beneficiary-1'])
      assert.equal((await (await world.enter(who)).get(`${address}/demande.pdf`)).status, 404);
    const stranger = world.visitor();
    assert.equal((await stranger.get(base)).status, 404);
    assert.doesNotMatch((await stranger.get(path)).text, /second site|Membre 1/);
    for (const open of ['', '/seances', '/deliberations', '/convocations', '/seances.atom'])
      assert.doesNotMatch(
        (await stranger.get(`/conseil${open}`)).body,
        /Comité d’engagement|second site/,
        open,
      );
    assert.doesNotMatch((await stranger.get('/journal')).body, /second site/);
    const jury = await (await world.enter('mandate/programme-office')).get('/jury/repetition/seance');
    assert.deepEqual([jury.status, jury.text.includes('Comité d’engagement')], [200, false]);

    assert.deepEqual(await award(world), []);
    const file = await new Stage(world.ctx).application(id);
    const { decision, call } = file;
    const vote = present(decision?.vote, 'the decision cites it');
    assert.deepEqual(vote.capacities.slice(1), [
      'Opérateur',
      'Personnalité qualifiée',
      'Personnalité qualifiée',
    ]);
    for (const who of ['auditor', 'operator'])
      assert.match(
        (await (await world.enter(`mandate/${who}`)).get(vote.minutesPath)).text,
        /Arrêté par le secrétariat.*Personnalité qualifiée Membre 3.*unanimité/,
      );
    assert.equal((await (await world.enter('mandate/beneficiary-2')).get(vote.minutesPath)).status, 404);
    const committee = present(await committeeOf(world.ctx, call.envelope), 'it voted');
    for (const other of [{ question: 'Autre chose' }, { note: 'Un autre montant' }]) {
      const questions = new Map([...committee.questions].map(([key, one]) => [key, { ...one, ...other }]));
      assert.equal(await lastVote(world.ctx, { ...committee, questions }, file), null);
    }
  },
);

story('the operator alone constitutes the committee, once; both forms say every fault', async (world) => {
  const manager = await world.enter('mandate/fund-manager');
  assert.equal((await manager.post(`${path}/constitution`, {})).status, 403);
  const send = await constitution(world);
  const bad = await send({
    'member-2-email': 'Comite-1@exemple.invalid',
    'member-3-email': 'fund-manager@exemple.invalid',
    'member-4-presides': 'yes',
  });
  assert.match(bad.text, /figure déjà.*gère le fonds.*et un seul/);
  assert.equal((await send({ 'member-1-email': 'beneficiary-2@exemple.invalid' })).status, 200);
  assert.match((await send({ once: 'another-key' })).text, /a déjà son comité/);
  assert.match((await world.visitor().get('/entrer-comme')).text, /Membre 3 du comité \(fictif\)/);
  await propose(world, '100 000');
  const page = await manager.get(`${path}/seance`);
  const refer = () =>
    manager.submit(page, 'Inscrire à l’ordre du jour', { Jour: '2020-01-01', Heure: '25h' });
  assert.match((await refer()).text, /qui préside a un rôle.*est passé.*Saisissez une heure.*à remplir/);
  await propose(world, '110 000');
  assert.match((await refer()).text, /a changé entre-temps/);
});

story('new terms join the sitting being prepared, once', async (world) => {
  await constituteCommittee(world, slug);
  const manager = await world.enter('mandate/fund-manager');
  for (const fields of [{ Jour: '10/12/2026', Heure: '9h', Lieu: 'Salle 1' }, {}] as Fields[]) {
    await propose(world, '100 000');
    const page = await manager.get(`${path}/seance`);
    await manager.submit(page, 'Inscrire à l’ordre du jour', fields);
    const again = await manager.submit(page, 'Inscrire à l’ordre du jour', fields);
    assert.match(again.text, /100 000 € À l’ordre du jour/);
    assert.equal(again.text.match(/En préparation/g)?.length, 1);
  }
});

story('the page refuses a day too close to convene, and a committee’s notice cites no law', async (world) => {
  await constituteCommittee(world, slug);
  await propose(world, '100 000');
  let manager = await world.enter('mandate/fund-manager');
  const form = (await manager.get(`${path}/seance`)).form(committeeWords.refer);
  const today = { day: '2026-11-23', place: 'Salle 1' };
  assert.deepEqual((await manager.send(form, today)).refusals(committeeRefusals), { day: 'DAY_TOO_CLOSE' });
  const committee = (await manager.send(form, { ...today, day: '2026-11-25' })).withStatus(200);
  world.at('2026-11-25T08:00:00Z');
  manager = await world.enter('mandate/fund-manager');
  (await manager.follow(committee, committeeWords.convene))
    .shows(convocationRefusals.NOTICE_TOO_SHORT, convocationWords.committeeCheckLead)
    .lacks('CGCT', '1901');
});
