import assert from 'node:assert/strict';
import { valueText } from '#kit/blocks/value.ts';
import { finishRestore } from '#site/restore/finish.actions.ts';
import { readObligations } from '#site/restore/queries.ts';
import { neverRestored } from '#site/restore/rules.ts';
import { addFirstYear, addNews, labelWithPlan, planId } from '../../../../test/harness/followed-plan.ts';
import { labelId } from '../../../../test/harness/label-life.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import type { Answers } from '../../../../test/harness/seen-form.ts';
import { storePlan } from '../../../../test/harness/store-plan.ts';
import { storedRow } from '../../../../test/harness/stored.ts';
import type { SeenPage, Visitor } from '../../../../test/harness/visitor.ts';
import { onPeople, story } from '../../../../test/harness/world.ts';
import { commitmentWords } from '../../candidature/commitments/messages.ts';
import { planWords, recordWords } from '../../candidature/plan/page.messages.ts';
import { readPlan } from '../../candidature/plan/queries.ts';
import { externalWords } from '../../elsewhere/external/messages.ts';
import { actionStateNames, newsRefusals, newsWords, projectWords as w } from './messages.ts';
import { publicationPath } from './paths.rules.ts';
import { readPlanProgress } from './queries.ts';
import { progressSums } from './sums.rules.ts';

const home = '/candidatures/essai/dossier';
const lab = 'Du laboratoire à l’entreprise';
const totem = 'Ouvrir le totem';
const accelerator = 'Accélérateur industriel';
const client = 'Premier client public';
const abroad = 'Champions à l’étranger';
const staff = 'Équipe d’animation';

/** Thousands of euros, by name. */
type Book = Record<string, number>;

function sum(book: Book): number {
  return Object.values(book).reduce((total, thousands) => total + thousands * 100_000, 0);
}

function typed(field: string, book: Book): Answers {
  return Object.fromEntries(
    Object.entries(book).map(([name, one]) => [`${field}-${planId(name)}`, `${one}000`]),
  );
}

function about(name: string, answers: Record<string, string>): Answers {
  return Object.fromEntries(Object.entries(answers).map(([field, one]) => [`${field}-${planId(name)}`, one]));
}

async function takeStock(lead: Visitor, answers: Answers, page = home): Promise<SeenPage> {
  return lead.send((await lead.follow(await lead.get(page), w.takeStock)).form(w.save), answers);
}

function hasState(page: SeenPage, title: string, state: keyof typeof actionStateNames): void {
  page.row(w.actions, title).cell(newsWords.state).is(actionStateNames[state]);
}

/** The page's figures against the test's own books. */
function agrees(page: SeenPage, spent: Book, received: Book, precision: 'exact' | 'atLeast' = 'exact'): void {
  const figures = page.root
    .querySelectorAll('.key-figures strong')
    .map((one) => one.text.replaceAll(/\s/g, ' '));
  const expected = [
    valueText({ precision, amount: sum(spent), unit: 'cents' }, 'fr'),
    valueText({ precision: 'exact', amount: sum(received), unit: 'cents' }, 'fr'),
  ];
  assert.deepEqual(
    figures.slice(1, 3),
    expected.map((text) => text.replaceAll(/\s/g, ' ')),
  );
}

const spent2027 = { [lab]: 110, [totem]: 140, [accelerator]: 150, [staff]: 290 };
const paid2027 = {
  'La Métropole': 300,
  'Entreprises partenaires': 170,
  'La Région': 200,
  'L’État': 0,
  Cotisations: 60,
};
const spent2028 = { [lab]: 175, [totem]: 190, [accelerator]: 340, [client]: 20, [abroad]: 200, [staff]: 305 };
const paid2028 = { 'La Métropole': 300, 'Entreprises partenaires': 350, 'La Région': 250, Cotisations: 135 };
const spent2029 = { [lab]: 180, [accelerator]: 410, [abroad]: 215, [staff]: 300 };
const paid2029 = { 'La Métropole': 300, 'Entreprises partenaires': 250, 'La Région': 250, Cotisations: 90 };

async function firstYear(lead: Visitor): Promise<void> {
  hasState(await lead.get(home), lab, 'silent');
  const page = await takeStock(lead, {
    ...typed('spent', spent2027),
    ...typed('received', paid2027),
    ...about(lab, { state: 'underWay', text: 'Deuxième promotion en mars.' }),
    ...about(totem, { state: 'underWay', end: '10/2028', text: 'Travaux décalés.' }),
    ...about(`${lab}/créations par an`, { result: '7' }),
    ...about('null/start-up', { result: '94' }),
  });
  agrees(page.shows('82 → 94'), spent2027, paid2027, 'atLeast');
  page.row(w.actions, lab).shows('7 sur 12', 'Deuxième promotion en mars.');
  hasState(page, lab, 'underWay');
  hasState(page, totem, 'late');
  hasState(page, client, 'silent');
  hasState(page, abroad, 'upcoming');
  page.row(w.funders, 'L’État').shows(w.awaited);
  page.row(w.funders, 'La Région').shows(w.paid);
}

async function changePlan(lead: Visitor): Promise<void> {
  const funder = await lead.follow(await lead.get(home), 'L’État');
  const refused = await lead.send(funder.form(recordWords.remove));
  assert.deepEqual(Object.keys(refused.refusals()), ['why']);
  await lead.send(refused.form(recordWords.remove), { why: 'Crédits annulés.' });
  const building = await lead.follow(await lead.get(home), totem);
  const plan = await lead.send(building.form(planWords.save), { end: '10/2028', reason: 'Amiante.' });
  const added = await lead.follow(plan, planWords.addAction);
  const school = {
    title: 'École du code',
    start: '01/2029',
    end: '12/2029',
    2029: '50000',
    reason: 'Demande.',
  };
  await lead.send(added.form(planWords.save), school);
}

async function secondYear(lead: Visitor): Promise<void> {
  hasState(await lead.get(home), totem, 'late');
  const refused = await takeStock(lead, {
    ...typed('spent', spent2028),
    ...typed('received', paid2028),
    ...about(totem, { state: 'done' }),
    ...about(client, { state: 'dropped' }),
  });
  assert.deepEqual(Object.values(refused.refusals(newsRefusals)), ['DROPPED_WITHOUT_REASON']);
  const unsaid = await lead.send(refused.form(w.save), about(client, { text: 'Aucun acheteur.' }));
  unsaid.row(w.funders, 'L’État').cell(w.received).is('non connu');
  const page = await takeStock(lead, typed('received', { 'L’État': 0 }));
  agrees(page, spent2028, paid2028);
  hasState(page, client, 'dropped');
  hasState(page, totem, 'done');
  page.row(w.actions, totem).cell(w.dates).shows('déposé');
  page.row(w.actions, 'École du code').shows(w.added);
  page.row(w.funders, 'L’État').shows(w.withdrew, 'déposé : 200 k€');
  page.row(w.funders, 'Entreprises partenaires').shows(w.partlyPaid);
}

async function correct(lead: Visitor, text: string, answers: Answers): Promise<SeenPage> {
  const history = await lead.follow(await lead.get(home), w.history);
  const line = history.root.querySelectorAll('.card-rows li').find((one) => one.text.includes(text));
  const form = await lead.get(line?.querySelector('a')?.getAttribute('href') ?? '');
  return lead.send(form.form(w.save), answers);
}

onPeople('three years of a plan agree with separate books, and the filed version stays', async (world) => {
  const life = await labelWithPlan(world);
  const deposit = await storedRow(world, 'label.deposit');
  const on = async (day: string): Promise<Visitor> => {
    await life.on(day);
    return life.as('lead');
  };
  await firstYear(await on('2028-01-10'));
  await changePlan(await on('2028-05-02'));
  await secondYear(await on('2028-12-20'));
  const lead = await on('2030-01-15');
  const third = await takeStock(lead, { ...typed('spent', spent2029), ...typed('received', paid2029) });
  agrees(third, spent2029, paid2029, 'atLeast');
  await correct(lead, 'Deuxième promotion', typed('spent', { [lab]: 115 }));
  (await correct(lead, 'Amiante', { content: 'Désamiantage.' })).shows('Désamiantage.', 'Crédits annulés.');
  await takeStock(lead, typed('spent', { [client]: 45 }), `${home}?annee=2027`);
  const corrected = { ...spent2027, [lab]: 115, [client]: 45 };
  agrees(await lead.get(`${home}?annee=2027`), corrected, paid2027);
  await correct(lead, 'Aucun acheteur', { isWithdrawn: true });
  hasState(await lead.get(home), client, 'late');
  await correct(lead, 'Aucun acheteur', { isWithdrawn: false });

  const progress = await readPlanProgress(world.ctx, labelId, life.today);
  const { filed, planned, spent, due, received } = progressSums(progress, null);
  assert.deepEqual(
    [filed, planned, due, spent, received].map(({ amount }) => amount),
    [
      sum({ filed: 3300 }),
      sum({ filed: 3300, [client]: 20 - 240, school: 50 }),
      sum({ filed: 3180, state: -400 }),
      sum(corrected) + sum(spent2028) + sum(spent2029),
      sum(paid2027) + sum(paid2028) + sum(paid2029),
    ],
  );
  const paid = (await readPlan(world.ctx, labelId)).funding.filter(({ state }) => state === 'paid');
  assert.deepEqual(
    paid.map(({ funder }) => funder),
    ['La Métropole', 'La Région', 'Cotisations'],
  );
  assert.deepEqual(await storedRow(world, 'label.deposit'), deposit);
  const version = await lead.follow(await lead.get(home), w.filedVersion);
  version.shows('L’État', client).lacks('École du code');
  (await lead.follow(await lead.get(home), w.application)).lacks(w.takeStock);
  (await lead.follow(await lead.get(home), w.targets)).shows('94 sur 120 start-up');
  assert.ok([403, 404].includes((await (await life.as('office')).get(`${home}/plan/point`)).status));
});

onPeople('only accepted news count, and a delivery gives a line its whole amount', async (world) => {
  const life = await labelWithPlan(world);
  await life.on('2028-01-05');
  await addFirstYear(world);
  await addNews(world, {
    day: '2028-01-04',
    subjectId: planId(client),
    status: 'waiting',
    year: 2027,
    cents: 500,
  });
  const page = await (await life.as('lead')).get(home);
  agrees(page, spent2027, paid2027, 'atLeast');
  hasState(page, client, 'silent');
  await sqlOn(
    world,
    `insert into label.delivery (id, candidature_id, commitment_id, outcome, happened, said, url, seen_on, at, person_id, mandate_id)
     values ($1, $2, $1, 'kept', '2027-12', 'Versé.', 'https://example.org', '2028-01-04', now(), $1, $1)`,
    [planId('La Région'), labelId],
  );
  const { funders } = await readPlanProgress(world.ctx, labelId, life.today);
  const region = funders.find(({ line }) => line.funder === 'La Région');
  assert.deepEqual(
    region?.years.map(({ actualCents }) => actualCents),
    [20_000_000, 25_000_000, 25_000_000],
  );
});

story(
  'a label from elsewhere is followed from its submitted version, with a counted target',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const start = (await lead.get('/candidatures/externes/nouveau')).form(externalWords.create);
    const { path } = await lead.send(start, {
      title: 'Zéphyr',
      callName: 'Appel',
      questions: 'Votre projet ?',
    });
    const base = path.replace(/\/dossier$/, '');
    const id = await storePlan(world.ctx, base.replace('/candidatures/', ''));
    const target = { target_indicator: 'directory:territory_companies', target_value: '900' };
    const promise = { wording: 'Plus d’entreprises', owner: 'Équipe', kind: 'result', ...target };
    await lead.send((await lead.get(`${path}/engagements`)).form(commitmentWords.add), promise);
    await lead.send((await lead.get(`${base}/externe/depot`)).form(externalWords.save), {
      filedOn: '01/11/2026',
    });
    await lead.send((await lead.get(`${path}/plan/${planId(totem, id)}`)).form(planWords.save), {
      2027: '250000',
    });
    (await lead.get(path)).lacks(w.takeStock);
    const decision = { decision: 'awarded', decidedOn: '20/11/2026' };
    await lead.send((await lead.get(`${base}/externe/decision`)).form(externalWords.save), decision);
    const page = await lead.get(path);
    page.row(w.actions, totem).cell(w.planned).shows('250 k€', 'déposé : 200 k€');
    (await lead.follow(page, w.targets)).shows(w.counted);
    const form = await lead.follow(page, w.takeStock);
    assert.equal(form.root.querySelectorAll('input[name^=result-]').length, 7);
    const unexplained = await lead.send((await lead.follow(page, totem)).form(planWords.save), { 2027: '1' });
    assert.deepEqual(Object.keys(unexplained.refusals()), ['reason']);
  },
);

story('a line that names an award takes the fund’s payments', async (world) => {
  const life = await labelWithPlan(world);
  const [award] = await sqlOn<{ id: string; cents: number }>(
    world,
    `select award_id as id, sum(signed_cents)::float8 as cents from funding.entry
     where kind in ('payment', 'past_payment') and award_id not in (select award_id from funding.entry where kind = 'repayment')
     group by award_id order by cents desc limit 1`,
  );
  assert.ok(award);
  // Two lines that share an award do not double it.
  for (const name of ['L’État', 'La Région'])
    await addNews(world, { kind: 'funding', day: life.today, subjectId: planId(name), awardId: award.id });
  const progress = await readPlanProgress(world.ctx, labelId, life.today);
  const funders = progress.funders.filter(({ awardId }) => awardId);
  assert.equal(progressSums({ ...progress, funders }, null).received.amount, award.cents);
  const lead = await life.as('lead');
  const form = await lead.follow(await lead.get(home), w.takeStock);
  assert.equal(form.root.querySelector(`[name=received-${planId('L’État')}]`), null);
  (await lead.send(form.form(w.save))).row(w.funders, 'L’État').shows(w.fromFund);
  (await takeStock(lead, about('L’État', { award: '' }))).row(w.funders, 'L’État').lacks(w.fromFund);
});

onPeople('a restore does not publish again the progress that was withdrawn since', async (world) => {
  const lead = await (await labelWithPlan(world)).as('lead');
  const withdrawn = await readObligations(world.ctx, neverRestored);
  await lead.send((await lead.get(publicationPath('essai'))).form(w.save), { isPublic: true });
  const found = [{ ...withdrawn, at: 0, seq: 1 }];
  await finishRestore(world.ctx, { backupAt: world.ctx.now(), seq: 0, found, mode: 'live' });
  assert.equal((await storedRow(world, 'label.plan'))['is_progress_public'], false);
});
