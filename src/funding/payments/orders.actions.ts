import { newId } from '#kit/base/ids.ts';
import { ok, present, refuse } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import { Stop } from '#kit/http/stop.ts';
import type { Held } from '../applications/locking.queries.ts';
import { paymentKey } from '../applications/notify.actions.ts';
import { enqueueForApplication } from '../applications/queue.actions.ts';
import { outcomeOf } from '../applications/step.actions.ts';
import { mailFact, trancheFactsOf } from '../core/mail-facts.messages.ts';
import { holdEnvelopes } from '../ledger/locking.queries.ts';
import { recordAct } from '../ledger/record.actions.ts';
import {
  type AccountWarning,
  checkAccount,
  hasUnseenWarning,
  warningsVersion,
} from '../model/account-check.rules.ts';
import type { Application } from '../model/application.rules.ts';
import { tranchesNow } from '../model/application-state.rules.ts';
import { accountEnding } from '../model/bank-account.rules.ts';
import type { Envelope } from '../model/envelope.rules.ts';
import {
  type Approval,
  accountInForce,
  hasAccountChanged,
  isWithAccountant,
  mayPay,
  mayPrepare,
  type Order,
  orderObstacle,
  resolving,
  trancheObstacle,
} from '../model/order.rules.ts';
import { stopIfInterested } from '../model/rights.rules.ts';
import { lacksSignature } from '../model/signature.rules.ts';
import { type BankRefusal, paymentWords } from './messages.ts';
import { pain001 } from './pain-001.rules.ts';
import { readReplacement, sendableOrders } from './queries.ts';
import { unexplainedDebit } from './statements.queries.ts';
import type { BankTables } from './tables.ts';

/** Orders all that is payable of a tranche, and holds as much of the payment appropriations (L7). */
export async function prepareOrder(hand: ActionContext, award: Application, trancheId: string, sent: Sent) {
  stopIfInterested(hand, award);
  if (!mayPrepare(hand, award)) throw new Stop('FORBIDDEN');
  return enqueueForApplication<BankRefusal>(hand, award, sent, async ({ db, application: held }) => {
    const tranches = tranchesNow(held);
    const tranche = present(
      tranches.find((one) => one.id === trancheId),
      'the tranche is of this award',
    );
    const cents = tranche.balances.payable;
    const code =
      trancheObstacle(tranche, held) ?? (sent.form.text('seen') === `${cents}` ? null : 'CHANGED_MEANWHILE');
    if (code) return refuse({ field: null, code });
    // The bank may have executed an order that was voided here.
    for (const { resolves } of held.entries.filter(
      (one) => one.kind === 'void' && one.trancheId === trancheId,
    )) {
      const debit = resolves && (await unexplainedDebit({ db }, resolves));
      if (debit) return refuse({ field: null, code: 'WAS_DEBITED', day: debit.day });
    }
    return ok(
      outcomeOf(hand, award, sent, {
        event: 'order.prepared',
        postings: [
          { kind: 'order', trancheId, cents, act: present(award.decision?.act, 'an award has its act') },
        ],
      }),
    );
  });
}

type OrderRef = Pick<Order, 'id' | 'award'>;

function stopUnlessMayPay(hand: ActionContext, award: Application): void {
  stopIfInterested(hand, award);
  if (!mayPay(hand, award)) throw new Stop('FORBIDDEN');
}

async function lockedOrder(held: Held, id: string): Promise<Order> {
  return present(
    (await held.orders()).find((one) => one.id === id),
    'an order is never removed',
  );
}

/** A shared or changed account is confirmed with the box `checked` and a reason. */
function readAccountReason(read: FormReader<BankRefusal>): string {
  if (!read.has('checked')) read.object('checked', 'NOT_ATTESTED');
  return read.text('accountReason', 500);
}

function readUnsigned(read: FormReader<BankRefusal>, award: Application): Approval['unsigned'] {
  if (!lacksSignature(award)) return null;
  if (!read.has('unsigned')) read.object('unsigned', 'AGREEMENT_UNSIGNED');
  return 'confirmed';
}

/**
 * The second pair of eyes, on the very account that the page showed. The approval also confirms that account. `seenWarnings` are
 * those that the page showed, if the caller knows them.
 */
export async function approveOrder(
  hand: ActionContext,
  { id, award }: OrderRef,
  sent: Sent,
  seenWarnings: readonly AccountWarning[] = [],
) {
  stopUnlessMayPay(hand, award);
  return enqueueForApplication<BankRefusal>(hand, award, sent, async (held) => {
    const order = await lockedOrder(held, id);
    const code = orderObstacle(hand, order, 'approve');
    if (code) return refuse({ field: null, code });
    const read = new FormReader<BankRefusal>(sent.form);
    const account = accountInForce(order.award);
    if (read.optional('text', 'seen') !== account.id) read.object(null, 'CHANGED_MEANWHILE');
    const check = checkAccount(order.award, await held.orders(), await held.relatedAccounts());
    const warningsDiffer = sent.form.text('warnings') !== warningsVersion(check);
    const hasNewWarning = warningsDiffer && hasUnseenWarning(check, seenWarnings);
    // The reason that was given for a warning is kept, even if the warning has gone since.
    const needsReason = check.needsReason || (warningsDiffer && read.has('accountReason'));
    if (hasNewWarning && sent.form.text('seen') === account.id) read.object(null, 'CHANGED_MEANWHILE');
    const person_id = present(hand.viewer.personId, 'a mandate is a person’s');
    const approval = {
      order_id: id,
      account_id: account.id,
      account_reason: needsReason ? readAccountReason(read) : null,
      unsigned: readUnsigned(read, order.award),
      person_id,
      on_day: hand.today,
      at: hand.ctx.now(),
    };
    return read.result(
      outcomeOf(hand, award, sent, {
        event: 'order.approved',
        subject: `funding/entry/${id}`,
        rows: { approval: [approval] },
      }),
    );
  });
}

/**
 * Also when the account has changed since: a transfer that was made is a fact, and hiding it would have it made again.
 * The box `toFormer` is then required.
 */
export async function confirmPayment(hand: ActionContext, { id, award }: OrderRef, sent: Sent) {
  stopUnlessMayPay(hand, award);
  return enqueueForApplication<BankRefusal>(hand, award, sent, async (held) => {
    const order = await lockedOrder(held, id);
    const code = orderObstacle(hand, order, 'confirm');
    if (code) return refuse({ field: null, code });
    const read = new FormReader<BankRefusal>(sent.form);
    if (hasAccountChanged(order) && !read.has('toFormer')) read.object('toFormer', 'ACCOUNT_REPLACED');
    if (!read.has('bankReference')) read.object('bankReference', 'BANK_REFERENCE_REQUIRED');
    const [reference, day] = [read.text('bankReference', 140), read.day('day', hand.today)];
    if (day < order.since) read.object('day', 'DAY_BEFORE', { day: order.since });
    return read.result(
      outcomeOf(hand, award, sent, {
        event: 'payment.confirmed',
        subject: `funding/entry/${id}`,
        ...paymentOf(order, day, reference),
      }),
    );
  });
}

/** The tranche is payable again, so whoever voids what the bank has must know that it did not pay. */
export async function voidOrder(hand: ActionContext, { id, award }: OrderRef, sent: Sent) {
  stopUnlessMayPay(hand, award);
  return enqueueForApplication<BankRefusal>(hand, award, sent, async (held) => {
    const order = await lockedOrder(held, id);
    const code = orderObstacle(hand, order, 'void');
    if (code) return refuse({ field: null, code });
    const read = new FormReader<BankRefusal>(sent.form);
    const notExecuted = read.has('notExecuted');
    if (order.state === 'sent' && !notExecuted) read.object('notExecuted', 'MAY_BE_EXECUTED');
    if (isWithAccountant(order) && !notExecuted) read.object('notExecuted', 'MAY_BE_PAID');
    const debit = await unexplainedDebit(held, order.id);
    if (debit) read.object(null, 'WAS_DEBITED', { day: debit.day });
    return read.result(
      outcomeOf(hand, award, sent, {
        event: 'order.voided',
        subject: `funding/entry/${id}`,
        data: { notExecuted },
        postings: [{ ...resolving(order), kind: 'void', day: hand.today, act: read.text('act') }],
      }),
    );
  });
}

/** The entry of a payment, and what the beneficiary is told by the same act. */
export function paymentOf(order: Order, day: string, bankReference: string) {
  return {
    postings: [{ ...resolving(order), kind: 'payment', day, bankReference }],
    news: {
      to: ['applicant'],
      subject: 'paid',
      says: paymentWords.news,
      amount: order.cents,
      day,
      facts: [
        ...trancheFactsOf(order.award, order.rank, order.cents),
        mailFact('bankReference', { text: bankReference }),
      ],
      text: accountEnding(order.account),
      announces: [paymentKey(order.id)],
    },
  } as const;
}

/** Puts in one file the approved orders that this person may pay, if they are still those that the page showed. */
export function sendOrders(hand: ActionContext, envelope: Envelope, sent: Sent) {
  return recordAct<BankRefusal>(
    hand,
    'orders.answer',
    sent,
    async (tx) => {
      await holdEnvelopes(tx, [envelope.id]);
      const orders = await sendableOrders({ db: readOnly(tx) }, hand, envelope);
      const ids = orders.map((one) => one.id);
      if (ids.length === 0) return refuse({ field: null, code: 'NOTHING_TO_SEND' });
      if (ids.join() !== sent.form.text('seen')) return refuse({ field: null, code: 'ORDERS_CHANGED' });
      const id = await storeFile(tx, hand, envelope, orders);
      await tx
        .withTables<BankTables>()
        .insertInto('funding.sending')
        .values(ids.map((order_id) => ({ order_id, file_id: id })))
        .execute();
      return ok({
        event: 'orders.sent',
        subject: `funding/envelope/${envelope.id}`,
        data: { file: id, orders: ids },
      });
    },
    { order_sent_once: { field: null, code: 'ORDERS_CHANGED' } },
  );
}

/**
 * Moves the sound orders of a file that the bank never got to a new file. They keep their approval and their identifier. The
 * others stay in the former file, until they are cancelled or confirmed.
 */
export function replaceFile(
  hand: ActionContext,
  envelope: Envelope,
  formerId: string,
  sent: Submitted<{ readonly seen: string }>,
): ReturnType<typeof sendOrders> {
  return recordAct<BankRefusal>(
    hand,
    'orders.answer',
    sent,
    async (tx) => {
      await holdEnvelopes(tx, [envelope.id]);
      const { movable } = await readReplacement({ db: readOnly(tx) }, hand, envelope, formerId);
      const ids = movable.map((one) => one.id);
      if (ids.length === 0) return refuse({ field: null, code: 'NOTHING_TO_MOVE' });
      if (ids.join() !== sent.values.seen) return refuse({ field: null, code: 'ORDERS_CHANGED' });
      const id = await storeFile(tx, hand, envelope, movable);
      await tx
        .withTables<BankTables>()
        .insertInto('funding.resending')
        .values(ids.map((order_id) => ({ order_id, former_file_id: formerId, file_id: id })))
        .execute();
      return ok({
        event: 'orders.sent',
        subject: `funding/envelope/${envelope.id}`,
        data: { file: id, orders: ids, replaces: formerId },
      });
    },
    { order_resent_once: { field: null, code: 'ORDERS_CHANGED' } },
  );
}

async function storeFile(
  tx: Tx,
  hand: ActionContext,
  envelope: Envelope,
  orders: readonly Order[],
): Promise<string> {
  const at = hand.ctx.now();
  const id = newId(at);
  const body = pain001({ id, at, day: hand.today }, orders[0]?.award.call.envelope ?? envelope, orders);
  await tx
    .withTables<BankTables>()
    .insertInto('funding.payment_file')
    .values({ id, envelope_id: envelope.id, body, on_day: hand.today, at })
    .execute();
  return id;
}
