// The questions and the table that a beneficiary abroad, or one that spends abroad, needs.
import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatDecimal } from '#kit/base/numbers.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { registrationWords } from '#kit/fields/registration.messages.ts';
import { registrationQuestion } from '#kit/fields/registration-field.ts';
import type { Question } from '#kit/forms/questions.tsx';
import { worded } from '#kit/http/objection.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { fundingWords } from '../core/messages.ts';
import { entryQuestions } from '../ledger/entries.component.tsx';
import type { Application } from '../model/application.rules.ts';
import type { ForeignReceipt } from '../model/receipt.rules.ts';
import { abroadWords } from './abroad.messages.ts';

/** What `identityOf` reads. */
export function identityQuestions(lang: Lang): Question[] {
  return [
    { ...entryQuestions(lang).siret, hint: registrationWords.siretHint[lang] },
    registrationQuestion(lang),
  ];
}

/** What `readAccount` reads. */
export function accountQuestions({ beneficiary, country }: Application, lang: Lang): Question[] {
  const w = inLang(abroadWords, lang);
  const hint = worded(abroadWords.holderHint, { text: beneficiary }, lang);
  const withoutIban: Question = {
    kind: 'group',
    name: 'withoutIban',
    label: w.noIban,
    folded: true,
    questions: [
      { kind: 'text', name: 'accountNumber', label: w.accountNumber },
      { kind: 'long', name: 'bank', label: w.bank, hint: w.bankHint },
    ],
  };
  return [
    { kind: 'text', name: 'holder', label: fundingWords.holder[lang], hint, optional: true },
    entryQuestions(lang).iban,
    ...(country === null ? [] : [withoutIban]),
  ];
}

/** What `readForeignReceipts` reads. */
export function receiptQuestion(lang: Lang): Question {
  const w = inLang(abroadWords, lang);
  return {
    kind: 'rows',
    name: 'receipt',
    label: w.receipt,
    more: w.moreReceipts,
    optional: true,
    questions: [
      { kind: 'text', name: 'label', label: w.label },
      { kind: 'text', name: 'currency', label: w.currency, hint: w.currencyHint, width: 'short' },
      { kind: 'number', name: 'amount', label: w.amount },
      { kind: 'number', name: 'rate', label: w.rate, hint: w.rateHint },
      { kind: 'day', name: 'day', label: w.rateDay },
      { kind: 'amount', name: 'euros', label: w.euros, hint: w.eurosHint, optional: true },
    ],
  };
}

function formatExact(number: string, currency: string, lang: Lang): string {
  return `${formatDecimal(number, lang)}\u00a0${currency}`;
}

interface ReceiptColumn {
  readonly head: string;
  readonly num?: boolean;
  cell(receipt: ForeignReceipt): string;
}

/** For the page and for the payment certificate. */
export function receiptColumns(lang: Lang): ReceiptColumn[] {
  const w = inLang(abroadWords, lang);
  return [
    { head: w.label, cell: (one) => one.label },
    { head: w.amount, num: true, cell: (one) => formatExact(one.amount, one.currency, lang) },
    { head: w.rate, num: true, cell: (one) => formatExact(one.rate, one.currency, lang) },
    { head: w.rateDay, cell: (one) => formatPartialDate(one.day, lang) },
    { head: w.euros, num: true, cell: (one) => formatAmount(one.cents, lang) },
  ];
}

export function ForeignReceipts({
  lang,
  receipts,
}: {
  lang: Lang;
  receipts: readonly ForeignReceipt[];
}): VNode {
  return <DataTable caption={abroadWords.receipts[lang]} columns={receiptColumns(lang)} rows={receipts} />;
}
