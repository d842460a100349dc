import assert from 'node:assert/strict';
import { sql } from 'kysely';
import { findSitting } from '#council/sittings/sitting.queries.ts';
import { exampleId } from '#kit/base/ids.ts';
import { constitute, openSession, plan, sittingPath } from '../../../../test/harness/committee-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { story } from '../../../../test/harness/world.ts';
import { committeeWords } from './messages.ts';

story('an expert who is seated late is counted at once on a sitting that was already read', async (world) => {
  await openSession(world);
  const office = await world.enter('mandate/programme-office');
  await constitute(office, 4);
  await office.submit(await office.get(sittingPath), 'Inscrire à la séance', plan);
  const { rows } = await sql<{
    slug: string;
  }>`select slug from council.sitting order by planned_at desc nulls last limit 1`.execute(world.ctx.db);
  const members = async () => (await findSitting(world.ctx, rows[0]?.slug ?? ''))?.seats.length;
  assert.equal(await members(), 7);
  await sqlOn(
    world,
    `insert into people.mandate (id, person_id, organisation_id, role, starts_on, granted_by)
    select gen_random_uuid(), person_id, organisation_id, role, '2026-11-22', granted_by from people.mandate where id = $1`,
    [exampleId('mandate/expert-8')],
  );
  assert.equal((await office.submit(await office.get(sittingPath), committeeWords.keep.fr)).status, 200);
  assert.equal(await members(), 8);
});
