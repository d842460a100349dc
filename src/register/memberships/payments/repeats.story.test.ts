import assert from 'node:assert/strict';
import { apiAs } from '../../../../test/harness/api-client.ts';
import { applyPreview, uploadPeople } from '../../../../test/harness/subscriber-steps.ts';
import { onPeople, type World } from '../../../../test/harness/world.ts';
import { memberWords } from '../messages.ts';
import { membershipYear } from '../queries.ts';
import { membersPath } from '../rules.ts';

async function treasurer(world: World) {
  const [team, api] = [await world.enter('mandate/territory-lead'), await apiAs(world, 'territory-lead')];
  return {
    api,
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
