// The questions about price and payment in the forms for a selection.

import { inLang, type Lang } from '#kit/base/i18n.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { fieldQuestion } from '#kit/fields/form.ts';
import { formChanges } from '#kit/fields/record-form.ts';
import type { FormRefusal } from '#kit/forms/faults.ts';
import type { FieldRefusal } from '#kit/forms/form-reader.ts';
import { choicesOf, type Question } from '#kit/forms/questions.tsx';
import type { Form } from '#kit/http/form.ts';
import type { Rate } from '../companies/settings.rules.ts';
import { memberFields } from './fields.rules.ts';
import { memberWords } from './messages.ts';
import { priceOf, priceText } from './offer.rules.ts';
import { noPayment, type Payment } from './payment.rules.ts';

const { paidOn, paymentMethod, paymentReference } = memberFields;
const paymentFields = { paidOn, paymentMethod, paymentReference };

export function paymentQuestions(lang: Lang): Question[] {
  return Object.values(paymentFields).map((field) => ({ ...fieldQuestion(field, lang), when: undefined }));
}

export function readPayment(form: Form, lang: Lang): Result<Payment, FormRefusal<FieldRefusal>> {
  const { values, faults } = formChanges(paymentFields, form, lang);
  if (faults.length === 0) return ok({ ...noPayment, ...values });
  return refuse(...faults.map(({ field, code, message }) => ({ field, code, sentence: message[lang] })));
}

export function priceQuestions(rates: readonly Rate[], lang: Lang): Question[] {
  if (rates.length === 0) return [];
  const w = inLang(memberWords, lang);
  const hint = w.ratesHint(rates.map((rate) => priceText(priceOf(rate), lang)).join(', '));
  return [
    {
      kind: 'radio',
      name: 'price',
      label: w.price,
      hint,
      choices: choicesOf({ rate: w.todaysRate, last: w.lastDues }),
    },
  ];
}

/** None for a post without that question, which keeps the last dues. */
export function chosenRates(form: Form, rates: readonly Rate[]): readonly Rate[] {
  return form.text('price') === 'rate' ? rates : [];
}
