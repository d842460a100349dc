import type { Lang, Said } from '../base/i18n.ts';
import { type Cents, formatAmount } from '../base/money.ts';
import { formatShare } from '../base/numbers.ts';
import { formatPartialDate } from '../dates/partial-date.ts';
import type { Fault } from './form.ts';

/** What a sentence may name, between braces: « {amount} dépasse le plafond de {limit} ». */
export interface Particulars {
  readonly amount?: Cents;
  readonly limit?: Cents;
  /** Hundredths of a per cent. */
  readonly share?: number;
  readonly day?: string;
  readonly text?: string;
  /** The length of a text that is too long. It is stated after the sentence. */
  readonly characters?: number;
  /** For a request over a limit: when it is accepted again. A declared form then answers 429 and states the wait. */
  readonly retryAt?: Date;
}

/** A fault with the figures that explain it. */
export type Objection<Code extends string = string> = Fault<Code> & Particulars;

const textLength = {
  fr: (count: number) => `Votre texte compte ${count} caractères.`,
  en: (count: number) => `Your text has ${count} characters.`,
} as const;

/** The sentence in the reader's language, its amounts and dates written as they write them. */
export function worded(
  sentence: Said,
  { amount, limit, share, day, text, characters }: Particulars,
  lang: Lang,
): string {
  const said: Readonly<Record<string, () => string>> = {
    amount: () => formatAmount(amount ?? null, lang),
    limit: () => formatAmount(limit ?? null, lang),
    share: () => (share === undefined ? '' : formatShare(share, lang)),
    day: () => formatPartialDate(day ?? null, lang),
    text: () => text ?? '',
  };
  const filled = sentence[lang].replace(/\{(\w+)\}/g, (whole, name: string) => said[name]?.() ?? whole);
  return characters === undefined ? filled : `${filled} ${textLength[lang](characters)}`;
}
