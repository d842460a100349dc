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
import { storedRow } from '../../../../test/harness/stored.ts';
import { story } from '../../../../test/harness/world.ts';
import { assignmentWords } from '../assignment/messages.ts';

const mails = (world: Parameters<typeof sqlOn>[0]) =>
  sqlOn(
    world,
    `select recipient, subject, body from people.outbox_message order by created_at, id`,
  ) as Promise<{ recipient: string; subject: string; body: string }[]>;

story(
  'the office opens a session, its day not chosen; a second one of that title is refused',
  async ({ enter }) => {
    const office = await enter('mandate/programme-office');
    const form = await office.get('/jury');
    const refused = await office.submit(form, 'Créer une séance', { 'Jour de la séance': '2027-02-30' });
    assert.equal(refused.status, 422);
    assert.match(refused.text, /Saisissez le titre de la séance. Jour de la séance — Saisissez une date/);
    const made = await office.submit(form, 'Créer une séance', { 'Titre en français': 'Experts' });
    assert.equal(made.path, '/jury/seance-experts');
    assert.match(made.text, /date à fixer/);
    const again = await office.submit(form, 'Créer une séance', { 'Titre en français': 'Experts' });
    assert.match(again.text, /Une séance porte déjà ce titre/);
    assert.equal(again.form('Créer une séance').fields['title'], 'Experts');
  },
);

story(
  'from proposed candidatures to entrusted dossiers: read first, then written, told without a name, taken back',
  async (world) => {
    await propose(world, 'lille', 'douai');
    const office = await world.enter('mandate/programme-office');
    for (const slug of ['lille', 'douai']) await place(office, slug);
    await seat(world, office, 2, 4, 5, 7);
    const sitting = await office.get(`${session}/seance`);
    assert.match(sitting.text, /4 experts ont accepté/, 'the committee is proposed to those who said yes');
    assert.match(sitting.body, /href="\/jury\/repetition"/);
    assert.match((await office.get(session)).body, /href="\/jury\/repetition\/seance"/);
    const proposed = await office.get(`${session}/affectation`);
    assert.match(proposed.text, /C’est la meilleure répartition/);
    assert.match(proposed.text, /Compétences : Finance, Territoire\. Autre région\./);
    assert.deepEqual(await sqlOn(world, `select id from label.assignment`), [], 'nothing before it is read');
    const done = await entrust(office, '?avis=2&graine=7');
    assert.equal(done.status, 200);
    const rows = (await sqlOn(
      world,
      `select c.slug, a.seed, p.expertises from label.assignment a join label.candidature c on c.id = a.candidature_id
       join label.expert_profile p on p.expert_id = a.expert_id`,
    )) as { slug: string; seed: number; expertises: string[] }[];
    assert.equal(rows.length, 4);
    for (const slug of ['lille', 'douai']) {
      const known = rows.filter((one) => one.slug === slug).flatMap((one) => one.expertises);
      assert.ok(known.includes('finance') && known.includes('territoire'), slug);
    }
    assert.deepEqual([...new Set(rows.map((one) => one.seed))], [7]);
    const told = (await mails(world)).filter((one) => one.subject.startsWith('Vos dossiers à évaluer'));
    assert.ok(told.length >= 2);
    for (const mail of told) assert.doesNotMatch(mail.body, /lille|douai|\b[24] dossier/i);
    const all = await office.submit(
      await office.get(`${session}/affectation`),
      'Retirer toute la répartition',
    );
    assert.match(all.text, /Saisissez le motif/);
    await office.submit(await office.get(`${session}/affectation`), 'Retirer toute la répartition', {
      Motif: 'La séance change de jour.',
    });
    assert.match((await office.get(`${session}/affectation`)).text, /Aucun dossier n’est encore confié/);
    const reasons = await sqlOn(world, `select distinct reason from label.assignment_end`);
    assert.deepEqual(reasons, [{ reason: 'La séance change de jour.' }]);
  },
);

story('only what the office proposed goes on a session, on one at a time', async (world) => {
  await propose(world, 'lille');
  const office = await world.enter('mandate/programme-office');
  const draft = await place(office, 'digital-grenoble-repetition');
  assert.match(draft.text, /La direction du programme n’a pas proposé cette candidature/);
  const wrong = await place(office, 'lille', {
    'Territoire, en codes INSEE': '99999',
    'SIREN des porteurs': '123456789',
  });
  assert.match(wrong.text, /SIREN n’est pas valide.*ne correspond à aucun territoire/);
  assert.equal((await place(office, 'lille')).status, 200);
  await office.submit(await office.get('/jury'), 'Créer une séance', { 'Titre en français': 'Autre' });
  const other = await office.submit(await office.get('/jury/autre/dossiers/lille'), 'Enregistrer');
  assert.match(other.text, /déjà inscrite à une autre séance/);
  const off = await office.submit(await office.get(session), 'Retirer de la séance, Candidature lille', {
    Motif: 'Une autre séance convient mieux.',
  });
  assert.match(off.text, /Aucun dossier dans cette séance/);
  assert.equal(
    (await office.submit(await office.get('/jury/autre/dossiers/lille'), 'Enregistrer')).status,
    200,
  );
});

story('an expert says yes with a promise made once, or no; then may be asked again', async (world) => {
  const office = await world.enter('mandate/programme-office');
  await office.submit(await office.get(session), 'Inviter, Expert 2 (fictif)');
  const expert = await enterExpert(world, 2);
  const page = await expert.get('/expertise');
  const { action } = page.form('Accepter l’invitation');
  const bare = await expert.post(action, { answer: 'accepted' });
  assert.match(bare.text, /Cochez l’engagement de confidentialité/);
  const stranger = await enterExpert(world, 4);
  assert.equal((await stranger.post(action, { answer: 'declined' })).status, 404);
  assert.match((await expert.post(action, { answer: 'declined' })).text, /Aucune invitation en cours/);
  assert.match(
    (await expert.post(action, { answer: 'accepted', promise: 'yes' })).text,
    /ne pouvez plus répondre à cette invitation/,
  );
  assert.match((await office.get(session)).text, /A décliné/);
  await seat(world, office, 2);
  await office.submit(await office.get(session), 'Retirer de la séance, Expert 2 (fictif)', {
    Motif: 'Absent.',
  });
  await office.submit(await office.get(session), 'Inviter, Expert 2 (fictif)');
  const again = await expert.get('/expertise');
  assert.match(again.text, /Engagement de confidentialité pris le 23 novembre 2026/);
  assert.equal(again.root.querySelector('input[name=promise]'), null);
  const invited = (await mails(world)).filter((one) => one.recipient === 'expert-2@exemple.invalid');
  assert.equal(invited.length, 3);
  // The clock stands still, so the three come in any order.
  assert.ok(invited.some(({ body }) => /\/expertise[\s\S]*\/en\/expertise/.test(body)));
});

story('one expert is enough to assign an application', async (world) => {
  await propose(world, 'lille');
  const office = await world.enter('mandate/programme-office');
  await place(office, 'lille');
  await seat(world, office, 2);
  const proposal = (await office.get(`${session}/affectation`)).shows(assignmentWords.tooFewExperts);
  await office.send(proposal.form(assignmentWords.apply), {});
  await storedRow(world, 'label.assignment', { expert_id: expertId(2) });
});

story('what cannot be entrusted is said with names; what is fixed by hand is kept', async (world) => {
  await propose(world, 'lille', 'douai');
  const office = await world.enter('mandate/programme-office');
  for (const slug of ['lille', 'douai']) await place(office, slug);
  const path = `${session}/affectation`;
  assert.match(
    (await office.get(path)).text,
    /Ajoutez au moins un dossier à la séance et attendez qu’un expert/,
  );
  await seat(world, office, 2, 5);
  (await office.get(path)).shows(assignmentWords.tooFewExperts);
  const lacking = await office.get(`${path}?avis=2`);
  assert.match(lacking.text, /Il manque : Candidature (lille|douai) \(Finance\)/);
  await seat(world, office, 4, 7);
  const few = await office.get(`${path}?avis=3&max=1`);
  assert.match(
    few.text,
    /Ces dossiers demandent 6 avis : .*Candidature lille.* que 4 : .*Expert 2 \(fictif\)/,
  );
  const form = await office.get(path);
  const fix = {
    Expert: expertId(4),
    Dossier: form.root.querySelector('#f-dossier option[value*="-"]')?.getAttribute('value') ?? '',
  };
  assert.match((await office.submit(form, 'Enregistrer ce choix', fix)).text, /Saisissez le motif/);
  const fixed = await office.submit(form, 'Enregistrer ce choix', { ...fix, Motif: 'Il connaît le sujet.' });
  assert.match(
    fixed.text,
    /Expert 4 \(fictif\) Compétences : Finance\. Autre région\. Choisi par la direction du programme\./,
  );
  assert.match(
    (await office.submit(form, 'Enregistrer ce choix', { ...fix, Motif: 'Encore.' })).text,
    /Un choix existe déjà/,
  );
  const left = await office.submit(fixed, `Annuler ce choix, Candidature douai, Expert 4 (fictif)`);
  assert.doesNotMatch(left.text, /Choisi par la direction du programme/);
});

story('nobody but the office finds the jury, and nobody but experts their page', async (world) => {
  for (const [mandate, path] of [
    ['expert', '/jury'],
    ['expert', session],
    ['territory-lead', session],
    ['territory-lead', '/expertise'],
    ['programme-office', '/expertise'],
  ] as const) {
    const visitor = await world.enter(`mandate/${mandate}`);
    assert.ok([403, 404].includes((await visitor.get(path)).status), `${mandate} ${path}`);
  }
});
