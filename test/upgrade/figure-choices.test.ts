import assert from 'node:assert/strict';
import { test } from 'node:test';
import { migrate } from '#kit/db/migrate.ts';
import { openPglite } from '#kit/db/pglite-source.ts';
import { readFigures } from '#register/actors/figures/data/figures.queries.ts';
import { addFact } from '../harness/fact-steps.ts';
import { sqlOn } from '../harness/other-file.ts';
import { storedRow, storedRows } from '../harness/stored.ts';
import { worldOn } from '../harness/world.ts';
import { readSnapshot, restore } from './snapshot.ts';
import { releasedTables } from './upgraded.ts';

/** Earlier releases stored these as public. Up to 0.8, the first two were hidden only when they were read. */
const earlierFigures = `
  with hidden as (select * from register.company_fact where confidential and type in ('headcount', 'turnover')),
  given (code, measure, type, added) as (values
    ('salaries-permanents', 'number', 'headcount', 2), ('ventes', 'money', 'turnover', 0), ('collaborateurs', 'number', 'headcount', 0),
    ('brevets', 'number', 'headcount', 0), ('aides', 'money', 'turnover', 100)),
  indicators as (
    insert into register.indicator (id, code, name_fr, name_en, definition_fr, definition_en, counted_fr, counted_en, unit_fr, unit_en,
      measure, currency, kind, source_id, entered_at)
    select md5(code)::uuid, code, code, code, code, code, code, code, code, code, measure, case when measure = 'money' then 'EUR' end,
      'over_year', (select source_id from hidden limit 1), now() from given)
  insert into register.actor_figure (id, actor_id, indicator_id, measure, kind, period, number, amount_cents, source_id, mark, read_on, entered_at)
  select gen_random_uuid(), actor_id, md5(code)::uuid, measure, 'over_year', date, number + added, cents + added, source_id, mark, read_on, entered_at
  from hidden join given using (type)`;

test('an upgrade keeps hidden what was hidden on reading, and the team’s choices hold for later values', async (t) => {
  const snapshot = readSnapshot(new URL('exposures.json.br', import.meta.url));
  const source = await openPglite({ folder: null, template: await releasedTables(snapshot) });
  t.after(() => source.close());
  await restore(source, snapshot);
  const world = worldOn(source, { example: false, sandbox: false });
  await sqlOn(world, earlierFigures);
  await migrate(source, new Date(snapshot.takenAt));
  world.at(snapshot.takenAt);

  const topics = (await storedRows(world, 'register.indicator')).map(
    (row) => `${row['code']} ${row['topic']}`,
  );
  assert.deepEqual(topics.filter((one) => one.endsWith('staff')).sort(), [
    'collaborateurs staff',
    'salaries-permanents staff',
  ]);
  const codes = async (audience: 'public' | 'team'): Promise<Set<string | null>> => {
    const years = [...(await readFigures(world.ctx, audience, 'all')).values()].flatMap((one) => one.years);
    return new Set(years.filter(({ type }) => type === null).map(({ shown }) => shown[0].code));
  };
  assert.equal((await codes('team')).size, 5);
  assert.deepEqual(await codes('public'), new Set(['brevets', 'aides']));

  const [{ actor_id: id }] = await storedRows(world, 'register.figure_choice', {
    side: 'team',
    subject: 'valuation 2024',
  });
  const { slug } = await storedRow(world, 'register.actor', { id });
  await addFact(await world.enter('mandate/territory-lead'), String(slug), 'valuation', {
    date: '2024',
    value: '731099',
  });
  await storedRow(world, 'register.company_fact', { cents: 73109900n, confidential: true });
});
