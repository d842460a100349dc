import assert from 'node:assert/strict';
import { saveForm } from '../../../../../test/harness/actor-steps.ts';
import { apiAs } from '../../../../../test/harness/api-client.ts';
import { eraseAddress, previewList } from '../../../../../test/harness/community-steps.ts';
import { mergeProfiles, separateProfile } from '../../../../../test/harness/merge-steps.ts';
import { storedRow, storedRows } from '../../../../../test/harness/stored.ts';
import { rowsOf, save, undo } from '../../../../../test/harness/table-steps.ts';
import { tablesWith } from '../../../../../test/harness/tables-with.ts';
import { onPeople, type World } from '../../../../../test/harness/world.ts';
import { memberWords } from '../messages.ts';
import { membershipYear } from '../queries.ts';
import { membersPath } from '../rules.ts';
import { paymentRefusals, paymentWords } from './messages.ts';

/** Dues of 300 €, of which some euros are received. */
async function partlyPaid(world: World, name = 'Kerlum', euros = 100) {
  const [team, api] = [await world.enter('mandate/territory-lead'), await apiAs(world, 'territory-lead')];
  const { id: actorId } = await api.done('POST', '/actors', { name, kind: 'startup' });
  const terms = { year: 2026, duesCents: 30_000, partPaidCents: euros * 100 };
  const { id } = await api.done('POST', '/memberships', { actorId, ...terms });
  const page = `${membersPath}/${id}`;
  return {
    ...{ team, api, id, page },
    standing: async () => {
      const { paid, partPaidCents } = await api.done('GET', `/memberships/${id}`);
      return paid ? 'paid' : partPaidCents;
    },
    received: async () => (await membershipYear(world.ctx, 2026))?.duesPaidCents,
    issueReceipt: async () => team.send((await team.get(page)).form(memberWords.issueReceipt)),
    imported: async (row: string) =>
      team.submit(
        await previewList(team, `${membersPath}/import`, `Société;Montant;Référence;Statut\n${row};Payé`),
        memberWords.importCount.fr(1),
      ),
  };
}

onPeople('each payment is listed, and can be added, corrected and removed', async (world) => {
  const { team, page, standing, received } = await partlyPaid(world);
  const blank = (await team.follow(await team.get(page), paymentWords.add)).form(memberWords.save);
  assert.deepEqual((await team.send(blank)).refusals(paymentRefusals), { cents: 'AMOUNT_NEEDED' });
  const adding = (await team.follow(await team.get(page), paymentWords.add)).form(memberWords.save);
  const listed = await team.send(adding, { cents: '250', paidOn: '02/11/2026', paymentMethod: 'Chèque' });
  listed.shows('Chèque', 'trop-perçu : 50 €');
  assert.deepEqual([await standing(), await received()], ['paid', 35_000n]);
  const unticked = await save(team, [(await rowsOf(team))[0], { dues_paid_2026: 'Non' }]);
  assert.match(JSON.stringify(unticked), /Paiement de 250\s€ le 2\snovembre\s2026/);
  assert.equal(await received(), 35_000n);
  const { id } = await storedRow(world, 'register.dues_payment', { cents: 25_000 });
  await saveForm(team, `${page}/paiements/${id}`, { cents: '25' });
  assert.equal(await standing(), 12_500);
  const removed = await team.send((await team.get(`${page}/paiements/${id}`)).form(paymentWords.remove));
  assert.match(removed.text, /Supprimé\s: Paiement de 25\s€/);
  assert.equal(await standing(), 10_000);
  const restored = await team.send((await team.get(page)).form(paymentWords.restore));
  assert.match(restored.text, /Enregistré\s: Paiement de 25\s€ le 2\snovembre\s2026/);
  assert.equal(await standing(), 12_500);
  await team.send((await saveForm(team, `${page}/paiements/${id}`, { cents: '30' })).form(memberWords.undo));
  assert.equal(await standing(), 12_500);
  assert.equal(JSON.parse((await team.get('/journal/verification?format=json')).body).intact, true);
});

onPeople('an imported balance completes the dues, and its undo removes only that payment', async (world) => {
  const { team, api, id, standing, received, imported } = await partlyPaid(world);
  const done = await imported('Kerlum;200;B-2');
  assert.deepEqual([await standing(), await received()], ['paid', 30_000n]);
  await api.done('PATCH', `/memberships/${id}`, { duesCents: 40_000 });
  assert.deepEqual([await standing(), await received()], [30_000, 30_000n]);
  await team.send(done.form(memberWords.undo));
  assert.equal(await standing(), 10_000);
});

onPeople('the payments of merged profiles count together until they are separated', async (world) => {
  const [first, second] = [await partlyPaid(world), await partlyPaid(world, 'Orvalys', 200)];
  for (const one of [first, second]) await one.issueReceipt();
  await mergeProfiles(first.team, ['kerlum', 'orvalys'], 'Kerlum');
  assert.deepEqual([await first.standing(), await second.standing()], [null, 'paid']);
  assert.partialDeepStrictEqual(await membershipYear(world.ctx, 2026), { duesPaidCents: 30_000n, unpaid: 0 });
  await second.issueReceipt();
  const { document } = await storedRow(world, 'register.dues_receipt', { cents: 30_000 });
  assert.match(String(document), /remplace le reçu n°\s1.*remplace le reçu n°\s2/);
  await separateProfile(first.team, 'orvalys');
  assert.deepEqual([await first.standing(), await second.standing()], [10_000, 20_000]);
});

onPeople('after a merge, a file pays the membership that counts, and not its duplicate', async (world) => {
  const [first, second] = [await partlyPaid(world, 'Kerlum', 50), await partlyPaid(world, 'Orvalys', 100)];
  await mergeProfiles(first.team, ['kerlum', 'orvalys'], 'Kerlum');
  await first.imported('Kerlum;300;B-2');
  assert.deepEqual([await second.standing(), await first.received()], ['paid', 30_000n]);
});

onPeople('a cell settles dues as the form does, and a mistaken tick costs no payment', async (world) => {
  const { team, api, id, page, standing } = await partlyPaid(world);
  const type = async (dues: string) => save(team, [(await rowsOf(team))[0], { dues_2026: dues }]);
  assert.equal((await type('80')).undo ?? null, null);
  const lowered = await type('100');
  assert.equal(await standing(), 'paid');
  await undo(team, lowered);
  assert.equal(await standing(), 10_000);
  for (const paid of [true, false]) await api.done('PATCH', `/memberships/${id}`, { paid });
  assert.equal(await standing(), 10_000);
  const marking = (await team.get(page)).form(memberWords.save);
  for (const _ of [1, 2]) (await team.send(marking, { paid: true })).withStatus(200);
  await saveForm(team, page, { paid: '', partPaidCents: '1' });
  assert.equal(await standing(), 'paid');
});

onPeople('an erasure removes the payer’s name from every copy of a reference', async (world) => {
  const { api, id, imported, received } = await partlyPaid(world);
  const email = 'zoe@kerlum.invalid';
  await api.done('PATCH', `/memberships/${id}`, { name: 'Zoé Zqmark', email });
  await imported('Kerlum;200;VIR ZQMARK ZOE');
  await eraseAddress(world, email);
  assert.deepEqual(await tablesWith(world, 'ZQMARK', 'Zqmark'), []);
  assert.deepEqual(
    [await received(), (await storedRows(world, 'register.dues_payment')).length],
    [30_000n, 2],
  );
});

onPeople('a program records a refund, once, and never above the payments', async (world) => {
  const { team, api, id, page, received } = await partlyPaid(world);
  const refund = { cents: 4000, paidOn: '2026-11-10', paymentMethod: 'Virement' };
  for (const wrong of [
    { cents: 10_001 },
    { cents: 0 },
    { cents: -4000 },
    { paidOn: '2099-01-01' },
    { paidOn: null },
    { paidOn: undefined },
  ]) {
    const refused = await api.send('PATCH', `/memberships/${id}`, {
      category: 'Or',
      refund: { ...refund, ...wrong },
    });
    assert.equal(refused.status, 422, JSON.stringify(wrong));
  }
  const saved = await api.done('PATCH', `/memberships/${id}`, { refund });
  assert.partialDeepStrictEqual(saved, { partPaidCents: 6000, category: null });
  await api.done('PATCH', `/memberships/${id}`, saved);
  assert.equal(await received(), 6000n);
  (await team.get(page)).shows('40 € (remboursement)', 'Virement');
});
