import assert from 'node:assert/strict';
import { exampleId } from '#kit/base/ids.ts';
import { acceptRehearsal, fileRehearsal, rehearsalDesk } from '../../../../test/harness/filed-candidature.ts';
import { fills, says } from '../../../../test/harness/funding-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { story } from '../../../../test/harness/world.ts';

story('the office invites an expert, and hands files to a colleague without a conflict', async (world) => {
  await fileRehearsal(world);
  const office = await acceptRehearsal(world);
  const expert = await fills(office, '/mandats/nouveau', {
    name: 'Eva',
    email: 'eva@cap.invalid',
    role: 'expert',
  });
  says(await office.get('/jury/experts'), 200, 'Eva');
  says(await office.post(`${expert.path}/fin`, { day: '2026-11-23' }), 200);
  assert.doesNotMatch((await office.get('/jury/experts')).text, /Eva\b/);

  const administrator = await world.enter('mandate/administrator');
  const own = `/mandats/${exampleId('mandate/programme-office')}`;
  const [{ organisation }] = (await sqlOn(
    world,
    "select organisation_id as organisation from people.mandate where role = 'programme_office'",
  )) as [{ organisation: string }];
  const grant = async (name: string, role = 'programme_office', where = organisation) => {
    const fields = { name, email: `${name}@cap.invalid`, role, organisation: where };
    return (await fills(administrator, '/mandats/nouveau', fields)).path.split('/').at(-1) ?? '';
  };
  const [interested, successor] = [await grant('Ines'), await grant('Sacha')];
  await grant('Ines', 'territory_editor', exampleId('organisation/digital-grenoble'));
  const path = `${own}/passation`;
  assert.ok((await administrator.get(own)).body.includes(path));
  assert.ok(!(await administrator.get(path)).body.includes(rehearsalDesk));
  assert.equal((await (await world.enter('mandate/fund-manager')).get(path)).status, 404);
  says(await fills(office, path, { successor: exampleId('mandate/administrator') }), 422);
  says(await fills(office, path, { successor: interested }), 200, 'conflit d’intérêts');
  assert.ok((await office.get(path)).body.includes(rehearsalDesk));
  says(await fills(administrator, path, { successor, end: 'yes' }), 200, 'Les dossiers sont transmis');
  const contacts = await sqlOn(
    world,
    'select distinct name from label.contact join people.person on person.id = contact_id where ended_at is null',
  );
  assert.deepEqual(contacts, [{ name: 'Sacha' }]);
  const mails = await sqlOn(
    world,
    "select recipient from people.outbox_message where body like $1 and body like '%taking over%'",
    [`%${rehearsalDesk}%`],
  );
  assert.deepEqual(mails, [{ recipient: 'sacha@cap.invalid' }]);
  assert.notEqual(
    (await office.get(rehearsalDesk)).path === rehearsalDesk && (await office.get(rehearsalDesk)).status,
    200,
  );
});
