import type { Lang } from '#kit/base/i18n.ts';
import type { MergeField, Recipient } from '#kit/lists/list.ts';
import { otherLang } from './merge.rules.ts';

/** Saved templates hold these names: never reword them. */
const names = { fr: 'lien de paiement', en: 'payment link' } as const;

export const paymentLinkLabel = {
  fr: 'Ajouter le lien de paiement à la fin',
  en: 'Add the payment link at the end',
} as const;

/** Null unless a recipient owes dues that can be paid online. */
export function paymentLinkField(recipients: readonly Recipient[], lang: Lang): MergeField | null {
  if (!recipients.some((one) => one.paymentUrl)) return null;
  return {
    id: names[otherLang(lang)],
    head: names[lang],
    value: (rank) => recipients[rank]?.paymentUrl ?? null,
  };
}
