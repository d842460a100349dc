// The first byte of an accent of ours, then what windows-1252 makes of the second.
const twice =
  /[\u00c2\u00c3][\u0080-\u00bf\u0152\u0153\u0160\u0161\u0178\u017d\u017e\u0192\u02c6\u02dc\u2013-\u203a\u20ac\u2122]/;

/** U+FFFD, or « Ã© »: UTF-8 once read as something else, that no later reading repairs with certainty. */
export function isGarbled(text: string): boolean {
  return text.includes('\ufffd') || twice.test(text);
}

/** An e-mail or a telephone: what a list knows of somebody is not published by it. */
export function holdsContact(text: string): boolean {
  return /[^\s@]@[^\s@]+\.[a-z]{2,}/i.test(text) || /(?:\+33|\b0)[1-9](?:[ .-]?\d{2}){4}\b/.test(text);
}
