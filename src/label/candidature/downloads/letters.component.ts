// A dossier's chapter of letters of support.
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { PdfBlock } from '#kit/pdf/pdf-document.ts';
import { originWords } from '../../core/origin.messages.ts';
import { filingWords } from '../filing/messages.ts';
import { fileWords } from '../letters/files/messages.ts';
import { shownBody } from '../letters/files/rules.ts';
import type { LetterPromise } from '../letters/letter.rules.ts';
import { letterWords } from '../letters/messages.ts';
import type { SignedLetter } from '../letters/queries.ts';
import { attachmentsOf } from './attachments.component.ts';
import { sharedTexts } from './letters.rules.ts';
import { downloadWords, supportWords } from './messages.ts';
import type { PrintedDossier } from './queries.ts';

export function amountText(kind: string, cents: bigint | null, lang: Lang): string {
  const w = inLang(downloadWords, lang);
  if (kind === 'in_kind') return `${formatAmount(cents, lang)} (${filingWords.inKind[lang]})`;
  return kind === 'cash' ? formatAmount(cents, lang) : w.notApplicable;
}

/** A version that was submitted before pledges were printed shows none. */
export function printedPledge({ deposit }: PrintedDossier, { promise }: SignedLetter): LetterPromise | null {
  return deposit?.documentVersion === null ? null : promise;
}

/** Who supports and how many, each shared text once, then the letters that say something of their own. */
export function letterBlocks(dossier: PrintedDossier, lang: Lang): PdfBlock[] {
  const numbers = new Map(attachmentsOf(dossier).map(({ letter, number }) => [letter?.id, number]));
  const letters = dossier.supporters.flat();
  if (letters.length === 0) return [];
  const w = inLang(supportWords, lang);
  const shared = sharedTexts(letters, w.placeholder).map((one, rank, all) => ({
    ...one,
    title: all.length > 1 ? `${w.sharedText} ${rank + 1}` : w.sharedText,
  }));
  const reference = (letter: SignedLetter): string | undefined => {
    const number = numbers.get(letter.id);
    if (letter.fileSha256) return number ? w.attachment(number) : fileWords.erased[lang];
    return shared.find((one) => one.letters.includes(letter))?.title;
  };
  const rows = letters.map((one) => [
    one.structureName,
    [one.signatoryName, one.capacity].filter(Boolean).join(', '),
    formatDay(one.signedAt, lang),
    reference(one) ?? w.ownText,
  ]);
  const count = letterWords.supportedBy[lang](dossier.supporters.length, 0);
  const letterCount = letters.length > dossier.supporters.length ? ` ${w.letterCount(letters.length)}` : '';
  return [
    { kind: 'paragraph', text: count + letterCount },
    { kind: 'table', caption: w.supporters, head: [w.organisation, w.signatory, w.date, w.letter], rows },
    ...provenance(letters, lang),
    ...shared.flatMap(({ title, text, letters: own }): PdfBlock[] => [
      { kind: 'heading', level: 2, text: title },
      { kind: 'paragraph', text },
      muted(w.signedBy(own.map((one) => one.structureName))),
    ]),
    ...letters
      .filter((one) => !reference(one) || one.promise)
      .flatMap((one) => oneLetter(dossier, one, reference(one) ?? one.body, lang)),
  ];
}

function muted(text: string): PdfBlock {
  return { kind: 'paragraph', text, muted: true };
}

/** Who attached a PDF, and on which site a letter was signed. Each sentence comes once, with the organisations that it is about. */
function provenance(letters: readonly SignedLetter[], lang: Lang): PdfBlock[] {
  const remarks = letters.flatMap((one) =>
    [one.fileSha256 && shownBody(one), one.origin && originWords.signedOn[lang](one.origin.site)].flatMap(
      (text) => (text ? { text, name: one.structureName } : []),
    ),
  );
  return [...Map.groupBy(remarks, (one) => one.text)].map(([text, own]) =>
    muted(
      supportWords.about[lang](
        own.map((one) => one.name),
        text,
      ),
    ),
  );
}

function oneLetter(dossier: PrintedDossier, letter: SignedLetter, body: string, lang: Lang): PdfBlock[] {
  const { structureName, signatoryName, capacity, signedAt } = letter;
  const pledge = printedPledge(dossier, letter);
  const texts = pledge ? [body, pledgeText(pledge, lang)] : [body];
  return [
    { kind: 'heading', level: 2, text: structureName },
    ...texts.map(
      (text, rank): PdfBlock => ({
        kind: 'paragraph',
        text,
        ...(rank === texts.length - 1 && { keepWithNext: true }),
      }),
    ),
    muted([signatoryName, capacity, formatDay(signedAt, lang)].filter(Boolean).join(', ')),
  ];
}

function pledgeText({ kind, wording, amountCents, due }: LetterPromise, lang: Lang): string {
  const amount = amountText(kind, amountCents, lang);
  return downloadWords.pledge[lang](wording, amount, formatPartialDate(due, lang));
}
