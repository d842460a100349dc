import { plainWords } from '#kit/base/text.ts';

const bankWords = /\b(rib|iban|bic|(identite|coordonnees?|references?) bancaires?|bank (account )?details)\b/;

/** Whether a question, a requested document or a file is named as bank details, which those who assess do not read. */
export function namesBankDetails(...names: readonly string[]): boolean {
  return names.some((name) => bankWords.test(plainWords(name.replaceAll('_', ' '))));
}
