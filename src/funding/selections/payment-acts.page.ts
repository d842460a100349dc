import { inLang } from '#kit/base/i18n.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { worded } from '#kit/http/objection.ts';
import type { Visit } from '#kit/http/visit.ts';
import { readOrders } from '../applications/orders.queries.ts';
import { fundingWords } from '../core/messages.ts';
import { signatureNames, signatureWords } from '../core/signature.messages.ts';
import { warningsVersion } from '../model/account-check.rules.ts';
import { tranchesNow } from '../model/application-state.rules.ts';
import {
  hasAccountChanged,
  mayPay,
  mayPrepare,
  type Order,
  orderObstacle,
  trancheObstacle,
} from '../model/order.rules.ts';
import { lacksSignature, signatureOf } from '../model/signature.rules.ts';
import { accountWords } from '../payments/account.messages.ts';
import { paymentWords } from '../payments/messages.ts';
import { approveOrder, confirmPayment, prepareOrder } from '../payments/orders.actions.ts';
import { readPaymentObstacles } from '../payments/queries.ts';
import type { SelectionAct } from './act.page.ts';
import { effectWords, pageWords } from './messages.ts';
import { creditsLeft } from './queries.ts';
import { envelopesOf, type Line } from './rules.ts';

export const prepareAct: SelectionAct = {
  list: 'payments',
  may: mayPrepare,
  planner: async (visit, lines) => {
    const obstacles = await readPaymentObstacles(actionContextOf(visit), envelopesOf(lines));
    const reserve = await creditsLeft(visit, lines);
    return ({ award, key }) => {
      const tranche = tranchesNow(award).find((one) => one.id === key);
      if (!tranche) return refuse({ field: null, code: 'ALREADY_ORDERED' });
      const code = trancheObstacle(tranche, award);
      const cents = tranche.balances.payable;
      const obstacle = code
        ? { field: null, code }
        : (obstacles.toPrepare(award, tranche) ?? reserve(award, cents));
      if (obstacle) return refuse(obstacle);
      return ok({
        cents,
        effects: [worded(effectWords.ordered, { text: `${tranche.rank}` }, visit.lang)],
        seen: { seen: `${cents}` },
        action: (by, sent) => prepareOrder(by, award, key, sent),
      });
    };
  },
};

async function ordersByKey({ ctx }: Visit, lines: readonly Line[]): Promise<Map<string, Order>> {
  const orders = await readOrders(ctx, [...new Set(lines.map((one) => one.award))]);
  return new Map(orders.map((one) => [one.id, one]));
}

export const approveAct: SelectionAct = {
  list: 'payments',
  may: mayPay,
  planner: async (visit, lines, accounts) => {
    const { lang } = visit;
    const orders = await ordersByKey(visit, lines);
    return ({ award, key }) => {
      const [order, check] = [orders.get(key), accounts.accountOf(award)];
      if (order?.award.id !== award.id) return refuse({ field: null, code: 'NOT_ORDERED' });
      const code = orderObstacle(actionContextOf(visit), order, 'approve');
      if (code || !check) return refuse({ field: null, code: code ?? 'NEW_ACCOUNT_NEEDED' });
      const confirms = check.needsReason || check.confirmedWith === null;
      const w = inLang(accountWords, lang);
      const isUnsigned = lacksSignature(award);
      const attestations = [
        ...(check.needsReason ? [paymentWords.checked[lang]] : []),
        ...(isUnsigned ? [signatureWords.confirms[lang]] : []),
      ];
      return ok({
        order,
        cents: order.cents,
        effects: [
          worded(effectWords[confirms ? 'approvedWithAccount' : 'approved'], { text: `${order.rank}` }, lang),
        ],
        warnings: isUnsigned
          ? [`${signatureNames[signatureOf(award)][lang]}. ${signatureWords.warning[lang]}`]
          : [],
        ...(attestations.length > 0 && { attestation: attestations.join('. ') }),
        ...(check.needsReason && {
          questions: [{ kind: 'text', name: 'reason', label: w.reason, hint: w.reasonHint }],
        }),
        // Ticking the row gives its attestation, and `seen` is part of the row's version.
        seen: {
          seen: check.account.id,
          warnings: warningsVersion(check),
          ...(isUnsigned && { unsigned: 'yes' }),
        },
        action: (by, sent) => approveOrder(by, order, sent, check.needsReason ? check.warnings : []),
      });
    };
  },
  fields: (read, own, { questions }): Record<string, string> => ({
    ...(questions && { checked: 'yes', accountReason: read.text(own('reason'), 500) }),
  }),
};

export const confirmAct: SelectionAct = {
  list: 'payments',
  may: mayPay,
  planner: async (visit, lines) => {
    const { lang } = visit;
    const orders = await ordersByKey(visit, lines);
    return ({ award, key }) => {
      const order = orders.get(key);
      if (order?.award.id !== award.id) return refuse({ field: null, code: 'NOT_ORDERED' });
      const code = orderObstacle(actionContextOf(visit), order, 'confirm');
      if (code || hasAccountChanged(order)) return refuse({ field: null, code: code ?? 'ACCOUNT_REPLACED' });
      return ok({
        order,
        cents: order.cents,
        effects: [worded(effectWords.paid, { text: `${order.rank}` }, lang)],
        questions: [{ kind: 'text', name: 'reference', label: pageWords.ownReference[lang], optional: true }],
        seen: {},
        action: (by, sent) => confirmPayment(by, order, sent),
      });
    };
  },
  asks: (visit) => ({
    values: { day: actionContextOf(visit).today },
    questions: [
      {
        kind: 'text',
        name: 'bankReference',
        label: fundingWords.bankReference[visit.lang],
        hint: pageWords.referenceHint[visit.lang],
      },
      { kind: 'day', name: 'day', label: fundingWords.day[visit.lang] },
    ],
  }),
  fields: (read, own, _plan, { today }) => ({
    bankReference: read.text(read.has(own('reference')) ? own('reference') : 'bankReference', 140),
    day: read.day('day', today),
  }),
};
