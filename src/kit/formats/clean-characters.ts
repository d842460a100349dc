// Replaces the characters that only make sense inside a word processor.

/** Word gives the signs of its Symbol and Wingdings fonts as U+F000 plus their code in the font. */
const fontSigns: Readonly<Record<number, string>> = {
  32: ' ',
  45: '−',
  74: '☺',
  76: '☹',
  108: '●',
  109: 'µ',
  110: '■',
  113: '□',
  118: '◆',
  163: '≤',
  167: '▪',
  168: '□',
  171: '↔',
  172: '←',
  174: '→',
  176: '°',
  177: '±',
  179: '≥',
  180: '×',
  183: '•',
  185: '≠',
  187: '≈',
  216: '►',
  222: '→',
  223: '←',
  224: '→',
  225: '↑',
  226: '↓',
  231: '←',
  232: '→',
  240: '→',
  243: '↔',
  251: '×',
  252: '✓',
  254: '☑',
};

/** Line, page and paragraph breaks other than a line feed. */
export const hiddenBreaks = /[\v\f\u0085\u2028\u2029]/g;

/** Tabs and breaks are left to the caller. A font's sign that is not known stays as it is. */
export function cleanCharacters(text: string): string {
  return text
    .replaceAll('\u001e', '-')
    .replace(/(?![\t-\r\u0085])[\p{Cc}\u00ad\u200b\ufeff]/gu, '')
    .replace(/[\ufb00-\ufb06]/g, (ligature) => ligature.normalize('NFKC'))
    .replace(/[\uf020-\uf0ff]/g, (sign) => fontSigns[sign.charCodeAt(0) - 0xf000] ?? sign);
}
