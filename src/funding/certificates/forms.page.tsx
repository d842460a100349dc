import { inLang } from '#kit/base/i18n.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import type { ActPage, ActScreens } from '#kit/forms/act-screens.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { fundingWords, selectionWords } from '../core/messages.ts';
import { selectionForm } from '../core/selection.page.tsx';
import { type CertificateStep, certificateSteps } from '../model/certificate.rules.ts';
import { mandateOf, type Order } from '../model/order.rules.ts';
import { type Payment, paymentsList } from '../payments/list.page.tsx';
import { certificateStepLabel, orderStateCell, owedColumns } from '../payments/lists.component.tsx';
import { paymentWords } from '../payments/messages.ts';
import { issueCertificates, recordMandates, rejectMandates } from './actions.ts';
import { certificateRefusals, certificateWords } from './messages.ts';
import { numberField, versionOf } from './rules.ts';

function stepForm(
  step: CertificateStep,
  act: typeof issueCertificates,
  asks: (visit: Visit, orders: readonly Order[]) => Pick<ActPage, 'questions' | 'values' | 'button'>,
): ActScreens {
  const { allows, noun } = certificateSteps[step];
  return selectionForm({
    list: (visit) => paymentsList(visit),
    applies: (row: Payment): row is Order => row.state !== 'payable' && allows(row),
    version: versionOf,
    page: (visit, orders) => {
      const { lang } = visit;
      const state = { head: fundingWords.state[lang], cell: orderStateCell(visit, orders) };
      // The link of one order's mandate is named after the order's state.
      const only = step === 'mandate' && orders.length === 1 ? orders[0] : undefined;
      return {
        title: (only ? certificateStepLabel(step, only) : paymentWords[step])[lang],
        lead: certificateWords[only?.state === 'mandated' ? 'paymentLead' : (`${step}Lead` as const)][lang],
        before: (
          <DataTable
            caption={certificateWords.orders[lang]}
            columns={[...owedColumns(visit), state]}
            rows={orders}
          />
        ),
        ...asks(visit, orders),
      };
    },
    act,
    refusals: certificateRefusals,
    done: noun,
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

export const mandateForm = stepForm('mandate', recordMandates, ({ lang }, orders) => {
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
      label: `${one.award.beneficiary}, ${one.award.title}, ${fundingWords.tranche[lang].toLowerCase()} ${one.rank}`,
      optional: true,
    })),
  };
  return {
    button: selectionWords.save[lang],
    values: {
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

export const rejectionForm = stepForm('reject', rejectMandates, (visit, [first]) => {
  const w = inLang(certificateWords, visit.lang);
  const mandate = first && mandateOf(first);
  return {
    button: selectionWords.save[visit.lang],
    values: { day: mandate?.rejectedOn ?? actionContextOf(visit).today, reason: mandate?.reason },
    questions: [
      { kind: 'day', name: 'day', label: w.rejectedOn },
      { kind: 'text', name: 'reason', label: w.reason },
    ],
  };
});
