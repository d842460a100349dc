// Reads a row's descriptions: their language and their length.
import type { Lang } from '#kit/base/i18n.ts';
import { holdsContact } from '#register/actors/core/cells.rules.ts';
import type { MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import type { RowRemark } from '#register/actors/model/import-row.rules.ts';

export type SummaryField = `summary_${Lang}`;

/** Words of both languages, such as "a", "on" and "plus", are in neither list. */
const frenchWords: ReadonlySet<string> = new Set(
  `à au aux avec ce ces cette chez dans de des du en entre est et la le les leur leurs nos notre nous ou par pas pour que qui sa
  sans ses sont sur tous tout toute toutes un une vos votre vous plateforme logiciel logiciels`.split(/\s+/),
);
const englishWords: ReadonlySet<string> = new Set(
  `about all an and are at based by for from has have in into is its my of our that the their through to we which who with without you
  your company platform powered provides`.split(/\s+/),
);

/** Positive for French, negative for English. A spelling counts less than a grammatical word, since names and loan words have it too. */
function weightOf(word: string): number {
  if (frenchWords.has(word) || /^(?:[cdjlns]|qu)['’]./.test(word)) return 2;
  if (englishWords.has(word)) return -2;
  if (/[àâçéèêîôùû]|..(?:ez|eurs?|aires?|[ae]ux)$/.test(word)) return 1;
  return /...(?:ing|ed|ity|ogy|ly|ware)$/.test(word) ? -1 : 0;
}

/** Null when the text does not show it, as a few words often do not. */
export function languageOf(text: string): Lang | null {
  const start = text.slice(0, 300).toLowerCase();
  let score = 0;
  for (const word of start.match(/[a-zà-ÿ'’]+/g) ?? []) score += weightOf(word);
  if (Math.abs(score) < 2) return null;
  return score > 0 ? 'fr' : 'en';
}

const lengthMax = 2_000;

/** A text that fits a summary: its first whole sentences, or else its first whole words. */
export function shortened(text: string): string {
  if (text.length <= lengthMax) return text;
  const sentences = /^.*(?:[^\s.]{3} ?[.!?…](?=\s)|\S(?=\n))/s.exec(text.slice(0, lengthMax + 1))?.[0] ?? '';
  if (sentences.length * 2 >= lengthMax) return sentences;
  const space = text.lastIndexOf(' ', lengthMax - 1);
  return `${text.slice(0, space * 2 >= lengthMax ? space : lengthMax - 1).toWellFormed()}…`;
}

/** A text of a bilingual column goes to the summary of its language, unless another column fills that one. */
export function readSummaries(
  cell: (field: SummaryField) => string,
  columns: readonly MappedColumn[],
  remarks: RowRemark[],
): { readonly field: SummaryField; readonly content: string }[] {
  return (['summary_fr', 'summary_en'] as const).flatMap((from) => {
    const text = cell(from);
    if (text === '') return [];
    const lang = columns.some((one) => one.isBilingual && one.field === from) ? languageOf(text) : null;
    const field: SummaryField = lang !== null && cell(`summary_${lang}`) === '' ? `summary_${lang}` : from;
    const content = shortened(text);
    if (holdsContact(content)) {
      remarks.push({ code: 'SUMMARY_HAS_CONTACT', field });
      return [];
    }
    if (content !== text) remarks.push({ code: 'SUMMARY_SHORTENED', field });
    return [{ field, content }];
  });
}
