import assert from 'node:assert/strict';
import { everyActor } from '#register/actors/model/filters.rules.ts';
import { addActors } from '../../../../bench/many-actors.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { story } from '../../../../test/harness/world.ts';
import { figureTotals } from './totals.queries.ts';

interface Plan {
  'Actual Rows': number;
  'Actual Loops': number;
  Plans?: Plan[];
}

const mostRows = (plan: Plan): number =>
  Math.max(plan['Actual Rows'] * plan['Actual Loops'], ...(plan.Plans ?? []).map(mostRows));

story('totals read each figure a few times, though small tables have no statistics', async (world) => {
  await addActors(world.ctx.writer, 0, 600);
  await sqlOn(
    world,
    `insert into register.actor_figure (id, actor_id, indicator_id, measure, kind, period, number, source_id, mark, read_on, entered_at)
     select gen_random_uuid(), a.id, f.indicator_id, f.measure, f.kind, f.period, 1, a.source_id, a.mark, f.read_on, f.entered_at
     from register.actor as a, (select * from register.actor_figure where number is not null limit 1) as f where a.slug like 'actor-%'`,
  );
  const connection = await world.source.acquire();
  const { query } = connection;
  const statements: Parameters<typeof query>[] = [];
  connection.query = (...asked) => {
    if (asked[0].includes('register.actor_figure')) statements.push(asked);
    return query(...asked);
  };
  world.source.release(connection);

  const totals = await figureTotals(world.ctx, everyActor);
  assert.ok(totals.some((one) => one.known >= 600));
  assert.equal(statements.length, 1);
  const [statement, parameters] = statements[0] ?? ['', []];
  const [explained] = await sqlOn(world, `explain (analyze, format json) ${statement}`, parameters);
  const [{ Plan }] = (explained as { 'QUERY PLAN': [{ Plan: Plan }] })['QUERY PLAN'];
  assert.ok(mostRows(Plan) < 10_000, `one step read ${mostRows(Plan)} rows`);
});
