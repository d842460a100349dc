import { ask } from '#kit/fields/ask.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { Rate } from '#register/community/companies/settings.rules.ts';
import { priceOf, priceText } from '#register/community/memberships/offer.rules.ts';
import { joiningWords } from './messages.ts';

export function rateField(rates: readonly Rate[]): FormField<Rate> {
  return ask.one(
    joiningWords.rate,
    rates,
    (rate, lang) => ({ value: rate.category, label: priceText(priceOf(rate), lang) }),
    {
      kind: 'radio',
    },
  );
}
