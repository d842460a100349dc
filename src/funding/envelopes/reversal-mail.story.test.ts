import assert from 'node:assert/strict';
import { present } from '#kit/base/result.ts';
import { payableLoans, press } from '../../../test/harness/bank-steps.ts';
import { anotherFile, fills } from '../../../test/harness/funding-steps.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { correctionsAfter, deliveredMail } from '../../../test/harness/sent-mail.ts';
import { onPeople, type World } from '../../../test/harness/world.ts';
import { stepWords } from '../applications/messages.ts';
import { releaseWords } from '../awards/overview.messages.ts';
import { tabPath } from '../awards/tabs.component.tsx';
import { mailSubjects } from '../core/mail.messages.ts';
import { approvalFields, played, rehearseCalls, Stage } from '../example/example.ts';
import type { EntryKind } from '../model/entry.rules.ts';
import { applicationPath, entryPath } from '../model/paths.rules.ts';
import { approveOrder } from '../payments/orders.actions.ts';

const plain = (text: string): string => text.replace(/\s/g, ' ');

/** Reverses the award's last entry of this kind that stands. */
async function reverse(world: World, file: string, kind: EntryKind): Promise<void> {
  const { entries } = await new Stage(world.ctx).application(file.split('/').at(-1) ?? '');
  const entry = entries.findLast((one) => one.kind === kind && !one.reverses && !one.reversedBy);
  const path = `${entryPath(present(entry, kind).id)}/contrepassation`;
  assert.equal((await fills(await world.enter('mandate/operator'), path, { act: 'Erreur 7' })).status, 200);
}

async function correctionOf(world: World, file: string, kind: EntryKind): Promise<string> {
  const mails = await correctionsAfter(world, () => reverse(world, file, kind));
  assert.equal(mails.length, 1, kind);
  return plain(mails[0]?.text ?? '');
}

onPeople('a reversed payment or repayment is retracted once, and only if its mail left', async (world) => {
  const { award, manager, send } = await payableLoans(world, [1]);
  const file = applicationPath(award.id);
  const pay = () => press(manager, 'Confirmer le paiement', { Référence: 'V-1' });
  await send();
  (await manager.get(file)).shows(releaseWords.sent).lacks(releaseWords.prepared);
  (await (await world.enter('mandate/beneficiary-1')).get(file)).shows(releaseWords.sent);
  await deliveredMail(world);
  await pay();
  await reverse(world, file, 'payment');
  assert.deepEqual(await deliveredMail(world), []);

  await pay();
  assert.match(await correctionOf(world, file, 'payment'), /Paiement effectué.*9 000,50 €.*annulé.*Erreur 7/);
  await pay();
  await reverse(world, file, 'payment');
  assert.deepEqual(await deliveredMail(world), []);

  await pay();
  await fills(manager, `${file}/retour`, { kind: 'repayment', amount: '1000', act: 'A', bankReference: 'R' });
  assert.match(await correctionOf(world, file, 'repayment'), /remboursement de 1 000 €.*annulé/);
});

onPeople('a payment whose mail does not name it is retracted to the beneficiary’s team', async (world) => {
  const { award, manager, send } = await payableLoans(world, [1]);
  await send();
  await press(manager, 'Confirmer le paiement', { Référence: 'V-1' });
  await deliveredMail(world);
  await sqlOn(world, `update people.outbox_message set about = '[]'`);
  await reverse(world, applicationPath(award.id), 'payment');
  const mails = await deliveredMail(world);
  assert.equal(mails.length, 1);
  assert.match(plain(mails[0].text), /9 000,50 €.*annulé.*Erreur 7/);
});

onPeople('an award and its reduction are corrected for each entry that is reversed', async (world) => {
  await rehearseCalls(new Stage(world.ctx));
  const file = await anotherFile(world, { until: 'proposed', tranches: [6000, 5000], days: -10 });
  const manager = await world.enter('mandate/fund-manager');
  await fills(manager, `${file}/refus`, { act: 'Décision 1', reasons: 'Non.' });
  await deliveredMail(world);
  world.at('2026-11-23T15:00:00Z');
  await fills(manager, `${file}/retrait-refus`, { reasons: 'Erreur' });
  world.at('2026-11-23T15:01:00Z');
  await fills(manager, `${file}/refus`, { act: 'Décision 2', reasons: 'Non.' });
  world.at('2026-11-23T15:02:00Z');
  await fills(manager, `${file}/retrait-refus`, { reasons: 'Erreur' });
  const sent = await deliveredMail(world);
  assert.deepEqual(
    sent.map((one) => one.subject.startsWith(mailSubjects.refusalWithdrawn.fr)),
    [true, true],
  );

  await fills(manager, `${file}/attribution`, { act: 'Décision 3', reasons: 'Oui.' });
  await fills(manager, `${file}/degagement`, { tranche: 'all', act: 'Décision 4' });
  assert.match(await correctionOf(world, file, 'decommitment'), /5 000 €.*de nouveau attribué/);
  assert.match(await correctionOf(world, file, 'decommitment'), /6 000 €.*de nouveau attribué/);
  assert.match(await correctionOf(world, file, 'commitment'), /attribution de 5 000 € est annulée/);
});

onPeople('an instalment that is approved in part shows that part, and the rest', async (world) => {
  const stage = new Stage(world.ctx);
  await rehearseCalls(stage);
  const file = await anotherFile(world, {
    until: 'paid',
    papers: true,
    tranches: [10_000.11, 20_000.22],
    days: -40,
    says: { track: '1', asked: '30000.33', cost: '90000' },
  });
  const id = file.split('/').at(-1) ?? '';
  const manager = await world.enter('mandate/fund-manager');
  const holder = await world.enter('mandate/beneficiary-1');
  await fills(holder, `${file}/rapport`, { kind: 'tranche', said: 'Fait.', spent: '90 000' }, 'factures.pdf');
  const review = (await manager.get(`${file}/examen`)).form(stepWords.conclude);
  await manager.send(review, { outcome: 'accepted', reasons: 'Une facture manque.', amount: '11 000,16' });
  const timeline = async (): Promise<string> => plain((await holder.get(file)).text);
  const schedule = async (): Promise<string> =>
    plain((await holder.get(tabPath(await stage.application(id), 'comptes'))).text);
  assert.match(await timeline(), /À payer : 11 000,16 € ?Reste à justifier : 9 000,06 €/);
  assert.match(await timeline(), /Le financeur doit verser 11 000,16 € au bénéficiaire/);
  assert.match(
    await timeline(),
    /9 000,06 € ?Remettez un rapport.*Motifs du gestionnaire ?Une facture manque/,
  );
  (await world.visitor().get(file)).lacks('Une facture manque');
  assert.match(await schedule(), /À payer : 11 000,16 € ?Reste à justifier : 9 000,06 €/);
  const accepted = (await deliveredMail(world)).find((one) => one.subject.startsWith('Rapport accepté'));
  assert.match(plain(accepted?.text ?? ''), /Tranche 2 [^:]*: 11 000,16 €/);

  await press(manager, 'Préparer l’ordre');
  (await holder.get(file)).shows(releaseWords.prepared);
  const operator = await world.enter('mandate/operator');
  const award = await stage.application(id);
  const order = { id: present(award.entries.at(-1), 'it is ordered').id, award };
  const approval = stage.sent(await approvalFields(world.ctx, award));
  played(await approveOrder(await stage.hand('operator'), order, approval));
  (await holder.get(file)).shows(releaseWords.approved);
  await press(operator, 'Confirmer le paiement', { Référence: 'V-2' });
  assert.match(await schedule(), /Payée en partie.*11 000,16 €.*Reste à justifier : 9 000,06 €/);
  await reverse(world, file, 'payment');
  await press(operator, 'Annuler l’ordre', { Motif: 'Erreur' });
  assert.match(await correctionOf(world, file, 'validation'), /accord pour verser 11 000,16 € est retiré/);
});
