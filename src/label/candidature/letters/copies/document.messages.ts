// A signatory's copy of a letter that they typed, in its own language.
import { inLang, type Lang, type Said } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Letterhead, PdfBlock, PdfDocument, PdfFact } from '#kit/pdf/pdf-document.ts';
import { type LetterPromise, letterParagraphs, type StoredLetter } from '../letter.rules.ts';
import { letterSigningWords } from '../signing.messages.ts';
import { copyWords } from './messages.ts';

export function pledgeFacts(promise: LetterPromise | null, lang: Lang): PdfFact[] {
  if (!promise) return [];
  const w = inLang(letterSigningWords, lang);
  const { kind, wording, amountCents, due } = promise;
  return [
    { label: w.promised, value: `${wording} (${w[kind].toLowerCase()})` },
    ...(amountCents === null ? [] : [{ label: w.amount, value: formatAmount(amountCents, lang) }]),
    ...(due === null ? [] : [{ label: w.due, value: formatPartialDate(due, lang) }]),
  ];
}

/** A letter is its organisation's, so it has no letterhead of this site. */
export function supporterHead(name: string): Letterhead {
  return { name, above: '', address: '', contact: '', footer: '', logo: null };
}

export function letterDocument(letter: StoredLetter, title: Said): PdfDocument {
  const { lang, signedAt, signatoryName, capacity } = letter;
  const w = inLang(letterSigningWords, lang);
  const paragraph = (text: string): PdfBlock => ({ kind: 'paragraph', text });
  const rows = pledgeFacts(letter.promise, lang);
  return {
    standard: 'ua-1',
    lang,
    title: w.askTitle(title[lang]),
    meta: [],
    blocks: [
      ...letterParagraphs(letter.body).map(paragraph),
      ...(rows.length > 0 ? [{ kind: 'facts', rows } as const] : []),
      paragraph([signatoryName, capacity].filter(Boolean).join(', ')),
      paragraph(`${copyWords.signedOnline[lang]} ${formatDay(signedAt, lang)}.`),
    ],
    footer: `${w.hash}${w.colon} ${letter.sha256}`,
    at: signedAt,
  };
}
