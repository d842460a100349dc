import type { Lang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import type { AskedLine } from './line.rules.ts';

export const lineWords = {
  asked: { fr: 'Contribution demandée :', en: 'Contribution requested:' },
  noAmount: { fr: 'montant à préciser', en: 'amount to be specified' },
  inKind: { fr: ', en nature', en: ', in kind' },
  confirm: {
    fr: 'Vous pouvez la confirmer ou la modifier avant de signer.',
    en: 'You can confirm or change it before you sign.',
  },
  willAnswer: {
    fr: 'Le signataire lira cette phrase, et rien d’autre du plan. Sa lettre rendra la ligne promise, au montant qu’il confirme ou corrige.',
    en: 'The signatory will read this sentence, and nothing else from the plan. Their letter marks the line as pledged, at the amount that they confirm or change.',
  },
  section: { fr: 'Contribution', en: 'Contribution' },
} as const;

/** For the mail, the signatory's page and the team's form. */
export function askedText({ kind, wording, amountCents }: AskedLine, lang: Lang): string {
  const amount = amountCents === null ? lineWords.noAmount[lang] : formatAmount(BigInt(amountCents), lang);
  return `${lineWords.asked[lang]} ${amount}${kind === 'in_kind' ? lineWords.inKind[lang] : ''} (${wording}).`;
}
