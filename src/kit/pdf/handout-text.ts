// The text of a booklet or a link preview. It never shows a character's code.
import { type Care, isDrawn, settable } from './pdf-text.ts';

const emoji =
  /(?:\p{Emoji_Presentation}|(?![©®™])\p{Extended_Pictographic}(?=\ufe0f|\p{Emoji_Modifier}))(?:\ufe0f|\u200d\p{Extended_Pictographic}|[\u{e0020}-\u{e007f}])*|\p{Co}|\ufe0f|\u20e3/gu;

/** Ligatures, and the bold, script, circled and wide letters that social networks use. */
const styledLetters =
  /(?![™№])[\ufb00-\ufb06\u2102-\u2149\u24b6-\u24e9\uff10-\uff5a\u{1d400}-\u{1d7ff}\u{1f130}-\u{1f149}]/gu;

const otherScript = /[^\p{sc=Latin}\p{sc=Greek}\p{sc=Cyrillic}\p{sc=Common}\p{sc=Inherited}]/u;

export function plainLetters(text: string): string {
  return text.replace(styledLetters, (sign) => sign.normalize('NFKC'));
}

/** Without emoji, and with plain letters. Words that no font draws become an ellipsis. */
export function handoutText(
  text: string,
  unshown: ReadonlySet<string> = new Set(),
  care: Care = 'usual',
): string {
  const given = settable(text, new Set());
  const plain = plainLetters(given).replace(emoji, '');
  const drawn = plain.replace(/\P{ASCII}/gu, (sign) => {
    if (isDrawn(sign, unshown, care)) return sign;
    return /[\p{L}\p{N}]/u.test(sign) ? '…' : '';
  });
  if (drawn === given) return given;
  // A title may not be blank.
  return (
    drawn
      .replace(/…( ?…)+/g, '…')
      .replace(/ {2,}/g, ' ')
      .replace(given.startsWith(' ') ? '' : /^ /, '') || '…'
  );
}

export function hasOtherScript(text: string): boolean {
  return otherScript.test(text);
}

/** The families to try first. A CJK face takes 20 MB and draws all three scripts, so only one is named. */
export function preferredFonts(text: string): string[] {
  const has = (script: string): boolean => new RegExp(`\\p{sc=${script}}`, 'u').test(text);
  const faces = { Hiragana: 'JP', Katakana: 'JP', Hangul: 'KR', Han: 'SC' };
  const cjk = Object.entries(faces).find(([script]) => has(script));
  const others = ['Arabic', 'Thai', 'Devanagari', 'Armenian', 'Georgian', 'Lao'].filter(has);
  return [...others, ...(cjk ? [`CJK ${cjk[1]}`] : [])].map((name) => `Noto Sans ${name}`);
}
