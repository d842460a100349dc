import assert from 'node:assert/strict';
import { verifyJournal } from '#journal/public.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { findOrganisation, mainOrganisation } from '#people/public.ts';
import { correct, linkWith } from '../../../test/harness/corrections.ts';
import { says } from '../../../test/harness/funding-steps.ts';
import { newAssembly } from '../../../test/harness/real-assembly.ts';
import { onPeople } from '../../../test/harness/world.ts';
import { organisationRefusals as refusals } from './messages.ts';

const start = (code: keyof typeof refusals) => refusals[code].fr.slice(0, 40);

onPeople(
  'the administrator corrects an organisation’s type, unless something depends on it',
  async (world) => {
    const administrator = await world.enter('mandate/administrator');
    const list = linkWith(await administrator.get('/reglages'), '/mandats/organisation/type');
    const change = async (slug: string, kind: string) => {
      const id = (await findOrganisation(world.ctx, slug))?.id;
      return correct(administrator, linkWith(await administrator.get(list), `/type/${id}`), 'save', { kind });
    };
    const territoryPage = async () => (await world.visitor().get('/territoires/littoral/acteurs')).status;

    const first = { person: 'Responsable (fictif)', email: 'littoral@exemple.invalid' };
    const role = await administrator.post('/mandats/organisation', {
      name: 'Littoral',
      kind: 'territory',
      ...first,
    });
    assert.equal(await territoryPage(), 200);
    says(await change('littoral', 'agency'), 422, start('ROLES_DO_NOT_FIT'));
    await administrator.post(`${role.path}/fin`, { day: civilDay(world.ctx.now()) });
    assert.equal((await change('littoral', 'castle')).status, 422);
    says(await change('littoral', 'agency'), 200, 'Littoral agence');
    assert.equal(await territoryPage(), 404);
    says(await change('littoral', 'territory'), 200, 'Littoral équipe');
    assert.equal(await territoryPage(), 200);

    const main = await mainOrganisation(world.ctx, 'territory');
    says(await change(main?.slug ?? '', 'other'), 422, start('IS_MAIN'));
    await newAssembly(world, 3);
    says(await change('metropole-d-essai', 'jury'), 422, start('HAS_RECORDS'));
    assert.equal((await verifyJournal(world.ctx)).intact, true);
  },
);
