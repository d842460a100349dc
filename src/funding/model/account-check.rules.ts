// What a second person must know of a bank account before money goes to it.
import { sha256 } from '#kit/base/ids.ts';
import { needsNewAccount } from './amendment.rules.ts';
import type { Application } from './application.rules.ts';
import { tranchesNow } from './application-state.rules.ts';
import { accountKey, type BankAccount, isSameAccount } from './bank-account.rules.ts';
import { legalUnitOf } from './beneficiary.rules.ts';
import type { Standing } from './envelope.rules.ts';
import { accountInForce, formerAccount, type Order } from './order.rules.ts';

/** The account of another award that has the same number or the same legal unit. It is in force there, or an order was approved for it. */
export interface RelatedAccount extends Pick<BankAccount, 'id' | 'iban' | 'details' | 'holder'> {
  /** Grows with each account that is given. */
  readonly seq: number;
  /** It was given before the account that is being checked. */
  readonly isEarlier: boolean;
  readonly isApproved: boolean;
  readonly applicationId: string;
  readonly title: string;
  readonly beneficiary: string;
  readonly legalUnit: string;
  readonly envelopeId: string;
  readonly standing: Standing;
}

export type AccountWarning =
  /** It replaced another account of this award. */
  | { readonly kind: 'changed'; readonly other: BankAccount }
  /** `shared`: another beneficiary gave it too. `differs`: this beneficiary has another account for another award. */
  | { readonly kind: 'shared' | 'differs'; readonly other: RelatedAccount };

export interface AccountCheck {
  readonly account: BankAccount;
  readonly warnings: readonly AccountWarning[];
  /** The order whose approval confirmed the account: the last one with a reason, or else the first. A change voids it. */
  readonly confirmedWith: Order | null;
  /** The next approval must say how the account was checked. */
  readonly needsReason: boolean;
}

export function hasAccount(award: Application): boolean {
  return award.accounts.length > 0 && !needsNewAccount(award);
}

/** Something is still committed, payable or ordered. */
export function hasPaymentToCome(award: Application): boolean {
  return tranchesNow(award).some(
    ({ balances }) => balances.committed + balances.payable + balances.ordered > 0n,
  );
}

/** The account in force, each time that it was given since the last change: it is given again to add its statement. */
export function sinceLastChange(award: Application): readonly BankAccount[] {
  const inForce = accountInForce(award);
  return award.accounts.slice(award.accounts.findLastIndex((one) => !isSameAccount(one, inForce, award)) + 1);
}

/** `orders` are those of this award. */
export function checkAccount(
  award: Application,
  orders: readonly Order[],
  related: readonly RelatedAccount[],
): AccountCheck {
  const ids = new Set(sinceLastChange(award).map((one) => one.id));
  const approved = orders.filter((one) => one.approval && ids.has(one.approval.accountId));
  const explained = approved.findLast((one) => one.approval?.accountReason);
  const warnings = warningsOf(award, related);
  return {
    account: accountInForce(award),
    warnings,
    confirmedWith: explained ?? approved[0] ?? null,
    needsReason: warnings.length > 0 && !explained && !approved.some((one) => one.state === 'paid'),
  };
}

function warningsOf(award: Application, related: readonly RelatedAccount[]): AccountWarning[] {
  const [key, unit] = [accountKey(accountInForce(award)), legalUnitOf(award)];
  const others = related
    .filter((one) => one.standing === award.call.envelope.standing)
    .toSorted((a, b) => a.seq - b.seq);
  const sharing = others.filter((one) => one.legalUnit !== unit && accountKey(one) === key);
  const own = others.filter((one) => one.legalUnit === unit);
  const known =
    own.findLast((one) => one.isApproved) ?? own.findLast((one) => one.isEarlier && accountKey(one) !== key);
  const former = formerAccount(award);
  return [
    ...(former ? [{ kind: 'changed', other: former } as const] : []),
    ...(known && accountKey(known) !== key ? [{ kind: 'differs', other: known } as const] : []),
    ...[...new Map(sharing.map((one) => [one.applicationId, one])).values()].map(
      (other) => ({ kind: 'shared', other }) as const,
    ),
  ];
}

/** Changes with the warnings that call for a reason. A form sends it back, to show which ones its author saw. */
export function warningsVersion({ warnings, needsReason }: AccountCheck): string {
  return sha256((needsReason ? warnings.map(warningKey) : []).join()).slice(0, 12);
}

function warningKey({ kind, other }: AccountWarning): string {
  return `${kind} ${other.id}`;
}

/** A warning that has gone is no conflict: approving one order may settle it for the next. */
export function hasUnseenWarning(check: AccountCheck, seen: readonly AccountWarning[]): boolean {
  return check.needsReason && check.warnings.some((one) => !seen.map(warningKey).includes(warningKey(one)));
}

/** Where the bank's statement of an account's details is kept, among the application's files. */
export function statementSlot({ id }: Pick<BankAccount, 'id'>): string {
  return `account-${id}`;
}

export function isStatement({ slot }: { readonly slot: string }): boolean {
  return slot.startsWith('account-');
}

/** The statement that was last sent for this account. */
export function statementOf<Piece extends { readonly slot: string; readonly withdrawal: unknown }>(
  award: Application,
  account: BankAccount,
  pieces: readonly Piece[],
): Piece | null {
  const slots = award.accounts.filter((one) => isSameAccount(one, account, award)).map(statementSlot);
  return slots.flatMap((slot) => pieces.filter((one) => one.slot === slot && !one.withdrawal)).at(-1) ?? null;
}
