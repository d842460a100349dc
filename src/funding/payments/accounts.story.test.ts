import assert from 'node:assert/strict';
import { exampleId } from '#kit/base/ids.ts';
import type { Mail } from '#kit/context/mail.ts';
import { deliverOutbox } from '#people/outbox/delivery.actions.ts';
import { smallPdf } from '../../../test/browser/walk.ts';
import { payableLoans } from '../../../test/harness/bank-steps.ts';
import { fictitiousIban } from '../../../test/harness/fictitious-numbers.ts';
import { events, fileOf, fills } from '../../../test/harness/funding-steps.ts';
import { outbox, storedRows } from '../../../test/harness/stored.ts';
import { filled } from '../../../test/harness/wording.ts';
import { onPeople } from '../../../test/harness/world.ts';
import { stepTitles } from '../applications/messages.ts';
import { mailWords } from '../core/mail.messages.ts';
import { fundingRefusals } from '../core/refusals.messages.ts';
import { entrustEnvelope } from '../envelopes/envelope.actions.ts';
import { played, rehearsalIbans, rehearseProject } from '../example/example.ts';
import { formatIban } from '../model/identifiers.rules.ts';
import { paymentsPath } from '../model/paths.rules.ts';
import { accountWords } from './account.messages.ts';
import { bankRefusals, paymentWords } from './messages.ts';

onPeople('a shared or changed account is paid only after a second person says why', async (world) => {
  const { stage, award, manager, operator, paid } = await payableLoans(world, [1]);
  const file = fileOf('bank-1');
  const holder = await world.enter('mandate/beneficiary-1');
  const give = async (iban: string, statement?: File) =>
    holder.send((await holder.get(`${file}/compte`)).form(stepTitles.changeAccount), {
      iban,
      ...(statement && { statement }),
    });
  const open = async (
    who: typeof manager,
    step: keyof typeof paymentWords & ('prepare' | 'approve' | 'confirm'),
  ) => who.follow(await who.get(paymentsPath), paymentWords[step]);

  // The same account, given again with its statement, is no change.
  (await open(manager, 'prepare')).shows(accountWords.noStatement, accountWords.toConfirm);
  const damaged = await give(
    rehearsalIbans[1],
    new File([new Uint8Array(smallPdf()).slice(0, 60)], 'rib.pdf'),
  );
  assert.deepEqual(damaged.refusals(fundingRefusals), { statement: 'COPY_DAMAGED' });
  const own = await give(rehearsalIbans[1], new File([new Uint8Array(smallPdf())], 'rib-secret.pdf'));
  const sent: Mail[] = [];
  await deliverOutbox(world.ctx, { send: async (mail) => void sent.push(mail) });
  assert.ok(sent.length > 0 && sent.every((one) => one.replyTo !== one.to));
  const statement = own.link(filled(accountWords.statementFile, { text: 'rib-secret.pdf' }));
  assert.equal((await manager.get(statement)).status, 200);
  assert.notEqual((await world.visitor().raw(statement)).status, 200);
  assert.equal((await (await world.enter('mandate/beneficiary-2')).get(statement)).status, 404);
  assert.doesNotMatch((await world.visitor().get(file)).body, /rib-secret|FR76|RIB/);
  const preparation = await open(manager, 'prepare');
  preparation.lacks(accountWords.toCheck, accountWords.noStatement);
  await manager.send(preparation.form(paymentWords.prepare));
  const ordinary = await open(operator, 'approve');

  // Meanwhile a beneficiary of another fund gives the same IBAN.
  const other = { key: 'other', by: 2, call: events, title: 'Salon voisin', instrument: 'grant' } as const;
  const says = { iban: rehearsalIbans[1] };
  const neighbour = await stage.application(
    await rehearseProject(stage, { ...other, tranches: [500, 500], days: -40, until: 'agreed', says }),
  );
  const moved = {
    manager: exampleId('organisation/bpifrance-investissement'),
    day: stage.day(0),
    act: 'Avenant',
  };
  played(await entrustEnvelope(await stage.hand('operator'), neighbour.call.envelope, stage.sent(moved)));
  const seenByManager = await manager.get(file);
  seenByManager.shows(accountWords.sharedElsewhere);
  seenByManager.lacks(neighbour.beneficiary, neighbour.title);
  (await holder.get(file)).lacks(accountWords.toCheck, accountWords.confirmation);
  const refused = await operator.send(ordinary.form(paymentWords.approve));
  assert.deepEqual(refused.refusals(bankRefusals), {
    _form: 'CHANGED_MEANWHILE',
    checked: 'NOT_ATTESTED',
    accountReason: 'REQUIRED',
  });
  refused.shows(filled(accountWords.shared, { text: `${neighbour.beneficiary} (Salon voisin)` }));
  await operator.send(refused.form(paymentWords.approve), { checked: true, accountReason: 'Même groupe.' });
  (await manager.get(file)).shows('Même groupe.');
  (await holder.get(file)).lacks('Même groupe.');

  // A change voids the confirmation.
  const confirmation = await open(manager, 'confirm');
  world.at('2026-11-23T09:05:00Z');
  assert.equal((await fills(holder, `${file}/compte`, { iban: fictitiousIban(77) })).status, 200);
  assert.notEqual(
    (await outbox(world, { body: filled(mailWords.accountChanged, { text: '7760' }) })).length,
    0,
  );
  (await manager.get(file)).shows(accountWords.toCheck, accountWords.toConfirm, accountWords.noStatement);
  const stopped = await manager.send(confirmation.form(paymentWords.confirm), { bankReference: 'V1' });
  assert.deepEqual(stopped.refusals(bankRefusals), { toFormer: 'ACCOUNT_REPLACED' });
  assert.deepEqual(await paid(), [0n]);
  await manager.send(stopped.form(paymentWords.confirm), { toFormer: true });
  assert.deepEqual(await paid(), [900_050n]);

  // Its next award names a third account: the one that was paid is recalled.
  const again = { key: 'again', by: 1, call: award.call.slug, title: 'Suite', instrument: 'loan' } as const;
  const secondAward = await rehearseProject(stage, {
    ...again,
    tranches: [700],
    days: -40,
    until: 'payable',
    papers: true,
    says: { iban: fictitiousIban(78) },
  });
  const second = await open(manager, 'prepare');
  second.shows(filled(accountWords.differs, { text: `${formatIban(rehearsalIbans[1])} (${award.title})` }));
  await manager.send(second.form(paymentWords.prepare));
  const unexplained = await operator.send((await open(operator, 'approve')).form(paymentWords.approve), {
    checked: true,
  });
  assert.deepEqual(unexplained.refusals(), { accountReason: 'REQUIRED' });
  const approvals = await storedRows(world, 'funding.approval');
  assert.deepEqual(
    approvals.map((one) => one['account_reason']),
    ['Même groupe.'],
  );

  // A post without the page's other hidden fields is asked the same.
  const { seen = '' } = unexplained.form(paymentWords.approve).fields;
  const bare = await operator.post(unexplained.path, { seen });
  assert.partialDeepStrictEqual(bare.refusals(bankRefusals), {
    checked: 'NOT_ATTESTED',
    accountReason: 'REQUIRED',
  });
  await operator.send(bare.form(paymentWords.approve), { checked: true, accountReason: 'Nouvelle banque.' });
  world.at('2026-11-23T09:10:00Z');
  await fills(holder, `/financements/dossiers/${secondAward}/compte`, { iban: fictitiousIban(79) });
  const payment = { bankReference: 'V2', day: '2026-11-23' };
  const unconfirmed = await manager.post(unexplained.path.replace(/approbation.*/, 'confirmation'), payment);
  assert.deepEqual(unconfirmed.refusals(bankRefusals), { toFormer: 'ACCOUNT_REPLACED' });
});
