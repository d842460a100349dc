// What is asked to invite a signatory, and to sign a letter of support.

import { structureKey } from '#kit/base/structure-key.ts';
import { ask } from '#kit/fields/ask.ts';
import type { FormField, Label } from '#kit/fields/form-field.ts';
import type { FormFields } from '#kit/fields/grouped-fields.ts';
import type { Look } from '#kit/fields/typed-fields.ts';
import { promiseKinds, type TextPublication } from '../../model/deposit-content.rules.ts';
import { amountField, dateField } from '../commitments/fields.component.ts';
import type { LetterPromise } from './letter.rules.ts';
import { type InvitationDraft, type LetterDraft, letterBodyMax } from './letter-form.rules.ts';
import { lineWords } from './line.messages.ts';
import type { AskedLine } from './line.rules.ts';
import { listingWords } from './listing.messages.ts';
import { letterWords } from './messages.ts';
import { pledgeWords } from './pledge.messages.ts';
import { letterSigningWords as w } from './signing.messages.ts';

export function lineField(label: Label, required: string, look: Look): FormField<string> {
  return ask
    .text(label, { ...look, max: 200 })
    .codes({ REQUIRED: required })
    .check((text) => text.includes('\n') && 'ONE_LINE');
}

/** A name made of signs alone names nothing. */
function structureField(label: Label): FormField<string> {
  return lineField(label, 'STRUCTURE_REQUIRED', { autocomplete: 'organization' }).check(
    (name) => structureKey(name) === '' && 'STRUCTURE_REQUIRED',
  );
}

interface Directory {
  readonly suggestions?: Look['data'];
  /** The slug of the profile that a link or a name means; otherwise the text itself. */
  slugOf(typed: string): Promise<string>;
}

export function invitationFields({ suggestions, slugOf }: Directory): FormField<InvitationDraft> {
  const l = letterWords;
  return ask.group<InvitationDraft>({
    structure: structureField(l.inviteStructure),
    email: ask
      .email(l.email, { hint: l.emailPurpose, autocomplete: 'off' })
      .codes({ REQUIRED: 'EMAIL_REQUIRED', default: 'EMAIL_INVALID' }),
    lang: ask
      .choice(l.lang, { fr: l.langFr, en: l.langEn }, { width: 'medium', prompt: false })
      .codes({ default: 'LANG_REQUIRED' }),
    actor: ask
      .text(l.inviteActor, { hint: l.inviteActorHint, data: suggestions, max: 2000 })
      .map(async (typed) => (await slugOf(typed)).toLowerCase())
      .check((slug) => !/^[a-z0-9-]{1,120}$/.test(slug) && 'ACTOR_INVALID')
      .optional(),
  });
}

const promiseNames = { none: w.promiseNone, cash: w.cash, in_kind: w.in_kind, result: w.result };

const promiseDetails = ['promise_wording', 'promise_amount', 'due'];

const promiseField: FormField<LetterPromise | null> = ask
  .group({
    kind: ask
      .choice(w.promise, promiseNames, {
        among: ['none', ...promiseKinds],
        hint: w.promiseHint,
        width: 'medium',
        prompt: false,
      })
      .ifBlank('none')
      .named('promise'),
    wording: ask.text(w.promiseWording, { max: 1000 }).ifBlank('').named('promise_wording'),
    amountCents: amountField(w.promiseAmount, w.promiseAmountHint).named('promise_amount'),
    due: dateField('due', w.due, { optional: true }),
    hasDetails: ask.fixed(true).onlyIf((answers) => promiseDetails.some((name) => answers(name) !== '')),
  })
  // Words or an amount under « rien de précis » are a promise whose nature was forgotten: ask, do not drop them.
  .check(
    ({ kind, hasDetails }) =>
      kind === 'none' && hasDetails && { field: 'kind', code: 'PROMISE_KIND_REQUIRED' },
  )
  .check(
    ({ kind, wording }) =>
      kind !== 'none' && wording === '' && { field: 'wording', code: 'PROMISE_WORDING_REQUIRED' },
  )
  .map<LetterPromise | null>(
    ({ kind, wording, amountCents, due }) => (kind === 'none' ? null : { kind, wording, amountCents, due }),
    (promise) => ({ kind: 'none', wording: '', amountCents: null, due: null, hasDetails: null, ...promise }),
  );

export const foldedPromise: FormField<LetterPromise | null> = ask.section(
  w.addPromise,
  { promiseField },
  { folded: 'always', hint: pledgeWords.willBeFollowed },
).promiseField;

/** Where a request names a funding line, the signatory must see what they confirm. */
export function promiseFieldFor(line: AskedLine | null | undefined): FormField<LetterPromise | null> {
  if (!line) return foldedPromise;
  return ask.section(lineWords.section, { promiseField }, { hint: pledgeWords.willBeFollowed }).promiseField;
}

export const signerFields = {
  structureName: structureField(w.structure).named('structure'),
  signatoryName: lineField(w.name, 'NAME_REQUIRED', { autocomplete: 'name' }).named('name'),
  capacity: lineField(w.capacity, 'CAPACITY_REQUIRED', { autocomplete: 'organization-title' }),
} as const;

export const bodyField: FormField<string> = ask
  .long(w.body, { hint: w.bodyHint, lines: 8, max: letterBodyMax })
  .codes({ REQUIRED: 'BODY_REQUIRED' });

export const listingField: FormField<boolean> = ask.tick(listingWords.agree).named('listed');

export type TypedLetter = Omit<LetterDraft, 'fileSha256'> & { readonly isListed: boolean };

/** The text, who signs, what is promised if anything, and what may be published. */
export function letterFields(isExternal: boolean, line?: AskedLine | null): FormFields<TypedLetter> {
  return {
    ...signerFields,
    body: bodyField,
    promise: promiseFieldFor(line),
    isListed: listingField,
    // Only `yes` publishes.
    publication: ask
      .tick(w.publish, { hint: w.publishHint })
      .asText()
      .map<TextPublication>(
        (text) => (text === 'yes' ? 'published' : 'withheld'),
        (publication) => (publication === 'published' ? 'yes' : ''),
      )
      .named('publish')
      .askedIf(!isExternal),
  };
}
