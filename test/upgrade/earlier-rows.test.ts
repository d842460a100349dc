// Rows that only an earlier release's rule allowed are saved again, on every path. `make-earlier-rows.ts` lists them.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { migrate } from '#kit/db/migrate.ts';
import { linkMembers } from '#register/community/memberships/linking.actions.ts';
import { memberWords } from '#register/community/memberships/messages.ts';
import { membersPath } from '#register/community/memberships/rules.ts';
import { columnWords } from '#register/team-table/columns/messages.ts';
import { saveForm } from '../harness/actor-steps.ts';
import { type ApiClient, apiAs } from '../harness/api-client.ts';
import { previewList } from '../harness/community-steps.ts';
import { sqlOn } from '../harness/other-file.ts';
import { storedRows } from '../harness/stored.ts';
import { rowsOf, save } from '../harness/table-steps.ts';
import { inSandbox, openInThread } from '../harness/test-database.ts';
import type { Visitor } from '../harness/visitor.ts';
import { type World, worldOn } from '../harness/world.ts';
import { readSnapshot, restore } from './snapshot.ts';
import { releasedTables } from './upgraded.ts';

type Check = (site: { world: World; team: Visitor; api: ApiClient }) => Promise<void>;

/** Each check starts from the upgraded rows. */
function testRows(release: string, checks: Readonly<Record<string, Check>>): void {
  test(`rows that only ${release} allowed can still be saved`, async (t) => {
    const snapshot = readSnapshot(new URL(`earlier-rows/${release}.json.br`, import.meta.url));
    const source = await openInThread(await releasedTables(snapshot));
    t.after(() => source.close());
    await restore(source, snapshot);
    await migrate(source, new Date(snapshot.takenAt));
    for (const [name, check] of Object.entries(checks))
      await t.test(name, () =>
        inSandbox(source, async (lent) => {
          const world = worldOn(lent, { example: true });
          const team = await world.enter('mandate/territory-lead');
          await check({ world, team, api: await apiAs(world, 'territory-lead') });
        }),
      );
  });
}

const nameOf = (row): string => row.organisation ?? row.name;
const namesIn = async (api: ApiClient, query: string): Promise<string[]> =>
  (await api.all(`/memberships?${query}`)).map(nameOf).sort();
const holders = (world: World) => sqlOn(world, 'select id, holder from register.membership order by id');

const savesEach: Check = async ({ world, team, api }) => {
  const [rows, before] = [await api.all('/memberships'), await holders(world)];
  assert.ok(rows.length >= 2);
  for (const { id } of rows) {
    await api.done('PATCH', `/memberships/${id}`, { paid: true });
    (await saveForm(team, `${membersPath}/${id}`, { category: 'Soutien' })).withStatus(200);
  }
  assert.deepEqual(
    await api.all('/memberships'),
    rows.map((row) => ({ ...row, paid: true, category: 'Soutien' })),
  );
  assert.deepEqual(await holders(world), before);
};

async function importPayment(team: Visitor, organisation: string): Promise<void> {
  const file = `Organisation;Année;Cotisation;Payé\n${organisation};2026;100;oui\n`;
  const preview = await previewList(team, `${membersPath}/import`, file);
  const button = memberWords.importCount.fr(1);
  if (preview.text.includes(button)) await team.submit(preview, button);
}

testRows('7153cd828', {
  'by the API and the form': savesEach,

  'a payment finds the member of that exact name, and none by a name that fits two': async ({ api }) => {
    for (const name of ['Norvel GmbH', 'Norvel Ltd', 'Fit Lumo', 'Fitlumo'])
      assert.deepEqual(await namesIn(api, `year=2026&member=${name.toUpperCase()}`), [name]);
    assert.deepEqual(await namesIn(api, 'member=Norvel'), []);
    assert.equal(
      (await api.send('POST', '/memberships', { organisation: 'Norvel', year: 2026 })).status,
      422,
    );
  },

  'an edit still cannot make a duplicate': async ({ api }) => {
    const [earlier, later] = (await api.all('/memberships?member=Norvel Ltd')).sort(
      (a, b) => a.year - b.year,
    );
    for (const [{ id }, change] of [
      [earlier, { year: 2026 }],
      [later, { organisation: 'Norvel GmbH' }],
    ]) {
      const { body } = await api.send('PATCH', `/memberships/${id}`, change);
      assert.partialDeepStrictEqual(body, { errors: [{ code: 'ALREADY_MEMBER' }] });
    }
  },

  'a selection renews and settles each of them': async ({ world, team, api }) => {
    for (const [action, button] of [
      ['renouvellement', memberWords.renew],
      ['paiement', memberWords.markPaid],
    ])
      (
        await saveForm(team, `${membersPath}/selection/${action}?annee=2026&selection=tout`, {}, button.fr)
      ).withStatus(200);
    const names = await namesIn(api, 'year=2026&paid=true');
    assert.equal(names.length, 8);
    assert.deepEqual(await namesIn(api, 'year=2027'), names);
    assert.equal(new Set((await holders(world)).map((row) => row.holder)).size, 8);
  },

  'an import settles the member that it names, and guesses none': async ({ team, api }) => {
    for (const name of ['Ostrane', 'Norvel Ltd', 'Fit Lumo']) await importPayment(team, name);
    assert.deepEqual(await namesIn(api, 'paid=true'), ['Fit Lumo', 'Norvel Ltd']);
    assert.equal((await api.all('/memberships')).length, 9);
  },

  'a profile takes only the membership of its name, which its cell settles': async (site) => {
    const { world, team, api } = site;
    for (const name of ['Ostrane SARL', 'Norvel']) await api.done('POST', '/actors', { name, kind: 'sme' });
    await linkMembers({ ...world.ctx, author: { kind: 'system', id: 'example', mandateId: null } });
    const linked = (await api.all('/memberships?year=2026')).filter((row) => row.actorId);
    assert.deepEqual(linked.map(nameOf), ['Ostrane SARL']);
    const row = (await rowsOf(team)).find(({ id }) => id === linked[0].actorId);
    await save(team, [row, { dues_paid_2026: 'oui' }]);
    assert.deepEqual(await namesIn(api, 'paid=true'), ['Ostrane SARL']);

    const [other] = await api.all('/memberships?member=Ostrane SAS');
    const saved = await api.done('PATCH', `/memberships/${other.id}`, { category: 'Soutien' });
    assert.partialDeepStrictEqual(saved, { organisation: 'Ostrane SAS', actorId: null });
    await importPayment(team, 'Ostrane SAS');
    assert.deepEqual(await namesIn(api, 'paid=true'), ['Ostrane SARL', 'Ostrane SAS']);
  },
});

testRows('27228120', {
  'memberships, by the API and the form': savesEach,

  'a column whose name a built-in field now has is edited, removed and restored': async ({ world, team }) => {
    for (const number of [1, 2, 3]) {
      const path = `/territoire/colonnes/${number}`;
      (await saveForm(team, path, { choices: 'Trois' })).withStatus(200);
      (await saveForm(team, `${path}/suppression`, {}, columnWords.remove.fr)).withStatus(200);
      (await team.post(`${path}/restauration`, { once: `restore-${number}` })).withStatus(200);
    }
    const columns = await storedRows(world, 'register.own_column');
    assert.deepEqual(
      columns.map((one) => [one['removed_at'], JSON.stringify(one['choices']).includes('Trois')]),
      [1, 2, 3].map(() => [null, true]),
    );
    assert.equal((await saveForm(team, '/territoire/colonnes/1', { nameFr: 'SIREN' })).status, 422);
  },
});
