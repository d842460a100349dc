import assert from 'node:assert/strict';
import { test } from 'node:test';
import { migrate } from '#kit/db/migrate.ts';
import { openPglite } from '#kit/db/pglite-source.ts';
import { exposureWords } from '#register/exposures/messages.ts';
import { exposuresPath } from '#register/exposures/page.ts';
import { readExposures } from '#register/exposures/queries.ts';
import { readHeldNeeds } from '#register/need-data/visibility.queries.ts';
import { storedFigures } from '#register/publishing/queries.ts';
import { outbox, storedRows } from '../harness/stored.ts';
import { worldOn } from '../harness/world.ts';
import { readSnapshot, restore } from './snapshot.ts';
import { releasedTables } from './upgraded.ts';

test('the team is shown what d53429cc published by mistake, and each side keeps what it hid', async (t) => {
  const snapshot = readSnapshot(new URL('exposures.json.br', import.meta.url));
  const source = await openPglite({ folder: null, template: await releasedTables(snapshot) });
  t.after(() => source.close());
  await restore(source, snapshot);
  await migrate(source, new Date(snapshot.takenAt));
  const world = worldOn(source, { example: false, sandbox: false });
  world.at(snapshot.takenAt);
  const team = await world.enter('mandate/territory-lead');
  const mails = (await outbox(world, {})).length;
  const published = async (): Promise<string[]> => {
    const facts = await world.visitor().get('/acteurs/faits-entreprises.csv');
    const actors = await world.visitor().get('/api/v1/actors');
    return [...new Set((facts.body + actors.body).match(/zq[a-z]+|(?<=,)731\d{3}\b/g))].sort();
  };

  assert.deepEqual(await published(), [
    '731001',
    '731002',
    '731006',
    'zqbanker',
    'zqcash',
    'zqlate',
    'zqold',
  ]);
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
  page.shows('zqbanker', 'zqcash', 'zqlate', 'zqold', 'zqnew');
  await team.send(page.form(exposureWords.hideAll));
  assert.deepEqual(await published(), ['731002', 'zqnew']);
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
