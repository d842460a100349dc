// The text of a new document. It keeps every sign that a font draws, and never shows a character's code.
import { plainLetters } from './handout-text.ts';
import { type Care, isDrawn, settable } from './pdf-text.ts';

/** Emoji that carry a meaning, and a sign of the same meaning that the fonts have. */
const plainSigns: Readonly<Record<string, string>> = { '✅': '✓', '❌': '✗', '➖': '−', '➕': '+' };

/** Marks where a sign was left out. `settable` has removed any from the text. */
const gap = '\uffff';

/** Words that no font draws become an ellipsis. Any other sign is left out, without joining its neighbours. */
export function printedText(text: string, unshown: ReadonlySet<string>, care: Care = 'usual'): string {
  const plain = plainLetters(settable(text, new Set()))
    .replace(/[✅❌➖➕]/gu, (sign) => plainSigns[sign] ?? sign)
    .replace(/\ufe0f|\u20e3|\u200d(?=\p{Extended_Pictographic})/gu, '');
  const drawn = plain.replace(/\P{ASCII}/gu, (sign) => {
    if (isDrawn(sign, unshown, care) && !/\p{Co}/u.test(sign)) return sign;
    if (/\p{M}|\p{Default_Ignorable_Code_Point}/u.test(sign)) return '';
    return /[\p{L}\p{N}]/u.test(sign) ? '…' : gap;
  });
  if (drawn === plain) return plain;
  return drawn.replace(/…( ?…)+/g, '…').replace(/ ?\uffff[ \uffff]*/g, ' ');
}
