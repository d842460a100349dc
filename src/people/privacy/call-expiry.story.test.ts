import assert from 'node:assert/strict';
import { sql } from 'kysely';
import { record } from '#journal/record.ts';
import { newId } from '#kit/base/ids.ts';
import { ok } from '#kit/base/result.ts';
import { saveForm } from '../../../test/harness/actor-steps.ts';
import { applyFor, openPlaceCall } from '../../../test/harness/place-steps.ts';
import { runTask } from '../../../test/harness/scheduler.ts';
import { storedRows } from '../../../test/harness/stored.ts';
import { onPeople } from '../../../test/harness/world.ts';
import { retentionWords } from './messages.ts';

const tom = 'tom@jury.invalid';

onPeople('jurors and applicants expire, once an upgraded site has chosen a period', async (world) => {
  const team = await world.enter('mandate/territory-lead');
  await applyFor(world, await openPlaceCall(team, '/places', { places: '2', prize: 'list' }), 1);
  const { ctx } = world;
  await record(ctx, { event: 'retention.changed', subject: 'people/retention' }, async (tx) => {
    const [id, at] = [newId(ctx.now()), ctx.now()];
    await sql`insert into jury.panel (id, subject, grid, at, closed_at) values (${id}, 'call', '{}', ${at}, ${at})`.execute(
      tx,
    );
    await sql`insert into jury.juror (id, panel_id, email, at) values (${id}, ${id}, ${tom}, ${at})`.execute(
      tx,
    );
    const undated = newId(at);
    await sql`insert into jury.panel (id, subject, grid, at)
      select ${undated}::uuid, 'outreach/call/' || id, '{}', ${at}::timestamptz from outreach.call`.execute(
      tx,
    );
    await sql`insert into jury.juror (id, panel_id, email, at) values (${undated}, ${undated}, ${tom}, ${at})`.execute(
      tx,
    );
    await sql`insert into people.retention (call_days, asks_call_days) values (null, true)`.execute(tx);
    return ok(null);
  });
  world.at('2028-01-10T09:00:00Z');
  const administrator = await world.enter('mandate/administrator');
  (await administrator.get('/mon-espace')).shows(retentionWords.callsTask);
  for (const [callDays, kept] of [
    ['', 1],
    ['1825', 1],
    ['200', 0],
  ] as const) {
    await saveForm(administrator, '/donnees-personnelles/conservation', { callDays });
    await runTask(world, 'retention.calls');
    assert.equal((await storedRows(world, 'jury.juror', { email: tom })).length, 2 * kept);
    assert.equal(
      (await storedRows(world, 'people.person', { email: 'societe-1@candidat.invalid' })).length,
      kept,
    );
  }
});
