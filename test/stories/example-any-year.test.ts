// The whole example, as a first start loads it, on three dates of different years.
import assert from 'node:assert/strict';
import { loadExample } from '#app/example.ts';
import { loadExampleYear } from '#app/example-year/example.ts';
import { listCohorts } from '#champions/public.ts';
import { readShowcase } from '#champions/showcase/queries.ts';
import { verifyAll } from '#journal/public.ts';
import { isFictitiousName } from '#kit/formats/fictitious.ts';
import { grantedLabels, labelsOn, publicCommitments } from '#label/public.ts';
import { networkProgress, readNetwork } from '#network/public.ts';
import { findScopeBySlug } from '#people/public.ts';
import { readEditions } from '#reports/core/queries.ts';
import { championsOf, entriesOf } from '#reports/core/rules.ts';
import { type FileFigure, programmeFileShape } from '#results/core/file.rules.ts';
import { sqlOn } from '../harness/other-file.ts';
import { onEmpty, type World } from '../harness/world.ts';

async function assertFacts(world: World, day: string): Promise<void> {
  const facts = await sqlOn<{ name: string; type: string; date: string; values: number }>(
    world,
    `select a.name, f.type, f.date, count(distinct (f.cents, f.number))::int as values
     from register.company_fact f join register.actor a on a.id = f.actor_id group by 1, 2, 3 order by 3`,
    [],
  );
  assert.deepEqual(
    facts.filter((one) => one.values > 1 || one.date > day),
    [],
  );
  assert.deepEqual(
    facts.filter((one) => !isFictitiousName(one.name)).map((one) => one.date),
    ['2014-07-22', '2017-06'],
  );
}

async function assertChampions(world: World, day: string, lastYear: number): Promise<void> {
  const territory = (await findScopeBySlug(world.ctx, 'territory', 'digital-grenoble')) ?? assert.fail();
  const ctx = { ...world.ctx, territory };
  const [cohort = assert.fail()] = await listCohorts(ctx);
  assert.equal(cohort.asOf, `${lastYear}-12-31`);
  const { champions } = await readShowcase(ctx, cohort, day);
  assert.equal(champions.length, 6);
  const [report = assert.fail()] = await readEditions(ctx);
  assert.equal(report.year, lastYear);
  assert.equal(championsOf(report.content).length, champions.length);
  assert.ok(entriesOf(report.content).some((one) => one.key === 'round'));
  assert.match((await world.visitor().get(`/rapports-annuels/${lastYear}`)).text, /182\sM\s?€/);
}

async function assertNetwork(world: World, lastYear: number): Promise<void> {
  for (let year = lastYear - 3; year <= lastYear; year += 1) {
    const { totals } = await readNetwork(world.ctx, { year });
    assert.equal(totals.jobs.territories, 7);
    assert.ok(totals.raised.territories >= 5);
  }
  const own = (await readNetwork(world.ctx)).territories.find((one) => one.departments.includes('38'));
  assert.partialDeepStrictEqual(own?.figures, {
    companies: { value: 10 },
    champions: { value: 6 },
    raised: { year: lastYear, value: 182_000_000_00 },
  });
}

function valueIn(figures: readonly FileFigure[], key: string): number {
  return figures.find((one) => one.key === key)?.value ?? 0;
}

async function assertResults(world: World, year: number): Promise<void> {
  const answer = await world.visitor().raw(`/programme.json?annee=${year}`);
  const { axes, territories, elsewhere, total } = programmeFileShape.parse(await answer.json());
  const rows = [...territories.map((one) => one.figures), elsewhere];
  for (const key of ['jobsBaseline', 'jobsChange', 'jobsCounted', 'commitmentsKept', 'paid'])
    assert.equal(
      rows.reduce((sum, row) => sum + valueIn(row, key), 0),
      valueIn(total, key),
      `${key} in ${year}`,
    );
  assert.ok(valueIn(total, 'jobsChange') > 0);
  assert.equal(valueIn(elsewhere, 'committed'), 0);
  const real = (figures: readonly FileFigure[] = []) =>
    Object.fromEntries(
      figures.filter((one) => !one.fictitious && one.value !== null).map((one) => [one.key, one.value]),
    );
  assert.deepEqual(real(axes[0]?.figures), { labelsGiven: 18, commitmentsKept: 1 });
  assert.deepEqual(real([...rows.flat(), ...total]), { commitmentsKept: 1 });
}

async function assertLabels(world: World, day: string, year: number): Promise<void> {
  const { territories } = await networkProgress(world.ctx, year);
  const commitments = await publicCommitments(world.ctx, day);
  const outcomes = [...territories].flatMap(([slug, { jobs }]) => {
    const target = commitments.get(slug)?.find((one) => one.kind === 'result');
    return target ? `${target.standing} ${jobs.isReached}` : [];
  });
  assert.equal(outcomes.length, 6);
  assert.deepEqual(new Set(outcomes), new Set(['kept true', 'late false', 'announced false']));
  const facts = [...(await labelsOn(world.ctx, day)), ...(await grantedLabels(world.ctx))];
  assert.ok(!facts.some((one) => territories.has(one.slug)));
}

for (const day of ['2027-01-01', '2028-01-02', '2029-12-31'])
  onEmpty(`loaded on ${day}, the example agrees with itself`, async (world) => {
    const year = Number(day.slice(0, 4));
    world.at(`${day}T09:00:00Z`);
    const ctx = { ...world.ctx, author: { kind: 'system', id: 'example', mandateId: null } } as const;
    await loadExample(ctx, () => {});
    await loadExampleYear(ctx);
    await assertFacts(world, day);
    await assertChampions(world, day, year - 1);
    await assertNetwork(world, year - 1);
    await assertLabels(world, day, year);
    for (const shown of [year - 3, year - 1, year]) await assertResults(world, shown);
    assert.partialDeepStrictEqual((await verifyAll(world.ctx)).records, { intact: true, faults: [] });
  });
