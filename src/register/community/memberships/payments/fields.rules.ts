import { declareFields, type ValuesOf } from '#kit/fields/record.ts';
import { memberFields } from '../fields.rules.ts';
import { paymentOf } from '../payment.rules.ts';
import type { DuesPayment } from './balance.rules.ts';

const question = { autocomplete: 'off' };
const { paidOn, paymentMethod, paymentReference } = memberFields;

export const paymentFields = declareFields({
  cents: {
    type: 'amount',
    label: { fr: 'Montant reçu', en: 'Amount received' },
    question: { ...question, optional: false },
  },
  paidOn: { type: 'day', label: paidOn.label, question },
  paymentMethod: { type: 'text', label: paymentMethod.label, question },
  paymentReference: { type: 'text', label: paymentReference.label, question },
});

export const refundFields: typeof paymentFields = {
  ...paymentFields,
  cents: { ...paymentFields.cents, label: { fr: 'Montant remboursé', en: 'Amount refunded' } },
  paidOn: {
    ...paymentFields.paidOn,
    label: { fr: 'Date du remboursement', en: 'Refund date' },
    required: true,
  },
};

export type PaymentValues = ValuesOf<typeof paymentFields>;

/** As its form shows it: a refund's amount has no sign. */
export function typedPayment({ cents, ...payment }: DuesPayment): PaymentValues {
  return { ...paymentOf(payment), cents: cents !== null && cents < 0n ? -cents : cents };
}
