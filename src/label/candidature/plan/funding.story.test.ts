import assert from 'node:assert/strict';
import { exampleId } from '#kit/base/ids.ts';
import type { Value } from '#kit/blocks/value.ts';
import { apiAs } from '../../../../test/harness/api-client.ts';
import { fileRehearsal } from '../../../../test/harness/filed-candidature.ts';
import { importedPlan } from '../../../../test/harness/import-plan.ts';
import { rehearsal } from '../../../../test/harness/letter-steps.ts';
import { addLabelled } from '../../../../test/harness/life-steps.ts';
import {
  added,
  type Line,
  planYears,
  RandomPlan,
  stateOf,
  yearsOf,
} from '../../../../test/harness/random-plan.ts';
import { inThousands, sampleLine, samplePlan } from '../../../../test/harness/sample-plan.ts';
import { seedsToPlay } from '../../../../test/harness/seeds.ts';
import { storePlan } from '../../../../test/harness/store-plan.ts';
import { storedRow } from '../../../../test/harness/stored.ts';
import type { SeenPage } from '../../../../test/harness/visitor.ts';
import { story } from '../../../../test/harness/world.ts';
import { engagementWords } from '../../held/follow-up/messages.ts';
import { isSecured, type Plan } from '../../model/plan.rules.ts';
import { letterWords } from '../letters/messages.ts';
import { lineRequestPath } from '../letters/paths.rules.ts';
import { letterSigningWords } from '../letters/signing.messages.ts';
import { planBlockWords } from './block-words.rules.ts';
import { readPlan } from './queries.ts';
import { fundingStateNames } from './state-names.rules.ts';
import { planSums } from './sums.rules.ts';

const candidatureId = exampleId('candidature/digital-grenoble-repetition');

const steps = [
  ['ask', 'confirm', 'ask', 'signAnotherAmount', 'revoke', 'ask', 'decline', 'ask', 'signAnotherAmount'],
  ['writeNote', 'sendNote', 'vote', 'annulVote'],
  ['changeYears', 'clearAmount', 'changeYears', 'changeYears', 'changeYears'],
  ['revise', 'pay', 'revise'],
  ['pledgeUnasked', 'revoke'],
  ['changeCosts', 'changeCosts'],
] as const;

/** « 1000 », « ≥1000 », « ≤1000 » or « ? », in euros. */
function written({ amount, precision }: Value): string {
  return amount === null ? '?' : `${{ atLeast: '≥', atMost: '≤' }[precision] ?? ''}${amount / 100}`;
}

function sumOf(euros: number, isWhole: boolean): string {
  if (isWhole) return String(euros);
  return euros === 0 ? '?' : `≥${euros}`;
}

function expectedSums({ lines, costs }: RandomPlan) {
  const euros = (some: Line[]) => added(some.map(({ total }) => total));
  const isWhole = (some: Line[]) => some.every(({ total }) => total !== null);
  const total = (some: Line[]) => sumOf(euros(some), isWhole(some));
  const cash = lines.filter(({ kind }) => kind === 'cash');
  const share = (some: Line[]) => (isWhole(cash) ? euros(some) / added(costs) : null);
  const secured = cash.filter((line) => ['promised', 'voted', 'paid'].includes(stateOf(line)));
  const council = cash.filter(({ funderKind }) => funderKind === 'council');
  const isSpread = cash.every((line) => added(yearsOf(line)) === line.total);
  return {
    amounts: {
      costs: String(added(costs)),
      funding: total(cash),
      gap: `${isWhole(cash) ? '' : '≤'}${added(costs) - euros(cash)}`,
      secured: total(secured),
      council: total(council),
      inKind: total(lines.filter(({ kind }) => kind === 'in_kind')),
    },
    shares: {
      securedShare: share(secured),
      councilShare: share(council),
      privateShare: cash.every(({ funderKind }) => funderKind)
        ? share(cash.filter(({ funderKind }) => funderKind === 'private'))
        : null,
      othersPerEuro: isWhole(cash) ? (euros(cash) - euros(council)) / euros(council) : null,
    },
    years: planYears.map((_, rank) => {
      const funded = added(cash.map((line) => yearsOf(line)[rank] ?? 0));
      return [sumOf(funded, isSpread), `${isSpread ? '' : '≤'}${costs[rank] - funded}`];
    }),
  };
}

function assertPlan(plan: Plan, played: RandomPlan, step: string): void {
  const sums = planSums(plan);
  const expected = expectedSums(played);
  const pick = (keys: object, as = (value) => value) =>
    Object.fromEntries(Object.keys(keys).map((key) => [key, as(sums[key])]));
  assert.deepEqual(
    {
      step,
      lines: plan.funding.map(({ funder, state, amount }) => [
        funder,
        state,
        amount.totalCents === null ? null : amount.totalCents / 100,
        Object.values(amount.byYear).map((cents) => cents / 100),
      ]),
      amounts: pick(expected.amounts, written),
      shares: pick(expected.shares),
      years: sums.years.map(({ funding, gap }) => [written(funding), written(gap)]),
    },
    {
      step,
      lines: played.lines.map((line) => [line.funder, stateOf(line), line.total, yearsOf(line)]),
      ...expected,
    },
  );
}

function assertPage(page: SeenPage, played: RandomPlan): void {
  const rows = page.root.querySelectorAll('[aria-labelledby=financeurs] tr');
  for (const line of played.lines) {
    const row = rows.find((one) => one.innerHTML.includes(line.id));
    assert.equal(row?.querySelector('.badge')?.text, fundingStateNames[stateOf(line)].fr, line.funder);
  }
  const { amounts, years, shares } = expectedSums(played);
  const digits = (text: string) => text.replace(/\D/g, '').replace(/^0$/, '');
  const sums = (label: string) =>
    rows
      .find((row) => row.querySelector('th')?.text === label)
      ?.querySelectorAll('td')
      .map((cell) => digits(cell.text))
      .filter(Boolean);
  const expected = (all: string[]) => all.map(digits).filter(Boolean);
  assert.deepEqual(
    sums(planBlockWords.funding.fr),
    expected([...years.map(([sum]) => sum), amounts.funding]),
  );
  assert.deepEqual(sums(planBlockWords.gap.fr), expected([...years.map(([, gap]) => gap), amounts.gap]));
  if (shares.securedShare) page.shows(`${Math.round(shares.securedShare * 100)} %`);
}

for (const seed of seedsToPlay(158))
  story(`a plan’s sums and states follow its edits, letters and votes (seed ${seed})`, async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const played = new RandomPlan(world, lead, candidatureId, seed);
    await played.begin();
    for (const [rank, step] of played.interleaved<keyof RandomPlan>(steps).entries()) {
      world.at(new Date(world.ctx.now().getTime() + 60_000).toISOString());
      await played[step]();
      assertPlan(await readPlan(world.ctx, candidatureId), played, `${rank + 1}: ${step}`);
      assertPage(await lead.get(`${rehearsal}/dossier/plan`), played);
      const cards = (await lead.get(`${rehearsal}/dossier/engagements`)).root.querySelectorAll('.commitment');
      for (const line of played.lines) {
        const texts = [line.funder, fundingStateNames[stateOf(line)].fr];
        texts.push(...yearsOf(line).map((euros) => euros.toLocaleString('fr')));
        assert.ok(
          cards.some((card) => texts.every((text) => card.text.includes(text))),
          `${step}: ${texts}`,
        );
      }
    }
    const workbook = await importedPlan(await lead.download(`${rehearsal}/dossier/plan.xlsx`));
    const byName = (a: { funder: string }, b: { funder: string }) => a.funder.localeCompare(b.funder);
    assert.deepEqual(
      workbook.plan.funding.toSorted(byName).map(({ funder, amount }) => [funder, amount.totalCents]),
      played.lines.toSorted(byName).map(({ funder, total }) => [funder, total && total * 100]),
    );
    const api = await apiAs(world, 'territory-lead');
    const record = await api.done('GET', `/plans/${candidatureId}`);
    assertPlan(record, played, 'API');
    const { amounts, shares } = expectedSums(played);
    for (const key of ['costs', 'funding', 'gap', 'secured', 'inKind'])
      assert.equal(written({ ...record.sums[key], amount: record.sums[key].cents }), amounts[key], key);
    assert.equal(record.sums.securedShare, shares.securedShare);
    await fileRehearsal(world);
    const { content } = await storedRow(world, 'label.deposit', { candidature_id: candidatureId });
    assertPlan(content.plan, played, 'filed');
  });

story('publishing the commitments leaves out the funders who have not promised', async (world) => {
  await addLabelled(world, 'essai');
  await storePlan(world.ctx, 'essai');
  const lead = await world.enter('mandate/essai-lead');
  await lead.send((await lead.get('/candidatures/essai/engagements')).form(engagementWords.publish));
  const asked = samplePlan.funding.find(({ state }) => state === 'asked') ?? assert.fail();
  const promised = samplePlan.funding.find(isSecured) ?? assert.fail();
  for (const path of ['/candidatures/essai/suivi', '/candidatures/essai/engagements'])
    (await world.visitor().get(path)).shows(promised.funder).lacks(asked.funder);
});

story('a letter does not take a line that was since given to another funder', async (world) => {
  const slug = 'digital-grenoble-repetition';
  const storeLine = (funder: string) => {
    const funding = [sampleLine(funder, { id: 'line', amount: inThousands(100) })];
    return storePlan(world.ctx, slug, { ...samplePlan, funding });
  };
  await storeLine('Banque du Lac');
  const { id } = (await readPlan(world.ctx, candidatureId)).funding.at(-1);
  const lead = await world.enter('mandate/territory-lead');
  const request = (await lead.get(lineRequestPath(slug, id))).form(letterWords.invite);
  const sent = await lead.send(request, { email: 'banque@exemple.invalid' });
  await storeLine('Fondation des Cimes');
  const signatory = world.visitor();
  const link = sent.root.querySelector('.notice a[href^="/lettres/"]').getAttribute('href');
  const letter = { name: 'Ada Fictive', capacity: 'Directrice', body: 'Nous soutenons ce projet.' };
  const preview = await signatory.send((await signatory.get(link)).form(letterSigningWords.preview), letter);
  await signatory.send(preview.form(letterSigningWords.sign));
  assert.partialDeepStrictEqual((await readPlan(world.ctx, candidatureId)).funding.slice(-2), [
    { id, funder: 'Fondation des Cimes', state: 'planned' },
    { funder: 'Banque du Lac', state: 'promised' },
  ]);
});
