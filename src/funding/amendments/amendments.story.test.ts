import assert from 'node:assert/strict';
import { exampleId } from '#kit/base/ids.ts';
import { award, id as equityId, propose, slug } from '../../../test/harness/committee-file.ts';
import { amends } from '../../../test/harness/follow-up-steps.ts';
import { acceptsCopy, anotherFile, fills, says } from '../../../test/harness/funding-steps.ts';
import { committeeVotes, constituteCommittee } from '../../../test/harness/investment-committee.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { taskButtons } from '../../../test/harness/task-pages.ts';
import { story } from '../../../test/harness/world.ts';
import { assertIntact } from '../../../test/ledger/fresh-ledger.ts';
import { agreementWords } from '../agreements/messages.ts';
import { documentsOf } from '../agreements/queries.ts';
import { awardsTo } from '../applications/queries.ts';
import { fileReport } from '../awards/reports.actions.ts';
import { rehearsalIbans, rehearsalSirets, rehearsePayment, Stage } from '../example/example.ts';
import { isAward } from '../model/application.rules.ts';
import { awardAsOf } from '../model/position.rules.ts';
import { taskWords } from '../overview/workspace.messages.ts';

const id = exampleId('application/another');
const reasons = 'Erreur de saisie.';

story('a mistyped award is amended, keeps its first terms, and pays a new tranche', async (world) => {
  const file = await anotherFile(world, {
    until: 'paid',
    tranches: [6000, 1200],
    says: { asked: '20 000', cost: '60 000' },
  });
  const [manager, holder] = [
    await world.enter('mandate/fund-manager'),
    await world.enter('mandate/beneficiary-1'),
  ];
  const stage = new Stage(world.ctx);
  const draft = (fields = {}) => fills(manager, `${file}/avenant`, { reasons, ...fields });
  says(await draft(), 422, 'Modifiez au moins');
  says(await draft({ 'tranche-1-amount': '5 999' }), 422, '5 999 €, mais 6 000 € sont déjà payés');
  says(await draft({ 'tranche-2-amount': '54 001' }), 422, '60 001 €. L’appel finance au plus');
  says(await draft({ 'tranche-2-amount': '13 579' }), 200, 'Projet d’avenant', 'Engagé 7 200 €');
  says(await manager.get('/mon-espace'), 200, 'Approuver l’avenant');
  for (const other of [holder, world.visitor()]) assert.doesNotMatch((await other.get(file)).text, /13 579/);
  assert.equal((await holder.raw(`${file}/avenants/projet.pdf`)).status, 404);
  assert.equal((await manager.raw(`${file}/avenants/projet.docx`)).status, 200);
  says(await fills(manager, `${file}/abandon-avenant`, {}), 200, 'Aucun avenant');

  const third = {
    'tranche-3-amount': '12 000',
    'tranche-3-day': stage.day(300),
    'tranche-3-condition': 'Bilan',
  };
  says(
    await amends(manager, file, { 'tranche-2-amount': '0', ...third }),
    200,
    'Avenant n° 1',
    'Engagé 18 000 €',
  );
  says(await world.visitor().get(file), 200, '7 200 € 18 000 €', reasons);
  const mails = await sqlOn(world, `select from people.outbox_message where body like '%avenant n° 1%'`);
  const senders = `select distinct role from people.outbox_message join people.mandate as held on held.id = mandate_id
    where body like '%avenant n° 1%'`;
  assert.deepEqual(await sqlOn(world, senders), [{ role: 'fund_manager' }]);
  assert.equal(mails.length, 1);
  const [issued] = (await documentsOf(world.ctx, id)).filter((one) => one.kind === 'amendment');
  for (const [format, start] of Object.entries({ pdf: '%PDF', docx: 'PK' }))
    assert.ok(
      (await (await holder.raw(`${file}/documents/${issued?.id}/${format}`)).text()).startsWith(start),
    );

  const amended = await stage.application(id);
  assert.ok(isAward(amended));
  assert.deepEqual(
    [awardAsOf(amended, stage.day(-1)).proposal.cents, amended.proposal.cents],
    [720_000n, 1_800_000n],
  );
  const released = amended.entries.find((one) => one.kind === 'decommitment');
  const operator = await world.enter('mandate/operator');
  const reversal = await operator.post(`/financements/ecritures/${released?.id}/contrepassation`, {
    once: 'reversal-of-amendment',
    day: stage.day(0),
    act: 'Erreur',
  });
  says(reversal, 422, 'faites un nouvel avenant');

  await fills(holder, `${file}/rapport`, { said: 'Fait.', spent: '30 000' }, 'factures.pdf');
  says(
    await fills(manager, `${file}/examen`, { outcome: 'accepted', reasons: 'Vu.' }),
    200,
    'Liquidé 18 000 €',
  );
  await rehearsePayment(stage, id, 0);
  says(await amends(manager, file, { finalReportOn: stage.day(900) }), 200, 'Avenant n° 2', 'Payé 18 000 €');
  await assertIntact(world.ctx);
});

story('an amendment meets the ceilings of an award, when drafted and when approved', async (world) => {
  const large = { track: '1', asked: '100 000', cost: '300 000', deMinimis: '200 000' };
  const file = await anotherFile(world, { until: 'agreed', tranches: [20_000], says: large });
  const manager = await world.enter('mandate/fund-manager');
  says(await amends(manager, file, { 'tranche-1-amount': '100 000' }), 422, 'joignez l’avenant signé');
  await anotherFile(world, { key: 'more', until: 'awarded', tranches: [1] });
  const approve = () => fills(manager, `${file}/approbation-avenant`, { act: 'Décision 12' }, 'avenant.pdf');
  says(await approve(), 422, 'atteindraient 300 001 €');
  says(
    await amends(manager, file, { 'tranche-1-amount': '30 000' }, 'avenant.pdf'),
    200,
    'Engagé 30 000 €',
    'avenant.pdf',
  );

  const unsigned = await anotherFile(world, { key: 'unsigned', by: 2, until: 'awarded' });
  says(
    await amends(manager, unsigned, { 'tranche-1-amount': '5 000' }),
    200,
    'Lettre d’attribution Modifiée par l’avenant n° 1',
  );
  const holder = await world.enter('mandate/beneficiary-2');
  await fills(
    holder,
    `${unsigned}/convention`,
    { iban: rehearsalIbans[2], attests: 'yes' },
    'convention.pdf',
  );
  const review = await manager.get(`${unsigned}/controle`);
  says(review, 200, agreementWords.fewerFiles.fr);
  assert.deepEqual(
    review.root.querySelectorAll('.notice li').map((one) => one.text.replace(/\s/g, ' ')),
    ['Convention', 'Avenant n° 1'],
  );
  await acceptsCopy(manager, unsigned);
});

story('a new holder takes over the award, its ceilings and its payments', async (world) => {
  const file = await anotherFile(world, { until: 'payable' });
  await anotherFile(world, { key: 'known', by: 2, until: 'filed' });
  const stage = new Stage(world.ctx);
  const [manager, former, next] = [
    await world.enter('mandate/fund-manager'),
    await world.enter('mandate/beneficiary-1'),
    await world.enter('mandate/beneficiary-2'),
  ];
  const before = await stage.application(id);
  const organisation = (await stage.hand('beneficiary-2')).viewer.acting?.organisationId ?? '';
  const moved = { reasons, organisation, beneficiary: 'Repreneur (fictif)', siret: rehearsalSirets[2] };
  says(
    await fills(manager, `${file}/avenant`, { ...moved, deMinimis: '290 000' }),
    422,
    'de minimis atteindraient',
  );
  says(await amends(manager, file, { ...moved, deMinimis: '0' }, 'avenant.pdf'), 200, 'Repreneur (fictif)');
  const holds = async (siret: string) => (await awardsTo(world.ctx, siret)).some((one) => one.id === id);
  assert.deepEqual([await holds(rehearsalSirets[1]), await holds(rehearsalSirets[2])], [false, true]);
  assert.equal((await former.get(`${file}/compte`)).status, 403);
  assert.doesNotMatch((await former.get('/financements/dossiers')).text, /Repreneur/);
  const late = await fileReport(
    await stage.hand('beneficiary-1'),
    before,
    stage.sent({ kind: 'progress', said: 'Tard.' }),
  );
  assert.deepEqual(late.ok || late.refusals[0]?.code, 'CHANGED_MEANWHILE');
  await assert.rejects(rehearsePayment(stage, id, 0), /NEW_ACCOUNT_NEEDED/);
  says(await next.get('/mon-espace'), 200, 'Changer de compte bancaire');
  says(await fills(next, `${file}/compte`, { iban: rehearsalIbans[2] }), 200);
  await rehearsePayment(stage, id, 0);
  const scdl = await world.visitor().raw('/financements/exports/scdl-subventions-repetition.csv?seuil=aucun');
  assert.match(await scdl.text(), new RegExp(`Repreneur \\(fictif\\),${rehearsalSirets[2]}`));
  await assertIntact(world.ctx);
});

story('where the call has a committee, it votes on the amendment too', async (world) => {
  const file = `/financements/dossiers/${equityId}`;
  await propose(world, '20 000');
  await constituteCommittee(world, slug);
  await committeeVotes(world, slug, 'for');
  assert.deepEqual(await award(world), []);
  const manager = await world.enter('mandate/fund-manager');
  const refused = await amends(manager, file, {
    'tranche-1-amount': '200 000',
  });
  says(refused, 422, 'n’a pas approuvé');
  assert.match((await taskButtons(manager, taskWords.voteAmendment))[0] ?? '', /\/comite$/);
  const { clerk } = await committeeVotes(world, slug, 'for');
  assert.equal((await taskButtons(clerk, taskWords.voteAmendment))[0], `${file}/approbation-avenant`);
  says(await fills(clerk, `${file}/approbation-avenant`, { act: 'Décision 12' }), 200, 'Engagé 200 000 €');
});
