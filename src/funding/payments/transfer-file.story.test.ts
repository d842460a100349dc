import assert from 'node:assert/strict';
import { payableLoans } from '../../../test/harness/bank-steps.ts';
import { fictitiousIban } from '../../../test/harness/fictitious-numbers.ts';
import { fileOf, fills } from '../../../test/harness/funding-steps.ts';
import { storedRows } from '../../../test/harness/stored.ts';
import type { Visitor } from '../../../test/harness/visitor.ts';
import { onPeople, type World } from '../../../test/harness/world.ts';
import { readOrders } from '../applications/orders.queries.ts';
import { readAwards } from '../applications/queries.ts';
import { verifyBooks } from '../audit/verification.queries.ts';
import { bankId, type Order } from '../model/order.rules.ts';
import { paymentsPath } from '../model/paths.rules.ts';
import { bankRefusals, paymentWords } from './messages.ts';

async function ordersNow(world: World): Promise<Order[]> {
  return readOrders(world.ctx, await readAwards(world.ctx));
}

async function lastFile(world: World, manager: Visitor, order: number): Promise<string> {
  const fileId = (await ordersNow(world))[order]?.approval?.fileId;
  return (await manager.get(`${paymentsPath}/fichiers/${fileId}`)).body;
}

onPeople('a changed account names its row, and the other orders move to a new file', async (world) => {
  const { manager, send } = await payableLoans(world, [1, 2, 3]);
  const first = (await send()).body;
  const orders = await ordersNow(world);
  const changed = orders.find((one) => fileOf('bank-2').endsWith(one.award.id));
  const sound = orders.filter((one) => one !== changed);
  assert.ok(changed && sound[0] && sound[1]);
  const formerPath = `${paymentsPath}/fichiers/${changed.approval?.fileId}`;
  (await manager.get(`${formerPath}/remplacement`)).shows(bankRefusals.NOTHING_TO_MOVE);
  await fills(await world.enter('mandate/beneficiary-2'), `${fileOf('bank-2')}/compte`, {
    iban: fictitiousIban(7),
  });

  const list = await manager.get(paymentsPath);
  const rows = list
    .rows(paymentWords.payments)
    .filter((row) => row.root.querySelector('a[href*="/fichiers/"]'));
  const own = rows.filter((row) => row.root.querySelector(`a[href="${fileOf('bank-2')}"]`));
  assert.deepEqual([rows.length, own.length], [3, 1]);
  for (const row of rows)
    if (own.includes(row)) row.shows(paymentWords.ownAccountChanged).lacks(paymentWords.replace);
    else row.shows(paymentWords.heldBackBy, changed.award.beneficiary).lacks(paymentWords.ownAccountChanged);

  const form = (await manager.follow(list, paymentWords.replace)).form(paymentWords.replace);
  assert.deepEqual((await manager.send(form)).refusals(bankRefusals), { notSent: 'FILE_MAY_BE_SENT' });
  (await manager.send(form, { notSent: true }))
    .withStatus(200)
    .lacks(paymentWords.heldBackBy, paymentWords.replace);
  await manager.post(form.action, { ...form.fields, notSent: 'yes', once: 'another-key' });
  assert.equal((await storedRows(world, 'funding.payment_file')).length, 2);
  const holds = (file: string): boolean[] => [changed, ...sound].map((one) => file.includes(bankId(one.id)));
  assert.deepEqual(holds(await lastFile(world, manager, orders.indexOf(sound[0]))), [false, true, true]);
  assert.equal((await manager.get(formerPath)).body, first);

  // A cancelled order holds back nobody either, in a file that is already a replacement.
  await fills(manager, `${paymentsPath}/ordres/${sound[0].id}/annulation`, {
    act: 'Erreur',
    notExecuted: 'yes',
  });
  const again = await manager.follow(await manager.get(paymentsPath), paymentWords.replace);
  await manager.send(again.form(paymentWords.replace), { notSent: true });
  assert.deepEqual(holds(await lastFile(world, manager, orders.indexOf(sound[1]))), [false, false, true]);
  assert.equal((await verifyBooks(world.ctx)).intact, true);
});

onPeople('a file of which the bank has paid an order is not replaced', async (world) => {
  const { manager, send } = await payableLoans(world, [1, 2, 3]);
  await send();
  const [paid, voided] = await ordersNow(world);
  await fills(manager, `${paymentsPath}/ordres/${voided?.id}/annulation`, {
    act: 'Erreur',
    notExecuted: 'yes',
  });
  const form = (await manager.follow(await manager.get(paymentsPath), paymentWords.replace)).form(
    paymentWords.replace,
  );
  await fills(manager, `${paymentsPath}/ordres/${paid?.id}/confirmation`, { bankReference: 'V1' });
  (await manager.get(paymentsPath)).shows(paymentWords.stale).lacks(paymentWords.replace);
  assert.equal((await manager.send(form, { notSent: true })).status, 422);
  assert.deepEqual(await storedRows(world, 'funding.resending'), []);
});

onPeople('a new file warns of a double payment once an order of the former one is paid', async (world) => {
  const { manager, send } = await payableLoans(world, [1, 2]);
  await send();
  const changed = (await ordersNow(world)).find((one) => fileOf('bank-2').endsWith(one.award.id));
  await fills(await world.enter('mandate/beneficiary-2'), `${fileOf('bank-2')}/compte`, {
    iban: fictitiousIban(7),
  });
  const page = await manager.follow(await manager.get(paymentsPath), paymentWords.replace);
  (await manager.send(page.form(paymentWords.replace), { notSent: true })).lacks(paymentWords.formerFilePaid);
  const paid = { bankReference: 'V1', toFormer: 'yes' };
  (await fills(manager, `${paymentsPath}/ordres/${changed?.id}/confirmation`, paid)).withStatus(200);
  (await manager.get(paymentsPath)).shows(paymentWords.formerFilePaid);
});
