import assert from 'node:assert/strict';
import { parse } from 'csv-parse/sync';
import * as fc from 'fast-check';
import { decimalEuros, formatAmount, sumCents } from '#kit/base/money.ts';
import { formatShortDate } from '#kit/dates/partial-date.ts';
import { worded } from '#kit/http/objection.ts';
import { fictitiousSiret } from '../../../test/harness/fictitious-numbers.ts';
import { events } from '../../../test/harness/funding-steps.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { sampleLives } from '../../../test/harness/random-life.ts';
import { shownOutcome } from '../../../test/harness/shown-outcome.ts';
import { outbox } from '../../../test/harness/stored.ts';
import { onPeople, type World } from '../../../test/harness/world.ts';
import { applicationWords } from '../applications/messages.ts';
import { readOrders } from '../applications/orders.queries.ts';
import type { StepAction } from '../applications/step.actions.ts';
import { decommitAward } from '../awards/award.actions.ts';
import { recordReturn } from '../awards/investment.actions.ts';
import { timelineWords } from '../awards/overview.messages.ts';
import { fileReport } from '../awards/reports.actions.ts';
import { reviewReport } from '../awards/review.actions.ts';
import { tabPath } from '../awards/tabs.component.tsx';
import { figuresOf } from '../certificates/rules.ts';
import {
  approvalFields,
  type Fields,
  played,
  rehearseCalls,
  rehearseProject,
  Stage,
  signedAgreement,
} from '../example/example.ts';
import { moneyWords } from '../ledger/money.messages.ts';
import type { Application } from '../model/application.rules.ts';
import { tranchesNow, unclaimedTranches, waitingReport } from '../model/application-state.rules.ts';
import { applicationPath } from '../model/paths.rules.ts';
import { paymentWords } from '../payments/messages.ts';
import { approveOrder, confirmPayment, prepareOrder } from '../payments/orders.actions.ts';

const moves = ['claim', 'claim', 'claim', 'repay', 'release', 'end'] as const;
const histories = fc.array(
  fc.record({ move: fc.constantFrom(...moves), cents: fc.bigInt({ min: 1n, max: 400_000n }) }),
  { minLength: 4, maxLength: 5 },
);

/** Plays one move on its own day, then pays all that it made payable. A move that the award's state forbids does nothing. */
async function play(
  stage: Stage,
  id: string,
  days: number,
  move: (typeof moves)[number],
  cents: bigint,
): Promise<void> {
  const manager = await stage.hand('fund-manager', days);
  // Only an action that knows the site's address sends mail.
  const operator = { ...(await stage.hand('operator', days)), publicUrl: 'https://totem.invalid' };
  const applicant = await stage.hand('beneficiary-1', days);
  const usual = { said: 'Fait.', reasons: 'Vu.', act: 'Acte', bankReference: `V${days}`, day: manager.today };
  const step = async (action: StepAction, fields: Fields): Promise<void> => {
    const award = await stage.application(id);
    const sent = stage.sent({ ...usual, seen: waitingReport(award)?.id ?? '', ...fields });
    if (action === fileReport) await action(applicant, award, { ...sent, files: [await signedAgreement()] });
    else await action(manager, award, sent);
  };
  const amount = decimalEuros(cents);
  if (move === 'repay')
    await step(recordReturn, { kind: 'repayment', amount: decimalEuros(cents / 100n + 1n) });
  else if (move === 'release')
    await step(decommitAward, { tranche: unclaimedTranches(await stage.application(id))[0]?.id ?? 'all' });
  else {
    const spent = decimalEuros(move === 'end' ? 1_500_000n + cents : 3_000_000n);
    await step(fileReport, { kind: move === 'end' ? 'final' : 'tranche', spent });
    const reported = await stage.application(id);
    if (move === 'end' && waitingReport(reported)) {
      await step(reviewReport, { outcome: 'accepted' });
      assert.ok(
        waitingReport(await stage.application(id)),
        'a final report needs the outcome that was shown',
      );
    }
    const shown = waitingReport(reported) ? await shownOutcome(manager, reported) : '';
    await step(reviewReport, { outcome: 'accepted', shown, ...(move === 'claim' && { amount }) });
  }
  const award = await stage.application(id);
  for (const { id: trancheId, balances } of tranchesNow(award).filter((one) => one.balances.payable > 0n))
    played(await prepareOrder(manager, award, trancheId, stage.sent({ seen: `${balances.payable}` })));
  const orders = await readOrders(stage.ctx, [await stage.application(id)]);
  for (const order of orders.filter((one) => one.state === 'prepared')) {
    played(await approveOrder(operator, order, stage.sent(await approvalFields(stage.ctx, order.award))));
    played(await confirmPayment(operator, order, stage.sent(usual)));
  }
}

interface Stored {
  readonly cents: bigint;
  readonly day: string;
}

function storedEntries(world: World, id: string, kind: string): Promise<Stored[]> {
  const query =
    'select cents, on_day as day from funding.entry where award_id = $1 and kind = $2 order by seq';
  return sqlOn<Stored>(world, query, [id, kind]);
}

const plain = (text: string): string => text.replace(/\s+/g, ' ');
const totalOf = (entries: readonly Stored[]): bigint => sumCents(entries.map((one) => one.cents));
const euros = (cents: bigint): string => plain(formatAmount(cents, 'fr'));

async function assertPages(world: World, award: Application, payments: readonly Stored[]): Promise<void> {
  const visitor = world.visitor();
  const released = totalOf(await storedEntries(world, award.id, 'decommitment'));
  const [paid, whole] = [euros(totalOf(payments)), euros(1_200_000n - released)];
  const page = await visitor.get(applicationPath(award.id));
  page.shows(`${paid} ${moneyWords.paidOf.fr(whole)}`);
  const timeline = plain(page.root.querySelector('[aria-labelledby=calendrier] ol')?.structuredText ?? '');
  const table = plain((await visitor.get(tabPath(award, 'comptes'))).text);
  for (const { cents, day } of payments) {
    assert.ok(
      timeline.includes(plain(`${euros(cents)} ${timelineWords.paidOn.fr(formatShortDate(day, 'fr'))}`)),
      timeline,
    );
    assert.ok(table.includes(plain(worded(applicationWords.paidOn, { amount: cents, day }, 'fr'))), table);
  }
  assert.equal(timeline.split(timelineWords.paidOn.fr('')).length - 1, payments.length, timeline);
  // What is paid, to come and released adds up to the award.
  const amounts = timeline.match(/(?<![\d,])\d{1,2}(?: \d{3})(?:,\d\d)? €|\b\d{1,3}(?:,\d\d)? €/g);
  const shown = (amounts ?? []).map((text) =>
    BigInt(Math.round(Number(text.replace(/[ €]/g, '').replace(',', '.')) * 100)),
  );
  assert.equal(sumCents(shown), 1_200_000n, timeline);
  (await visitor.get(`/recherche?q=${award.title}`)).shows(`${paid} payés sur ${whole}`);
}

async function assertPapers(world: World, award: Application, payments: readonly Stored[]): Promise<void> {
  const read = async (path: string): Promise<string> =>
    (await world.visitor().get(path)).withStatus(200).body;
  const mails = (await outbox(world, {}))
    .map((one) => plain(one.body))
    .filter((body) => body.includes(award.title));
  const transfers = mails.flatMap((body) => /Un virement de .*? sur votre compte/.exec(body) ?? []);
  const stated = payments.map(({ cents, day }) =>
    plain(worded(paymentWords.news, { amount: cents, day }, 'fr')).replace(/ se terminant.*/, ''),
  );
  assert.deepEqual(new Set(transfers), new Set(stated));

  const orders = await readOrders(world.ctx, [award]);
  for (const order of orders.slice(-1))
    assert.deepEqual(
      figuresOf(order, orders, []).earlier.map(({ cents, paidOn }) => ({
        cents: BigInt(cents),
        day: paidOn,
      })),
      payments,
    );

  const { grants } = JSON.parse(await read('/financements/exports/360giving-repetition.json'));
  const grant = grants.find((one: { id: string }) => one.id.endsWith(award.id));
  assert.equal(grant.amountDisbursed, Number(totalOf(payments)) / 100);
  assert.deepEqual(
    grant.disbursementTransaction.map((one: { value: number; transactionDate: string }) => [
      one.value,
      one.transactionDate,
    ]),
    payments.map(({ cents, day }) => [Number(cents) / 100, day]),
  );
  assert.equal(JSON.parse(await read(`/api/v1/awards/${award.id}`)).paidCents, Number(totalOf(payments)));
  const rows: Record<string, string>[] = parse(
    await read('/financements/exports/scdl-subventions-repetition.csv?seuil=aucun'),
    { columns: true },
  );
  const [from = '', to = from] =
    rows.find((one) => one['objet']?.endsWith(award.title))?.['datesPeriodeVersement']?.split('/') ?? [];
  for (const { day } of payments) assert.ok(from <= day && day <= to, `${day} is not in ${from}/${to}`);
}

onPeople('every amount and day shown as paid is a stored payment, or a sum of them', async (world) => {
  const stage = new Stage({ ...world.ctx, author: { kind: 'system', id: 'example', mandateId: null } });
  await rehearseCalls(stage);
  let paymentCount = 0;
  for (const [rank, history] of (await sampleLives(histories, 3)).entries()) {
    const project = {
      key: `paid-${rank}`,
      by: 1,
      call: events,
      title: `Histoire${rank}x`,
      instrument: 'grant',
    } as const;
    const says = { cost: '45 000', siret: fictitiousSiret(100 + rank) };
    const id = await rehearseProject(stage, {
      ...project,
      tranches: [6000, 6000],
      days: -40,
      until: 'agreed',
      papers: true,
      says,
    });
    for (const [turn, { move, cents }] of history.entries()) await play(stage, id, turn - 10, move, cents);
    const [award, payments] = [await stage.application(id), await storedEntries(world, id, 'payment')];
    await assertPages(world, award, payments);
    await assertPapers(world, award, payments);
    paymentCount += payments.length;
  }
  assert.notEqual(paymentCount, 0);
});
