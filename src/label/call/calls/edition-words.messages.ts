import { type InLang, inLang, type Lang } from '#kit/base/i18n.ts';
import { eventNames, labelWords } from '../../core/messages.ts';
import { callWords } from './messages.ts';
import { printCallWords } from './print.messages.ts';

const adviceWords = { title: eventNames.advice_given, allowed: printCallWords.outsideAdvice };

/** The texts of a printed edition. */
export interface EditionWords {
  readonly print: InLang<typeof printCallWords>;
  readonly label: InLang<typeof labelWords>;
  readonly call: InLang<typeof callWords>;
  readonly advice: InLang<typeof adviceWords>;
}

export function editionWords(lang: Lang): EditionWords {
  return {
    print: inLang(printCallWords, lang),
    label: inLang(labelWords, lang),
    call: inLang(callWords, lang),
    advice: inLang(adviceWords, lang),
  };
}
