// An e-mail address as a mail program, an address book or a link gives it. The browser loads this file too.
import { tidyValue } from './text.ts';

const lengthMax = 1000;

/** Replaces each `mailto:` link by its recipients (RFC 6068). */
export function withoutMailto(text: string): string {
  return text.replace(/\bmailto: ?([^\s?<>()[\]"]*)(?:\?[^\s<>\]"]*)?/gi, (_, recipients: string) =>
    recipients.replace(/%[2-7][\da-f]/gi, decodeURIComponent),
  );
}

/** The words of a text that have an `@`, each once and in lower case. They may not be valid addresses. */
export function addressWords(text: string): string[] {
  const words = withoutMailto(tidyValue(text))
    .toLowerCase()
    .split(/[ ,;|<>()[\]"«»“”]+/)
    .filter((word) => word.includes('@'));
  return [...new Set(words.map((word) => word.replace(/\.$/, '').replace(/^'(.*)'$/, '$1')))];
}

export function holdsSeveralAddresses(text: string): boolean {
  return addressWords(text).filter((word) => /.@./.test(word)).length > 1;
}

/**
 * The one address of a text, without its name, brackets, quotes, `mailto:` and separators. Any other text comes back as it is,
 * for the caller's check to refuse. A name needs brackets after it: « jean dupont@exemple.fr » may have a space for a dot.
 */
export function bareAddress(text: string): string {
  if (text.length > lengthMax || /^[\w.+-]+@[\w.-]*\w$/.test(text)) return text;
  const entry = withoutMailto(tidyValue(text)).replace(/^[ ,;]+|[ ,;.]+$/g, '');
  const bracketed = /[<([]([^<>()[\]]+)[>)\]]+$/.exec(entry)?.[1] ?? '';
  const address = (bracketed.includes('@') ? bracketed : entry.replace(/ \([^()@]*\)$/, ''))
    .trim()
    .replace(/^["'«“‘](.*)["'»”’]$/, '$1')
    .trim();
  return /^[^ @]+@[^ @]+$/.test(address) && !holdsSeveralAddresses(entry) ? address : text;
}
