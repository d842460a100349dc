import assert from 'node:assert/strict';
import type { Task } from '#kit/http/workspace.ts';
import { mandatesInForce } from '#people/public.ts';
import { linkTo } from '../../../test/harness/bank-steps.ts';
import { fills, says } from '../../../test/harness/funding-steps.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { ownProgramme } from '../../../test/harness/own-programme.ts';
import type { SeenPage, Visitor } from '../../../test/harness/visitor.ts';
import { onEmpty, type World } from '../../../test/harness/world.ts';
import { verifyBooks } from '../audit/verification.queries.ts';
import { signatureWords } from '../core/signature.messages.ts';
import { type Fields, rehearsalIbans, rehearsalSirets } from '../example/example.ts';
import { steps } from '../model/application-state.rules.ts';
import { workspace } from './workspace.page.ts';

const envelope = '/financements/enveloppes/fonds';
const payments = '/financements/paiements';
const opening = {
  nameFr: 'Fonds',
  axis: 'other',
  amount: '10 000',
  act: 'Acte 1',
  funder: 'Cap',
  siret: rehearsalSirets[0],
  iban: rehearsalIbans[0],
};
const call = {
  titleFr: 'Prêts',
  purpose: 'project',
  loan: 'yes',
  'check-1-textFr': 'Oui',
  'track-1-name': 'Tous',
};
const request = {
  siret: rehearsalSirets[1],
  territory: 'Armor',
  title: 'Ateliers',
  description: 'Dix.',
  cost: '50 000',
  asked: '20 000',
  answer0: 'Oui',
  attests: 'yes',
};
const terms = {
  met0: 'yes',
  'tranche-1-amount': '8000',
  'tranche-1-day': '2026-12-15',
  'tranche-1-condition': 'Lancement',
  finalReportOn: '2027-06-30',
  interestRate: '0 %',
  repaidBy: '2033-12-31',
  repayment: 'En une fois',
};
const conflict = ['Conflit d’intérêts', 'Armor Numérique'];

async function sends(who: Visitor, path: string, fields: Fields = {}): Promise<SeenPage> {
  const page = await fills(who, path, fields);
  says(page, 200);
  return page;
}

/** Anna opens an envelope, publishes its call and applies to it, without choosing a mandate. */
async function filed(world: World, changes: Fields = {}) {
  const programme = await ownProgramme(world);
  const anna = await programme.person(
    'Anna',
    ['territory_lead', 'armor'],
    ['operator', 'operator'],
    ['fund_manager', 'fund'],
  );
  const bruno = await programme.person(
    'Bruno',
    ['fund_manager', 'agency'],
    ['fund_manager', 'fund'],
    ['operator', 'operator'],
  );
  const chloe = await programme.person('Chloé', ['operator', 'operator']);
  const opened = await sends(anna, linkTo(await anna.get('/financements'), 'Créer un fonds'), {
    ...opening,
    ...changes,
  });
  const published = await sends(anna, linkTo(opened, 'Publier un appel'), { ...call, ...changes });
  const { path } = await sends(anna, linkTo(published, 'Déposer une demande'), request);
  return { ...programme, anna, bruno, chloe, path };
}

async function tasksOf(world: World, name: string): Promise<string[]> {
  const [{ id }] = (await sqlOn(world, 'select id from people.person where name = $1', [name])) as [
    { id: string },
  ];
  const mandates = await mandatesInForce(world.ctx, id);
  const tasks: Task[] = [];
  for (const acting of mandates)
    tasks.push(...(await workspace.tasks(world.ctx, { personId: id, name, acting, mandates })));
  return tasks.map(({ label, due }) => `${label.fr.split(' :')[0]}${due ? ` ${due}` : ''}`);
}

onEmpty(
  'each step is offered to who may take it, and refused by name to the applicant’s team',
  async (world) => {
    const { anna, bruno, chloe, path, person } = await filed(world);
    const refusedToAnna = async (form: string): Promise<void> => {
      says(await anna.get(form), 403, ...conflict);
      says(await anna.post(form, {}), 403, ...conflict);
      for (const page of [path, payments]) assert.ok(!(await anna.get(page)).body.includes(form), form);
    };
    for (const { by, noun } of Object.values(steps))
      if (by === 'manager') await refusedToAnna(`${path}/${noun}`);
    const withdrawals = '/financements/dossiers/selection/retrait-refus';
    says(await anna.get(`${withdrawals}?selection=tout`), 403, ...conflict);
    says(await anna.post(withdrawals, { list: '?selection=tout', reasons: 'Erreur.' }), 403, ...conflict);
    assert.deepEqual(await tasksOf(world, 'Anna'), ['Ouvrir des crédits de paiement']);
    await sends(bruno, linkTo(await bruno.get(path), 'Proposer'), terms);
    assert.doesNotMatch((await anna.get(path)).text, /Lancement/);
    await sends(bruno, `${path}/attribution`, { act: 'Acte 2', reasons: 'Utile.' });
    await sends(anna, linkTo(await anna.get(path), 'Accepter'), { iban: rehearsalIbans[1], attests: 'yes' });
    assert.ok((await tasksOf(world, 'Anna')).includes('Remettre un rapport 2026-12-15'));
    await sends(anna, `${path}/rapport`, { said: 'Lancé.' });
    await sends(bruno, `${path}/examen`, { outcome: 'accepted', reasons: 'Vu.' });

    const unfunded = await bruno.get(payments);
    says(unfunded, 200, 'Il faudrait 8 000 € de crédits de paiement');
    assert.doesNotMatch(unfunded.text, /Préparer l’ordre/);
    assert.deepEqual(await tasksOf(world, 'Chloé'), ['Ouvrir des crédits de paiement 2026-12-15']);
    const credits = await sends(chloe, `${envelope}/dotation`, {
      kind: 'appropriation',
      amount: '8000',
      act: 'Acte 3',
    });
    says(credits, 200, 'Contre-passer');
    const preparation = linkTo(await bruno.get(payments), 'Préparer l’ordre');
    await refusedToAnna(preparation);
    assert.doesNotMatch((await sends(bruno, preparation)).text, /Approuver l’ordre/);
    assert.doesNotMatch((await chloe.get(credits.path)).body, /contrepassation/);
    assert.deepEqual(await tasksOf(world, 'Bruno'), [signatureWords.obtain.fr]);
    assert.deepEqual(await tasksOf(world, 'Chloé'), ['Approuver l’ordre 2026-12-15']);
    const approval = linkTo(await chloe.get(payments), 'Approuver l’ordre');
    await refusedToAnna(approval);
    says(await bruno.post(approval, {}), 422, 'une autre personne');
    const confirmation = linkTo(await sends(chloe, approval, { unsigned: 'yes' }), 'Confirmer');
    await refusedToAnna(confirmation);
    const payment = linkTo(await sends(chloe, confirmation, { bankReference: 'V1' }), 'Payé le');
    await refusedToAnna(`${payment}/contrepassation`);

    await person('Denis', ['auditor', 'audit']);
    world.at('2027-07-01T09:00:00Z');
    assert.deepEqual(await tasksOf(world, 'Denis'), ['Suivre un rapport en retard 2027-06-30']);
  },
);

onEmpty(
  'an envelope opens with its credits, and the journal records the mandate that each act needed',
  async (world) => {
    const { anna } = await filed(world, { credits: '4 000,50' });
    assert.match((await anna.get(envelope)).text, /Crédits disponibles ?4 000,50 €/);
    assert.equal((await anna.get(`/en${envelope}`)).root.querySelector('h1')?.text, 'Fonds');
    says(
      await fills(anna, '/financements/enveloppes/nouvelle', { ...opening, credits: 'tout' }),
      422,
      'Crédits de paiement, en euros —',
    );
    const roles = await sqlOn(
      world,
      `select role from journal.entry join people.mandate on mandate.id::text = mandate_id::text
    where event in ('envelope.opened', 'funding_call.published', 'application.filed') order by seq`,
    );
    assert.deepEqual(roles, [{ role: 'operator' }, { role: 'fund_manager' }, { role: 'territory_lead' }]);
    assert.equal((await verifyBooks(world.ctx)).intact, true);
  },
);

onEmpty('leaving the applicant’s team after the filing does not lift the conflict', async (world) => {
  const { anna, path } = await filed(world);
  await sqlOn(world, "update people.mandate set ends_on = '2026-11-23' where role = 'territory_lead'");
  says(await anna.post(`${path}/proposition`, terms), 403, ...conflict);
});

for (const [changes, amount, reason] of [
  [{ committee: 'yes' }, '8000', 'n’a pas approuvé'],
  [{}, '15 000', 'il en reste 10 000 €'],
] as const)
  onEmpty(`terms that cannot be awarded show why, and no button: ${reason}`, async (world) => {
    const { bruno, path } = await filed(world, changes);
    const page = await sends(bruno, `${path}/proposition`, { ...terms, 'tranche-1-amount': amount });
    says(page, 200, reason);
    assert.doesNotMatch(page.body, /\/attribution/);
  });

onEmpty('an applicant does not choose the committee that will hear them', async (world) => {
  const { person } = await filed(world, { committee: 'yes' });
  const editor = await person('Erwan', ['territory_editor', 'armor'], ['operator', 'operator']);
  assert.doesNotMatch((await editor.get(`${envelope}/comite`)).body, /\/constitution/);
  says(await editor.post(`${envelope}/comite/constitution`, {}), 403, ...conflict);
});

onEmpty(
  'another manager or territory writes nothing; the lead of two territories says which applies',
  async (world) => {
    const { person, path, ids, anna } = await filed(world);
    const other = await person('Fanny', ['fund_manager', 'agency'], ['territory_lead', 'iroise']);
    for (const { noun } of Object.values(steps)) says(await other.post(`${path}/${noun}`, {}), 404);
    for (const form of [
      `${envelope}/appel`,
      `${envelope}/comite/seance`,
      `${envelope}/dotation`,
      '/financements/appels/prets/invitation',
    ])
      says(await other.post(form, call), 403);
    const apply = '/financements/appels/prets/demande';
    says(await fills(other, apply, { ...request, organisation: ids.get('armor') ?? '' }), 422);
    const both = await person('Gaël', ['territory_lead', 'armor'], ['territory_lead', 'iroise']);
    const second = await sends(both, apply, {
      ...request,
      title: 'Phares',
      organisation: ids.get('iroise') ?? '',
    });
    says(await other.get(second.path), 200, 'Retirer la demande');
    says(await anna.get(second.path), 200, 'Proposer des conditions');
    says(await both.get('/financements/dossiers'), 200, 'Ateliers', 'Phares');
  },
);

onEmpty('the office publishes sourced facts, then withdraws one', async (world) => {
  const office = await (await ownProgramme(world)).person('Bruno', ['programme_office', 'office']);
  const create = linkTo(await office.get('/financements/faits'), 'Créer une fiche');
  const fact = {
    nameFr: 'Plan <régional>',
    kind: 'envelope',
    about: 'amount',
    euros: '3 000 000',
    mark: 'S',
  };
  const sourced = {
    ...fact,
    'source-1-publisher': 'Région',
    'source-1-titleFr': 'Budget',
    'source-1-published': '2026-03',
  };
  says(await fills(office, create, fact), 422, 'Citez une source', 'doit être daté');
  says(
    await fills(office, create, { ...sourced, day: '2026-13', 'source-1-url': 'javascript:1' }),
    422,
    'Date de l’information — Saisissez une année',
    'https://',
  );
  const list = await sends(office, create, sourced);
  says(await fills(office, create, sourced), 422, 'déjà utilisé');
  says(
    await world.visitor().get('/en/financements'),
    200,
    'Plan <régional>',
    '3,000,000',
    'Région, Budget, March 2026',
  );
  const edit = linkTo(list, 'Modifier la fiche');
  await sends(office, linkTo(list, 'Ajouter une information'), { about: 'paid', mark: '?' });
  says(await fills(office, edit, { seen: '0' }), 422, 'a changé entre-temps');
  const { text } = await office.submit(await office.get(edit), 'Modifier la fiche', {
    'Montant annoncé': 'yes',
  });
  assert.match(text, /Payé ?non connu/);
  assert.doesNotMatch(text, /3 000 000/);

  const { fields, action } = (await office.get(edit)).form('Modifier la fiche');
  await office.post(action, { ...fields, nameFr: 'Plan de la Région' });
  const second = await office.post(action, { ...fields, nameEn: 'Regional plan', once: 'a-colleague-s-key' });
  assert.equal(second.status, 409);
  const merged = second.form('Modifier la fiche').fields;
  assert.deepEqual([merged['nameFr'], merged['nameEn']], ['Plan de la Région', 'Regional plan']);
});
