import { sha256 } from '#kit/base/ids.ts';
import { type Cents, sumCents } from '#kit/base/money.ts';
import { present } from '#kit/base/result.ts';
import type { AccountWarning } from '../model/account-check.rules.ts';
import { acceptedReports, awardTotals, tranchesNow } from '../model/application-state.rules.ts';
import { entriesOfReview } from '../model/costs.rules.ts';
import { accountInForce, isWithAccountant, mandateOf, type Order } from '../model/order.rules.ts';

/** What a certificate says that could change after it is issued. Amounts are whole cents, as JSON holds them. */
export interface CertificateContent {
  readonly signatory: { readonly name: string; readonly capacity: string };
  /** Whose letterhead it has. */
  readonly issuerId: string | null;
  readonly beneficiary: string;
  readonly awardedCents: number;
  /** What the final report released. `awardedCents` is without it. */
  readonly releasedCents?: number;
  readonly condition: string;
  /** The accepted reports of its tranche, and the final report if that made it payable. */
  readonly reportIds: readonly string[];
  /** The version of the last report's accepted costs; 1 in a certificate that does not say. */
  readonly costVersion?: number;
  /** Why the account had to be checked. Absent from a certificate that does not say. */
  readonly accountWarnings?: readonly AccountWarning['kind'][];
  readonly documentIds: readonly string[];
  readonly pieceIds: readonly string[];
  /** The award's imported payments, and its other orders that were paid, or were on their way (`paidOn` is then null). */
  readonly earlier: readonly {
    readonly rank: number;
    readonly cents: number;
    readonly paidOn: string | null;
    readonly mandate: string | null;
  }[];
}

/** `orders` are all those of the award. `issuedWith` get their certificate in the same action. */
export function figuresOf(
  order: Order,
  orders: readonly Order[],
  issuedWith: readonly Order[],
): Omit<CertificateContent, 'signatory' | 'issuerId' | 'documentIds' | 'pieceIds'> {
  const { award, trancheId } = order;
  const reports = acceptedReports(award).filter(
    (one) =>
      one.trancheId === trancheId ||
      entriesOfReview(award, one).some(
        (entry) => entry.kind === 'validation' && entry.trancheId === trancheId,
      ),
  );
  const releases = acceptedReports(award)
    .flatMap((one) => entriesOfReview(award, one))
    .filter((one) => one.kind === 'decommitment');
  const hasLeft = (one: Order): boolean =>
    issuedWith.some(({ id }) => id === one.id)
      ? one.seq < order.seq
      : one.state === 'paid' || one.state === 'sent' || isWithAccountant(one);
  const imported = tranchesNow(award).flatMap(({ rank, payments }) =>
    payments
      .filter((one) => one.kind === 'past_payment')
      .map((one) => ({ rank, cents: Number(one.cents), paidOn: one.day, mandate: null })),
  );
  return {
    beneficiary: award.beneficiary,
    awardedCents: Number(awardTotals(award).committed),
    releasedCents: Number(sumCents(releases.map((one) => one.cents))),
    condition: present(
      award.proposal?.tranches.find((one) => one.id === trancheId),
      'an order pays a tranche',
    ).condition,
    reportIds: reports.map((one) => one.id),
    costVersion: reports.at(-1)?.costReviews.at(-1)?.version ?? 1,
    earlier: [
      ...imported,
      ...orders.filter(hasLeft).map((one) => ({
        rank: one.rank,
        cents: Number(one.cents),
        paidOn: one.settlement?.day ?? null,
        mandate: mandateOf(one)?.number ?? null,
      })),
    ],
  };
}

export function leftToPay(
  { awardedCents, earlier }: Pick<CertificateContent, 'awardedCents' | 'earlier'>,
  cents: Cents,
): Cents {
  return BigInt(awardedCents) - sumCents(earlier.map((one) => BigInt(one.cents))) - cents;
}

/** A payment that follows others and leaves nothing to pay is the balance. */
export function paymentKind(
  content: Pick<CertificateContent, 'awardedCents' | 'earlier'>,
  cents: Cents,
): 'first' | 'later' | 'last' {
  if (content.earlier.length === 0) return 'first';
  return leftToPay(content, cents) > 0n ? 'later' : 'last';
}

/** Changes whenever something is done to one of these orders, or to its award's account. */
export function versionOf(orders: readonly Order[]): string {
  const lines = orders.map((one) =>
    [
      one.id,
      one.settlement?.id,
      one.approval?.certificate?.version,
      mandateOf(one)?.version,
      accountInForce(one.award).id,
    ].join(),
  );
  return sha256(lines.sort().join('\n'));
}

/** The field that holds this order's own mandate number, in a form about several. */
export function numberField({ id }: Order): string {
  return `number-${id}`;
}

/** Without a typed « n° » or "no.", which pages and certificates add themselves. */
export function bareNumber(typed: string): string {
  return typed.replace(/^(n\s?[°º]|no[.\s])\s*/i, '') || typed;
}
