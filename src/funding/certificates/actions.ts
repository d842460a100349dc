import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import type { Objection } from '#kit/http/objection.ts';
import { Stop } from '#kit/http/stop.ts';
import { readRelatedAccounts } from '../applications/accounts.queries.ts';
import { retractEntry, tell } from '../applications/notify.actions.ts';
import { readOrders } from '../applications/orders.queries.ts';
import { applicationsById } from '../applications/queries.ts';
import { holdEnvelopes } from '../ledger/locking.queries.ts';
import { type Deed, recordAct } from '../ledger/record.actions.ts';
import { checkAccount } from '../model/account-check.rules.ts';
import { type CertificateStep, certificateSteps } from '../model/certificate.rules.ts';
import type { Entry } from '../model/entry.rules.ts';
import { managerOn } from '../model/envelope.rules.ts';
import {
  certificateReference,
  hasAccountChanged,
  mandateOf,
  mayPay,
  type Order,
} from '../model/order.rules.ts';
import { keepsBooks } from '../model/rights.rules.ts';
import { paymentOf } from '../payments/orders.actions.ts';
import { type CertificateRefusal, certificateWords } from './messages.ts';
import { supportingDocuments, supportingPieces } from './queries.ts';
import { bareNumber, type CertificateContent, figuresOf, numberField, versionOf } from './rules.ts';
import type { CertificateTables } from './tables.ts';

type Postings = NonNullable<Deed['postings']>;
type OrdersAction = (
  hand: ActionContext,
  seen: readonly Order[],
  sent: Sent,
) => ReturnType<typeof recordAct<CertificateRefusal>>;

interface Locked {
  readonly tx: Tx;
  readonly hand: ActionContext;
  readonly read: FormReader<CertificateRefusal>;
  readonly orders: readonly Order[];
  /** With the other orders of their awards. */
  readonly all: readonly Order[];
}

/** Locks the orders, checks that they are still as the page showed them, and does the work on all of them or none. */
function ordersAction(
  step: CertificateStep,
  event: string,
  work: (locked: Locked) => Promise<Result<Postings, Objection<CertificateRefusal>>>,
): OrdersAction {
  return (hand, seen, sent) =>
    recordAct<CertificateRefusal>(hand, 'orders.answer', sent, async (tx) => {
      if (seen.length === 0) return refuse({ field: null, code: 'ROWS_CHANGED' });
      await holdEnvelopes(tx, [...new Set(seen.map((one) => one.envelopeId))]);
      const ctx = { db: readOnly(tx) };
      const all = await readOrders(
        ctx,
        await applicationsById(
          ctx,
          seen.map((one) => one.award.id),
        ),
      );
      const ids = new Set(seen.map((one) => one.id));
      const orders = all.filter((one) => ids.has(one.id));
      if (!orders.every((one) => mayPay(hand, one.award))) throw new Stop('FORBIDDEN');
      if (!orders.every(certificateSteps[step].allows) || versionOf(orders) !== sent.form.text('seen'))
        return refuse({ field: null, code: 'ROWS_CHANGED' });
      const postings = await work({ tx, hand, orders, all, read: new FormReader(sent.form) });
      if (!postings.ok) return postings;
      const [first, ...also] = orders.map((one) => ({ event, subject: `funding/entry/${one.id}` }));
      return ok({ ...present(first, 'an order was selected'), also, postings: postings.value });
    });
}

/** Issued again, a certificate keeps its reference and takes the figures and documents of the day. */
export const issueCertificates = ordersAction(
  'certify',
  'certificate.issued',
  async ({ tx, hand, read, orders, all }) => {
    const signatory = read.result({
      name: read.text('signatory', 140),
      capacity: read.text('capacity', 140),
    });
    if (!signatory.ok) return signatory;
    const byAward = Map.groupBy(all, (one) => one.award.id);
    const checked = new Set(orders.filter((one) => one.approval?.accountReason && !hasAccountChanged(one)));
    const relatedTo = await readRelatedAccounts(
      { db: readOnly(tx) },
      [...checked].map((one) => one.award),
    );
    for (const order of orders) {
      const { award } = order;
      const warnings = checked.has(order) ? checkAccount(award, [order], relatedTo(award)).warnings : [];
      const figures = figuresOf(order, byAward.get(award.id) ?? [], orders);
      const pieces = await supportingPieces({ db: readOnly(tx) }, order, figures.reportIds);
      const content: CertificateContent = {
        ...figures,
        ...(warnings.length > 0 && { accountWarnings: [...new Set(warnings.map((one) => one.kind))] }),
        signatory: signatory.value,
        issuerId: managerOn(award.call.envelope, hand.today)?.organisationId ?? null,
        documentIds: (await supportingDocuments({ db: readOnly(tx) }, award, figures.reportIds)).map(
          (one) => one.id,
        ),
        pieceIds: pieces.map((one) => one.id),
      };
      await tx
        .withTables<CertificateTables>()
        .insertInto('funding.certificate')
        .values({
          order_id: order.id,
          version: (order.approval?.certificate?.version ?? 0) + 1,
          content: JSON.stringify(content),
          on_day: hand.today,
          at: hand.ctx.now(),
        })
        .execute();
    }
    return ok([]);
  },
);

/** Records or corrects mandates. A payment date posts the payment; changing or clearing it reverses the one that was posted. */
export const recordMandates = ordersAction('mandate', 'payment_mandate.recorded', async (locked) => {
  const { tx, hand, read, orders } = locked;
  const issuedOn = read.day('day', hand.today);
  const paidOn = read.has('paidOn') ? read.day('paidOn', hand.today) : null;
  if (paidOn !== null && read.sound('day') && paidOn < issuedOn)
    read.object('paidOn', 'DAY_BEFORE', { day: issuedOn });
  const mandates = orders.map((order) => {
    const approvedOn = order.approval?.day ?? order.day;
    if (issuedOn < approvedOn) read.object('day', 'DAY_BEFORE', { day: approvedOn });
    if (paidOn !== null && !order.settlement && paidOn < order.since)
      read.object('paidOn', 'DAY_BEFORE', { day: order.since });
    const number = read.text(read.has(numberField(order)) ? numberField(order) : 'number', 40);
    return { order, number: bareNumber(number), issued_on: issuedOn };
  });
  // In a form about several orders, a blank date leaves their payments as they are.
  const keepsPayments = paidOn === null && orders.length > 1;
  const changed = keepsPayments ? [] : orders.filter((one) => (one.settlement?.day ?? null) !== paidOn);
  for (const { settlement } of keepsPayments ? orders : [])
    if (settlement && settlement.day < issuedOn) read.object('day', 'AFTER_PAYMENT', { day: settlement.day });
  const reversed = changed.flatMap((one) => one.settlement ?? []);
  if (reversed.length > 0 && !keepsBooks(hand)) read.object('paidOn', 'OPERATOR_REVERSES');
  const typed = read.result(mandates);
  if (!typed.ok) return typed;
  await addMandates(locked, mandates);
  const payments =
    paidOn === null
      ? []
      : changed.map((order) => ({ order, ...paymentOf(order, paidOn, certificateReference(order)) }));
  // The outbox sends the oldest message first, and the new date must come last.
  const justBefore = new Date(hand.ctx.now().getTime() - 1);
  for (const { settlement, award: application } of changed)
    if (settlement)
      await retractEntry(tx, { hand, application }, settlement, certificateWords.dateCorrected, justBefore);
  await tell(
    tx,
    payments.map(({ order, news }) => ({ ...news, hand, application: order.award })),
  );
  return ok([
    ...reversed.map((one) => reversal(one, one.day, certificateWords.dateCorrected.fr)),
    ...payments.flatMap((one) => one.postings),
  ]);
});

/** Posts the payment of orders that have their mandate. */
export const recordPayments = ordersAction(
  'recordPayment',
  'payment_mandate.recorded',
  async ({ tx, hand, read, orders }) => {
    const paidOn = read.day('paidOn', hand.today);
    const earliest = orders
      .flatMap((one) => [one.since, mandateOf(one)?.issuedOn ?? one.since])
      .sort()
      .at(-1);
    if (read.sound('paidOn') && earliest && paidOn < earliest)
      read.object('paidOn', 'DAY_BEFORE', { day: earliest });
    const typed = read.result(paidOn);
    if (!typed.ok) return typed;
    const payments = orders.map((order) => ({
      order,
      ...paymentOf(order, paidOn, certificateReference(order)),
    }));
    await tell(
      tx,
      payments.map(({ order, news }) => ({ ...news, hand, application: order.award })),
    );
    return ok(payments.flatMap((one) => one.postings));
  },
);

/** The order stays, with its appropriations reserved: it gets a new mandate or is cancelled. A payment that was posted is reversed. */
export const rejectMandates = ordersAction('reject', 'payment_mandate.rejected', async (locked) => {
  const { tx, hand, read, orders } = locked;
  const [day, reason] = [read.day('day', hand.today), read.text('reason')];
  const mandates = orders.map((order) => {
    const { number = null, issuedOn = null } = mandateOf(order) ?? {};
    const earliest = order.settlement?.day ?? issuedOn ?? order.approval?.day ?? order.day;
    if (day < earliest) read.object('day', 'DAY_BEFORE', { day: earliest });
    return { order, number, issued_on: issuedOn, rejected_on: day, reason };
  });
  const reversed = orders.flatMap((one) => one.settlement ?? []);
  if (reversed.length > 0 && !keepsBooks(hand)) read.object(null, 'OPERATOR_REVERSES');
  const typed = read.result(mandates);
  if (!typed.ok) return typed;
  await addMandates(locked, mandates);
  // The ledger is public, and the reason may name an account.
  for (const { settlement, award: application } of orders)
    if (settlement)
      await retractEntry(tx, { hand, application }, settlement, certificateWords.mandateRejected);
  return ok(reversed.map((one) => reversal(one, day, certificateWords.mandateRejected.fr)));
});

function reversal(payment: Entry, day: string, act: string): Postings[number] {
  return { ...payment, day, act, reverses: payment.id };
}

type NewMandate = Partial<CertificateTables['funding.payment_mandate']> & { readonly order: Order };

async function addMandates({ tx, hand }: Locked, mandates: readonly NewMandate[]): Promise<void> {
  for (const { order, ...row } of mandates)
    await tx
      .withTables<CertificateTables>()
      .insertInto('funding.payment_mandate')
      .values({
        ...row,
        order_id: order.id,
        version: (mandateOf(order)?.version ?? 0) + 1,
        at: hand.ctx.now(),
      })
      .execute();
}
