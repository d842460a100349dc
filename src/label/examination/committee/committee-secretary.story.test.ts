import assert from 'node:assert/strict';
import { exampleId } from '#kit/base/ids.ts';
import { constitute, openSession, plan, sittingPath } from '../../../../test/harness/committee-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { story } from '../../../../test/harness/world.ts';

story(
  'a dossier is not put on a sitting while a member of its team is the committee’s secretary',
  async (world) => {
    await openSession(world);
    const office = await world.enter('mandate/programme-office');
    await constitute(office, 4);
    const ids = ['mandate/secretary', 'person/territory-editor', 'organisation/comite-experts'].map((key) =>
      exampleId(key),
    );
    await sqlOn(
      world,
      `insert into people.mandate (id, person_id, organisation_id, role, starts_on, granted_by)
    values ($1, $2, $3, 'council_secretariat', '2026-01-01', 'test')`,
      ids,
    );
    const refused = await office.submit(await office.get(sittingPath), 'Inscrire à la séance', plan);
    assert.equal(refused.status, 422);
    assert.match(refused.text, /Conflit d’intérêts : un membre de l’équipe candidate assure le secrétariat/);
    await sqlOn(world, `update people.mandate set ends_on = '2026-11-22' where id = $1`, [ids[0]]);
    assert.equal((await office.submit(refused, 'Inscrire à la séance')).status, 200);
  },
);
