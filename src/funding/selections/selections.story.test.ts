import assert from 'node:assert/strict';
import { exampleId } from '#kit/base/ids.ts';
import { formatAmount } from '#kit/base/money.ts';
import { present } from '#kit/base/result.ts';
import { payableLoans } from '../../../test/harness/bank-steps.ts';
import { fictitiousIban } from '../../../test/harness/fictitious-numbers.ts';
import { anotherFile, fileOf, fills } from '../../../test/harness/funding-steps.ts';
import { storedRows } from '../../../test/harness/stored.ts';
import { openTasks } from '../../../test/harness/task-pages.ts';
import type { SeenPage, Visitor } from '../../../test/harness/visitor.ts';
import { filled } from '../../../test/harness/wording.ts';
import { onPeople } from '../../../test/harness/world.ts';
import { stepTitles } from '../applications/messages.ts';
import { changeAccount } from '../awards/award.actions.ts';
import { actsDone, actTitles, selectionWords } from '../core/messages.ts';
import { reverseEntry } from '../envelopes/entries.actions.ts';
import { played, rehearseCalls, rehearseOrder, rehearseProject, Stage } from '../example/example.ts';
import { stateOf } from '../model/application-state.rules.ts';
import { awardsPath, paymentsPath } from '../model/paths.rules.ts';
import { type ActName, selectionPath } from '../model/selection.rules.ts';
import { accountWords } from '../payments/account.messages.ts';
import { paymentWords } from '../payments/messages.ts';
import { effectWords, pageWords, rowRefusals } from './messages.ts';

async function selectAll(who: Visitor, act: ActName, list = paymentsPath): Promise<SeenPage> {
  return who.send((await who.get(list)).form(actTitles[act]), { selection: 'tout' });
}

onPeople('a selection is ordered, approved and paid row by row, never blindly', async (world) => {
  const { stage, award, manager, operator, paid } = await payableLoans(world, [1, 2, 3, 4]);
  const fourth = await stage.application(exampleId('application/bank-4'));
  const move = async (number: number) =>
    stage.step(changeAccount, await stage.hand('beneficiary-4'), fourth.id, { iban: fictitiousIban(number) });
  const approvals = async () => (await storedRows(world, 'funding.approval')).length;

  const first = await manager.get(`${paymentsPath}/tranches/${fourth.proposal?.tranches[0]?.id}`);
  const next = await manager.send(first.form(selectionWords.saveAndNext));
  assert.match(next.path, /\/tranches\//);
  assert.notEqual(next.path, first.path);
  assert.equal((await operator.get(`${selectionPath}?act=ordre&selection=tout`)).status, 403);
  const ordering = await selectAll(manager, 'ordre');
  ordering.shows(rowRefusals.ALREADY_ORDERED, (lang) =>
    selectionWords.total[lang](3, formatAmount(2_700_150n, lang)),
  );
  // A double click orders once, and is not told that it failed.
  for (const _ of [1, 2])
    (await manager.send(ordering.form(actTitles.ordre))).notice('success').is(actsDone.ordre);
  assert.equal((await storedRows(world, 'funding.entry', { kind: 'order' })).length, 4);

  assert.notEqual((await openTasks(operator, await operator.get('/mon-espace'))).length, 0);
  const approving = await selectAll(operator, 'approbation');
  const form = approving.form(actTitles.approbation);
  (await manager.post(form.action, form.fields)).shows(
    filled(pageWords.partlySaved, 0, 4),
    rowRefusals.FOUR_EYES,
  );
  assert.equal(await approvals(), 0);
  await move(91);
  const partly = await operator.send(form);
  partly.shows(filled(pageWords.partlySaved, 3, 1), rowRefusals.CHANGED_MEANWHILE, accountWords.toCheck);
  assert.equal(await approvals(), 3);
  const left = partly.form(actTitles.approbation);
  const [tick, reason] = [left.named(fourth.beneficiary), left.named(accountWords.reason.fr)];
  assert.equal((await operator.send(left)).status, 422);
  assert.deepEqual((await operator.send(left, { [tick]: true })).refusals(), { [reason]: 'REQUIRED' });
  await operator.send(left, { [tick]: true, [reason]: 'Appel à la gérante.' });
  assert.equal(
    (await storedRows(world, 'funding.approval', { account_reason: 'Appel à la gérante.' })).length,
    1,
  );

  const confirming = (await selectAll(manager, 'confirmation')).form(actTitles.confirmation);
  assert.deepEqual((await manager.send(confirming)).refusals(), { bankReference: 'REQUIRED' });
  await move(92);
  const own = confirming.named(`${pageWords.ownReference.fr}, ${award.beneficiary}`);
  const confirmed = await manager.send(confirming, { bankReference: 'REMISE-1', [own]: 'VIR-1' });
  confirmed.shows(rowRefusals.ACCOUNT_REPLACED);
  assert.deepEqual(await paid(), [900_050n, 900_050n, 900_050n, 0n]);
  const payments = await storedRows(world, 'funding.entry', { kind: 'payment' });
  assert.deepEqual(payments.map((one) => one['bank_reference']).sort(), ['REMISE-1', 'REMISE-1', 'VIR-1']);
  (await manager.get(fileOf('bank-4'))).shows(accountWords.toCheck);
  assert.ok((await manager.get(paymentsPath)).has('link', paymentWords.void));
});

onPeople('a selection accepts a final report, and releases what stays committed after one', async (world) => {
  const stage = new Stage(world.ctx);
  await rehearseCalls(stage);
  const file = await anotherFile(world, { until: 'paid', days: -40 });
  const read = () => stage.application(exampleId('application/another'));
  const manager = await world.enter('mandate/fund-manager');
  const report = { kind: 'final', said: 'Fait.', spent: '10 000' };
  await fills(await world.enter('mandate/beneficiary-1'), `${file}/rapport`, report, 'factures.pdf');
  assert.equal((await manager.get(`${awardsPath}?etape=rapport`)).link(stepTitles.review), `${file}/examen`);
  const reports = await selectAll(manager, 'rapport', `${awardsPath}?etape=rapport`);
  assert.equal((await manager.get(reports.link('factures.pdf'))).status, 200);
  await manager.send(reports.form(actTitles.rapport), { reasons: 'Vu.' });
  assert.equal(stateOf(await read()), 'closed');

  const release = present((await read()).entries.at(-1), 'the balance was released');
  played(
    await reverseEntry(
      await stage.hand('operator'),
      release,
      stage.sent({ day: stage.day(0), act: 'Erreur' }),
    ),
  );
  assert.equal(stateOf(await read()), 'running');
  const closing = await selectAll(manager, 'cloture', `${awardsPath}?etape=cloture`);
  closing.shows(filled(effectWords.released, { amount: 600_000n }));
  await manager.send(closing.form(actTitles.cloture), { grounds: 'Solde non utilisé' });
  assert.equal(stateOf(await read()), 'closed');
});

onPeople('approving one order settles a warning of the next, which is no conflict', async (world) => {
  const { stage, award, operator } = await payableLoans(world, [1]);
  const loan = {
    by: 1,
    call: award.call.slug,
    instrument: 'loan',
    days: -40,
    until: 'payable',
    papers: true,
  } as const;
  for (const key of ['second', 'third']) {
    const says = { iban: fictitiousIban(78) };
    await rehearseOrder(
      stage,
      await rehearseProject(stage, { ...loan, key, title: key, tranches: [700], says }),
      0,
    );
  }
  const page = await selectAll(operator, 'approbation');
  const typed = (name: string, value: string | true): [string, string | true][] =>
    page.root.querySelectorAll(`[name^="${name}-"]`).map((one) => [one.getAttribute('name') ?? '', value]);
  const answers = Object.fromEntries([...typed('row', true), ...typed('reason', 'Appel.')]);
  (await operator.send(page.form(actTitles.approbation), answers)).notice('success').is(actsDone.approbation);
  assert.equal((await storedRows(world, 'funding.approval', { account_reason: 'Appel.' })).length, 2);
});
