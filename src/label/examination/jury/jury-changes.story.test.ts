import assert from 'node:assert/strict';
import { exampleId } from '#kit/base/ids.ts';
import {
  adviceOf,
  constitute,
  openCommittee,
  openSession,
  plan,
  sittingPath,
} from '../../../../test/harness/committee-steps.ts';
import { correct } from '../../../../test/harness/corrections.ts';
import {
  enterExpert,
  entrust,
  expertId,
  place,
  propose,
  seat,
  session,
} from '../../../../test/harness/jury-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { runTask } from '../../../../test/harness/scheduler.ts';
import { correctionsAfter } from '../../../../test/harness/sent-mail.ts';
import { story, type World } from '../../../../test/harness/world.ts';
import { settleConflicts } from './conflict-refresh.actions.ts';

/** Lille before the session, entrusted to Expert 7. */
async function examined(world: World) {
  await propose(world, 'lille');
  const office = await world.enter('mandate/programme-office');
  await place(office, 'lille');
  await seat(world, office, 7);
  await entrust(office, '?avis=1');
  return office;
}

async function onSitting(world: World) {
  const office = await world.enter('mandate/programme-office');
  await constitute(office, 4);
  await office.submit(await office.get(sittingPath), 'Inscrire à la séance', plan);
  return openCommittee(world, 4);
}

const standing = (world: World) => sqlOn(world, 'select id from label.assignment where ended_at is null');

story(
  'the public journal does not tell a team whether whom it challenged was examining it',
  async (world) => {
    await examined(world);
    const team = await world.enter('mandate/lille-lead');
    const last = async () => (await sqlOn(world, 'select seq from journal.entry')).length;
    for (const named of ['Personne', 'Expert 7 (fictif)']) {
      const before = await last();
      await team.post('/candidatures/lille/dossier/recusations', { named, siren: '', reason: 'Un rival.' });
      assert.deepEqual(await sqlOn(world, 'select id from label.conflict'), [], 'the request only records');
      await settleConflicts(world.ctx);
      assert.equal((await last()) - before, 1, named);
    }
    assert.deepEqual(await standing(world), []);
  },
);

story(
  'the territory that a team declared counts in conflicts, though the office types none',
  async (world) => {
    await propose(world, 'alpes');
    await sqlOn(world, `insert into label.candidature_territory values ($1, 'epci', '200040715')`, [
      exampleId('candidature/alpes'),
    ]);
    const office = await world.enter('mandate/programme-office');
    await place(office, 'alpes', { 'Territoire, en codes INSEE': '' });
    assert.match((await office.get(`${session}/conflits`)).text, /Même territoire : Grenoble \(38185\)/);
  },
);

story('a dossier is not scored on the grid of another call', async (world) => {
  await propose(world, 'lille');
  const office = await world.enter('mandate/programme-office');
  const [call] = (await sqlOn(world, `select slug from label.edition where slug like '%2019%'`)) as {
    slug: string;
  }[];
  const other = await office.post('/jury', { title: 'Autre', call: call?.slug ?? '', standing: 'rehearsal' });
  const refused = await office.post(`${other.path}/dossiers/lille`, { sirens: '', territories: '' });
  assert.match(refused.text, /répond à un autre appel/);
});

story(
  'a candidature that its team withdraws leaves its experts, and is entrusted to no other',
  async (world) => {
    const office = await examined(world);
    const team = await world.enter('mandate/lille-lead');
    await team.post('/candidatures/lille/dossier/retrait', { once: 'withdrawn-once' });
    assert.deepEqual(await sqlOn(world, `select state from label.candidature where slug = 'lille'`), [
      { state: 'abandoned' },
    ]);
    assert.doesNotMatch((await (await enterExpert(world, 7)).get('/expertise')).text, /Candidature lille/);
    assert.doesNotMatch((await office.get(`${session}/affectation`)).text, /Candidature lille/);
  },
);

story('taking every assignment back spares the opinions on which an advice was given', async (world) => {
  const office = await examined(world);
  await sqlOn(world, `update label.session_candidature set ended_at = now(), ended_why = 'advised'`);
  await office.post(`${session}/affectation/retrait`, { reason: 'On recommence.' });
  assert.equal((await standing(world)).length, 1);
  assert.doesNotMatch((await office.get(`${session}/affectation`)).body, /affectation\/retrait/);
});

story('a profile based on a version that never was is refused', async (world) => {
  const expert = await enterExpert(world, 7);
  const { fields } = (await expert.get('/expertise/profil')).form('Enregistrer le profil');
  for (const read of ['40', '99999999999'])
    assert.equal((await expert.post('/expertise/profil', { ...fields, version: read })).status, 422);
});

story('a conflict declared during the sitting keeps its member out at once', async (world) => {
  await openSession(world);
  const hall = await onSitting(world);
  const expert = await enterExpert(world, 6);
  await expert.post('/expertise/conflits', {
    named: 'Candidature de Brest (fictive)',
    siren: '',
    reason: 'Un client.',
  });
  assert.match((await hall.press('Ouvrir le point 1')).text, /quorum de 4 atteint \(6 présents\)/);
});

story('conflicts are looked for again when dossiers go on a sitting', async (world) => {
  await openSession(world);
  await sqlOn(world, `insert into label.candidature_territory values ($1, 'commune', '33063')`, [
    exampleId('candidature/brest'),
  ]);
  const hall = await onSitting(world);
  assert.match((await hall.press('Ouvrir le point 1')).text, /quorum de 4 atteint \(6 présents\)/);
});

story('an advice that names an expert is not made final', async (world) => {
  await openSession(world);
  const hall = await onSitting(world);
  await hall.press('Ouvrir le point 1');
  await hall.press('Prendre acte du point 1');
  const office = await world.enter('mandate/programme-office');
  const refused = await office.submit(await office.get(adviceOf('brest')), 'Rendre l’avis définitif', {
    ...Object.fromEntries([1, 2, 3, 4, 5].map((rank) => [`Motifs, C${rank}`, 'Vu.'])),
    ...{ Avis: 'favourable', 'Synthèse des débats': 'Seul EXPERT 5 (fictif) en doute.' },
  });
  assert.equal(refused.status, 422);
  assert.match(refused.text, /Ce texte nomme un expert/);
});

story('a dossier that comes later is proposed as many opinions as the others have', async (world) => {
  await propose(world, 'lille', 'metz');
  const office = await world.enter('mandate/programme-office');
  await place(office, 'lille');
  await seat(world, office, 2, 4, 7);
  await entrust(office, '?avis=3');
  await place(office, 'metz');
  await entrust(office);
  assert.equal((await standing(world)).length, 6);
});

story(
  'an identity changed elsewhere closes the dossier at once, and the program records it',
  async (world) => {
    await examined(world);
    const expert = await enterExpert(world, 7);
    const [own] = (await standing(world)) as { id: string }[];
    assert.equal((await expert.get(`/expertise/${own?.id}`)).status, 200);
    await sqlOn(world, `insert into label.candidature_territory values ($1, 'commune', '33063')`, [
      exampleId('candidature/lille'),
    ]);
    assert.equal((await expert.get(`/expertise/${own?.id}`)).status, 404);
    assert.doesNotMatch((await expert.get('/expertise')).text, /Candidature lille/);
    await runTask(world, 'conflicts');
    assert.deepEqual(await standing(world), []);
  },
);

for (const how of ['removed', 'declined'])
  for (const when of ['before', 'during'])
    story(`a member ${how} ${when} the sitting is kept out of its items`, async (world) => {
      await openSession(world);
      const office = await world.enter('mandate/programme-office');
      await constitute(office, 4);
      const path = sittingPath.replace('/seance', '');
      await office.submit(await office.get(path), 'Inviter, Expert 6 (fictif)');
      const expert = await enterExpert(world, 6);
      const { action } = (await expert.get('/expertise')).form('Accepter l’invitation');
      const leave = async () =>
        how === 'declined'
          ? (await enterExpert(world, 6)).post(action, { answer: 'declined' })
          : (await world.enter('mandate/programme-office')).post(`${path}/experts/${expertId(6)}/retrait`, {
              reason: 'Indisponible.',
            });
      if (when === 'before') await leave();
      await office.submit(await office.get(sittingPath), 'Inscrire à la séance', plan);
      const hall = await openCommittee(world, 4);
      if (when === 'during') await leave();
      assert.match((await hall.press('Ouvrir le point 1')).text, /quorum de 4 atteint \(6 présents\)/);
    });

story('an invited expert is told of a new day, then of their removal', async (world) => {
  await openSession(world);
  const office = await world.enter('mandate/programme-office');
  const path = sittingPath.replace('/seance', '');
  await office.submit(await office.get(path), 'Inviter, Expert 6 (fictif)');
  const move = () => correct(office, `${path}/correction`, 'save', { sitsOn: '2027-03-02' });
  assert.match((await correctionsAfter(world, move)).at(-1)?.text ?? '', /fixée au 2\smars 2027/);
  const remove = () => office.post(`${path}/experts/${expertId(6)}/retrait`, { reason: 'Indisponible.' });
  const removed = await correctionsAfter(world, remove);
  assert.deepEqual(
    removed.map((one) => /invitation à cette séance est retirée/.test(one.text)),
    [true],
  );
});
