import type { VNode } from 'preact';
import { inLang, type Said } from '#kit/base/i18n.ts';
import { formatAmount, sumCents } from '#kit/base/money.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import type { ActPage, ActScreens } from '#kit/forms/act-screens.tsx';
import { toThoseTold } from '#kit/forms/mailed.ts';
import type { Question } from '#kit/forms/questions.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { withSelection } from '#kit/lists/rows.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { ifPaid, toSides } from '../core/mailed.component.ts';
import { fundingWords, selectionWords } from '../core/messages.ts';
import { selectionForm } from '../core/selection.page.tsx';
import { presentName } from '../model/application.rules.ts';
import {
  type CertificateStep,
  certificateStepPath,
  certificateSteps,
  hasCertificate,
  nextCertificateStep,
  paymentAct,
} from '../model/certificate.rules.ts';
import {
  hasAccountChanged,
  isPaidByCertificate,
  mandateOf,
  mayPay,
  type Order,
} from '../model/order.rules.ts';
import { nextWaiting } from '../model/selection.rules.ts';
import { AccountLines, AccountNotice } from '../payments/account.component.tsx';
import { readAccounts } from '../payments/account.queries.ts';
import { type Payment, paymentsList } from '../payments/list.page.tsx';
import { certificateStepLabel, orderStateCell, owedColumns } from '../payments/lists.component.tsx';
import { bankRefusals, orderStateWords, paymentWords } from '../payments/messages.ts';
import { issueCertificates, recordMandates, recordPayments, rejectMandates } from './actions.ts';
import { certificateRefusals, certificateWords } from './messages.ts';
import { numberField, versionOf } from './rules.ts';

function whyNot(step: CertificateStep, row: Payment): Said {
  if (row.state === 'payable' || row.state === 'prepared') return bankRefusals.NOT_APPROVED;
  if (!isPaidByCertificate(row)) return certificateWords.paidByTransfer;
  if (row.settlement) return bankRefusals.ORDER_SETTLED;
  if (step === 'recordPayment') return certificateWords.noMandate;
  if (hasAccountChanged(row)) return orderStateWords.blocked;
  return hasCertificate(row) ? certificateWords.hasMandate : certificateWords.noCertificate;
}

async function ordersTable(visit: Visit, orders: readonly Order[]): Promise<VNode> {
  const { lang } = visit;
  const accounts = await readAccounts(
    visit,
    orders.map((one) => one.award),
  );
  const account = (order: Order): VNode => (
    <div>
      <AccountLines visit={visit} accounts={accounts} award={order.award} order={order} />
      <AccountNotice visit={visit} accounts={accounts} award={order.award} order={order} />
    </div>
  );
  const total = formatAmount(sumCents(orders.map((one) => one.cents)), lang);
  return (
    <>
      <DataTable
        caption={certificateWords.orders[lang]}
        columns={[
          ...owedColumns(visit),
          { head: paymentWords.account[lang], text: true, cell: account },
          { head: fundingWords.state[lang], cell: orderStateCell(visit, orders) },
        ]}
        rows={orders}
      />
      {orders.length > 1 && (
        <p>
          <strong>{selectionWords.total[lang](orders.length, total)}</strong>
        </p>
      )}
    </>
  );
}

function stepForm(
  step: CertificateStep,
  act: typeof issueCertificates,
  asks: (
    visit: Visit,
    orders: readonly Order[],
  ) => Pick<ActPage, 'questions' | 'values' | 'button' | 'mails'>,
): ActScreens {
  const { allows, noun } = certificateSteps[step];
  return selectionForm({
    list: (visit) => paymentsList(visit),
    applies: (row: Payment): row is Order => row.state !== 'payable' && allows(row),
    whyNot: (row) => whyNot(step, row),
    version: versionOf,
    summary: ordersTable,
    nextPath: (hand, all, { id }) => {
      const orders = all.filter((one): one is Order => one.state !== 'payable');
      const next = nextWaiting(
        orders,
        id,
        (one) => nextCertificateStep(one) === step && mayPay(hand, one.award),
      );
      return next && certificateStepPath(step, next);
    },
    page: (visit, orders) => {
      const { lang } = visit;
      // The link of one order's mandate is named after the order's state.
      const only = step === 'mandate' && orders.length === 1 ? orders[0] : undefined;
      return {
        title: (only ? certificateStepLabel(step, only) : paymentWords[step])[lang],
        lead: certificateWords[`${step}Lead`][lang],
        ...asks(visit, orders),
      };
    },
    act,
    refusals: certificateRefusals,
    done: step === 'recordPayment' ? paymentAct : noun,
  });
}

export const certificateForm = stepForm('certify', issueCertificates, ({ lang }) => {
  const w = inLang(certificateWords, lang);
  return {
    questions: [
      { kind: 'text', name: 'signatory', label: w.signatory },
      { kind: 'text', name: 'capacity', label: w.capacity, hint: w.capacityHint },
    ],
  };
});

const mandateForm = stepForm('mandate', recordMandates, (visit, orders) => {
  const { lang } = visit;
  const w = inLang(certificateWords, lang);
  const standing = (order: Order): ReturnType<typeof mandateOf> =>
    order.state === 'rejected' ? null : mandateOf(order);
  const common = (value: (order: Order) => string | null | undefined): string | null | undefined => {
    const values = new Set(orders.map(value));
    return values.size === 1 ? [...values][0] : null;
  };
  const number: Question = {
    kind: 'text',
    name: 'number',
    label: paymentWords.mandateNumber[lang],
    width: 'medium',
  };
  const sharedNumber = common((one) => standing(one)?.number);
  const ownNumbers: Question = {
    kind: 'group',
    name: 'numbers',
    label: w.ownNumbers,
    folded: true,
    questions: orders.map((one) => ({
      ...number,
      name: numberField(one),
      label: `${presentName(one.award)}, ${one.award.title}, ${fundingWords.tranche[lang].toLowerCase()} ${one.rank}`,
      optional: true,
    })),
  };
  return {
    mails: () =>
      toSides(
        visit,
        'applicant',
        orders.map((one) => one.award),
        ifPaid,
      ),
    button: selectionWords.save[lang],
    saved: {
      number: sharedNumber,
      day: common((one) => standing(one)?.issuedOn),
      paidOn: common((one) => one.settlement?.day),
      ...(!sharedNumber &&
        Object.fromEntries(orders.map((one) => [numberField(one), standing(one)?.number]))),
    },
    questions: [
      ...(orders.length > 1 ? [{ ...number, hint: w.sharedNumberHint }, ownNumbers] : [number]),
      { kind: 'day', name: 'day', label: paymentWords.mandateDay[lang] },
      { kind: 'day', name: 'paidOn', label: w.paidOn, hint: w.paidOnHint, optional: true },
    ],
  };
});

const paymentForm = stepForm('recordPayment', recordPayments, (visit, orders) => ({
  mails: () =>
    toSides(
      visit,
      'applicant',
      orders.map((one) => one.award),
    ),
  button: selectionWords.save[visit.lang],
  questions: [{ kind: 'day', name: 'paidOn', label: certificateWords.paidOn[visit.lang] }],
}));

async function formAsked(visit: Visit): Promise<ActScreens> {
  const { url } = await withSelection(visit);
  return url.searchParams.get('act') === paymentAct ? paymentForm : mandateForm;
}

export const mandateOrPaymentForm: ActScreens = {
  ...mandateForm,
  show: async (visit) => (await formAsked(visit)).show(visit),
  post: async (visit) => (await formAsked(visit)).post(visit),
};

export const rejectionForm = stepForm('reject', rejectMandates, (visit, orders) => {
  const w = inLang(certificateWords, visit.lang);
  const [first] = orders;
  const mandate = first && mandateOf(first);
  return {
    mails: orders.some((one) => one.settlement) ? toThoseTold : null,
    button: selectionWords.save[visit.lang],
    values: { day: mandate?.rejectedOn ?? actionContextOf(visit).today, reason: mandate?.reason },
    questions: [
      { kind: 'day', name: 'day', label: w.rejectedOn },
      { kind: 'text', name: 'reason', label: w.reason },
    ],
  };
});
