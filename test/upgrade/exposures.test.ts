import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { verifyAll } from '#journal/public.ts';
import { migrate } from '#kit/db/migrate.ts';
import { openPglite } from '#kit/db/pglite-source.ts';
import { readHeldNeeds } from '#register/actors/needs/visibility.queries.ts';
import { storedFigures } from '#register/actors/publishing/queries.ts';
import { exposureWords } from '#register/team-table/exposures/messages.ts';
import { exposuresPath } from '#register/team-table/exposures/page.tsx';
import { readExposures } from '#register/team-table/exposures/queries.ts';
import { hideExposures } from '#register/team-table/exposures/upgrade.actions.ts';
import { lastEntry, outbox, storedRows } from '../harness/stored.ts';
import { type World, worldOn } from '../harness/world.ts';
import { readSnapshot, restore } from './snapshot.ts';
import { releasedTables } from './upgraded.ts';

async function opened(t: TestContext, file: string): Promise<World> {
  const snapshot = readSnapshot(new URL(file, import.meta.url));
  const source = await openPglite({ folder: null, template: await releasedTables(snapshot) });
  t.after(() => source.close());
  await restore(source, snapshot);
  const at = new Date(Date.parse(snapshot.takenAt) + 60_000);
  await migrate(source, at);
  const world = worldOn(source, { example: false, sandbox: false });
  world.at(at.toISOString());
  return world;
}

async function publicMarkers(world: World): Promise<string[]> {
  const facts = await world.visitor().get('/acteurs/faits-entreprises.csv');
  const actors = await world.visitor().get('/api/v1/actors');
  return [...new Set((facts.body + actors.body).match(/zq[a-z]+|(?<=,)731\d{3}\b/g))].sort();
}

async function assertIntact(world: World): Promise<void> {
  assert.partialDeepStrictEqual((await verifyAll(world.ctx)).records, { faults: [] });
}

test('the upgrade hides what d53429cc published by mistake, and each side keeps what it hid', async (t) => {
  const world = await opened(t, 'exposures.json.br');
  const team = await world.enter('mandate/territory-lead');
  const mails = (await outbox(world, {})).length;

  assert.deepEqual(await publicMarkers(world), [
    '731001',
    '731002',
    '731006',
    'zqbanker',
    'zqcash',
    'zqlate',
    'zqold',
  ]);
  await hideExposures(world.ctx);
  assert.deepEqual(await publicMarkers(world), ['731002', 'zqnew']);
  assert.partialDeepStrictEqual(await lastEntry(world), { event: 'exposures.hidden' });
  await assertIntact(world);
  assert.deepEqual(
    (await readExposures(world.ctx)).map((one) => `${one.company} ${one.kind} ${one.cause}`),
    [
      'Orvalys figure company',
      'Orvalys need team',
      'Talvenor figure merge',
      'Talvenor need late_answer',
      'Talvenor text late_answer',
    ],
  );
  assert.ok((await team.get('/mon-espace')).body.includes(exposuresPath));
  const page = await team.get(exposuresPath);
  page.shows('zqbanker', 'zqcash', 'zqlate', 'zqold');
  await team.send(page.form(exposureWords.close));
  assert.deepEqual(await publicMarkers(world), ['731002', 'zqnew']);
  assert.ok(!(await team.get('/mon-espace')).body.includes(exposuresPath));
  assert.equal((await outbox(world, {})).length, mails);

  const ids = (await storedRows(world, 'register.actor', { state: 'listed' })).map((row) =>
    String(row['id']),
  );
  const figures = (await storedFigures(world.ctx, ids)).filter((one) => one.stands);
  assert.deepEqual(figures.map((one) => `${one.subject} ${one.hiddenBy}`).sort(), [
    'headcount 2025 company',
    'turnover 2023 null',
    'turnover 2024 company',
    'turnover 2024 company',
    'valuation 2024 team',
    'valuation 2024 team',
  ]);
  const subjects = (await storedRows(world, 'register.figure_choice', { side: 'company' }))
    .map((row) => String(row['subject']))
    .filter((subject) => subject.includes(' '));
  assert.deepEqual(new Set(subjects), new Set(['headcount 2025', 'turnover 2024']));
  const needs = [...(await readHeldNeeds(world.ctx.db, ids)).values()];
  assert.deepEqual(needs.map((one) => `${one.key} ${one.hiddenBy}`).sort(), [
    'need_customers team',
    'need_hiring company',
    'need_hiring company',
    'need_investors company',
  ]);
});

test('the team publishes again only what it had hidden itself', async (t) => {
  const world = await opened(t, 'exposures.json.br');
  await hideExposures(world.ctx);
  const team = await world.enter('mandate/territory-lead');
  const form = (await team.get(exposuresPath)).form(exposureWords.publish);
  const items = (await readExposures(world.ctx)).filter((one) => one.side === 'team' || one.text);
  await team.send(form, { items: items.map((one) => one.id) });
  await hideExposures(world.ctx);
  assert.deepEqual(await publicMarkers(world), ['731001', '731002', 'zqold']);
  await assertIntact(world);
});

test('the upgrade hides the figures that an import or an undo of dca61ab00 brought back', async (t) => {
  const world = await opened(t, 'returned-figures.json.br');
  assert.deepEqual(await publicMarkers(world), ['731001', '731003', '731200', '731201', '731202', '731203']);
  await hideExposures(world.ctx);
  // One was never hidden, and the team had published the other again.
  assert.deepEqual(await publicMarkers(world), ['731001', '731201', '731203']);
  const team = await world.enter('mandate/territory-lead');
  const items = (await readExposures(world.ctx))
    .filter((one) => one.company !== 'Orvalys')
    .map((one) => one.id);
  await team.send((await team.get(exposuresPath)).form(exposureWords.publish), { items });
  await hideExposures(world.ctx);
  assert.deepEqual(await publicMarkers(world), ['731001', '731003', '731201', '731202', '731203']);
  await assertIntact(world);
});
