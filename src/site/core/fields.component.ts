// The kinds of field that the site's forms share.
import type { Said } from '#kit/base/i18n.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import { ask } from '#kit/fields/ask.ts';
import { readDate } from '#kit/fields/cells.ts';
import type { FormField, RuleFault } from '#kit/fields/form-field.ts';
import type { Look, SaidOptions } from '#kit/fields/typed-fields.ts';
import { isLinkAddress, isWebAddress } from '#kit/formats/markdown.ts';
import { lineKind } from '#kit/formats/rich-text.ts';
import { readWebsite } from '#register/public.ts';
import { editorWords as w } from './editor.messages.ts';
import { firstTag, linkAddressesOf } from './page.rules.ts';

/** Pages escape a text anyway: the refusal tells the writer that tags, or this link, would not work. */
export function markupFault(text: string): RuleFault | null {
  const tag = firstTag(text);
  if (tag) return { code: 'HTML_IN_TEXT', text: tag };
  const bad = linkAddressesOf(text.replace(/.+/g, (line) => (lineKind(line) === 'embed' ? '' : line))).find(
    (address) => !isLinkAddress(address),
  );
  return bad ? { code: 'LINK_INVALID', text: bad } : null;
}

export function plainText(label: Said, options: Look & { readonly max?: number } = {}): FormField<string> {
  return ask.text(label, { max: 200, ...options }).check(markupFault);
}

export function plainSaid(label: Said, options: SaidOptions = {}): FormField<Said> {
  return ask.said(label, { max: 200, ...options, isEither: true, rule: markupFault });
}

/** « www.region.example » is in HTTPS, as in an import. Anything else is left as typed. */
export function withScheme(address: string): string {
  return /^[\p{L}\d][^:]*$/u.test(address) && readWebsite(address) !== null ? `https://${address}` : address;
}

/** A page of this site or of another, an e-mail address or a phone number. */
export const addressField: FormField<string> = plainText(w.address, { hint: w.addressHint, max: 1000 })
  .map((text) => (/^[^\s/:@]+@[^\s/:@]+\.\w+$/.test(text) ? `mailto:${text}` : withScheme(text)), String)
  .check((text) => !isLinkAddress(text) && { code: 'LINK_INVALID', text });

export function urlField(label: Said): FormField<string> {
  return plainText(label, { max: 4000 })
    .map(withScheme, String)
    .check((url) => !isWebAddress(url) && 'URL_INVALID');
}

/** Web addresses, one a line. */
export function urlLinesField(label: Said, hint: Said, most: number): FormField<readonly string[]> {
  return ask
    .long(label, { hint, max: 4000 })
    .map<readonly string[]>(
      (text) => [...new Set(text.split(/\s+/).map(withScheme))],
      (urls) => urls.join('\n'),
    )
    .check((urls) => {
      const text = urls.find((url) => !isWebAddress(url) || !URL.canParse(url))?.slice(0, 80);
      if (text !== undefined) return { code: 'LINE_NOT_URL', text };
      return urls.length > most && { code: 'TOO_MANY_LINKS', text: String(most) };
    });
}

export function dateField(label: Said): FormField<PartialDate> {
  return plainText(label)
    .parse((text) => readDate(text).date, 'DATE_INVALID', String)
    .askedAs(ask.date(label, { hint: w.dateHint }));
}

/** The version that a form was drawn from. Saving on top of an older one, or of none, violates the version's unique key. */
export function versionField(current: number): FormField<number> {
  return ask.hidden().map((text) => (/^\d+$/.test(text) ? Math.min(Number(text), current) : 0), String);
}
