import assert from 'node:assert/strict';
import { finishRestore } from '#site/restore/finish.actions.ts';
import { readObligations } from '#site/restore/queries.ts';
import { neverRestored } from '#site/restore/rules.ts';
import { addFirstYear, addNews, labelWithPlan, planId } from '../../../../test/harness/followed-plan.ts';
import { labelId, moves } from '../../../../test/harness/label-life.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import type { Answers } from '../../../../test/harness/seen-form.ts';
import { storePlan } from '../../../../test/harness/store-plan.ts';
import { storedRow } from '../../../../test/harness/stored.ts';
import {
  hasState,
  pageAgrees,
  paid2027,
  playThreeYears,
  spent2027,
} from '../../../../test/harness/three-years.ts';
import type { SeenPage, Visitor } from '../../../../test/harness/visitor.ts';
import { onPeople, story } from '../../../../test/harness/world.ts';
import { commitmentWords } from '../../candidature/commitments/messages.ts';
import { planWords } from '../../candidature/plan/page.messages.ts';
import { readPlan } from '../../candidature/plan/queries.ts';
import { externalWords } from '../../elsewhere/external/messages.ts';
import { publicCommitments } from '../follow-up/public-commitments.queries.ts';
import { projectWords as w } from './messages.ts';
import { publicationPath } from './paths.rules.ts';
import { readPlanProgress } from './queries.ts';
import { progressSums } from './sums.rules.ts';

const home = '/candidatures/essai/dossier';
const totem = 'Ouvrir le totem';
const client = 'Premier client public';

async function takeStock(lead: Visitor, answers: Answers, page = home): Promise<SeenPage> {
  return lead.send((await lead.follow(await lead.get(page), w.takeStock)).form(w.save), answers);
}

onPeople('three years of a plan agree with separate books, and the filed version stays', async (world) => {
  const life = await labelWithPlan(world);
  const on = async (day: string): Promise<Visitor> => {
    await life.on(day);
    return life.as('lead');
  };
  const prefix = '/territoires/essai';
  await playThreeYears(life, { world, slug: 'essai', id: labelId, prefix, on, share: async () => {} });

  const lead = await life.as('lead');
  const progress = await readPlanProgress(world.ctx, labelId, life.today);
  const { filed, planned, due } = progressSums(progress, null);
  assert.deepEqual(
    [filed, planned, due].map(({ amount }) => Number(amount) / 100_000),
    [3300, 3300 - 240 + 20 + 50, 3180 - 400],
  );
  const partners = (await lead.follow(await lead.get(home), w.funders)).row(
    w.receivedByYear,
    'Entreprises partenaires',
  );
  partners.shows(w.overdue.fr('30 k€')).cell('2028').shows('350 k€', '380 k€');
  (await lead.get(`${home}?vue=financeurs`))
    .row(w.receivedByYear, 'Prêter la Halle')
    .cell(w.planned)
    .is('540 k€');
  const paid = (await readPlan(world.ctx, labelId)).funding.filter(({ state }) => state === 'paid');
  assert.deepEqual(
    paid.map(({ funder }) => funder),
    ['La Métropole', 'La Région', 'Cotisations'],
  );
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
  pageAgrees(page, { spent: spent2027, received: paid2027, isPartial: true });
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

onPeople('published progress shows a commitment as kept while it is paid in full', async (world) => {
  const life = await labelWithPlan(world);
  await life.take(moves.publishCommitments);
  await life.on('2028-01-05');
  const lead = await life.as('lead');
  const id = planId('La Région');
  const keptOn = async (): Promise<boolean[]> => {
    const read = async (path: string, part: string): Promise<string> =>
      (await world.visitor().get(path)).root.querySelector(part)?.outerHTML ?? assert.fail(path);
    const [results] = [...(await publicCommitments(world.ctx, life.today)).values()];
    return [
      (await readPlan(world.ctx, labelId)).funding.find((one) => one.id === id)?.state === 'paid',
      results.find((one) => one.id === id)?.standing === 'kept',
      /Versé en entier/.test(await read('/candidatures/essai/suivi', `#engagement-${id}`)),
      /data-state="kept"/.test(await read(`/engagements/${id}`, '.commitment')),
    ];
  };
  await takeStock(lead, { [`received-${id}`]: '700000' });
  assert.deepEqual(await keptOn(), [true, false, false, false]);
  await lead.send((await lead.get(publicationPath('essai'))).form(w.save), { isPublic: true });
  for (const [euros, isKept] of [
    ['699999', false],
    ['700000', true],
    ['70000', false],
  ] as const) {
    await takeStock(lead, { [`received-${id}`]: euros });
    assert.deepEqual(await keptOn(), Array(4).fill(isKept), euros);
  }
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
    const hasSteps = async (address: string): Promise<boolean> =>
      (await lead.get(address)).withStatus(200).root.querySelector('a[href$="/dossier/plan"]') !== null;
    assert.equal(await hasSteps(`${path}/engagements`), true);
    for (const address of [`${base}/suivi/bilan?annee=2027`, `${path}/plan/publication`])
      assert.equal(await hasSteps(address), false, address);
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
  (await takeStock(lead, { [`award-${planId('L’État')}`]: '' })).row(w.funders, 'L’État').lacks(w.fromFund);
});

onPeople('a restore does not publish again the progress that was withdrawn since', async (world) => {
  const lead = await (await labelWithPlan(world)).as('lead');
  const withdrawn = await readObligations(world.ctx, neverRestored);
  await lead.send((await lead.get(publicationPath('essai'))).form(w.save), { isPublic: true });
  const found = [{ ...withdrawn, at: 0, seq: 1 }];
  await finishRestore(world.ctx, { backupAt: world.ctx.now(), seq: 0, found, mode: 'live' });
  assert.equal((await storedRow(world, 'label.plan'))['is_progress_public'], false);
});
