/** Direction marks, zero-width characters, soft hyphens and byte-order marks, which come with pasted text. */
const invisible = /[\u00ad\u061c\u200b-\u200f\u202a-\u202e\u2060-\u2069\ufeff]/g;

export function withoutInvisibleMarks(text: string): string {
  return text.replace(invisible, '');
}

/** A typed or pasted value without invisible marks or control characters, with single plain spaces and plain hyphens. */
export function tidyValue(text: string): string {
  return withoutInvisibleMarks(text)
    .replace(/[\u2010\u2011]/g, '-')
    .replace(/[^\P{Cc}\s]/gu, '')
    .replace(/\s+/g, ' ')
    .trim();
}

/** Without accents or other combining marks. NFKD also makes « ﬁ » and « ² » plain. */
export function withoutMarks(text: string, form: 'NFD' | 'NFKD' = 'NFD'): string {
  return text.normalize(form).replace(/\p{M}/gu, '');
}

/** « N° de siège » is « n de siege ». Stored keys are made with it: to search, use `foldedText`. */
export function plainWords(text: string): string {
  const bare = text.normalize('NFD').replace(/[\u0300-\u036f]/g, '');
  // Most texts: three times quicker without Unicode's classes.
  if (!/[^ -~\u00a0«»–—’…]/.test(bare))
    return bare
      .toLowerCase()
      .replace(/[^a-z0-9]{2,}|[^a-z0-9 ]/g, ' ')
      .trim();
  return withoutMarks(withoutInvisibleMarks(text))
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]+/gu, ' ')
    .trim();
}

/** Lower-case Latin letters that removing accents does not turn into ASCII. */
const spellings: Readonly<Record<string, string>> = {
  œ: 'oe',
  æ: 'ae',
  ß: 'ss',
  ø: 'o',
  ł: 'l',
  đ: 'd',
  ð: 'd',
  þ: 'th',
  ħ: 'h',
  ı: 'i',
  ŋ: 'ng',
  ŧ: 't',
  ŀ: 'l',
  ə: 'e',
  ĳ: 'ij',
  ﬀ: 'ff',
  ﬁ: 'fi',
  ﬂ: 'fl',
};

/** Lower case, without accents, and with œ, ß, ø and the like spelled out. */
export function spelled(text: string): string {
  return withoutMarks(text)
    .toLowerCase()
    .replace(/[^a-z0-9]/g, (letter) => spellings[letter] ?? letter);
}

/** A name, or what is typed to find it, as searches compare them: « Lætitia Lebœuf » is « laetitia leboeuf ». */
export function foldedText(text: string): string {
  const words = plainWords(text);
  return /[^ -~]/.test(words) ? spelled(words) : words;
}

/**
 * A text as the search compares it: no accents, no case, one kind of apostrophe and of dash. The database does the same
 * in `register.plain` (migration 1317), and a story holds the two together.
 */
export function plainText(text: string): string {
  if (/^[ -~]*$/.test(text)) return text.toLowerCase();
  return text
    .normalize('NFKD')
    .replace(/[\u0300-\u036f]/g, '')
    .replace(/[’‘]/g, "'")
    .replace(/[‐–]/g, '-')
    .toLowerCase()
    .replaceAll('œ', 'oe')
    .replaceAll('æ', 'ae')
    .replaceAll('ß', 'ss');
}

/** Whether a text has letters that are not Latin. */
export function hasOtherScript(text: string): boolean {
  return /[^\P{L}\p{Script=Latin}\p{Script=Common}]/u.test(text);
}

// The first byte of an accent of ours, then what windows-1252 makes of the second.
const twice =
  /[\u00c2\u00c3][\u0080-\u00bf\u0152\u0153\u0160\u0161\u0178\u017d\u017e\u0192\u02c6\u02dc\u2013-\u203a\u20ac\u2122]/;

/** U+FFFD, or « Ã© »: UTF-8 once read as something else, that no later reading repairs with certainty. */
export function isGarbled(text: string): boolean {
  return text.includes('\ufffd') || twice.test(text);
}
