// A mailing's text, filled in for each recipient.

import type { Lang, Said } from '#kit/base/i18n.ts';
import { greetings, type MailText, withGreeting } from '#kit/base/mail-text.ts';
import { fieldKey, fillPlaceholders, placeholdersIn } from '#kit/base/merge-fields.ts';
import { tidyValue } from '#kit/base/text.ts';
import { formatOf, literalValue, type MailFormat, withFullLinks } from '#kit/formats/mail-markdown.ts';
import { asMarkdown, withoutLiteralMarks } from '#kit/formats/plain-text.ts';
import type { MergeField, Recipient } from '#kit/lists/list.ts';
import { greetedWithoutName, shownFirstName, withoutName } from '../core/first-name.rules.ts';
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

/** A draft as its form holds it. */
export interface TypedMessage {
  readonly subject: string;
  readonly text: string;
  readonly textLang: string;
  readonly otherSubject: string | null;
  readonly otherText: string | null;
  readonly missing: string;
  /** `markdown`. A form of an earlier release lacks it, and its text is plain. */
  readonly format?: string;
}

/** With a second version, the first is in the author's language. */
export function draftOf(typed: TypedMessage, lang: Lang): Draft {
  const { subject, text, textLang, otherSubject, otherText } = typed;
  const syntax = typed.format === 'markdown' ? undefined : 'plain';
  const other =
    otherSubject !== null && otherText !== null
      ? { subject: otherSubject, body: asMarkdown(otherText, syntax) }
      : null;
  return {
    lang: !other && textLang === otherLang(lang) ? otherLang(lang) : lang,
    main: { subject, body: asMarkdown(text, syntax) },
    other,
    missing: (['skip', 'blank'] as const).find((one) => one === typed.missing) ?? null,
  };
}

/** The reverse, for an author who reads `lang`. */
export function typedMessage(draft: Omit<Draft, 'missing'>, lang: Lang): Omit<TypedMessage, 'missing'> {
  const [main, other] =
    draft.other && draft.lang !== lang ? [draft.other, draft.main] : [draft.main, draft.other];
  return {
    subject: main.subject,
    text: main.body,
    textLang: other ? lang : draft.lang,
    otherSubject: other?.subject ?? null,
    otherText: other?.body ?? null,
  };
}

export interface MergedMessage extends MailText {
  readonly recipient: string;
  readonly name: string;
  /** The language of its text, and so of its greeting, signature and link to unsubscribe. */
  readonly lang: Lang;
  readonly isOther: boolean;
  readonly format: MailFormat;
  /** Its text asks for a first name, which is not known. */
  readonly lacksFirstName: boolean;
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

/** For one address of the selected row of this rank. */
export type FirstNameOf = (rank: number, address: string) => string | null;

const firstNameNames: Said = { fr: 'Prénom du destinataire', en: 'Recipient first name' };

/** It also answers to these, unless the list has a column of that name. */
const firstNameKeys = ['prenom', 'first_name', 'firstname'];

export function firstNameField(firstNameOf: FirstNameOf, lang: Lang): MergeField {
  return {
    id: firstNameNames[otherLang(lang)],
    head: firstNameNames[lang],
    value: (rank, _lang, address) => shownFirstName(firstNameOf(rank, address)),
  };
}

function isFirstNameField({ id }: MergeField): boolean {
  return id === firstNameNames.fr || id === firstNameNames.en;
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
    fields.find((one) => fieldKey(one.head) === key) ??
    fields.find((one) => fieldKey(one.id) === key) ??
    (firstNameKeys.includes(key) ? fields.find(isFirstNameField) : undefined);
  return { field, fallback: rest.length > 0 ? rest.join('|').trim() : null };
}

export function unknownFields(text: string, fields: readonly MergeField[]): string[] {
  const unknown = [...new Set(placeholdersIn(withSingleBraces(text)))].filter((inside) => {
    const read = readPlaceholder(inside, fields);
    return read !== null && read.field === undefined;
  });
  return unknown.map((inside) => `{${inside}}`);
}

export function usesField(text: string, field: MergeField, fields: readonly MergeField[]): boolean {
  return placeholdersIn(withSingleBraces(text)).some(
    (inside) => readPlaceholder(inside, fields)?.field === field,
  );
}

/** Adds this field at the end of each version that lacks it. */
export function endingWith(draft: Draft, field: MergeField, fields: readonly MergeField[]): Draft {
  const complete = ({ subject, body }: MailText): MailText => ({
    subject,
    body: usesField(body, field, fields) ? body : `${body}\n\n${placeholderOf(field)}`,
  });
  return { ...draft, main: complete(draft.main), other: draft.other && complete(draft.other) };
}

/** Gives the links to this site's pages their whole address. */
export function linkingTo(publicUrl: string, draft: Draft): Draft {
  const complete = ({ subject, body }: MailText): MailText => ({
    subject,
    body: withFullLinks(body, publicUrl),
  });
  return { ...draft, main: complete(draft.main), other: draft.other && complete(draft.other) };
}

/** « Bonjour {nom}, » without a name reads « Bonjour, ». */
function tidyGreeting(body: string): string {
  return body.replace(/^(\s{0,5}[\p{L} ]{0,30}\p{L}) {1,5},/u, '$1,');
}

interface Filled extends MailText {
  readonly lacking: ReadonlySet<MergeField>;
  readonly lacksFirstName: boolean;
}

/** A greeting reads well without a first name. Anywhere else, it is a missing value like any other. */
function fillText(
  text: MailText,
  placeholders: ReadonlyMap<string, Placeholder | null>,
  fieldValue: (field: MergeField) => string | null,
  { lang, format }: Pick<MergedMessage, 'lang' | 'format'>,
): Filled {
  const lacking = new Set<MergeField>();
  const isUnknownName = (inside: string): boolean => {
    const field = placeholders.get(inside)?.field;
    return field !== undefined && isFirstNameField(field) && !fieldValue(field);
  };
  const isBlankName = (inside: string): boolean =>
    isUnknownName(inside) && !placeholders.get(inside)?.fallback;
  const fill = (typed: string, quote = (value: string): string => value): string => {
    for (const inside of placeholdersIn(typed)) {
      const { field, fallback } = placeholders.get(inside) ?? {};
      if (field && fallback === null && !fieldValue(field)) lacking.add(field);
    }
    return fillPlaceholders(withoutName(typed, isBlankName), (inside) => {
      const { field, fallback } = placeholders.get(inside) ?? {};
      return field ? quote(fieldValue(field) ?? '') || (fallback ?? '') : null;
    });
  };
  const [subject, body] = [withSingleBraces(text.subject), withSingleBraces(text.body)];
  const greeted = greetedWithoutName(body, isBlankName, greetings[lang].replace(',', ''));
  const filled = format === 'markdown' ? fill(greeted, literalValue) : withoutLiteralMarks(fill(greeted));
  return {
    subject: tidyValue(fill(subject)),
    body: withGreeting(tidyGreeting(filled), lang),
    lacking,
    lacksFirstName: [subject, body].flatMap(placeholdersIn).some(isUnknownName),
  };
}

/** A field may be the address of a link. */
function typedFormat({ body }: MailText): MailFormat {
  return formatOf(body.replace(/\]\(\{+[^{}\n]*\}+/g, '](/'));
}

/** An address that stands on several rows gets one message for each different text. */
export function merge(draft: Draft, addressees: readonly Addressee[], fields: readonly MergeField[]): Merged {
  const texts = [draft.main, draft.other].flatMap((one) => (one ? [one.subject, one.body] : []));
  const typed = new Set(texts.map(withSingleBraces).flatMap(placeholdersIn));
  const placeholders = new Map([...typed].map((inside) => [inside, readPlaceholder(inside, fields)]));
  const formats = { main: typedFormat(draft.main), other: typedFormat(draft.other ?? draft.main) };
  const messages = new Map<string, MergedMessage>();
  const gaps = new Map<MergeField, Set<string>>();
  for (const { address, name, rank, lang } of addressees) {
    const other = lang === otherLang(draft.lang) ? draft.other : null;
    const written = other ? otherLang(draft.lang) : draft.lang;
    const format = other ? formats.other : formats.main;
    const fieldValue = (field: MergeField): string | null =>
      field.value(rank, written, address)?.trim() ?? null;
    const { subject, body, lacking, lacksFirstName } = fillText(
      other ?? draft.main,
      placeholders,
      fieldValue,
      { lang: written, format },
    );
    for (const field of lacking) gaps.set(field, (gaps.get(field) ?? new Set<string>()).add(name));
    if (lacking.size > 0 && draft.missing === 'skip') continue;
    const key = JSON.stringify([address, subject, body]);
    const message = {
      recipient: address,
      name,
      subject,
      body,
      lang: written,
      format,
      isOther: other !== null,
      lacksFirstName,
      ranks: [...(messages.get(key)?.ranks ?? []), rank],
    };
    messages.set(key, message);
  }
  return {
    messages: [...messages.values()],
    gaps: [...gaps].map(([field, names]) => ({ field: placeholderOf(field), names: [...names] })),
  };
}

export type Composed = Merged & Pick<Draft, 'missing'>;

/** Each recipient's message, with its signature. */
export function compose(
  draft: Draft,
  addressees: readonly Addressee[],
  fields: readonly MergeField[],
  signatures: Said,
): Composed {
  const { messages, gaps } = merge(draft, addressees, fields);
  const signed = messages.map((one) => ({ ...one, body: `${one.body}\n\n-- \n${signatures[one.lang]}` }));
  return { messages: signed, gaps, missing: draft.missing };
}

/** The first message of each version: what a preview shows and a test sends. */
export function samplesOf(messages: readonly MergedMessage[]): MergedMessage[] {
  return [false, true].flatMap((isOther) => messages.find((one) => one.isOther === isOther) ?? []);
}
