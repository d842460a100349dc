import { type InLang, inLang, type Lang } from '#kit/base/i18n.ts';
import { eventNames, labelWords } from '../../core/messages.ts';
import {
  legacyAdviceWords,
  legacyCallWords,
  legacyLabelWords,
  legacyPrintWords,
} from './legacy-print.messages.ts';
import { callWords } from './messages.ts';
import { printCallWords } from './print.messages.ts';

const adviceWords = { title: eventNames.advice_given, allowed: printCallWords.outsideAdvice };

/** The texts of a printed edition. */
export interface EditionWords {
  readonly print: InLang<typeof printCallWords>;
  readonly label: InLang<Omit<typeof labelWords, keyof typeof legacyLabelWords> & typeof legacyLabelWords>;
  readonly call: InLang<typeof callWords>;
  readonly advice: InLang<typeof legacyAdviceWords>;
}

/** `isLegacy`: the texts of the PDF of an edition that was published before letterheads. */
export function editionWords(lang: Lang, { isLegacy = false } = {}): EditionWords {
  return {
    print: { ...inLang(printCallWords, lang), ...(isLegacy && inLang(legacyPrintWords, lang)) },
    label: { ...inLang(labelWords, lang), ...(isLegacy && inLang(legacyLabelWords, lang)) },
    call: { ...inLang(callWords, lang), ...(isLegacy && inLang(legacyCallWords, lang)) },
    advice: inLang(isLegacy ? legacyAdviceWords : adviceWords, lang),
  };
}
