import assert from 'node:assert/strict';
import { previewWords } from '#kit/imports/messages.ts';
import { saveForm } from '../../../../../test/harness/actor-steps.ts';
import { apiAs, faultyFields } from '../../../../../test/harness/api-client.ts';
import { previewList } from '../../../../../test/harness/community-steps.ts';
import { exported } from '../../../../../test/harness/list-steps.ts';
import { mergeProfiles, separateProfile } from '../../../../../test/harness/merge-steps.ts';
import { waitAMinute } from '../../../../../test/harness/publishing-steps.ts';
import { runTask } from '../../../../../test/harness/scheduler.ts';
import { correctedAfter, deliveredMail } from '../../../../../test/harness/sent-mail.ts';
import { outbox, storedRow, storedRows } from '../../../../../test/harness/stored.ts';
import { rowsOf, save } from '../../../../../test/harness/table-steps.ts';
import { filled } from '../../../../../test/harness/wording.ts';
import { onPeople, type World } from '../../../../../test/harness/world.ts';
import { remarks } from '../import-words.rules.ts';
import { memberRefusals, memberWords } from '../messages.ts';
import { membersPath } from '../rules.ts';
import { paymentRefusals, paymentWords, receiptWords } from './messages.ts';

const refusals = { ...memberRefusals, ...paymentRefusals };
const plain = (text: unknown): string => String(text).replace(/[^\S\n]/g, ' ');

/** A company with a contact, which owes 300 € for 2026. */
async function member(world: World, name = 'Avelune') {
  const [team, api] = [await world.enter('mandate/territory-lead'), await apiAs(world, 'territory-lead')];
  const { id: actorId } = await api.done('POST', '/actors', { name, kind: 'startup' });
  const email = `compta@${name.toLowerCase()}.invalid`;
  await api.done('POST', '/contacts', { actorId, email });
  const terms = { actorId, year: 2026, duesCents: 30_000, notify: false };
  const { id } = await api.done('POST', '/memberships', terms);
  const page = `${membersPath}/${id}`;
  const record = async (link: typeof paymentWords.add | typeof paymentWords.addRefund, answers: object) =>
    team.send((await team.follow(await team.get(page), link)).form(memberWords.save), answers);
  return {
    ...{ team, api, id, page, terms },
    pay: (cents: string, paidOn = '02/11/2026', paymentMethod = '') =>
      record(paymentWords.add, { cents, paidOn, paymentMethod }),
    refund: (answers: object = {}) => record(paymentWords.addRefund, answers),
    issue: async () => team.send((await team.get(page)).form(memberWords.issueReceipt)),
    mailed: async () => {
      waitAMinute(world);
      await runTask(world, 'memberships');
      return (await outbox(world, { to: email })).map(({ body }) => plain(body));
    },
  };
}

async function receiptText(world: World, number: number): Promise<string> {
  return plain((await storedRow(world, 'register.dues_receipt', { number }))['document']);
}

onPeople('a receipt, its mail and the export list each payment', async (world) => {
  const { team, id, pay, mailed } = await member(world);
  await pay('50', '12/12/2025', 'chèque');
  const marking = await team.get(`${membersPath}/selection/paiement?ligne=${id}`);
  await team.send(marking.form(memberWords.markPaid), { paidOn: '04/01/2026', paymentMethod: 'virement' });
  assert.match(
    (await mailed())[0],
    /Cotisation : 300 €.\n- Paiement de 50 € le 12 décembre 2025 \(chèque\)\n- Paiement de 250 € le 4 janvier 2026 \(virement\)\nTotal reçu : 300 €/,
  );
  assert.match(
    await receiptText(world, 1),
    /"12 décembre 2025","Paiement","chèque","","50 €".*"4 janvier 2026","Paiement","virement","","250 €"/,
  );
  assert.partialDeepStrictEqual((await exported(team, await team.get(membersPath), 'csv'))[0], {
    'Moyen de paiement': 'chèque, virement',
    'Détail des paiements': '2025-12-12 | 50.00 | chèque ; 2026-01-04 | 250.00 | virement',
  });
  const file = await (await team.raw(`${membersPath}.csv`)).text();
  (await previewList(team, `${membersPath}/import`, file)).shows(previewWords.nothing);
});

onPeople('an overpayment is shown as such, and its refund has its own day and receipt', async (world) => {
  const { team, page, pay, refund, mailed } = await member(world);
  await pay('350');
  assert.match((await mailed())[0], /Cotisation : 300 €.*Total reçu : 350 €.\nTrop-perçu : 50 €/s);
  assert.match(
    await receiptText(world, 1),
    /d’un montant de 300 €. La somme reçue, 350 €, la dépasse de 50 €/,
  );
  assert.equal(Number((await exported(team, await team.get(membersPath)))[0]['Trop-perçu']), 50);
  assert.deepEqual((await refund({ cents: '351' })).refusals(refusals), { cents: 'REFUND_TOO_LARGE' });
  assert.deepEqual((await refund({ paidOn: '01/11/2026' })).refusals(refusals), {
    paidOn: 'REFUND_TOO_EARLY',
  });

  (await refund({ paidOn: '10/11/2026' }))
    .row(receiptWords.title, filled(receiptWords.number, 1))
    .cell(receiptWords.state)
    .is(receiptWords.outdated);
  assert.match(
    (await mailed())[1],
    /Remboursement de 50 € le 10 novembre 2026\nTotal reçu : 300 €.*annule le reçu n° 1/s,
  );
  assert.match(
    await receiptText(world, 2),
    /"350 €".*"10 novembre 2026","Remboursement".*50 €.*remplace le reçu n° 1/,
  );
  const { id } = await storedRow(world, 'register.dues_payment', { cents: 35_000 });
  const removal = await team.send((await team.get(`${page}/paiements/${id}`)).form(paymentWords.remove));
  removal.shows(memberRefusals.REFUND_TOO_LARGE);
  assert.equal(JSON.parse((await team.get('/journal/verification?format=json')).body).intact, true);
});

onPeople('deleting the last payment cancels its receipt, unless it is undone at once', async (world) => {
  const { team, page, pay, mailed } = await member(world);
  await pay('300');
  await mailed();
  const { id } = await storedRow(world, 'register.dues_payment');
  const remove = async () => {
    const asked = await team.get(`${page}/paiements/${id}`);
    asked.shows('Paiement de 300 € le 2 novembre 2026', filled(receiptWords.wouldEnd, 1));
    return team.send(asked.form(paymentWords.remove));
  };
  (await team.send((await remove()).form(memberWords.undo))).link(memberWords.receipt);
  assert.equal((await mailed()).length, 1);
  await remove();
  assert.match((await mailed())[1], /avis d’annulation est joint. Il annule le reçu n° 1/);
  assert.match(await receiptText(world, 2), /n’atteste aucun paiement.*Le reçu n° 1 est annulé/);
  (await team.get(page)).shows(filled(receiptWords.replaced, 2));
  assert.match((await team.raw(`${page}/recu?numero=1`)).headers.get('content-disposition') ?? '', /annule/);
});

onPeople(
  'a day in the future, an absurd day and an absurd amount are refused on every path',
  async (world) => {
    const { team, api, id, page, pay } = await member(world);
    for (const [cents, day, expected] of [
      ['300', '02/01/2027', { paidOn: 'DAY_TO_COME' }],
      ['300', '01/01/1900', { paidOn: 'DAY_TOO_OLD' }],
      ['9 999 999 999 999', '', { cents: 'AMOUNT_ABSURD' }],
    ] as const)
      assert.deepEqual((await pay(cents, day)).refusals(refusals), expected);
    const future = { paid: true, paidOn: '2099-01-01' };
    for (const [change, field] of [
      [future, 'paidOn'],
      [{ duesCents: 10 ** 12 }, 'duesCents'],
      [{ duesCents: null, partPaidCents: 10 ** 12 }, 'partPaidCents'],
    ] as const)
      assert.deepEqual(faultyFields(await api.send('PATCH', `/memberships/${id}`, change)), [field]);
    for (const [path, button, answers] of [
      [page, memberWords.save, future],
      [`${membersPath}/selection/paiement?ligne=${id}`, memberWords.markPaid, { paidOn: future.paidOn }],
      [
        '/territoire/acteurs/selection/adhesion?selection=tout',
        memberWords.save,
        { action: 'markPaid', paidOn: future.paidOn },
      ],
    ] as const)
      assert.deepEqual((await team.send((await team.get(path)).form(button), answers)).refusals(refusals), {
        paidOn: 'DAY_TO_COME',
      });
    const file = `Organisation;Cotisation;Date du paiement\nAvelune;300;25/12/2026\nBrisanto;300;25/01/1999\nCormélis;9000000;25/01/2026\n${'Dunavel;1;25/01/2026\n'.repeat(401)}`;
    (await previewList(team, `${membersPath}/import`, file, { 'year-of-dates': 'chosen' })).shows(
      memberRefusals.DAY_TO_COME,
      memberRefusals.DAY_TOO_OLD,
      memberRefusals.AMOUNT_ABSURD,
      remarks.tooManyRows(400),
      previewWords.nothing,
    );
    const renewal = { year: '2027', dues: '99 000 000' };
    (await saveForm(team, '/territoire/acteurs/selection/adhesion?selection=tout', renewal)).shows(
      memberRefusals.AMOUNT_ABSURD,
    );
    await save(team, [(await rowsOf(team))[0], { dues_2026: '99000000' }]);
    await storedRow(world, 'register.membership', { dues_cents: 30_000 });

    const asked = await pay('3000');
    assert.deepEqual(asked.refusals(refusals), { cents: 'AMOUNT_UNUSUAL' });
    assert.deepEqual(await storedRows(world, 'register.dues_payment'), []);
    await team.send(asked.form(memberWords.save), { isConfirmed: true });
    await storedRow(world, 'register.dues_payment', { cents: 300_000 });
  },
);

onPeople('after a separation, each company gets a receipt that cancels the shared one', async (world) => {
  const both = [await member(world), await member(world, 'Brisanto')];
  for (const [at, one] of both.entries()) {
    await one.pay(String(100 + at));
    await one.issue();
  }
  await mergeProfiles(both[0].team, ['avelune', 'brisanto'], 'Avelune');
  await both[1].issue();
  await separateProfile(both[0].team, 'brisanto');
  for (const [at, { team, page, issue }] of both.entries()) {
    assert.equal((await team.raw(`${page}/recu`)).status, 404);
    (await issue()).link(memberWords.receipt);
    assert.match(await receiptText(world, 4 + at), new RegExp(`a versé 10${at} €.*remplace le reçu n° 3`));
  }
});

onPeople('deleting a membership names its payment and receipt, which the next one cancels', async (world) => {
  const { team, api, id, terms, pay, issue } = await member(world);
  await pay('300');
  await issue();
  const named = ['Paiement de 300 € le 2 novembre 2026', filled(receiptWords.wouldEnd, 1)];
  (await team.get('/territoire/acteurs/selection/adhesion?selection=tout')).shows(...named);
  const confirmation = await team.get(`${membersPath}/selection/suppression?ligne=${id}`);
  confirmation.shows(...named);
  await team.send(confirmation.form(memberWords.delete));
  const again = await api.done('POST', '/memberships', { ...terms, paid: true });
  const issued = await team.send(
    (await team.get(`${membersPath}/${again.id}`)).form(memberWords.issueReceipt),
  );
  issued.shows(filled(receiptWords.replaced, 2));
  assert.match(await receiptText(world, 2), /remplace le reçu n° 1/);
});

onPeople('a member is told when a payment is taken back, or the membership deleted', async (world) => {
  const { team, api, id, pay, mailed } = await member(world);
  await pay('300');
  await mailed();
  await deliveredMail(world);
  await api.done('PATCH', `/memberships/${id}`, { paid: false });
  assert.match((await mailed())[1], /Il annule le reçu n° 1/);
  const remove = async () => {
    await team.send(
      (await team.get(`${membersPath}/selection/suppression?ligne=${id}`)).form(memberWords.delete),
    );
    await mailed();
    await mailed();
  };
  assert.deepEqual(await correctedAfter(world, remove), ['compta@avelune.invalid']);
});
