import { declareFields, type ValuesOf } from '#kit/fields/record.ts';
import { memberFields } from '../fields.rules.ts';

const question = { autocomplete: 'off' };
const { paidOn, paymentMethod, paymentReference } = memberFields;

export const paymentFields = declareFields({
  cents: { type: 'amount', label: { fr: 'Montant reçu', en: 'Amount received' }, question },
  paidOn: { type: 'day', label: paidOn.label, question },
  paymentMethod: { type: 'text', label: paymentMethod.label, question },
  paymentReference: { type: 'text', label: paymentReference.label, question },
});

export type PaymentValues = ValuesOf<typeof paymentFields>;
