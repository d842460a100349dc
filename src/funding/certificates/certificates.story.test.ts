import assert from 'node:assert/strict';
import { unzipSync } from 'fflate';
import { smallPdf } from '../../../test/browser/walk.ts';
import { linkTo, payableLoans, press } from '../../../test/harness/bank-steps.ts';
import { amends } from '../../../test/harness/follow-up-steps.ts';
import { abroad, acceptsCopy, anotherFile, fills, says } from '../../../test/harness/funding-steps.ts';
import { canReadPdf, pdfText } from '../../../test/harness/pdf-text.ts';
import { correctionsAfter } from '../../../test/harness/sent-mail.ts';
import { openTasks } from '../../../test/harness/task-pages.ts';
import { onPeople } from '../../../test/harness/world.ts';
import { documentNames } from '../agreements/documents.messages.ts';
import { agreementWords } from '../agreements/messages.ts';
import { verifyBooks } from '../audit/verification.queries.ts';
import { changeAccount } from '../awards/award.actions.ts';
import { rehearsalIbans } from '../example/example.ts';
import { envelopePath, paymentsPath } from '../model/paths.rules.ts';
import { bankRefusals, doneWords, paymentWords as w } from '../payments/messages.ts';
import { certificateRefusals } from './messages.ts';

onPeople(
  'orders are paid by certificate, never by file, and a mandate is corrected or rejected',
  async (world) => {
    const { stage, award, manager, operator, paid } = await payableLoans(world, [1, 2]);
    const { envelope } = award.call;
    const method = (method: string) => fills(operator, `${envelopePath(envelope)}/paiement`, { method });
    const follow = async (label: string) => linkTo(await operator.get(paymentsPath), label);
    const all = (noun: string) => `${paymentsPath}/selection/${noun}?selection=tout`;
    const [day, signer] = [stage.day(0), { signatory: 'Signataire (fictif)', capacity: 'Direction' }];
    says(await method('certificate'), 200);
    for (const _ of [1, 2]) await press(manager, w.prepare.fr);
    assert.equal((await manager.get(all('certificat'))).root.querySelector('main form'), null);
    for (const _ of [1, 2]) await press(operator, w.approve.fr);
    says(
      await manager.post(`${paymentsPath}/envois/${envelope.id}`, {}),
      422,
      bankRefusals.NOTHING_TO_SEND.fr,
    );
    says(await fills(manager, all('certificat'), signer), 200, doneWords.certificat.fr);
    await method('transfer');
    says(
      await manager.post(`${paymentsPath}/envois/${envelope.id}`, {}),
      422,
      bankRefusals.NOTHING_TO_SEND.fr,
    );

    const zipPath = await follow(w.certificateZip.fr);
    const files = unzipSync(new Uint8Array(await (await manager.raw(zipPath)).arrayBuffer()));
    assert.match(
      Object.keys(files).join(),
      /^CP-\d+\.pdf,Lettre d’attribution\.pdf,1 - .*\.pdf,2 - .*\.txt$/,
    );
    if (canReadPdf())
      assert.match(
        pdfText(Object.values(files)[0] ?? new Uint8Array()),
        /Premier paiement.*15 ?000,50.*9 ?000,50.*6 ?000 €.*Signataire/,
      );
    assert.equal((await (await world.enter('mandate/beneficiary-1')).raw(zipPath)).status, 403);

    says(await fills(manager, all('mandat'), { number: 'N° 41', day }), 200, 'Mandat n° 41');
    assert.notEqual((await openTasks(manager, await manager.get('/mon-espace'))).length, 0);
    const payment = await manager.get(await follow(w.recordPayment.fr));
    assert.equal(payment.root.querySelector('h1')?.text, w.recordPayment.fr);
    says(await press(manager, w.void.fr, { Motif: 'Erreur' }), 422, bankRefusals.MAY_BE_PAID.fr);
    says(await fills(manager, await follow(w.reject.fr), { reason: 'Pièce absente' }), 200, 'Pièce absente');
    assert.deepEqual(await paid(), [0n, 0n]);
    says(await fills(manager, all('mandat'), { number: '42', day }), 200, 'n° 41', 'n° 42');
    assert.ok((await manager.get(paymentsPath)).root.querySelector('button[name=act][value=paiement]'));
    const paying = `${all('mandat')}&act=paiement`;
    says(await fills(manager, paying, {}), 422);
    says(await fills(manager, paying, { paidOn: day }), 200, doneWords.paiement.fr);
    says(await fills(manager, await follow(w.editMandate.fr), { number: '43' }), 200, 'n° 43');
    assert.deepEqual(await paid(), [900_050n, 900_050n]);
    const rejection = await follow(w.reject.fr);
    says(
      await fills(manager, rejection, { reason: 'Retour' }),
      422,
      certificateRefusals.OPERATOR_REVERSES.fr,
    );
    const rejected = await correctionsAfter(world, () => fills(operator, rejection, { reason: 'Retour' }));
    assert.match(rejected.map((one) => one.text).join(), /est annulé.*Rejet du mandat/);
    assert.deepEqual((await paid()).sort(), [0n, 900_050n]);

    world.at('2026-11-24T09:00:00Z');
    const later = await world.enter('mandate/operator');
    const edit = linkTo(await later.get(paymentsPath), w.editMandate.fr);
    const redated = await correctionsAfter(world, async () =>
      says(await fills(later, edit, { paidOn: '2026-11-24' }), 200, 'Payé le 24'),
    );
    assert.match(
      redated.map((one) => one.text).join(),
      /23\snovembre 2026 est annulé.*Correction de la date/,
    );
    assert.deepEqual((await paid()).sort(), [0n, 900_050n]);
    assert.equal((await verifyBooks(world.ctx)).intact, true);
  },
);

onPeople('a certificate’s zip holds the amendments, the signed copies and the receipts', async (world) => {
  const { stage, manager, operator } = await payableLoans(world, [1]);
  const file = await anotherFile(world, { until: 'awarded', by: 2, title: 'Salon' });
  const holder = await world.enter('mandate/beneficiary-2');
  const { call } = await stage.application(file.split('/').at(-1) ?? '');
  await fills(operator, `${envelopePath(call.envelope)}/paiement`, { method: 'certificate' });
  await fills(holder, `${file}/convention`, { iban: rehearsalIbans[2], attests: 'yes' }, 'convention.pdf');
  assert.ok(!(await manager.get(`${file}/controle`)).text.includes(agreementWords.fewerFiles.fr));
  await acceptsCopy(manager, file);
  says(await amends(manager, file, { 'tranche-1-amount': '5 000' }, 'avenant.pdf'), 200);
  await fills(holder, `${file}/rapport`, { said: 'Fait.', spent: '20 000' }, 'factures.pdf');
  await fills(manager, `${file}/examen`, { outcome: 'accepted', reasons: 'Vu.' });
  const own = async (who: typeof manager, label: string) =>
    linkTo(await who.get(`${paymentsPath}?q=salon`), label);
  await fills(manager, await own(manager, w.prepare.fr), {});
  await fills(operator, await own(operator, w.approve.fr), {});
  await fills(manager, await own(manager, w.certify.fr), {
    signatory: 'Signataire (fictif)',
    capacity: 'Direction',
  });
  const zip = await manager.raw(await own(manager, w.certificateZip.fr));
  const files = Object.entries(unzipSync(new Uint8Array(await zip.arrayBuffer())));
  assert.deepEqual(
    files.slice(1).map(([name]) => name),
    [
      'Lettre d’attribution.pdf',
      'Avenant 1.pdf',
      `${documentNames.cost_statement.fr}.pdf`,
      '1 - Convention signée - convention.pdf',
      '2 - Avenant signé - avenant.pdf',
      '3 - Justificatif - factures.pdf',
    ],
  );
  for (const [, bytes] of files.slice(4)) assert.deepEqual(bytes, new Uint8Array(smallPdf()));
});

onPeople('a transfer carries the account holder’s name, transliterated', async (world) => {
  const { stage, award, manager, operator } = await payableLoans(world, [1]);
  const [hand, iban] = [await stage.hand('beneficiary-1'), rehearsalIbans[1]];
  assert.deepEqual(await changeAccount(hand, award, stage.sent({ iban, holder: '***' })), {
    ok: false,
    refusals: [{ field: 'holder', code: 'NAME_NOT_WRITABLE' }],
  });
  await stage.step(changeAccount, hand, award.id, { iban, holder: 'Ørsted Łódź' });
  await press(manager, w.prepare.fr);
  await press(operator, w.approve.fr);
  const file = await manager.get(linkTo(await press(manager, w.send.fr), w.download.fr));
  assert.match(file.body, /<Nm>Orsted Lodz</);
});

onPeople('a beneficiary abroad is paid outside SEPA, on receipts in another currency', async (world) => {
  const { stage, manager, operator } = await payableLoans(world, [1]);
  const file = await anotherFile(world, { until: 'payable', by: 2, says: abroad(stage.day(-30)) });
  says(await manager.get(file), 200, 'Japon, 0104-01', '1234567, Banque', '162,5 JPY', '923,08');
  assert.doesNotMatch((await world.visitor().get(file)).text, /1234567|JPY/);
  const own = async (label: string) =>
    linkTo(await (label === w.approve.fr ? operator : manager).get(`${paymentsPath}?q=salon`), label);
  await fills(manager, await own(w.prepare.fr), {});
  says(await fills(operator, await own(w.approve.fr), {}), 200, w.byHand.fr);
  says(await fills(manager, await own(w.confirm.fr), { bankReference: 'SWIFT-1' }), 200, 'SWIFT-1');
  assert.equal((await verifyBooks(world.ctx)).intact, true);
});
