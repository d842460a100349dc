// A mailing's text, filled in for each recipient.
import type { Lang } from '#kit/base/i18n.ts';
import { type MailText, withGreeting } from '#kit/base/mail-text.ts';
import { fieldKey, fillPlaceholders, placeholdersIn } from '#kit/base/merge-fields.ts';
import { tidyValue } from '#kit/base/text.ts';
import type { MergeField, Recipient } from '#kit/lists/list.ts';
import type { Addressee } from './mailing.rules.ts';

export interface Draft {
  /** The language of `main`. */
  readonly lang: Lang;
  readonly main: MailText;
  /** For the recipients who are known to read the other language. */
  readonly other: MailText | null;
  /** What to do where a field has no value. Null until the author has said. */
  readonly missing: 'skip' | 'blank' | null;
}

export interface MergedMessage extends MailText {
  readonly recipient: string;
  readonly name: string;
  /** The language of its text, and so of its greeting, signature and link to unsubscribe. */
  readonly lang: Lang;
  readonly isOther: boolean;
  /** The places in the selection of the rows that gave this text. */
  readonly ranks: readonly number[];
}

/** A field that has no value for some recipients. */
export interface Gap {
  readonly field: string;
  readonly names: readonly string[];
}

export interface Merged {
  readonly messages: readonly MergedMessage[];
  readonly gaps: readonly Gap[];
}

export function otherLang(lang: Lang): Lang {
  return lang === 'fr' ? 'en' : 'fr';
}

export function placeholderOf({ head }: MergeField): string {
  return `{${fieldKey(head)}}`;
}

const recipientFieldNames = {
  recipientName: { fr: 'Nom du destinataire', en: 'Recipient name' },
  recipientOrganisation: { fr: 'Organisation du destinataire', en: 'Recipient organisation' },
} as const;

/** The fields of every mailing, whatever its list. Each also answers to its name in the other language. */
export function recipientFields(recipients: readonly Recipient[], lang: Lang): MergeField[] {
  const { recipientName, recipientOrganisation } = recipientFieldNames;
  return [
    {
      id: recipientName[otherLang(lang)],
      head: recipientName[lang],
      value: (rank, _lang, address) => recipients[rank]?.personName?.(address) ?? null,
    },
    {
      id: recipientOrganisation[otherLang(lang)],
      head: recipientOrganisation[lang],
      value: (rank) => recipients[rank]?.organisation ?? null,
    },
  ];
}

/** Other mailing tools double the braces. */
function withSingleBraces(text: string): string {
  return text.replace(/\{(\{[^{}\n]*\})\}/g, '$1');
}

interface Placeholder {
  readonly field: MergeField | undefined;
  /** What follows `|`, which replaces a missing value. */
  readonly fallback: string | null;
}

/** Null when the braces hold no name, and are ordinary text. */
function readPlaceholder(inside: string, fields: readonly MergeField[]): Placeholder | null {
  const [name = '', ...rest] = inside.split('|');
  if (!/\p{L}/u.test(name)) return null;
  const key = fieldKey(name);
  const field =
    fields.find((one) => fieldKey(one.head) === key) ?? fields.find((one) => fieldKey(one.id) === key);
  return { field, fallback: rest.length > 0 ? rest.join('|').trim() : null };
}

export function unknownFields(text: string, fields: readonly MergeField[]): string[] {
  const unknown = [...new Set(placeholdersIn(withSingleBraces(text)))].filter((inside) => {
    const read = readPlaceholder(inside, fields);
    return read !== null && read.field === undefined;
  });
  return unknown.map((inside) => `{${inside}}`);
}

/** « Bonjour {nom}, » without a name reads « Bonjour, ». */
function tidyGreeting(body: string): string {
  return body.replace(/^(\s{0,5}[\p{L} ]{0,30}\p{L}) {1,5},/u, '$1,');
}

/** An address that stands on several rows gets one message for each different text. */
export function merge(draft: Draft, addressees: readonly Addressee[], fields: readonly MergeField[]): Merged {
  const texts = [draft.main, draft.other].flatMap((one) => (one ? [one.subject, one.body] : []));
  const typed = new Set(texts.map(withSingleBraces).flatMap(placeholdersIn));
  const placeholders = new Map([...typed].map((inside) => [inside, readPlaceholder(inside, fields)]));
  const messages = new Map<string, MergedMessage>();
  const gaps = new Map<MergeField, Set<string>>();
  for (const { address, name, rank, lang } of addressees) {
    const other = lang === otherLang(draft.lang) ? draft.other : null;
    const written = other ? otherLang(draft.lang) : draft.lang;
    const lacking = new Set<MergeField>();
    const fill = (text: string): string =>
      fillPlaceholders(withSingleBraces(text), (inside) => {
        const { field, fallback = null } = placeholders.get(inside) ?? {};
        if (!field) return null;
        const value = field.value(rank, written, address)?.trim() || fallback;
        if (value === null) lacking.add(field);
        return value ?? '';
      });
    const subject = tidyValue(fill((other ?? draft.main).subject));
    const body = withGreeting(tidyGreeting(fill((other ?? draft.main).body)), written);
    for (const field of lacking) gaps.set(field, (gaps.get(field) ?? new Set<string>()).add(name));
    if (lacking.size > 0 && draft.missing === 'skip') continue;
    const key = JSON.stringify([address, subject, body]);
    const message = {
      recipient: address,
      name,
      subject,
      body,
      lang: written,
      isOther: other !== null,
      ranks: [...(messages.get(key)?.ranks ?? []), rank],
    };
    messages.set(key, message);
  }
  return {
    messages: [...messages.values()],
    gaps: [...gaps].map(([field, names]) => ({ field: placeholderOf(field), names: [...names] })),
  };
}

/** The first message of each version: what a preview shows and a test sends. */
export function samplesOf(messages: readonly MergedMessage[]): MergedMessage[] {
  return [false, true].flatMap((isOther) => messages.find((one) => one.isOther === isOther) ?? []);
}
