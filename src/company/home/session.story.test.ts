import assert from 'node:assert/strict';
import { exampleId } from '#kit/base/ids.ts';
import { signInWords } from '#people/core/messages.ts';
import { addColleague, companyWithManager, signInAs } from '../../../test/harness/company-steps.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { storedRow, storedRows } from '../../../test/harness/stored.ts';
import { story } from '../../../test/harness/world.ts';

story(
  'only a company’s people stay signed in for 30 days, and a change of bank account asks for a fresh sign-in',
  async (world) => {
    const email = 'beneficiary-1@exemple.invalid';
    const { manager } = await companyWithManager(world, { email: 'zoe@brassik.invalid' });
    await addColleague(manager, { name: 'Porteur (fictif)', email });
    await addColleague(manager, { name: 'Opérateur (fictif)', email: 'operator@exemple.invalid' });
    const { visitor: founder, home } = await signInAs(world, email);
    assert.equal(home.path, '/mon-entreprise');
    const { visitor: brief } = await signInAs(world, 'zoe@brassik.invalid', { stay: false });
    const { visitor: operator } = await signInAs(world, 'operator@exemple.invalid');
    const { organisation_id } = await storedRow(world, 'people.mandate', {
      id: exampleId('mandate/beneficiary-1'),
    });
    const [award] = await storedRows(world, 'funding.application', { organisation_id });
    const account = `/financements/dossiers/${award?.['id']}/compte`;
    assert.equal((await founder.get(account)).path, account);

    world.at('2026-12-20T09:00:00Z');
    for (const visitor of [founder, manager])
      assert.equal((await visitor.get('/mon-entreprise')).path, '/mon-entreprise');
    for (const visitor of [brief, operator])
      assert.match((await visitor.get('/mon-entreprise')).path, /^\/connexion/);
    (await founder.get(account)).shows(signInWords.again);
    assert.match((await founder.post(account, { iban: 'FR1420041010050500013M02606' })).path, /^\/connexion/);
    assert.equal((await (await signInAs(world, email)).visitor.get(account)).path, account);

    await sqlOn(
      world,
      `insert into people.mandate select gen_random_uuid(), p.id, organisation_id, role, starts_on, null, 'test'
    from people.mandate, people.person as p where role = 'auditor' and p.email = 'zoe@brassik.invalid'`,
    );
    assert.match((await manager.get('/mon-entreprise')).path, /^\/connexion/);
    world.at('2026-12-23T09:00:01Z');
    assert.match((await founder.get('/mon-entreprise')).path, /^\/connexion/);
  },
);
