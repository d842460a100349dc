import assert from 'node:assert/strict';
import { previewWords } from '#kit/imports/messages.ts';
import { apiAs } from '../../../../../test/harness/api-client.ts';
import { mergeProfiles } from '../../../../../test/harness/merge-steps.ts';
import { applyPreview, uploadPeople } from '../../../../../test/harness/subscriber-steps.ts';
import { onPeople, type World } from '../../../../../test/harness/world.ts';
import { memberWords } from '../messages.ts';
import { membershipYear } from '../queries.ts';
import { membersPath } from '../rules.ts';

async function treasurer(world: World) {
  const [team, api] = [await world.enter('mandate/territory-lead'), await apiAs(world, 'territory-lead')];
  return {
    api,
    team,
    /** Answers its undo. */
    imported: async (...rows: string[]) => {
      const file = ['Société;Montant;Référence;Statut', ...rows].join('\n');
      const done = await applyPreview(team, await uploadPeople(team, `${membersPath}/import`, file));
      const undo = (done ?? assert.fail('nothing to import')).form(memberWords.undo);
      return async () => (await team.send(undo)).withStatus(200);
    },
    totals: async () => {
      const year = await membershipYear(world.ctx, 2026);
      return [year?.count ?? 0, Number(year?.duesPaidCents ?? 0) / 100];
    },
  };
}

onPeople('what a later file repeated stays until both imports are undone, in either order', async (world) => {
  const { api, imported, totals } = await treasurer(world);
  await api.done('POST', '/memberships', { organisation: 'Kerlum', year: 2026, duesCents: 30_000 });
  const repeated = ['Kerlum;300;A;Payé', 'Orvalys;200;B;Payé', 'Belcaire;50;;Non payé'];
  for (const isFirstUndoneFirst of [true, false]) {
    const first = await imported(...repeated, 'Corvane;7;C;Payé');
    const second = await imported(...repeated, 'Dorlisse;40;D;Payé');
    await (isFirstUndoneFirst ? first : second)();
    assert.deepEqual(await totals(), [4, isFirstUndoneFirst ? 540 : 507]);
    await (isFirstUndoneFirst ? second : first)();
    assert.deepEqual(await totals(), [1, 0]);
  }
});

onPeople('a repeated balance stays, and so does what was entered by hand', async (world) => {
  const { api, imported, totals } = await treasurer(world);
  const terms = { year: 2026, duesCents: 30_000, partPaidCents: 10_000 };
  await api.done('POST', '/memberships', { organisation: 'Kerlum', ...terms });
  const first = await imported('Kerlum;200;A;Payé');
  const second = await imported('Kerlum;200;A;Payé', 'Orvalys;40;B;Payé');
  await first();
  assert.deepEqual(await totals(), [2, 340]);
  await second();
  assert.deepEqual(await totals(), [1, 100]);
});

onPeople(
  'an undone file records its payment again, even if the member was edited in between',
  async (world) => {
    const { api, imported, totals } = await treasurer(world);
    const undo = await imported('Kerlum;300;A;Payé');
    const [{ id }] = await api.all('/memberships');
    await api.done('PATCH', `/memberships/${id}`, { name: 'Ada Fictive' });
    await undo();
    assert.deepEqual(await totals(), [1, 0]);
    await imported('Kerlum;300;A;Payé');
    assert.deepEqual(await totals(), [1, 300]);
  },
);

onPeople('after a merge, a file imported again asks nothing and adds no payment', async (world) => {
  const { api, team, totals } = await treasurer(world);
  const preview = (rows: string[]) => {
    const file = ['Société;Cotisation;Référence;Montant payé', ...rows].join('\n');
    return uploadPeople(team, `${membersPath}/import`, file, { 'part-paid': 'part' });
  };
  const pairs = [
    ['Kerlum;300;A;300', 'Orvalys;200;B;200'],
    ['Belcaire;300;;300', 'Corvane;300;;300'],
    ['Dorlisse;300;C;300', 'Ermitz;200;;0'],
    ['Falunes;300;;100', 'Galtrie;300;;50'],
    ['Hydrane;300;D;100', 'Isorel;300;E;200'],
  ];
  const rows = pairs.flat();
  const nameIn = (row: string) => row.split(';')[0];
  for (const row of rows) await api.done('POST', '/actors', { name: nameIn(row), kind: 'startup' });
  const first = await applyPreview(team, await preview(rows));
  for (const names of pairs.map((pair) => pair.map(nameIn)))
    await mergeProfiles(
      team,
      names.map((name) => name.toLowerCase()),
      names[0],
    );
  for (const again of [rows, rows.toReversed(), pairs.map(([one]) => one), pairs.map(([, other]) => other)])
    (await preview(again)).shows(previewWords.nothing);
  assert.deepEqual(await totals(), [5, 1850]);
  await applyPreview(team, await preview([...rows, 'Novelie;40;F;40']));
  assert.deepEqual(await totals(), [6, 1890]);
  (await team.send(first.form(memberWords.undo))).withStatus(200);
  assert.deepEqual(await totals(), [6, 1890], 'the later file gave every payment too');
});
