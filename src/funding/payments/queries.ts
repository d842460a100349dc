import { isId } from '#kit/base/ids.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { among } from '#kit/db/parameters.ts';
import type { Objection } from '#kit/http/objection.ts';
import { readOrders } from '../applications/orders.queries.ts';
import { readAwards } from '../applications/queries.ts';
import { balancesOn } from '../ledger/entries.queries.ts';
import { readEnvelopes } from '../ledger/envelopes.queries.ts';
import { needsNewAccount } from '../model/amendment.rules.ts';
import type { Application } from '../model/application.rules.ts';
import type { TrancheNow } from '../model/application-state.rules.ts';
import type { Envelope } from '../model/envelope.rules.ts';
import { bankId, mayPay, type Order } from '../model/order.rules.ts';
import { oversees } from '../model/rights.rules.ts';
import { blocksPayment } from '../model/signed-copy.rules.ts';
import { isSendable, transferObstacle } from './pain-001.rules.ts';
import { unexplainedDebits } from './statements.queries.ts';
import type { BankTables } from './tables.ts';
import { fileStates, isReplaceable } from './transfer-file.rules.ts';

/** What this person would put in the envelope's next file. */
export async function sendableOrders(
  ctx: Pick<Ctx, 'db'>,
  hand: ActionContext,
  { id }: Envelope,
): Promise<Order[]> {
  const orders = await readOrders(ctx, await readAwards(ctx, (call) => call.envelope.id === id));
  return orders.filter((one) => isSendable(one) && mayPay(hand, one.award));
}

/** `movable` is what this person would put in a new file: nothing once a statement shows that the bank had the former one. */
export async function readReplacement(
  ctx: Pick<Ctx, 'db'>,
  hand: ActionContext,
  { id }: Envelope,
  fileId: string,
): Promise<Record<'heldBack' | 'movable', readonly Order[]>> {
  const orders = await readOrders(ctx, await readAwards(ctx, (call) => call.envelope.id === id));
  const state = fileStates(orders)(fileId);
  const { heldBack, sound } = state;
  const debited = new Set((await unexplainedDebits(ctx)).map((one) => one.endToEndId));
  const isOpen = isReplaceable(state) && ![...heldBack, ...sound].some((one) => debited.has(bankId(one.id)));
  const isMovable = (one: Order): boolean => mayPay(hand, one.award) && transferObstacle(one) === null;
  return { heldBack, movable: isOpen ? sound.filter(isMovable) : [] };
}

/** Null unless it is of an envelope that this person oversees. */
export async function findPaymentFile(hand: ActionContext, id = '') {
  if (!isId(id)) return null;
  const theirs = (await readEnvelopes(hand.ctx)).filter((one) => oversees(hand, one)).map((one) => one.id);
  const file = await hand.ctx.db
    .withTables<BankTables>()
    .selectFrom('funding.payment_file as file')
    .innerJoin('funding.envelope as envelope', 'envelope.id', 'file.envelope_id')
    .select(['file.id', 'body', 'on_day as day', 'standing', 'envelope_id as envelopeId'])
    .where('file.id', '=', id)
    .where(among('envelope_id', theirs))
    .executeTakeFirst();
  return file ?? null;
}

/** What an action on an order would refuse whatever is typed. Pages show the reason in place of the button. */
export interface PaymentObstacles {
  toPrepare(
    award: Application,
    tranche: TrancheNow,
  ): Objection<'OVER_CREDITS' | 'WAS_DEBITED' | 'COPY_NOT_ACCEPTED' | 'NEW_ACCOUNT_NEEDED'> | null;
  /** A statement shows this order's debit, so it cannot be voided. */
  wasDebited(orderId: string): boolean;
}

export async function readPaymentObstacles(
  { ctx, today }: ActionContext,
  envelopes: readonly Envelope[],
): Promise<PaymentObstacles> {
  const balancesOf = await balancesOn(
    ctx,
    envelopes.map((one) => one.id),
    today,
  );
  const debits = await unexplainedDebits(ctx);
  const debitDays = new Map(debits.map((one) => [one.endToEndId, one.day]));
  return {
    wasDebited: (orderId) => debitDays.has(bankId(orderId)),
    toPrepare: (award, { id, balances: { payable } }) => {
      if (needsNewAccount(award)) return { field: null, code: 'NEW_ACCOUNT_NEEDED' };
      if (blocksPayment(award.signedCopies)) return { field: null, code: 'COPY_NOT_ACCEPTED' };
      for (const { kind, trancheId, resolves } of award.entries) {
        const day = kind === 'void' && trancheId === id && resolves && debitDays.get(bankId(resolves));
        if (day) return { field: null, code: 'WAS_DEBITED', day };
      }
      const { credits } = balancesOf(award.call.envelope.id);
      return payable > credits
        ? { field: null, code: 'OVER_CREDITS', amount: payable, limit: credits }
        : null;
    },
  };
}
