import { present } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { needsNewAccount } from './amendment.rules.ts';
import type { Application } from './application.rules.ts';
import type { TrancheNow } from './application-state.rules.ts';
import { accountNumber, type BankAccount, isSameAccount } from './bank-account.rules.ts';
import type { Entry } from './entry.rules.ts';
import { isInterested, keepsBooks, manages } from './rights.rules.ts';
import { blocksPayment } from './signed-copy.rules.ts';

export interface Approval {
  readonly orderId: string;
  readonly personId: string;
  readonly accountId: string;
  /** How a shared or changed account was checked. */
  readonly accountReason: string | null;
  readonly day: string;
  /** Set if the terms had no signed and checked copy. `unconfirmed`: a stored approval that was given without the tick. */
  readonly unsigned: 'confirmed' | 'unconfirmed' | null;
  readonly fileId: string | null;
  /** The transfer files that it was taken out of. */
  readonly formerFileIds: readonly string[];
  /** The last version. */
  readonly certificate: Certificate | null;
}

/** An order that was given to a public accountant. */
interface Certificate {
  readonly version: number;
  readonly day: string;
  /** The last version. */
  readonly mandate: PaymentMandate | null;
}

/** The « mandat de paiement ». It has no number and no date if the certificate was rejected before it was issued. */
interface PaymentMandate {
  readonly version: number;
  readonly number: string | null;
  readonly issuedOn: string | null;
  readonly rejectedOn: string | null;
  readonly reason: string | null;
}

export interface Order extends Entry {
  readonly award: Application;
  /** Of its tranche. */
  readonly rank: number;
  /** `blocked`: approved for an account that is no longer the beneficiary's. `sent`: in a transfer file. */
  readonly state:
    | 'prepared'
    | 'approved'
    | 'blocked'
    | 'sent'
    | 'certified'
    | 'mandated'
    | 'rejected'
    | 'paid'
    | 'voided';
  /** The account that was approved; until then, the one in force. */
  readonly account: BankAccount;
  readonly approval: Approval | null;
  /** The payment or the void that stands. */
  readonly settlement: Entry | null;
  /** The day of the last thing that happened to it: it is not paid earlier. */
  readonly since: string;
}

export function accountInForce({ accounts }: Application) {
  return present(accounts.at(-1), 'an award is accepted with an account');
}

/** The account that the one in force replaced. */
export function formerAccount(award: Application) {
  return (
    award.accounts.findLast((one) => accountNumber(one) !== accountNumber(accountInForce(award))) ?? null
  );
}

export function ordersOf(award: Application, approvals: ReadonlyMap<string, Approval>): Order[] {
  return award.entries
    .filter((one) => one.kind === 'order')
    .map((entry) => {
      const approval = approvals.get(entry.id) ?? null;
      const answers = award.entries.filter((one) => one.resolves === entry.id);
      const settlement = answers.find((one) => !one.reverses && !one.reversedBy) ?? null;
      const inForce = accountInForce(award);
      const account = award.accounts.find((one) => one.id === approval?.accountId) ?? inForce;
      return {
        ...entry,
        award,
        approval,
        settlement,
        rank: present(
          award.proposal?.tranches.find((one) => one.id === entry.trancheId),
          'it pays a tranche',
        ).rank,
        state: orderState(settlement, approval, isSameAccount(account, inForce, award)),
        account,
        since:
          [approval ?? entry, ...answers]
            .map((one) => one.day)
            .sort()
            .at(-1) ?? entry.day,
      };
    });
}

function orderState(
  settlement: Entry | null,
  approval: Approval | null,
  isAccountInForce: boolean,
): Order['state'] {
  if (settlement) return settlement.kind === 'payment' ? 'paid' : 'voided';
  if (!approval) return 'prepared';
  if (approval.fileId) return 'sent';
  if (!approval.certificate) return isAccountInForce ? 'approved' : 'blocked';
  const { mandate } = approval.certificate;
  if (!mandate) return 'certified';
  return mandate.rejectedOn ? 'rejected' : 'mandated';
}

export function hasAccountChanged({ account, award }: Order): boolean {
  return !isSameAccount(account, accountInForce(award), award);
}

/** An order that has left keeps its method. Until then it follows its envelope. */
export function isPaidByCertificate({ approval, award }: Order): boolean {
  if (approval?.certificate) return true;
  return !approval?.fileId && award.call.envelope.paymentMethod === 'certificate';
}

export function isWithAccountant({ state }: Order): boolean {
  return state === 'certified' || state === 'mandated';
}

export function mandateOf({ approval }: Order): PaymentMandate | null {
  return approval?.certificate?.mandate ?? null;
}

/** Also the bank reference of its payment, which a correction of the mandate's number then leaves true. */
export function certificateReference({ seq }: Order): string {
  return `CP-${seq}`;
}

export function mayPrepare(hand: ActionContext, award: Application): boolean {
  return manages(hand, award.call.envelope) && !isInterested(hand, award);
}

/** Approves, sends, confirms and voids. */
export function mayPay(hand: ActionContext, award: Application): boolean {
  return (keepsBooks(hand) || manages(hand, award.call.envelope)) && !isInterested(hand, award);
}

/** Why no order can be prepared for this tranche (FND-08); null when one can. */
export function trancheObstacle({ balances, state }: TrancheNow, award: Application) {
  if (balances.payable > 0n && needsNewAccount(award)) return 'NEW_ACCOUNT_NEEDED';
  if (balances.payable > 0n) return blocksPayment(award.signedCopies) ? 'COPY_NOT_ACCEPTED' : null;
  if (['ordered', 'paid', 'partly_repaid', 'repaid'].includes(state)) return 'ALREADY_ORDERED';
  return state === 'cancelled' ? 'NOT_NOW' : 'CONDITION_NOT_MET';
}

/** What is done to an order, with the noun that ends the address of its form. */
export const orderVerbs = { approve: 'approbation', confirm: 'confirmation', void: 'annulation' } as const;
export type OrderVerb = keyof typeof orderVerbs;

/** Why this person cannot do that to the order now; null when they can. Guards, forms and links all ask here. */
export function orderObstacle({ viewer }: ActionContext, order: Order, verb: OrderVerb) {
  if (order.settlement) return 'ORDER_SETTLED';
  if (verb === 'confirm' && !order.approval) return 'NOT_APPROVED';
  if (verb === 'confirm' && isPaidByCertificate(order)) return 'PAID_BY_CERTIFICATE';
  if (verb === 'approve' && order.approval) return 'ALREADY_APPROVED';
  const involved = [order.personId, accountInForce(order.award).givenBy];
  return verb === 'approve' && involved.includes(viewer.personId) ? 'FOUR_EYES' : null;
}

/** What a payment or a void takes from its order. */
export function resolving({ id, envelopeId, awardId, trancheId, cents, act }: Order) {
  return { resolves: id, envelopeId, awardId, trancheId, cents, act };
}

/** An id within the 35 characters of ISO 20022. That of an order is its EndToEndId. */
export function bankId(id: string): string {
  return id.replaceAll('-', '').toUpperCase();
}
