import { type Cents, sumCents } from '#kit/base/money.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Objection } from '#kit/http/objection.ts';
import { readOrders } from '../applications/orders.queries.ts';
import type { Application, Recovery, Report } from '../model/application.rules.ts';
import { tranchesNow } from '../model/application-state.rules.ts';
import { overpaymentToNotify } from '../model/debt.rules.ts';
import { openRecovery } from '../model/recovery.rules.ts';
import { type PaymentObstacles, readPaymentObstacles } from '../payments/queries.ts';
import { type Assessment, type Settlement, settle } from './settlement.rules.ts';

/** A settlement, with what becomes of its orders and of an overpayment. */
export interface ReviewOutcome extends Settlement {
  /** The total of the orders that it prepares. */
  readonly ordered: Cents;
  /** Why they cannot be prepared yet. The amount is payable all the same. */
  readonly notOrdered: ReturnType<PaymentObstacles['toPrepare']>;
  /** A notice from an earlier version of this review, which stands as it is or is withdrawn. */
  readonly keptRecovery: Recovery | null;
  readonly withdrawnRecovery: Recovery | null;
  /** False also when another recovery is open, or the manager dropped this overpayment after a notice. */
  readonly opensRecovery: boolean;
  /** The application with these costs accepted. */
  readonly after: Application;
}

/** A withdrawn notice no longer counts as having told the beneficiary of an overpayment. */
function withAssessment(
  application: Application,
  report: Report,
  { rejections }: Assessment,
  withdrawn: Recovery | null,
  day: string,
): Application {
  const review = report.review ?? { outcome: 'accepted' as const, reasons: '', day };
  const costReview = { version: 0, rejections, reasons: '', entryKey: '', recoveryId: null, day, at: '' };
  const ids = report.costReviews.map((one) => one.recoveryId);
  const replaced = ids.filter((id) => id !== ids.at(-1));
  const isWithdrawn = ({ id }: Recovery): boolean => id === withdrawn?.id || replaced.includes(id);
  return {
    ...application,
    reports: application.reports.map((one) =>
      one.id === report.id ? { ...one, review, costReviews: [costReview] } : one,
    ),
    recoveries: application.recoveries.map((one) =>
      isWithdrawn(one) ? { ...one, overpaidCents: 0n, abandonment: { reasons: '', day } } : one,
    ),
  };
}

/** What accepting this report with these costs would do. It writes nothing, so forms show what actions then do. */
export async function reviewOutcome(
  hand: ActionContext,
  application: Application,
  report: Report,
  assessment: Assessment,
  known?: PaymentObstacles,
): Promise<ReviewOutcome> {
  const hasOrders = tranchesNow(application).some((one) => one.balances.ordered > 0n);
  const settlement = settle(
    application,
    report,
    assessment,
    hasOrders ? await readOrders(hand.ctx, [application]) : [],
  );
  const { toOrder, voided, overpaid } = settlement;
  const obstacles =
    toOrder.length + voided.length > 0
      ? (known ?? (await readPaymentObstacles(hand, [application.call.envelope])))
      : null;
  const ordered = sumCents(toOrder.map((one) => one.cents));
  // The cancelled orders give their appropriations back.
  const payable = ordered - sumCents(voided.map((one) => one.cents));
  const [notOrdered = null] = toOrder.flatMap(
    ({ tranche }) =>
      obstacles?.toPrepare(application, { ...tranche, balances: { ...tranche.balances, payable } }) ?? [],
  );
  const debited = voided.find((one) => obstacles?.wasDebited(one.id));
  const underWay: Objection<'PAYMENT_UNDER_WAY'> | null = debited
    ? { field: null, code: 'PAYMENT_UNDER_WAY', amount: debited.cents }
    : null;
  const open = openRecovery(application);
  const own = open && open.id === report.costReviews.at(-1)?.recoveryId ? open : null;
  const keptRecovery = own?.cents === overpaid ? own : null;
  const withdrawnRecovery = keptRecovery ? null : own;
  const after = withAssessment(application, report, assessment, withdrawnRecovery, hand.today);
  return {
    ...settlement,
    obstacle: settlement.obstacle ?? underWay,
    ordered: notOrdered ? 0n : ordered,
    notOrdered,
    keptRecovery,
    withdrawnRecovery,
    opensRecovery: overpaid > 0n && overpaymentToNotify(after) !== null,
    after,
  };
}
