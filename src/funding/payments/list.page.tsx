import type { ComponentChildren } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { conflictOfInterest } from '#kit/context/conflict.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import { choicesOf } from '#kit/forms/questions.tsx';
import { worded } from '#kit/http/objection.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import type { BulkAction, List, ListColumn } from '#kit/lists/list.ts';
import { listView } from '#kit/lists/list-view.tsx';
import { stateChoices } from '#kit/lists/states.ts';
import { type Crumb, page } from '#kit/ui/page.tsx';
import { applicationWords } from '../applications/messages.ts';
import { readOrders } from '../applications/orders.queries.ts';
import { readAwards } from '../applications/queries.ts';
import { applicantRecipients } from '../applications/recipients.component.ts';
import { beneficiaryColumn, filedName } from '../beneficiaries/beneficiary.component.tsx';
import { fundingTabs, rehearsalNotice } from '../core/layout.component.tsx';
import { actsDone, actTitles, fundingWords, instrumentNames } from '../core/messages.ts';
import { DoneNotice } from '../core/selection.page.tsx';
import { signatureNames, signatureWords } from '../core/signature.messages.ts';
import { readEnvelopes } from '../ledger/envelopes.queries.ts';
import { type TrancheNow, tranchesNow } from '../model/application-state.rules.ts';
import { certificateStepPath, certificateSteps, paymentAct } from '../model/certificate.rules.ts';
import { booksShown, type Envelope, type Standing } from '../model/envelope.rules.ts';
import {
  isPaidByCertificate,
  mandateOf,
  mayPrepare,
  type Order,
  orderObstacle,
} from '../model/order.rules.ts';
import { applicationPath, awardsPath, inBooks, paymentsPath, statementsPath } from '../model/paths.rules.ts';
import { fundingPermissions, isInterested, oversees, withAnyMandate } from '../model/rights.rules.ts';
import { paymentActs, selectionPath } from '../model/selection.rules.ts';
import { signatureOf } from '../model/signature.rules.ts';
import { paymentExportNames } from './export-names.rules.ts';
import { awaitedApprover, Links, linksOf, type Owed, orderStateCell } from './lists.component.tsx';
import { bankRefusals, doneWords, paymentStateNames, paymentWords, statementWords } from './messages.ts';
import { type PaymentObstacles, readPaymentObstacles } from './queries.ts';
import { type FileState, fileStates } from './transfer-file.rules.ts';

/** A tranche that waits for its order, or an order. */
export type Payment = Order | (Owed & TrancheNow & { readonly state: 'payable' });

const sectionOf = {
  payable: 'a-payer',
  prepared: 'a-approuver',
  approved: 'a-envoyer',
  blocked: 'a-envoyer',
  sent: 'en-banque',
  certified: 'comptable',
  mandated: 'comptable',
  rejected: 'comptable',
  paid: 'regles',
  voided: 'regles',
} as const;

export interface Books {
  /** Those that the reader oversees, real or not. */
  readonly envelopes: readonly Envelope[];
  readonly standing: Standing;
}

export async function booksOf(visit: Visit): Promise<Books> {
  const hand = actionContextOf(visit);
  const envelopes = (await readEnvelopes(visit.ctx)).filter((one) => oversees(hand, one));
  return { envelopes, standing: booksShown(visit.url.searchParams.get('livres'), envelopes) };
}

/** GET /financements/paiements */
export const showPayments: Screen = async (visit) => {
  const { lang } = visit;
  const w = inLang(paymentWords, lang);
  const books = await booksOf(visit);
  const { envelopes, standing } = books;
  const actions: Crumb[] = [];
  if (mayWithAny(visit.viewer, fundingPermissions, 'books.audit'))
    actions.push({ path: inBooks(statementsPath, standing), label: statementWords.statements[lang] });
  const other = envelopes.find((one) => one.standing !== standing)?.standing;
  if (other) actions.push({ path: inBooks(paymentsPath, other), label: w[other] });
  return page(visit, {
    title: w.payments,
    heading: { lead: worded(paymentWords.lead, { day: actionContextOf(visit).today }, lang) },
    tabs: fundingTabs(visit),
    notice: rehearsalNotice(standing, visit.lang),
    actions,
    body: (
      <>
        <DoneNotice visit={visit} messages={{ ...doneWords, ...actsDone }} />
        {await listView(visit, await paymentsList(visit, books))}
      </>
    ),
  });
};

/** Tranches and orders by what they wait for; settled orders last, the latest first. */
export async function paymentsList(visit: Visit, books?: Books): Promise<List<Payment>> {
  const { ctx, lang } = visit;
  const w = inLang(paymentWords, lang);
  const hand = actionContextOf(visit);
  const { envelopes, standing } = books ?? (await booksOf(visit));
  const awards = await readAwards(
    ctx,
    ({ envelope }) => envelope.standing === standing && oversees(hand, envelope),
  );
  const payable = awards.flatMap((award) =>
    tranchesNow(award)
      .filter((one) => one.balances.payable > 0n)
      .map((one): Payment => ({ ...one, award, cents: one.balances.payable, state: 'payable' })),
  );
  const orders = await readOrders(ctx, awards);
  const settled = orders
    .filter((one) => sectionOf[one.state] === 'regles')
    .sort((a, b) => Number(a.since < b.since) - Number(a.since > b.since));
  const obstacles = await readPaymentObstacles(hand, envelopes);
  const stateOfFile = fileStates(orders);
  const fileName = lang === 'fr' ? 'paiements' : 'payments';
  return {
    path: paymentsPath,
    title: w.payments,
    fileName: standing === 'real' ? fileName : `${fileName}-repetition`,
    exportNames: paymentExportNames,
    count: w.count,
    rows: [...payable, ...orders.filter((one) => sectionOf[one.state] !== 'regles'), ...settled],
    key: (one) => one.id,
    name: (one) => `${one.award.title}, tranche ${one.rank}`,
    columns: [
      ...columnsOf(
        visit,
        orders,
        envelopes.filter((one) => one.standing === standing),
      ),
      ...awardColumns(lang),
      {
        type: 'links',
        head: w.next,
        wraps: true,
        cell: (one) => nextStep(visit, one, obstacles, stateOfFile),
      },
    ],
    sections: {
      all: [
        { id: sectionOf.payable, caption: w.payable },
        { id: sectionOf.prepared, caption: w.toApprove },
        { id: sectionOf.approved, caption: w.toSend },
        { id: sectionOf.sent, caption: w.atBank, note: w.atBankNote },
        { id: sectionOf.certified, caption: w.atAccountant },
        { id: sectionOf.paid, caption: w.settled },
      ],
      of: (one) => sectionOf[one.state],
    },
    pageSize: 25,
    keptParameters: ['livres'],
    empty: {
      title: w.none,
      text: w.noneHint,
      action: { path: awardsPath, label: applicationWords.awards[lang] },
    },
    actions: bulkActions(visit, payable.length > 0, orders),
    alsoSearched: (one) => filedName(one.award),
    recipients: applicantRecipients(visit, (one: Payment) => one.award),
  };
}

/** Only the steps for which some row waits. */
function bulkActions(visit: Visit, hasPayable: boolean, orders: readonly Order[]): BulkAction[] {
  const { viewer, lang } = visit;
  if (!mayWithAny(viewer, fundingPermissions, 'orders.answer')) return [];
  const hand = actionContextOf(visit);
  const waits = {
    ordre: hasPayable && mayWithAny(viewer, fundingPermissions, 'envelope.manage'),
    approbation: orders.some((one) => !orderObstacle(hand, one, 'approve')),
    confirmation: orders.some((one) => !orderObstacle(hand, one, 'confirm')),
  };
  const forAccountant = orders.some(isPaidByCertificate)
    ? (['certify', 'mandate', 'recordPayment', 'reject'] as const)
    : [];
  return [
    ...paymentActs
      .filter((act) => waits[act])
      .map((act) => ({ path: selectionPath, act, label: actTitles[act][lang] })),
    ...forAccountant
      .filter((step) => step !== 'recordPayment' || orders.some(certificateSteps[step].allows))
      .map((step) => ({
        path: certificateStepPath(step),
        label: paymentWords[step][lang],
        ...(step === 'recordPayment' && { act: paymentAct }),
      })),
  ];
}

function columnsOf(
  visit: Visit,
  orders: readonly Order[],
  envelopes: readonly Envelope[],
): ListColumn<Payment>[] {
  const { lang } = visit;
  const names = inLang(fundingWords, lang);
  const stateCell = orderStateCell(visit, orders);
  return [
    beneficiaryColumn(visit, (one: Payment) => one.award),
    {
      type: 'text',
      id: 'projet',
      head: names.project,
      wraps: true,
      value: (one) => one.award.title,
      cell: ({ award, rank }) => (
        <a href={visit.href(applicationPath(award.id))}>
          {award.title}, tranche&nbsp;{rank}
        </a>
      ),
    },
    {
      type: 'number',
      id: 'tranche',
      head: 'Tranche',
      summed: false,
      value: (one) => one.rank,
      exportOnly: true,
    },
    {
      type: 'choice',
      id: 'enveloppe',
      head: names.envelope,
      wraps: true,
      value: (one) => one.award.call.envelope.slug,
      choices: envelopes.map((one) => ({ value: one.slug, label: one.name[lang] })),
      filter: true,
    },
    { type: 'money', id: 'montant', head: names.amount, value: (one) => one.cents, filter: true },
    {
      type: 'choice',
      id: 'etat',
      head: names.state,
      wraps: true,
      value: (one) => one.state,
      choices: stateChoices(inLang(paymentStateNames, lang), {
        payable: 'waiting',
        prepared: 'waiting',
        approved: 'waiting',
        blocked: 'failed',
        sent: 'waiting',
        certified: 'waiting',
        mandated: 'waiting',
        rejected: 'failed',
        paid: 'good',
        voided: 'neutral',
      }),
      cell: (one) => (one.state === 'payable' ? paymentStateNames.payable[lang] : stateCell(one)),
      filter: true,
    },
    {
      type: 'date',
      id: 'depuis',
      head: paymentWords.since[lang],
      value: (one) => (one.state === 'payable' ? null : one.since),
      filter: true,
      exportOnly: true,
    },
    {
      type: 'text',
      id: 'reference',
      head: names.bankReference,
      value: (one) => (one.state === 'payable' ? null : (one.settlement?.bankReference ?? null)),
      exportOnly: true,
    },
    {
      type: 'text',
      id: 'mandat',
      head: paymentWords.mandateNumber[lang],
      value: (one) => (one.state === 'payable' ? null : (mandateOf(one)?.number ?? null)),
      exportOnly: true,
    },
    {
      type: 'date',
      id: 'date-mandat',
      head: paymentWords.mandateDay[lang],
      value: (one) => (one.state === 'payable' ? null : (mandateOf(one)?.issuedOn ?? null)),
      exportOnly: true,
    },
  ];
}

function awardColumns(lang: Lang): ListColumn<Payment>[] {
  return [
    {
      type: 'choice',
      id: 'convention',
      head: signatureWords.agreement[lang],
      value: (one) => signatureOf(one.award),
      choices: choicesOf(inLang(signatureNames, lang)),
      filter: true,
      exportOnly: true,
    },
    {
      type: 'choice',
      id: 'instrument',
      head: fundingWords.instrument[lang],
      value: (one) => one.award.instrument,
      choices: choicesOf(inLang(instrumentNames, lang)),
      exportOnly: true,
    },
  ];
}

function nextStep(
  visit: Visit,
  payment: Payment,
  obstacles: PaymentObstacles,
  stateOfFile: (fileId: string) => FileState,
): ComponentChildren {
  if (payment.state !== 'payable') {
    const links = linksOf(visit, payment, obstacles, stateOfFile);
    const awaited = awaitedApprover(visit, payment);
    const offered = links.length > 0 && <Links visit={visit} links={links} />;
    return awaited ? (
      <div class="stack" data-gap="small">
        <p>{awaited}</p>
        {offered}
      </div>
    ) : (
      offered
    );
  }
  const { lang } = visit;
  const hand = actionContextOf(visit);
  const { award } = payment;
  if (isInterested(hand, award)) return conflictOfInterest(award.organisationName)[lang];
  const obstacle = obstacles.toPrepare(award, payment);
  if (obstacle) return worded(bankRefusals[obstacle.code], obstacle, lang);
  return (
    withAnyMandate(hand, (one) => mayPrepare(one, award)) && (
      <a href={visit.href(`${paymentsPath}/tranches/${payment.id}`)}>{paymentWords.prepare[lang]}</a>
    )
  );
}
