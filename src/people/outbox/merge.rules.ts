// A mailing's text, filled in for each recipient.

import type { Lang, Said } from '#kit/base/i18n.ts';
import { greetings, type MailText, withGreeting } from '#kit/base/mail-text.ts';
import { fieldKey, fillPlaceholders, placeholdersIn } from '#kit/base/merge-fields.ts';
import { tidyValue } from '#kit/base/text.ts';
import { formatOf, literalValue, type MailFormat, withFullLinks } from '#kit/formats/mail-markdown.ts';
import { withoutLiteralMarks } from '#kit/formats/plain-text.ts';
import type { MergeField, Recipient } from '#kit/lists/list.ts';
import { greetedWithoutName, shownFirstName, withoutName } from '../core/first-name.rules.ts';
import type { Addressee } from './mailing.rules.ts';
import { anyValue } from './mailings/shared-text.rules.ts';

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
}

/** With a second version, the first is in the author's language. */
export function draftOf(typed: TypedMessage, lang: Lang): Draft {
  const { subject, text, textLang, otherSubject, otherText } = typed;
  const other =
    otherSubject !== null && otherText !== null ? { subject: otherSubject, body: otherText } : null;
  return {
    lang: !other && textLang === otherLang(lang) ? otherLang(lang) : lang,
    main: { subject, body: text },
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

export interface MergedMessage {
  readonly subject: string;
  /** Written at each call, so that a long mailing never holds all its texts at once. */
  readonly body: () => string;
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
  /** How many other texts its recipient gets before this one. */
  readonly textRank: number;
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

export function usedFields(text: string, fields: readonly MergeField[]): MergeField[] {
  const typed = new Set(placeholdersIn(withSingleBraces(text)));
  return [...typed].flatMap((inside) => readPlaceholder(inside, fields)?.field ?? []);
}

/** Adds this field at the end of each version that lacks it. */
export function endingWith(draft: Draft, field: MergeField, fields: readonly MergeField[]): Draft {
  const complete = ({ subject, body }: MailText): MailText => ({
    subject,
    body: usedFields(body, fields).includes(field) ? body : `${body}\n\n${placeholderOf(field)}`,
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

type Placeholders = ReadonlyMap<string, Placeholder | null>;
type Values = ReadonlyMap<MergeField, string | null>;

/** One language of a draft, read once for all its recipients. */
interface Version extends MailText, Pick<MergedMessage, 'lang' | 'format'> {
  readonly placeholders: Placeholders;
  readonly used: readonly MergeField[];
  /** Those that it uses somewhere without a replacement. */
  readonly needed: readonly MergeField[];
  /** The same for a recipient without a first name: a greeting reads well without one. */
  readonly neededUnnamed: readonly MergeField[];
}

function isBlankName(placeholders: Placeholders, values: Values): (inside: string) => boolean {
  return (inside) => {
    const { field, fallback } = placeholders.get(inside) ?? {};
    return field !== undefined && isFirstNameField(field) && !values.get(field) && !fallback;
  };
}

function greeted(
  { body, lang }: Pick<Version, 'body' | 'lang'>,
  isBlank: (inside: string) => boolean,
): string {
  return greetedWithoutName(body, isBlank, greetings[lang].replace(',', ''));
}

function versionOf(text: MailText, lang: Lang, fields: readonly MergeField[]): Version {
  const [subject, body] = [withSingleBraces(text.subject), withSingleBraces(text.body)];
  const typed = [subject, body].flatMap(placeholdersIn);
  const placeholders = new Map(typed.map((inside) => [inside, readPlaceholder(inside, fields)]));
  const neededIn = (shown: string): MergeField[] => {
    const read = [subject, shown].flatMap(placeholdersIn).flatMap((inside) => placeholders.get(inside) ?? []);
    return [...new Set(read.flatMap(({ field, fallback }) => (fallback === null && field) || []))];
  };
  return {
    subject,
    body,
    lang,
    format: typedFormat(text),
    placeholders,
    used: [...new Set([...placeholders.values()].flatMap((one) => one?.field ?? []))],
    needed: neededIn(body),
    neededUnnamed: neededIn(greeted({ body, lang }, isBlankName(placeholders, new Map()))),
  };
}

function fill(
  typed: string,
  { placeholders }: Version,
  values: Values,
  quote = (value: string): string => value,
): string {
  return fillPlaceholders(withoutName(typed, isBlankName(placeholders, values)), (inside) => {
    const { field, fallback } = placeholders.get(inside) ?? {};
    return field ? quote(values.get(field) ?? '') || (fallback ?? '') : null;
  });
}

function filledBody(version: Version, values: Values): string {
  const body = greeted(version, isBlankName(version.placeholders, values));
  const filled =
    version.format === 'markdown'
      ? fill(body, version, values, literalValue)
      : withoutLiteralMarks(fill(body, version, values));
  return withGreeting(tidyGreeting(filled), version.lang);
}

/** A field may be the address of a link. */
function typedFormat({ body }: MailText): MailFormat {
  return formatOf(body.replace(/\]\(\{+[^{}\n]*\}+/g, '](/'));
}

/** An address that stands on several rows gets one message for each different text. */
export function merge(draft: Draft, addressees: readonly Addressee[], fields: readonly MergeField[]): Merged {
  const main = versionOf(draft.main, draft.lang, fields);
  const other = draft.other && versionOf(draft.other, otherLang(draft.lang), fields);
  const messages = new Map<string, MergedMessage & { ranks: number[] }>();
  const textCounts = new Map<string, number>();
  const gaps = new Map<MergeField, Set<string>>();
  for (const { address, name, rank, lang } of addressees) {
    const version = other && lang === other.lang ? other : main;
    const values = new Map(
      version.used.map((field) => [field, field.value(rank, version.lang, address)?.trim() || null]),
    );
    const lacksFirstName = version.used.some((field) => isFirstNameField(field) && !values.get(field));
    const lacking = (lacksFirstName ? version.neededUnnamed : version.needed).filter(
      (field) => !values.get(field),
    );
    for (const field of lacking) gaps.set(field, (gaps.get(field) ?? new Set<string>()).add(name));
    if (lacking.length > 0 && draft.missing === 'skip') continue;
    const key = JSON.stringify([address, version.lang, ...values.values()]);
    const same = messages.get(key);
    if (same) {
      same.ranks.push(rank);
      continue;
    }
    const textRank = textCounts.get(address) ?? 0;
    textCounts.set(address, textRank + 1);
    messages.set(key, {
      recipient: address,
      name,
      subject: tidyValue(fill(version.subject, version, values)),
      body: () => filledBody(version, values),
      lang: version.lang,
      format: version.format,
      isOther: version === other,
      lacksFirstName,
      ranks: [rank],
      textRank,
    });
  }
  return {
    messages: [...messages.values()],
    gaps: [...gaps].map(([field, names]) => ({ field: placeholderOf(field), names: [...names] })),
  };
}

export interface Composed extends Merged, Pick<Draft, 'missing'> {
  /** Each version's text, with `anyValue` for every value. */
  readonly outlines: readonly { readonly body: string; readonly format: MailFormat }[];
}

/** Each recipient's message, with its signature. */
export function compose(
  draft: Draft,
  addressees: readonly Addressee[],
  fields: readonly MergeField[],
  signatures: Said,
): Composed {
  const { messages, gaps } = merge(draft, addressees, fields);
  const sign = (body: string, lang: Lang): string => `${body}\n\n-- \n${signatures[lang]}`;
  const signed = messages.map((one) => ({ ...one, body: () => sign(one.body(), one.lang) }));
  const outlines = samplesOf(messages).map(({ isOther, lang, format }) => {
    const version = versionOf((isOther && draft.other) || draft.main, lang, fields);
    const values = new Map(version.used.map((field) => [field, anyValue]));
    return { body: sign(filledBody(version, values), lang), format };
  });
  return { messages: signed, gaps, outlines, missing: draft.missing };
}

/** The first message of each version: what a preview shows and a test sends. */
export function samplesOf(messages: readonly MergedMessage[]): MergedMessage[] {
  return [false, true].flatMap((isOther) => messages.find((one) => one.isOther === isOther) ?? []);
}
