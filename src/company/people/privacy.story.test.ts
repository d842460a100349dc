import assert from 'node:assert/strict';
import { announceMemberships } from '#register/community/memberships/announcements.actions.ts';
import { joiningWords } from '#register/for-companies/joining/messages.ts';
import { ownPageWords } from '#register/for-companies/own-page/messages.ts';
import { saveForm } from '../../../test/harness/actor-steps.ts';
import { eraseAddress } from '../../../test/harness/community-steps.ts';
import { companyWithManager } from '../../../test/harness/company-steps.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { storedRow, storedRows } from '../../../test/harness/stored.ts';
import { onPeople, type World } from '../../../test/harness/world.ts';

/** The tables of which a row holds one of these words. */
async function tablesWith(world: World, pattern: string): Promise<string[]> {
  const tables = await sqlOn<{ name: string }>(
    world,
    `select schemaname || '.' || tablename as name from pg_tables where schemaname not in ('pg_catalog', 'information_schema')`,
  );
  const each = tables.map(
    ({ name }) => `select '${name}' as name where exists (select from ${name} as t where t::text ~* $1)`,
  );
  return (await sqlOn<{ name: string }>(world, each.join(' union all '), [pattern])).map((row) => row.name);
}

onPeople(
  'the export has what a founder gave on her company’s pages, and an erasure removes it',
  async (world) => {
    const person = { person: 'Zoé Quillivic', email: 'zquillivic@brassik.invalid' };
    const { id, slug, name, email, manager, team } = await companyWithManager(world, person);
    const page = () => manager.get('/mon-entreprise/page');
    const founder = { shown: true, founder: 'Zoé Quillivic-Roy', jobTitle: 'Brasseuse' };
    await manager.send((await page()).form(ownPageWords.save), founder);
    await manager.send((await page()).form(ownPageWords.save), { summary_fr: 'Bières sans alcool' });
    await saveForm(team, '/territoire/espace-entreprises', {
      joining: 'everybody',
      'rates-1-category': 'Start-up',
      'rates-1-cents': '150',
    });
    const visitor = world.visitor();
    const joining = { name: 'Thau Aqua', kind: 'startup', author: person.person, email };
    await visitor.send((await visitor.get('/territoire/adherer')).form(joiningWords.send), joining);
    const paid = { organisation: name, name: person.person, email, year: '2026', dues: '150', paid: 'yes' };
    await saveForm(team, '/territoire/adherents/nouvelle', paid);
    await announceMemberships(world.ctx, 'http://localhost:3000');
    const receipt = await storedRow(world, 'register.dues_receipt');
    (await visitor.get(`/acteurs/${slug}`)).shows(founder.founder);

    const { records } = await (await manager.raw('/mon-compte/donnees/export')).json();
    const rowOf = (table: string) => records.find((one: { table: string }) => one.table === table)?.rows?.[0];
    const { id: person_id } = await storedRow(world, 'people.person', { email });
    const expected = {
      'register.contact': { founder_name: founder.founder, job_title: founder.jobTitle, billing: false },
      'register.claim_contact': { email },
      'register.submission': { email, membership: { year: 2026, rate: { category: 'Start-up' } } },
      'register.membership': { email, announced: 'paid' },
      'people.session': { extended: (await storedRow(world, 'people.session', { person_id }))['extended'] },
    };
    for (const [table, row] of Object.entries(expected))
      assert.partialDeepStrictEqual(rowOf(table), row, table);
    const personal = 'quillivic|brasseuse';
    const exported = new Set(records.map((one: { table: string }) => one.table));
    const missing = (await tablesWith(world, personal)).filter((table) => !exported.has(table));
    // The team's history of edits repeats exported values beside other people's. It is erased, and not exported.
    assert.deepEqual(missing.sort(), ['register.actor_change', 'register.change']);

    await eraseAddress(world, email);
    assert.deepEqual(await tablesWith(world, personal), []);
    (await visitor.get(`/acteurs/${slug}`)).lacks(founder.founder, founder.jobTitle);
    assert.deepEqual(await storedRows(world, 'register.dues_receipt'), [receipt]);
    assert.partialDeepStrictEqual(await storedRow(world, 'register.membership', { actor_id: id }), {
      name: null,
      email: null,
      paid: true,
    });
    assert.equal((await team.get('/journal/verification?format=json')).status, 200);
  },
);
