import assert from 'node:assert/strict';
import { unzipSync } from 'fflate';
import { editorWords } from '#kit/questionnaire/editor/messages.ts';
import { issuedBytes } from '#people/documents/actions.ts';
import { linkTo } from '../../../test/harness/bank-steps.ts';
import { anotherFile, events, fills, says } from '../../../test/harness/funding-steps.ts';
import { pdfText } from '../../../test/harness/pdf-text.ts';
import { outbox, storedRows } from '../../../test/harness/stored.ts';
import type { SeenPage, Visitor } from '../../../test/harness/visitor.ts';
import { filled } from '../../../test/harness/wording.ts';
import { onPeople, type World } from '../../../test/harness/world.ts';
import { crowdVerbs } from '../../../test/ledger/crowd.ts';
import { assertIntact } from '../../../test/ledger/fresh-ledger.ts';
import { awardDocument, documentsOf } from '../agreements/queries.ts';
import { costNames } from '../applications/costs.messages.ts';
import { stepTitles, stepWords } from '../applications/messages.ts';
import { scheduleWords } from '../calls/schedule.messages.ts';
import { fundingRefusals } from '../core/refusals.messages.ts';
import { bulkWords } from '../decisions/messages.ts';
import { played, rehearsalIbans, rehearseCalls, rehearsePayment, Stage } from '../example/example.ts';
import type { Application } from '../model/application.rules.ts';
import { awardTotals, stateOf, tranchesNow } from '../model/application-state.rules.ts';
import { bulkPaths, envelopePath, paymentsPath } from '../model/paths.rules.ts';
import { recoveriesNow } from '../model/recovery.rules.ts';
import { fundingTasks } from '../overview/workspace.page.ts';
import { paymentWords } from '../payments/messages.ts';
import { reviewWords } from './costs.messages.ts';

const callPage = `/financements/appels/${events}`;
const decision = { act: 'Décision 9', reasons: 'Bon projet.' };
const accepted = { outcome: 'accepted', reasons: 'Vu.' };
const idOf = (file: string): string => file.split('/').at(-1) ?? '';

/** The events call pays 60 % of the costs at most: now 70 % on signature, and the rest on the final report. */
async function scheduledCall(
  world: World,
): Promise<{ stage: Stage; manager: Visitor; read: (file: string) => Promise<Application> }> {
  const stage = new Stage(world.ctx);
  await rehearseCalls(stage);
  const manager = await world.enter('mandate/fund-manager');
  const schedule = {
    'schedule-1-basis': 'signature',
    'schedule-1-share': '70',
    'schedule-2-basis': 'final',
    'schedule-2-months': '12',
  };
  says(
    await fills(manager, `${callPage}/modification`, {
      reason: 'Échéancier',
      threshold: '100 000',
      ...schedule,
    }),
    200,
  );
  (await world.visitor().get(callPage)).shows(scheduleWords.schedule);
  return { stage, manager, read: (file) => stage.application(idOf(file)) };
}

async function lastStatement(world: World, file: string): Promise<string> {
  const letter = (await documentsOf(world.ctx, idOf(file))).findLast((one) => one.kind === 'cost_statement');
  return pdfText(
    await issuedBytes(world.ctx, awardDocument, { record: letter?.id ?? '', format: 'pdf' }),
  ).replace(/(\d)\s(\d)/g, '$1$2');
}

onPeople('one final report pays the rest on the accepted costs, which every paper shows', async (world) => {
  const { stage, manager, read } = await scheduledCall(world);
  const editor = `${callPage}/questionnaire`;
  const budget = { labelFr: 'Budget', costs: 'Salaires\nStand', resources: 'Aide', grantLabel: '' };
  await manager.send((await manager.get(`${editor}?ajout=budget`)).form(editorWords.save), budget);
  await manager.send((await manager.get(`${editor}?vue=publication`)).form(editorWords.publish), {});
  const planned = {
    track: '1',
    'reply13.costs.l14': '50 000',
    'reply13.costs.l15': '10 000',
    'reply13.resources.l16': '60 000',
  };
  const file = await anotherFile(world, { until: 'filed', tranches: [40_000], days: 0, says: planned });
  const terms = { met0: 'yes', total: '33 600,01' };
  says(await fills(manager, `${file}/proposition`, terms), 200);
  says(await fills(manager, `${file}/attribution`, decision), 200);
  const [holder, operator] = [
    await world.enter('mandate/beneficiary-1'),
    await world.enter('mandate/operator'),
  ];
  says(await fills(holder, `${file}/convention`, { iban: rehearsalIbans[1], attests: 'yes' }), 200);
  assert.deepEqual(
    tranchesNow(await read(file)).map(({ cents, state }) => [cents, state]),
    [
      [2_352_000n, 'payable'],
      [1_008_001n, 'waiting'],
    ],
  );
  await rehearsePayment(stage, idOf(file), 0);
  await fills(operator, `${envelopePath((await read(file)).call.envelope)}/paiement`, {
    method: 'certificate',
  });

  const costs = {
    said: 'Fait.',
    'spent.13.l14': '45 000',
    'spent.13.l15': '9 000',
    'cost-1-label': 'Traiteur {amount}',
    'cost-1-amount': '2 000',
  };
  const refused = await fills(holder, `${file}/rapport`, { ...costs, spent: '55 000' }, 'factures.pdf');
  refused.shows(filled(fundingRefusals.SPENT_NOT_SUM, { amount: 5_600_000n }));
  says(await fills(holder, `${file}/rapport`, costs, 'factures.pdf'), 200);
  const review = await manager.get(`${file}/examen`);
  review.shows(filled(reviewWords.ordered, { amount: 1_008_000n }));
  const send = (page: SeenPage, fields: Record<string, string>): Promise<SeenPage> =>
    manager.send(page.form(stepWords.conclude), fields);
  const faulty = await send(review, {
    ...accepted,
    'rejected-2': '9 000,01',
    'why-2': 'Hors période',
    'rejected-3': '2 000',
  });
  assert.deepEqual(faulty.refusals(fundingRefusals), { 'rejected-2': 'OVER_CLAIMED', 'why-3': 'REQUIRED' });
  const shown = await send(faulty, { 'rejected-2': '999,60', 'why-3': 'Non éligible' });
  shown.shows(reviewWords.notSaved, filled(reviewWords.ordered, { amount: 828_024n }));
  assert.deepEqual(await storedRows(world, 'funding.report_review'), []);
  const correction = await manager.follow(await send(shown, {}), stepTitles.correctCosts);
  const corrected = await manager.send(correction.form(reviewWords.calculate), {
    'rejected-2': '3 999,60',
    reasons: 'Erreur de saisie',
  });
  corrected.shows(
    filled(reviewWords.voided, { amount: 828_024n }),
    filled(reviewWords.ordered, { amount: 648_024n }),
  );
  says(
    await manager.send(corrected.form(reviewWords.saveCorrection), {}),
    200,
    'Hors période',
    'Erreur de saisie',
  );
  assert.partialDeepStrictEqual(awardTotals(await read(file)), {
    committed: 3_000_024n,
    payable: 3_000_024n,
  });

  const figures = /56000 €.*5999,60 €.*50000,40 €/;
  assert.match(
    await lastStatement(world, file),
    new RegExp(`Traiteur \\{amount\\}.*Hors période.*${figures.source}.*6480,24 €.*3599,77 €`),
  );
  assert.equal((await outbox(world, { body: '50 000,40 €' })).length, 1);
  const open = await world.visitor().get(file);
  open.shows(costNames.accepted, '50 000,40 €');
  open.lacks('Hors période', 'Traiteur');
  const record = JSON.parse((await world.visitor().get(`/api/v1/awards/${idOf(file)}`)).body);
  assert.deepEqual(record.costs, {
    claimedCents: 5_600_000,
    rejectedCents: 599_960,
    acceptedCents: 5_000_040,
  });
  assert.match((await manager.get('/financements/aides.csv')).body, /,56000,5999\.6,50000\.4,.*\r/);

  const verbs = await crowdVerbs(world.ctx);
  played(await verbs.approve(await read(file)));
  const link = async (label: string): Promise<string> => linkTo(await manager.get(paymentsPath), label);
  await fills(manager, await link(paymentWords.certify.fr), {
    signatory: 'Signataire (fictif)',
    capacity: 'Direction',
  });
  const { day } = (await read(file)).reports.at(-1)?.review ?? {};
  const tasks = await fundingTasks(await stage.hand('fund-manager'));
  assert.deepEqual(
    tasks.filter((one) => one.path.includes('/selection/mandat')).map((one) => one.due),
    [day],
  );
  const zip = unzipSync(
    new Uint8Array(await (await manager.raw(await link(paymentWords.certificateZip.fr))).arrayBuffer()),
  );
  assert.match(Object.keys(zip).join(), /factures\.pdf/);
  const certificate = pdfText(Object.values(zip)[0] ?? new Uint8Array()).replace(/(\d)\s(\d)/g, '$1$2');
  assert.match(certificate, new RegExp(`${figures.source}.*Hors période.*33600,01 €.*3599,77 €.*6480,24 €`));
  const late = await fills(manager, `${file}/depenses`, { 'rejected-2': '0', reasons: 'Trop tard' });
  assert.deepEqual(late.refusals(fundingRefusals), { _form: 'PAYMENT_UNDER_WAY' });
  await assertIntact(world.ctx);
});

onPeople(
  'awarded together on the call’s schedule, one award owes nothing and one was overpaid',
  async (world) => {
    const { stage, manager, read } = await scheduledCall(world);
    const files: string[] = [];
    for (const by of [1, 2] as const)
      files.push(await anotherFile(world, { key: `${by}`, by, until: 'filed', tranches: [15_000], days: 0 }));
    const [even = '', over = ''] = files;
    const selection = `${bulkPaths.award}?${files.map((one) => `ligne=${idOf(one)}`).join('&')}`;
    const preview = await fills(manager, selection, { ...decision, eligible: 'yes' });
    says(await manager.submit(preview, bulkWords.confirmAward.fr), 200, bulkWords.award.fr(2));
    for (const [by, file, spent] of [
      [1, even, '17 500'],
      [2, over, '17 000'],
    ] as const) {
      const holder = await world.enter(`mandate/beneficiary-${by}`);
      await fills(holder, `${file}/convention`, { iban: rehearsalIbans[by], attests: 'yes' });
      await rehearsePayment(stage, idOf(file), 0);
      says(await fills(holder, `${file}/rapport`, { said: 'Fait.', spent }, 'factures.pdf'), 200);
    }
    (await manager.get(`${even}/examen`)).shows(reviewWords.nothing);
    says(await fills(manager, `${even}/examen`, accepted), 200);
    assert.deepEqual(
      [stateOf(await read(even)), awardTotals(await read(even)).committed],
      ['closed', 1_050_000n],
    );

    (await manager.get(`${over}/examen`)).shows(filled(reviewWords.recovery, { amount: 30_000n }));
    says(await fills(manager, `${over}/examen`, accepted), 200);
    const notices = async (): Promise<string[]> =>
      recoveriesNow(await read(over)).map((one) => `${one.cents} ${one.state}`);
    assert.deepEqual([stateOf(await read(over)), await notices()], ['running', ['30000 notified']]);
    assert.equal(JSON.parse((await world.visitor().get(`/api/v1/awards/${idOf(over)}`)).body).costs, null);
    (await world.visitor().get(over)).lacks(costNames.accepted);
    const rejection = { 'rejected-1': '1 000', 'why-1': 'Facture en double', reasons: 'Contrôle' };
    const corrected = await fills(manager, `${over}/depenses`, rejection);
    says(await manager.send(corrected.form(reviewWords.saveCorrection)), 200);
    assert.deepEqual(await notices(), ['30000 abandoned', '90000 notified']);
    const statements = (await documentsOf(world.ctx, idOf(over))).filter(
      (one) => one.kind === 'cost_statement',
    );
    for (const [rank, { id }] of statements.entries()) {
      const { headers } = await manager.raw(`${over}/documents/${id}/docx`);
      assert.equal(headers.get('content-disposition')?.includes('version-remplacee'), rank === 0);
    }
    assert.equal(statements.length, 2);
    assert.match(
      await lastStatement(world, over),
      /17000 €.*1000 €.*16000 €.*9600 €.*10500 €.*900 €.*4500 €/,
    );
    await assertIntact(world.ctx);
  },
);

onPeople(
  'a post that leaves out the outcome is shown it, and accepting it opens the recovery',
  async (world) => {
    const stage = new Stage(world.ctx);
    await rehearseCalls(stage);
    const file = await anotherFile(world, { until: 'paid', tranches: [15_000, 5000] });
    const manager = await world.enter('mandate/fund-manager');
    const report = { kind: 'final', said: 'Fini.', spent: '17 000' };
    await fills(await world.enter('mandate/beneficiary-1'), `${file}/rapport`, report, 'factures.pdf');
    const seen = `${(await stage.application(idOf(file))).reports.at(-1)?.id}`;
    const shown = await manager.post(`${file}/examen`, { ...accepted, seen });
    await manager.send(shown.shows(reviewWords.notSaved).form(stepWords.conclude));
    const award = await stage.application(idOf(file));
    assert.equal(awardTotals(award).committed, 1_500_000n);
    assert.deepEqual(
      recoveriesNow(award).map((one) => one.cents),
      [480_000n],
    );
  },
);
