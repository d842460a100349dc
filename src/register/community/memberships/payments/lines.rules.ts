// A membership's payments as the page, the receipt, the mail and the export list them.
import type { Lang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { type Account, countedPayments, type DuesPayment, isRefund, type Standing } from './balance.rules.ts';

const words = {
  paymentOf: {
    fr: (amount: string) => `Paiement de ${amount}`,
    en: (amount: string) => `Payment of ${amount}`,
  },
  refundOf: {
    fr: (amount: string) => `Remboursement de ${amount}`,
    en: (amount: string) => `Refund of ${amount}`,
  },
  unpriced: { fr: 'Paiement d’un montant non connu', en: 'Payment of an unknown amount' },
  on: { fr: (day: string) => `le ${day}`, en: (day: string) => `on ${day}` },
  alsoCorrects: {
    fr: (line: string) =>
      `La cotisation a été marquée comme payée. Changer son montant corrige aussi : ${line}.`,
    en: (line: string) => `The dues were marked as paid. Changing their amount also corrects this: ${line}.`,
  },
} as const;

/** By day, then those without one. Marking free dues as paid moves no money, so it has no line. */
export function paymentLines(row: Pick<Account, 'payments'>): DuesPayment[] {
  return byDay(countedPayments(row).filter((one) => one.cents !== 0n));
}

export function byDay(payments: readonly DuesPayment[]): DuesPayment[] {
  return payments.toSorted((a, b) => (a.paidOn ?? '9999').localeCompare(b.paidOn ?? '9999'));
}

/** « Paiement de 250 € le 12 décembre 2026 (chèque) ». It leaves out the reference, which may name a person. */
export function lineText(payment: DuesPayment, lang: Lang): string {
  const { cents, paidOn, paymentMethod } = payment;
  const amount = cents !== null && formatAmount(cents < 0n ? -cents : cents, lang);
  return [
    amount ? words[isRefund(payment) ? 'refundOf' : 'paymentOf'][lang](amount) : words.unpriced[lang],
    paidOn && words.on[lang](formatPartialDate(paidOn, lang)),
    paymentMethod && `(${paymentMethod})`,
  ]
    .filter(Boolean)
    .join(' ');
}

/** For the field of the dues, where changing them changes a payment. */
export function duesHint(row: (Account & Standing) | null, lang: Lang): { hint?: string } {
  const balance = row?.paid && countedPayments(row).findLast((one) => one.isBalance);
  return balance ? { hint: words.alsoCorrects[lang](lineText(balance, lang)) } : {};
}

/** For one cell of a file: « 2026-12-12 | 250.00 | chèque ; 2027-01-04 | -50.00 | virement ». What is unknown is blank. */
export function exportedLines(row: Pick<Account, 'payments'>): string | null {
  const lines = paymentLines(row).map(({ cents, paidOn, paymentMethod }) =>
    [paidOn, cents === null ? null : (Number(cents) / 100).toFixed(2), paymentMethod].join(' | ').trim(),
  );
  return lines.join(' ; ') || null;
}
