import assert from 'node:assert/strict';
import {
  exported,
  filterValues,
  mailedTo,
  openMail,
  rowNames,
  sendMail,
  sortLink,
} from '../../../test/harness/list-steps.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { story } from '../../../test/harness/world.ts';
import { memberWords } from './messages.ts';

const path = '/conseil/membres';

story(
  'the members are searched, filtered by group, sorted, and exported as they are shown',
  async (world) => {
    const clerk = await world.enter('mandate/council-secretariat');
    const all = await clerk.get(path);
    assert.equal(rowNames(all).length, 124);
    assert.equal(all.root.querySelector('[aria-sort=ascending]')?.text, 'Siège');
    assert.deepEqual(rowNames(await clerk.get(`${path}?q=SIEGE+117`)), ['Siège 117 (fictif), Siège 117']);

    const [group] = await filterValues(clerk, path, 'groupe');
    const one = await clerk.get(`${path}?groupe=${group}`);
    const reversed = await clerk.get(sortLink(one, 'Siège'));
    assert.ok(rowNames(one).length > 1 && rowNames(one).length < 124);
    assert.deepEqual(rowNames(reversed), rowNames(one).toReversed());
    assert.equal(reversed.root.querySelector('[aria-sort=descending]')?.text, 'Siège');

    const rows = await exported(clerk, reversed);
    assert.deepEqual(
      rows.map((row) => `${row['Membre']}, Siège ${row['Siège']}`),
      rowNames(reversed),
    );
    assert.deepEqual([...new Set(rows.map((row) => row['Groupe']))], ['Groupe 1 (fictif)']);
    assert.equal(rows[0]?.['Depuis le'], '2014-04-25');
    assert.match(rows[0]?.['Adresse électronique'] ?? '', /@/);
    assert.deepEqual(await exported(clerk, reversed, 'csv'), rows);
  },
);

story('only the secretariat exports the members’ addresses, or writes to them', async (world) => {
  for (const reader of [world.visitor(), await world.enter('mandate/council-member-7')]) {
    const page = await reader.get(`/en${path}`);
    const rows = await exported(reader, page);
    assert.equal(rows.length, 124);
    assert.deepEqual(Object.keys(rows[0] ?? {}).slice(0, 4), ['Member', 'Seat', 'Group', 'Since']);
    assert.doesNotMatch(JSON.stringify(rows), /@/);
    assert.equal(page.root.querySelector('input[name=ligne]'), null);
    assert.notEqual((await reader.raw(`${path}/selection/courriel?selection=tout`)).status, 200);
  }
});

story('the secretariat writes to the ticked members, and is told who has no address', async (world) => {
  await sqlOn(world, "update people.person set email = null where name = 'Siège 2 (fictif)'");
  const clerk = await world.enter('mandate/council-secretariat');
  const form = await openMail(clerk, await clerk.get(path), [0, 1, 2]);
  assert.match(form.text, /2 destinataires Siège 1 \(fictif\), Siège 1 \(\S+@\S+\) Siège 3/);
  assert.match(
    form.text,
    /Ne recevront pas ce courriel .* Siège 2 \(fictif\), Siège 2 \(aucune adresse connue\)/,
  );
  assert.match((await sendMail(clerk, form)).text, /2 courriels sont en cours d’envoi/);
  assert.deepEqual(await mailedTo(world), form.text.match(/(?<=\()[^\s(]+@[^\s)]+/g)?.sort());
});

story('several members change group at once', async (world) => {
  const clerk = await world.enter('mandate/council-secretariat');
  const [from = '', to = ''] = (await filterValues(clerk, path, 'groupe')).slice(-2);
  const count = async (group: string) => rowNames(await clerk.get(`${path}?groupe=${group}`)).length;
  const [moving, staying] = [await count(from), await count(to)];
  const form = await clerk.get(`${path}/selection/groupe?selection=tout&groupe=${from}`);
  const { action, fields } = form.form(memberWords.changeGroup.fr);
  assert.equal((await clerk.post(action, { ...fields, group: to, day: '2000-01-01' })).status, 422);
  assert.match((await clerk.post(action, { ...fields, group: to, seen: '' })).text, /La sélection a changé/);
  assert.match(
    (await clerk.post(action, { ...fields, group: to })).text,
    new RegExp(`${moving} lignes modifiées`),
  );
  assert.equal((await clerk.post(action, { ...fields, group: to })).status, 200);
  assert.deepEqual([await count(from), await count(to)], [0, moving + staying]);

  // These members joined their group today, so this corrects it. Sent again, it leads back to the list.
  const everybody = await clerk.get(`${path}/selection/groupe?selection=tout`);
  assert.equal(everybody.root.querySelectorAll('main details li').length, 124, 'a long selection is folded');
  const whole = everybody.form(memberWords.changeGroup.fr);
  assert.match(
    (await clerk.post(whole.action, { ...whole.fields, group: from })).text,
    /124 lignes modifiées/,
  );
  const repeated = await clerk.post(whole.action, { ...whole.fields, group: from });
  assert.deepEqual([repeated.status, rowNames(repeated).length, await count(from)], [200, 124, 124]);
});

story('a change of group scheduled by mistake is corrected for the whole selection', async (world) => {
  const clerk = await world.enter('mandate/council-secretariat');
  const [from = '', to = ''] = (await filterValues(clerk, path, 'groupe')).slice(-2);
  const moving = rowNames(await clerk.get(`${path}?groupe=${from}`)).length;
  const change = async (group: string, day: string) => {
    const form = await clerk.get(`${path}/selection/groupe?selection=tout&groupe=${from}`);
    const { action, fields } = form.form(memberWords.changeGroup.fr);
    return clerk.post(action, { ...fields, group, day });
  };
  const scheduled = () =>
    sqlOn(world, "select group_id from council.seat where starts_on = '2027-03-01' and ends_on is null");
  await change(to, '2027-03-01');
  assert.deepEqual(await scheduled(), Array(moving).fill({ group_id: to }));
  assert.equal((await change(from, '2027-02-01')).status, 422);
  assert.match((await change(from, '2027-03-01')).text, new RegExp(`${moving} lignes modifiées`));
  assert.deepEqual(await scheduled(), Array(moving).fill({ group_id: from }));
});
