import assert from 'node:assert/strict';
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
import { story, type World } from '../../../../test/harness/world.ts';
import { settleConflicts } from '../jury/conflict-refresh.actions.ts';

const conflicts = `${session}/conflits`;
const standing = (world: World) =>
  sqlOn(
    world,
    `select c.slug, a.ended_why as why from label.assignment a join label.candidature c on c.id = a.candidature_id
     order by c.slug, a.ended_why`,
  );
const lastEvents = async (world: World) =>
  (await sqlOn(
    world,
    `select event, subject, data::text as data from journal.entry order by seq desc limit 3`,
  )) as {
    event: string;
    subject: string;
    data: string;
  }[];

/** Lille before the session, examined by the expert who knows finance and territories. */
async function examined(world: World) {
  await propose(world, 'lille');
  const office = await world.enter('mandate/programme-office');
  await place(office, 'lille');
  await seat(world, office, 7);
  await entrust(office, '?avis=1');
  const expert = await enterExpert(world, 7);
  assert.match((await expert.get('/expertise')).text, /Candidature lille/);
  return { office, expert };
}

story(
  'conflicts are known before the invitation leaves; changed since they were read, they stop it',
  async (world) => {
    await propose(world, 'grenoble', 'lille');
    const office = await world.enter('mandate/programme-office');
    await place(office, 'lille');
    const before = await office.get(session);
    await place(office, 'grenoble', { 'Territoire, en codes INSEE': '200040715' });
    const refused = await office.submit(before, 'Inviter, Expert 3 (fictif)');
    assert.match(refused.text, /conflits d’intérêts de cet expert a changé/);
    assert.match(refused.text, /Expert 3 \(fictif\) Entreprise 3 \(fictive\) .* Candidature grenoble/);
    assert.deepEqual(await sqlOn(world, `select 1 from people.outbox_message`), []);
    assert.match(
      (await office.get(conflicts)).text,
      /Même territoire : Grenoble \(38185\) Détecté automatiquement/,
    );
    await office.submit(refused, 'Inviter, Expert 3 (fictif)');
    assert.equal((await sqlOn(world, `select 1 from people.outbox_message`)).length, 1);
    // Alone on the session, the same dossier leaves them nothing to do.
    await office.submit(await office.get(session), 'Retirer de la séance, Candidature lille', { Motif: 'x' });
    await office.submit(await office.get(session), 'Retirer de la séance, Expert 3 (fictif)', { Motif: 'x' });
    const useless = await office.submit(await office.get(session), 'Inviter, Expert 3 (fictif)');
    assert.match(useless.text, /un conflit d’intérêts sur chaque dossier/);
  },
);

story(
  'a profile that changes withdraws what became conflicted, with an event that names nobody; its opinions stay',
  async (world) => {
    const { office, expert } = await examined(world);
    await sqlOn(
      world,
      `insert into label.review select id, 'C1', 1, 40, 'Écrit avant.', now() from label.assignment`,
    );
    const form = await expert.get('/expertise/profil');
    const after = await expert.submit(form, 'Enregistrer le profil', {
      'SIREN de l’organisation': '732829320',
    });
    assert.match(after.text, /Aucun dossier ne vous est confié/);
    assert.deepEqual(await standing(world), [{ slug: 'lille', why: 'conflict' }]);
    assert.equal((await sqlOn(world, `select 1 from label.review`)).length, 1);
    const events = await lastEvents(world);
    assert.equal(events[0]?.event, 'assignment.withdrawn');
    for (const one of events.slice(0, 1))
      assert.doesNotMatch(one.subject + one.data, new RegExp(expertId(7)));
    // Rewriting the profile does not free them: the office lifts, once the identities no longer say it.
    const lift = async () =>
      office.submit(await office.get(conflicts), 'Lever le conflit, Expert 7 (fictif), Candidature lille', {
        Motif: 'Il a quitté cette entreprise.',
      });
    assert.match((await lift()).text, /Ce conflit est toujours détecté/);
    await expert.submit(await expert.get('/expertise/profil'), 'Enregistrer le profil', {
      'SIREN de l’organisation': '',
    });
    assert.match((await office.get(conflicts)).text, /Même organisation/);
    assert.match((await lift()).text, /Aucun conflit en vigueur/);
    assert.equal((await entrust(office, '?avis=1')).status, 200);
    assert.match((await expert.get('/expertise')).text, /Candidature lille/);
  },
);

story(
  'two people edit one profile: the second is shown what the first saved, and loses nothing',
  async (world) => {
    const office = await world.enter('mandate/programme-office');
    const expert = await enterExpert(world, 2);
    const [one, other] = [
      await office.get(`/jury/experts/${expertId(2)}`),
      await expert.get('/expertise/profil'),
    ];
    const organisation = 'Organisation où vous travaillez';
    await office.submit(one, 'Enregistrer le profil', {
      [organisation]: 'Vu par la Mission',
      'SIREN de l’organisation': '200040715',
    });
    const clash = await expert.submit(other, 'Enregistrer le profil', { [organisation]: 'Vu par l’expert' });
    assert.equal(clash.status, 409);
    assert.match(clash.text, /L’autre personne a enregistré « Vu par la Mission »/);
    assert.equal(clash.form('Enregistrer le profil').fields['siren'], '200040715');
    assert.equal(clash.form('Enregistrer le profil').fields['organisation'], 'Vu par l’expert');
    assert.equal((await expert.submit(clash, 'Enregistrer le profil')).path, '/expertise');
  },
);

story('an expert steps aside, and may take it back; what the office imposed stays', async (world) => {
  const { office, expert } = await examined(world);
  const page = await expert.get('/expertise');
  const aside = await expert.submit(page, 'Me déporter de ce dossier, Candidature lille', {
    Motif: 'Un ami y travaille.',
  });
  assert.match(aside.text, /Aucun dossier ne vous est confié/);
  assert.match((await office.get(conflicts)).text, /Un ami y travaille\. Déclaré par l’expert/);
  const form = await office.get(conflicts);
  const impose = () => {
    const dossier =
      form.root.querySelector('[name="dossier"] option[value*="-"]')?.getAttribute('value') ?? '';
    return office.submit(form, 'Écarter cet expert de ce dossier', {
      Expert: expertId(7),
      Dossier: dossier,
      Motif: 'Parts.',
    });
  };
  await impose();
  assert.equal((await impose()).status, 200);
  assert.equal((await sqlOn(world, `select 1 from label.conflict where origin = 'imposed'`)).length, 1);
  const back = await expert.submit(aside, 'Retirer la déclaration, Candidature lille', {
    Motif: 'Une erreur.',
  });
  assert.match(back.text, /retirée le 23 novembre 2026/);
  const left = await office.get(conflicts);
  assert.doesNotMatch(left.text, /Un ami y travaille/);
  assert.match(left.text, /Parts\. Ajouté par la direction du programme/);
  // The addresses of the office are not theirs, nor is a conflict a declaration they could take back.
  const [imposed] = (await sqlOn(world, `select id from label.conflict where origin = 'imposed'`)) as {
    id: string;
  }[];
  for (const path of [`${conflicts}/${imposed?.id}/fin`, `/expertise/conflits/${imposed?.id}/fin`])
    await expert.post(path, { reason: 'Je le veux.' });
  assert.match((await office.get(conflicts)).text, /Parts\. Ajouté par la direction du programme/);
  assert.match((await office.get(`${session}/affectation?avis=1`)).text, /Les experts sans conflit/);
});

story('a candidate challenges somebody, and reads the same whether they sit there or not', async (world) => {
  const { office, expert } = await examined(world);
  const team = await world.enter('mandate/lille-lead');
  const path = '/candidatures/lille/dossier/recusations';
  const named = (name: string) =>
    team
      .post(path, { named: name, siren: '', reason: 'Un concurrent.' })
      .then((page) => page.body.replaceAll(name, 'X'));
  const shape = (body: string) => body.replace(/[0-9a-f]{8}-[0-9a-f-]{27}/g, 'id');
  const nobody = await named('Nul ne sait qui');
  await sqlOn(world, `delete from label.conflict_declaration`);
  const met = await named('Expert 7 (fictif)');
  assert.equal(shape(met), shape(nobody));
  assert.match((await expert.get('/expertise')).text, /Aucun dossier ne vous est confié/);
  await settleConflicts(world.ctx);
  assert.match((await office.get(conflicts)).text, /Un concurrent\. Déclaré par le candidat/);
  await named('Quelqu’un d’autre');
  assert.match((await office.get(conflicts)).text, /Déclarations non rattachées.*Quelqu’un d’autre/);
  assert.equal((await expert.get(path)).status, 403);
  const other = await world.enter('mandate/territory-lead');
  assert.equal((await other.get(path)).status, 404);
});

story(
  'a letter of support signed by an expert’s organisation is a conflict, even set aside since',
  async (world) => {
    await propose(world, 'lille');
    await sqlOn(
      world,
      `with invited as (insert into label.letter_invitation
       select gen_random_uuid(), id, 'Cabinet 7', null, null, 'fr', now(), id, id from label.candidature where slug = 'lille'
       returning id, candidature_id)
     insert into label.letter (id, invitation_id, candidature_id, version, structure_name, structure_key, capacity, body,
       publication, lang, sha256, signed_at)
     select gen_random_uuid(), id, candidature_id, 1, 'SAS Cabinet 7 (fictif)', 'cabinet-7-fictif', 'x', 'x', 'withheld', 'fr',
       repeat('0', 64), now() from invited`,
    );
    const office = await world.enter('mandate/programme-office');
    await place(office, 'lille');
    assert.match(
      (await office.get(conflicts)).text,
      /Expert 7 \(fictif\) .* Lettre de soutien signée : SAS Cabinet 7/,
    );
  },
);
