import assert from 'node:assert/strict';
import { exampleId } from '#kit/base/ids.ts';
import { present } from '#kit/base/result.ts';
import { camt053, executed } from '../../../test/harness/bank-statement.ts';
import { linkTo, payableLoans, press, upload } from '../../../test/harness/bank-steps.ts';
import { onPeople } from '../../../test/harness/world.ts';
import { runSql } from '../../../test/ledger/some-books.ts';
import { changeAccount } from '../awards/award.actions.ts';
import { recordReturn } from '../awards/investment.actions.ts';
import { reverseEntry } from '../envelopes/entries.actions.ts';
import { closePeriod, entrustEnvelope } from '../envelopes/envelope.actions.ts';
import { played, rehearsalIbans } from '../example/example.ts';
import { paymentsPath, statementsPath } from '../model/paths.rules.ts';
import { statementWords } from './messages.ts';
import { approveOrder } from './orders.actions.ts';

const [prepare, approve, cancel] = ['Préparer l’ordre', 'Approuver l’ordre', 'Annuler l’ordre'];
const [sendFile, confirm] = ['Créer le fichier de virements', 'Confirmer le paiement'];

onPeople('orders leave in one file, and the bank’s statement pays each of them once', async (world) => {
  const { stage, award, manager, operator, paid, send } = await payableLoans(world, [1, 2]);
  const file = await send();
  assert.match(file.body, /<CtrlSum>18001\.00<.*<Ustrd>Tranche 1 - Coeur d'ete \+ R D DongJing</s);
  assert.match(
    (await manager.post(`${paymentsPath}/envois/${award.call.envelope.id}`, {})).text,
    /Aucun ordre/,
  );
  await press(manager, confirm, { Référence: 'A-LA-MAIN' });
  assert.deepEqual(await paid(), [900_050n, 0n]);

  const bank = executed(file.body);
  const statement = {
    ...bank,
    lines: [bank.lines, { cents: 110_000n, reference: 'RETOUR-1' }, { cents: -350n }],
  };
  assert.match((await upload(operator, camt053(statement))).text, /Aucun encaissement.*Aucun ordre.*2 \/ 4/);
  for (const [change, says] of [
    [{}, /déjà enregistré/],
    [{ version: '02', id: 'COPIE' }, /déjà enregistré/],
    [{ opening: 1n }, /autre contenu/],
    [{ iban: rehearsalIbans[3], day: stage.day(1) }, /aucun fonds.*à partir de cette date/],
  ] as const)
    assert.match((await upload(operator, camt053({ ...statement, ...change }))).text, says);
  assert.deepEqual(await paid(), [900_050n, 900_050n]);

  const back = { day: bank.day, act: 'Échéance', bankReference: 'retour-1' };
  for (const [kind, amount] of Object.entries({ repayment: '1000', interest: '100' }))
    await stage.step(recordReturn, await stage.hand('fund-manager'), award.id, { ...back, kind, amount });
  const auditor = await world.enter('mandate/auditor');
  (await auditor.get(statementsPath)).shows(statementWords.awaitsExplanation);
  const line = linkTo(await operator.get(statementsPath), 'Expliquer');
  const list = await operator.post(line, { said: 'Frais' });
  assert.match(list.text, /Aucune ligne à expliquer.*3 \/ 4/);
  assert.match((await operator.post(line, { said: 'Autre' })).text, /déjà rapprochée ou expliquée/);

  const page = linkTo(list, bank.id);
  assert.match((await auditor.get(page)).text, /Expliquée : Frais/);
  assert.equal((await auditor.get(`${page}/original`)).body, camt053(statement));
  assert.equal((await upload(auditor, camt053(statement))).status, 403);
  for (const path of [statementsPath, page, `${page}/original`])
    assert.equal((await manager.get(path)).status, 403);
  world.at('2026-11-23T09:05:00Z');
  assert.equal((await manager.get(file.path)).body, file.body);

  const other = {
    manager: exampleId('organisation/bpifrance-investissement'),
    day: bank.day,
    act: 'Avenant',
  };
  played(await entrustEnvelope(await stage.hand('operator'), award.call.envelope, stage.sent(other)));
  assert.equal((await manager.get(file.path)).status, 404);
  assert.doesNotMatch((await manager.get(paymentsPath)).text, /A-LA-MAIN/);
});

onPeople('an order needs its condition, a second person, and the account that they saw', async (world) => {
  const { stage, award, manager, operator } = await payableLoans(world, [1]);
  const [first = '', second = ''] =
    award.proposal?.tranches.map(({ id }) => `${paymentsPath}/tranches/${id}`) ?? [];
  const moveTo = async (iban: string) =>
    stage.step(changeAccount, await stage.hand('beneficiary-1'), award.id, { iban });
  assert.match((await manager.post(second, {})).text, /condition de cette tranche n’est pas remplie/);
  await press(manager, prepare);
  assert.match((await manager.post(first, { seen: '900050' })).text, /ordre de paiement existe déjà/);

  const seen = await operator.get(linkTo(await operator.get(paymentsPath), approve));
  const confirmation = seen.path.replace('approbation', 'confirmation');
  assert.match((await manager.submit(seen, approve)).text, /une autre personne que celle/);
  assert.match((await manager.post(confirmation, {})).text, /doit d’abord approuver/);
  const hand = await stage.hand('operator');
  const viewer = { ...hand.viewer, mandates: (await stage.hand('beneficiary-1')).viewer.mandates };
  await assert.rejects(approveOrder({ ...hand, viewer }, { id: '', award }, stage.sent({})), /FORBIDDEN/);

  await moveTo(rehearsalIbans[2]);
  const again = await operator.submit(seen, approve);
  assert.match(again.text, /Le dossier a changé.*Cochez.*1 261.*Le précédent était.*1 164/);
  const checked = { 'J’ai vérifié': 'yes', 'Motif de la confirmation': 'Confirmé par la gérante.' };
  const ready = await operator.get(linkTo(await operator.submit(again, approve, checked), sendFile));
  await moveTo('CH9300762011623852957');
  assert.match((await operator.submit(ready, sendFile)).text, /Aucun ordre n’est prêt/);
  assert.match((await operator.get(paymentsPath)).text, /Bloqué/);
  await press(manager, cancel, { Motif: 'Nouveau compte' });
  assert.match((await manager.post(confirmation, {})).text, /déjà payé ou annulé/);

  await press(manager, prepare);
  assert.match((await press(operator, approve, checked)).text, /ne peut pas figurer dans un fichier/);
  assert.match(
    (await press(manager, confirm, { Date: stage.day(-1) })).text,
    /Recopiez la référence.*ou une date ultérieure/,
  );
  await press(manager, confirm, { Référence: 'VIR 7' });
  const lines = [{ cents: -900_050n, reference: 'VIR7' }];
  assert.match(
    (await upload(operator, camt053({ iban: rehearsalIbans[0], day: hand.today, lines }))).text,
    /1 \/ 1/,
  );
});

onPeople('a debit that cannot be posted stays in sight and pays nothing', async (world) => {
  const { stage, award, manager, paid, send } = await payableLoans(world, [1, 2]);
  const bank = executed((await send()).body);
  const sworn = { Motif: 'Rejet', 'J’atteste': 'yes' };
  assert.match((await press(manager, cancel, { Motif: 'Rejet' })).text, /payée deux fois/);
  assert.match((await press(manager, cancel, sworn)).text, /Ne remettez pas ce fichier/);

  world.at('2026-11-24T09:00:00Z');
  const [operator, hand] = [await world.enter('mandate/operator'), await stage.hand('operator')];
  played(await closePeriod(hand, award.call.envelope, stage.sent({ day: bank.day, act: 'Clôture' })));
  const debit = present(bank.lines[1], 'two orders left');
  const lines = [...bank.lines, debit, { ...debit, cents: -900_049n }];
  const preparer = await world.enter('mandate/fund-manager');
  const before = await preparer.get(paymentsPath);
  assert.match(
    (await upload(operator, camt053({ ...bank, lines }))).text,
    /ordre annulé.*période close.*déjà été débité.*montant diffère/,
  );
  assert.deepEqual(await paid(), [0n, 0n]);
  assert.doesNotMatch((await preparer.get(paymentsPath)).text, /Annuler l’ordre|Préparer l’ordre/);
  for (const [who, label, fields] of [
    [operator, cancel, sworn],
    [preparer, prepare, {}],
  ] as const)
    assert.match(
      (await who.submit(await who.get(linkTo(before, label)), label, fields)).text,
      /ce paiement a été débité/,
    );
  await press(operator, confirm, { Référence: 'TARD' });
  assert.doesNotMatch((await operator.get(statementsPath)).text, /période close/);

  const { entries } = await stage.application(exampleId('application/bank-2'));
  played(
    await reverseEntry(
      hand,
      present(entries.at(-1), 'it is paid'),
      stage.sent({ day: hand.today, act: 'Rejet' }),
    ),
  );
  const returned = camt053({ ...bank, day: hand.today, lines: [{ ...debit, cents: 900_050n }] });
  assert.match((await upload(operator, returned)).text, /a été retourné.*un relevé manque/);
  assert.deepEqual(await paid(), [0n, 0n]);
});

onPeople('a stored IBAN that the form would refuse is still shown and paid', async (world) => {
  const { stage, award, operator, send, paid } = await payableLoans(world, [1]);
  // Correct check digits, but one character too long for Germany.
  const iban = 'DE543704004405320130001';
  const typed = await changeAccount(await stage.hand('beneficiary-1'), award, stage.sent({ iban }));
  assert.deepEqual(typed, { ok: false, refusals: [{ field: 'iban', code: 'IBAN_INVALID' }] });
  await runSql(world.ctx, 'set local session_replication_role = replica');
  await runSql(world.ctx, `update funding.bank_account set iban = '${iban}'`);
  await runSql(world.ctx, 'set local session_replication_role = origin');
  assert.match((await operator.get(`/financements/dossiers/${award.id}`)).text, /DE54 3704/);
  const { body } = await send();
  assert.ok(body.includes(`<IBAN>${iban}</IBAN>`));
  await upload(operator, camt053(executed(body)));
  assert.deepEqual(await paid(), [900_050n]);
});
