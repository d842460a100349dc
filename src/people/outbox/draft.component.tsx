// The fields of a message to a selection.

import { inLang, type Lang } from '#kit/base/i18n.ts';
import { ask } from '#kit/fields/ask.ts';
import type { FormField, RuleFault } from '#kit/fields/form-field.ts';
import type { MergeField } from '#kit/lists/list.ts';
import { closedField } from './closed.component.ts';
import { mailingWords, reminderWords, templateWords } from './mailing.messages.ts';
import { foreignTags } from './mailings/checks.rules.ts';
import { groupFields, type OfferedGroup, type SendingTime, timeFields } from './mailings/fields.component.ts';
import {
  type Gap,
  otherLang,
  placeholderOf,
  type TypedMessage,
  unknownFields,
  usedFields,
} from './merge.rules.ts';
import { paymentLinkLabel } from './payment-link.rules.ts';

export const subjectMax = 200;
export const textMax = 10_000;

/** More would let a short text grow without bound once it is filled in for every recipient. */
const placeholdersMax = 50;
const namesShown = 10;

export interface DraftValues extends TypedMessage, SendingTime {
  readonly act: string;
  /** The version of the recipients that the form showed. */
  readonly seen: string;
  readonly closed: string;
  readonly reminder: boolean;
  readonly paymentLink: boolean;
  /** Also writes to those who got the same subject lately. */
  readonly repeats: boolean;
  readonly templateTitle: string | null;
  /** The version of the open template that the form showed. */
  readonly templateSeen: string;
}

export interface DraftOptions {
  readonly fields: readonly MergeField[];
  /** A personal link, which a subject must not hold: subjects are shown to the team. */
  readonly link: MergeField | null;
  readonly hasFirstNames: boolean;
  readonly offersReminder: boolean;
  readonly offersRepeat?: boolean;
  readonly payment?: MergeField | null;
  readonly gaps: readonly Gap[];
  readonly closedNames: readonly string[];
  readonly groups: readonly OfferedGroup[];
  /** How many read the author's language, and how many the other. */
  readonly readers: readonly [number, number];
}

function placeholderFault(text: string, { fields }: DraftOptions): RuleFault | false {
  const foreign = foreignTags(text);
  if (foreign.length > 0) return { code: 'FOREIGN_TAG', text: foreign.join(', ') };
  const unknown = unknownFields(text, fields);
  if (unknown.length > 0) return { code: 'UNKNOWN_FIELD', text: unknown.join(', ') };
  const count = text.split('}').length - 1;
  return count > placeholdersMax && { code: 'TOO_MANY_FIELDS', text: String(placeholdersMax) };
}

/** Asks what to do about the recipients for whom a field has no value. */
function gapsField(gaps: readonly Gap[], lang: Lang): FormField<string> {
  const w = inLang(mailingWords, lang);
  const sentences = gaps.map(({ field, names }) =>
    w.gap(field, names.slice(0, namesShown).join(' ; '), Math.max(names.length - namesShown, 0)),
  );
  return ask
    .choice(w.missing, { skip: w.skip, blank: w.blank }, { kind: 'radio', hint: sentences.join(' ') })
    .askedIf(gaps.length > 0)
    .asText();
}

/** Lists the fields that a text may use. */
function fieldsNote(fields: readonly MergeField[], lang: Lang): FormField<null> {
  const w = inLang(mailingWords, lang);
  const names = [...new Set(fields.map(placeholderOf))];
  return ask.note(
    w.fields,
    <details class="question-more">
      <summary>{w.fields}</summary>
      <p>{w.fieldsHint}</p>
      <p>{names.flatMap((name) => [<code key={name}>{name}</code>, ' '])}</p>
    </details>,
  );
}

export function draftFields(options: DraftOptions, lang: Lang): FormField<DraftValues> {
  const { fields, link, gaps, closedNames, readers } = options;
  const [w, t] = [inLang(mailingWords, lang), inLang(templateWords, lang)];
  const merged = (field: FormField<string>): FormField<string> =>
    field.map((text) => text.trim(), String).check((text) => placeholderFault(text, options));
  const subject = (label: string): FormField<string> =>
    merged(ask.text(label, { max: subjectMax, isUntrimmed: true })).check(
      (text) => link !== null && usedFields(text, fields).includes(link) && 'LINK_IN_SUBJECT',
    );
  const body = (label: string, hint?: string): FormField<string> =>
    merged(ask.markdown(label, { max: textMax, lines: 10, hint, isUntrimmed: true }));
  const languages = { [lang]: w.ownLang, [otherLang(lang)]: w.otherLang };
  const other = { otherSubject: subject(w.otherSubject).optional(), otherText: body(w.otherText).optional() };
  const templateTitle = ask.text(t.title, { max: 100, hint: t.titleHint, autocomplete: 'off' }).optional();
  return ask
    .group<DraftValues & { fields: null; readers: null }>({
      missing: gapsField(gaps, lang),
      ...groupFields(options.groups, lang),
      closed: closedField(closedNames, lang).asText(),
      reminder: ask
        .tick(reminderWords.question, { hint: reminderWords.hint })
        .or(false)
        .askedIf(options.offersReminder),
      repeats: ask.tick(w.repeat, { hint: w.repeatHint }).or(false).askedIf(Boolean(options.offersRepeat)),
      subject: subject(w.subject),
      text: body(w.text, options.hasFirstNames ? `${w.firstNameHint} ${w.textHint}` : w.textHint),
      paymentLink: ask
        .tick(paymentLinkLabel)
        .or(false)
        .shownWhen('reminder', ['yes'])
        .askedIf(Boolean(options.payment)),
      fields: fieldsNote(fields, lang),
      textLang: ask.choice(w.textLang, languages, { hint: w.textLangHint, prompt: false }).asText(),
      readers: ask.note(w.readers(...readers)),
      ...ask.section(w.otherVersion, other, { kind: 'group', hint: w.otherHint, folded: true }),
      ...ask.section(t.section, { templateTitle }, { kind: 'group', folded: true }),
      ...timeFields(lang),
      act: ask.hidden(),
      seen: ask.hidden(),
      templateSeen: ask.hidden(),
    })
    .check(({ otherSubject, otherText }) => {
      if ((otherSubject === null) === (otherText === null)) return null;
      return { field: otherText === null ? 'otherText' : 'otherSubject', code: 'REQUIRED' };
    }) as FormField<DraftValues>;
}
