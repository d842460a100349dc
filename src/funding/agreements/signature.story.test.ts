import assert from 'node:assert/strict';
import { ok } from '#kit/base/result.ts';
import { press } from '../../../test/harness/bank-steps.ts';
import { fictitiousIban } from '../../../test/harness/fictitious-numbers.ts';
import { amends } from '../../../test/harness/follow-up-steps.ts';
import { acceptsCopy, anotherFile, fills } from '../../../test/harness/funding-steps.ts';
import { outbox, storedRows } from '../../../test/harness/stored.ts';
import { onPeople, type World } from '../../../test/harness/world.ts';
import { stepTitles } from '../applications/messages.ts';
import { planTerms, proposeTerms } from '../applications/request.actions.ts';
import { stepAction } from '../applications/step.actions.ts';
import { mailFact } from '../core/mail-facts.messages.ts';
import { fundingRefusals } from '../core/refusals.messages.ts';
import { repaymentWords } from '../core/repayment.messages.ts';
import { signatureNames, signatureWords } from '../core/signature.messages.ts';
import { bulkWords } from '../decisions/messages.ts';
import { type Project, played, rehearseCalls, rehearseOrder, Stage } from '../example/example.ts';
import { accountInForce } from '../model/order.rules.ts';
import { applicationsPath, awardsPath, bulkPaths, paymentsPath } from '../model/paths.rules.ts';
import { selectionPath } from '../model/selection.rules.ts';
import { signatureOf } from '../model/signature.rules.ts';
import { bankRefusals, paymentWords } from '../payments/messages.ts';
import { clauses } from './documents.messages.ts';

import { partyWords } from './parties.messages.ts';

const idOf = (file: string): string => file.split('/').at(-1) ?? '';

async function stageOf(world: World): Promise<Stage> {
  const stage = new Stage(world.ctx);
  await rehearseCalls(stage);
  return stage;
}

function loan(
  world: World,
  by: Project['by'],
  until: Project['until'],
  more: Partial<Project> = {},
): Promise<string> {
  const call = 'premiers-tickets-repetition';
  return anotherFile(world, { key: `loan-${by}`, by, call, instrument: 'loan', until, ...more });
}

async function lastText(world: World, kind: string): Promise<string> {
  const documents = await storedRows(world, 'funding.document', { kind });
  return JSON.stringify(
    documents.toSorted((a, b) => Number(a['seq']) - Number(b['seq'])).at(-1)?.['content'],
  );
}

onPeople('a loan without a signed copy is paid only by an approver who is told, and named', async (world) => {
  const stage = await stageOf(world);
  const files = [
    await loan(world, 1, 'payable'),
    await loan(world, 2, 'payable'),
    await loan(world, 3, 'payable'),
  ];
  const orders = [];
  for (const file of files) orders.push(await rehearseOrder(stage, idOf(file), 0));
  const [single, selected, posted] = orders;
  assert.ok(single && selected && posted && files[0]);
  const [manager, operator] = [
    await world.enter('mandate/fund-manager'),
    await world.enter('mandate/operator'),
  ];
  const holder = await world.enter('mandate/beneficiary-1');
  (await manager.get('/mon-espace')).shows(signatureWords.obtain);
  (await holder.get('/mon-espace')).shows(signatureWords.sendFirst);
  assert.equal((await holder.get(files[0])).link(partyWords.complete), `${files[0]}/parties`);

  const page = await operator.get(`${paymentsPath}/ordres/${single.id}/approbation`);
  const form = page.shows(signatureNames.missing, signatureWords.warning).form(paymentWords.approve);
  assert.deepEqual((await operator.send(form)).refusals(bankRefusals), { unsigned: 'AGREEMENT_UNSIGNED' });
  await operator.send(form, { unsigned: true });

  const selection = await operator.get(`${selectionPath}?act=approbation&ligne=${selected.id}`);
  const box = selection.shows(signatureWords.confirms).root.querySelector('input[name^="row-"]');
  assert.equal(box?.hasAttribute('checked'), false);
  await fills(operator, selection.path, { [box?.getAttribute('name') ?? '']: 'yes' });

  const bare = await operator.post(`${paymentsPath}/ordres/${posted.id}/approbation`, {
    seen: accountInForce(posted.award).id,
  });
  assert.deepEqual(bare.refusals(bankRefusals), { unsigned: 'AGREEMENT_UNSIGNED' });
  const approvals = await storedRows(world, 'funding.approval');
  assert.deepEqual(
    orders.map(({ id }) => approvals.find((one) => one['order_id'] === id)?.['unsigned']),
    ['confirmed', 'confirmed', undefined],
  );
  (await manager.follow(await manager.get(paymentsPath), paymentWords.send)).shows(signatureNames.missing);

  await fills(holder, `${files[0]}/exemplaire`, {}, 'convention.pdf');
  await acceptsCopy(manager, files[0]);
  (await holder.get('/mon-espace')).lacks(signatureWords.sendFirst);
  const audited = await (await world.enter('mandate/auditor')).get(files[0]);
  audited.shows(signatureNames.checked);
  assert.match(audited.root.querySelector('#convention-signee')?.text ?? '', /Gestionnaire 1/);
  audited.row(signatureWords.approvals, signatureWords.confirmed).shows('Opérateur');
  for (const reader of [holder, world.visitor()])
    (await reader.get(files[0])).lacks(signatureWords.approvals);

  for (const list of [applicationsPath, awardsPath, paymentsPath]) {
    const [head = '', row = ''] = (await manager.download(`${list}.csv`)).toString().split(/\r?\n/);
    assert.deepEqual(
      [head, row].map((line) => line.split(/[,;]/).at(-1)),
      ['Instrument', 'Prêt'],
    );
  }
});

onPeople(
  'an amendment without its signed copy is asked for again; a small grant needs none',
  async (world) => {
    const stage = await stageOf(world);
    const state = async (file: string): Promise<string> => signatureOf(await stage.application(idOf(file)));
    const file = await loan(world, 1, 'payable', { papers: true });
    assert.deepEqual(
      [await state(file), await state(await anotherFile(world, { by: 2, until: 'payable' }))],
      ['checked', 'not_required'],
    );
    world.at('2026-11-24T09:00:00Z');
    const manager = await world.enter('mandate/fund-manager');
    await fills(manager, `${file}/avenant`, { 'tranche-2-amount': '7000', reasons: 'Hausse.' });
    await fills(manager, `${file}/approbation-avenant`, { act: 'Décision 2' });
    assert.equal(await state(file), 'amendment_missing');
    await fills(await world.enter('mandate/beneficiary-1'), `${file}/exemplaire`, {}, 'avenant.pdf');
    assert.equal(await state(file), 'waiting');
    await acceptsCopy(manager, file);
    assert.equal(await state(file), 'checked');
  },
);

onPeople(
  'a manager who receives the signed copy on paper records it, which ends both tasks',
  async (world) => {
    const stage = await stageOf(world);
    const file = await loan(world, 1, 'payable');
    const [manager, holder] = [
      await world.enter('mandate/fund-manager'),
      await world.enter('mandate/beneficiary-1'),
    ];
    (await manager.get('/mon-espace')).shows(signatureWords.obtain);
    const { path } = await manager.follow(await manager.get(file), stepTitles.recordCopy);
    assert.equal((await holder.get(path)).status, 403);
    (await fills(manager, path, {}, 'convention.pdf')).withStatus(200);
    (await holder.get('/mon-espace')).lacks(signatureWords.sendFirst);
    (await manager.get('/mon-espace')).lacks(signatureWords.obtain);
    await acceptsCopy(manager, file);
    assert.equal(signatureOf(await stage.application(idOf(file))), 'checked');
  },
);

onPeople('a grant that had to be signed needs its amendments signed too', async (world) => {
  const stage = await stageOf(world);
  const state = async (file: string): Promise<string> => signatureOf(await stage.application(idOf(file)));
  const says = { track: '1', asked: '100 000', cost: '300 000' };
  const signed = await anotherFile(world, { until: 'agreed', tranches: [30_000], says, papers: true });
  const grown = await anotherFile(world, { key: 'grown', by: 2, until: 'agreed', tranches: [20_000], says });
  world.at('2026-11-24T09:00:00Z');
  const manager = await world.enter('mandate/fund-manager');
  const later = { finalReportOn: '2030-01-01' };
  (await amends(manager, signed, later)).withStatus(200);
  assert.equal(await state(signed), 'amendment_missing');
  await fills(await world.enter('mandate/beneficiary-1'), `${signed}/exemplaire`, {}, 'avenant.pdf');
  await acceptsCopy(manager, signed);
  assert.equal(await state(signed), 'checked');

  (await amends(manager, grown, { 'tranche-1-amount': '30 000' }, 'avenant.pdf')).withStatus(200);
  assert.equal(await state(grown), 'unreviewed');
  (await amends(manager, grown, later)).withStatus(200);
  assert.equal(await state(grown), 'amendment_missing');
});

/** A proposed loan whose stored terms say nothing of its repayment. */
async function loanWithoutRepayment(world: World, by: Project['by']): Promise<string> {
  const [stage, file] = [new Stage(world.ctx), await loan(world, by, 'filed')];
  const propose = stepAction('propose', async (scene) => {
    const done = played(await planTerms(scene));
    const proposal = done.rows?.proposal?.map((row) => ({ ...row, repayment: null })) ?? [];
    return ok({ ...done, rows: { ...done.rows, proposal } });
  });
  const [day, manager] = [stage.day(30), await stage.hand('fund-manager')];
  const terms = {
    ...{ met0: 'yes', met1: 'yes', finalReportOn: day },
    ...{ 'tranche-1-amount': '6000', 'tranche-1-day': day, 'tranche-1-condition': 'Début' },
  };
  const bare = await proposeTerms(manager, await stage.application(idOf(file)), stage.sent(terms));
  assert.deepEqual([...new Set(bare.ok ? [] : bare.refusals.map((one) => one.code))], ['REPAYMENT_REQUIRED']);
  await stage.step(propose, manager, idOf(file), {
    ...terms,
    interestRate: '0 %',
    repaidBy: day,
    repayment: 'Texte',
  });
  return file;
}

onPeople(
  'a loan’s terms need its repayment or its contract, and stored terms without them are flagged',
  async (world) => {
    await stageOf(world);
    const file = await loanWithoutRepayment(world, 1);
    const [manager, holder] = [
      await world.enter('mandate/fund-manager'),
      await world.enter('mandate/beneficiary-1'),
    ];
    (await manager.get(`${file}/attribution`)).shows(repaymentWords.missing);
    const required = {
      interestRate: 'REPAYMENT_REQUIRED',
      repaidBy: 'REPAYMENT_REQUIRED',
      repayment: 'REPAYMENT_REQUIRED',
    };
    const days = { 'tranche-1-day': '2026-12-01' };
    assert.deepEqual((await fills(manager, `${file}/proposition`, days)).refusals(fundingRefusals), required);
    const bare = await fills(manager, `${file}/proposition`, { ...days, interestRate: '2,5' });
    assert.deepEqual(bare.refusals(fundingRefusals), { ...required, interestRate: 'RATE_WITHOUT_UNIT' });
    const proposed = await fills(manager, `${file}/proposition`, days, 'contrat-secret.pdf');
    const contract = proposed.root.querySelector('main a[href*="/pieces/"]')?.getAttribute('href') ?? '';
    assert.deepEqual([(await manager.raw(contract)).status, (await holder.raw(contract)).status], [200, 404]);
    await fills(manager, `${file}/attribution`, {
      act: 'Décision 1',
      reasons: 'Utile.',
      passingOn: 'Aux start-up',
    });
    assert.equal((await holder.raw(contract)).status, 200);
    (await manager.send((await manager.get(`${file}/reedition`)).form(stepTitles.reissue))).withStatus(200);
    assert.match(await lastText(world, 'agreement'), /contrat-secret\.pdf.*Aux start-up/);

    await fills(manager, `${await loanWithoutRepayment(world, 2)}/attribution`, {
      act: 'Décision 2',
      reasons: 'Utile.',
    });
    assert.ok((await lastText(world, 'agreement')).includes(clauses.repaymentNotSet.fr));

    const selected = await loan(world, 3, 'filed');
    const form = (await manager.get(`${bulkPaths.award}?ligne=${idOf(selected)}`)).form(bulkWords.preview);
    const shared = {
      act: 'Décision 3',
      reasons: 'Utile.',
      dueOn: '2026-12-01',
      condition: 'Début',
      finalReportOn: '2027-12-01',
      eligible: true,
    };
    assert.deepEqual((await manager.send(form, shared)).refusals(fundingRefusals), required);
    const repayment = { interestRate: '1 %', repaidBy: '01/12/2030', repayment: 'En une fois' };
    const preview = await manager.send(form, { ...shared, ...repayment });
    preview.withStatus(200).shows('En une fois', '1er décembre 2030');
  },
);

onPeople(
  'an unsigned loan says so on its tranche and its task, and a cancelled order is no payment',
  async (world) => {
    await stageOf(world);
    const file = await loan(world, 1, 'payable');
    const [manager, operator, holder] = [
      await world.enter('mandate/fund-manager'),
      await world.enter('mandate/operator'),
      await world.enter('mandate/beneficiary-1'),
    ];
    (await manager.get(file)).shows(signatureWords.lacking);
    (await manager.get('/mon-espace')).shows(signatureWords.lacking.fr.toLowerCase());
    (await world.visitor().get(file)).lacks(signatureWords.lacking);
    await press(manager, paymentWords.prepare.fr);
    const approval = await operator.follow(await operator.get(paymentsPath), paymentWords.approve);
    await operator.send(approval.form(paymentWords.approve), { unsigned: true });
    (await manager.get(file)).shows(signatureWords.approvals);

    await fills(holder, `${file}/compte`, { iban: fictitiousIban(77) });
    const [order] = await storedRows(world, 'funding.entry', { kind: 'order' });
    const held = mailFact('orderHeld', { amount: BigInt(String(order?.['cents'])), text: '1' });
    assert.ok((await outbox(world)).some((one) => one.body.includes(held.fr)));
    (
      await fills(manager, `${paymentsPath}/ordres/${order?.['id']}/annulation`, { act: 'Compte changé' })
    ).withStatus(200);
    (await manager.get(file)).lacks(signatureWords.approvals);

    await fills(holder, `${file}/exemplaire`, {}, 'nom-prive.pdf');
    const seen = (await world.visitor().get(`${file}?onglet=decision`)).shows(signatureWords.notPublic);
    assert.doesNotMatch(seen.body, /nom-prive/);
  },
);
