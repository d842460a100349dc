import { countryName } from '#kit/base/countries.ts';
import { type Lang, languages } from '#kit/base/i18n.ts';
import { cleanCell, isPlaceholder } from '#kit/fields/cells.ts';
import type { CellValue } from '#kit/fields/field.ts';
import { readAnswer } from '#kit/fields/form.ts';
import type { Form } from '#kit/http/form.ts';
import type { Objection } from '#kit/http/objection.ts';
import { addsUp, type ShownFacts } from '#register/actors/actors/values.rules.ts';
import { countingKey } from '#register/actors/core/counting.rules.ts';
import { visibilityKey } from '#register/actors/core/visibility.rules.ts';
import type { Field, StoredActor } from '#register/actors/fields/field.rules.ts';
import { declaredStageKey } from '#register/actors/figures/data/stage.rules.ts';
import {
  type ActorField,
  actorFields,
  type FieldContent,
} from '#register/actors/model/actor-fields.rules.ts';
import { headingKey } from '#register/actors/model/import-fields.rules.ts';
import { inclusionText, readInclusion } from '#register/actors/model/inclusion.rules.ts';
import { shippedFields } from '#register/actors/model/shipped-fields.rules.ts';
import {
  type CorrectionFaultCode,
  mayBeRemoved,
  readField,
} from '#register/actors/updates/corrections.rules.ts';
import { isNoName } from '#sirene/public.ts';
import { movedAbroad } from './abroad.rules.ts';

export type ActorFormCode =
  CorrectionFaultCode | 'REQUIRED' | 'INCLUSION_INVALID' | 'DATES_REVERSED' | 'NO_VALUE';

const typedFields = actorFields.filter((field) => field !== 'domains');

/** The name of the checkbox of a domain or a subdomain. */
export function domainBox(content: string): string {
  return `domain-${headingKey(content).replaceAll(' ', '-')}`;
}

/** What the form holds for an actor as it is shown. */
export function actorFormValues(shown: ShownFacts, lang: Lang): Record<string, string> {
  return Object.fromEntries([
    ...typedFields.map((field) => [
      field,
      (shown.get(field) ?? []).map((one) => textOf(field, one, lang)).join('\n'),
    ]),
    ...(shown.get('domains') ?? []).map((one) => [domainBox(String(one)), 'yes']),
  ]);
}

export type TypedField = (typeof typedFields)[number];
type OwnFault = Objection<'FIELD_INVALID' | 'NO_VALUE'>;

/** What the form or the API changes in an actor. What is absent is untouched. */
export interface ActorChanges {
  /** One text for each value; none clears the field. */
  readonly texts: Readonly<Partial<Record<TypedField, readonly string[]>>>;
  /** Among those that the actor is offered. */
  readonly domains?: readonly string[] | undefined;
  /** The own kind, the visibility and the own columns, by key, and the faults of those that could not be read. */
  readonly own: { readonly values: ReadonlyMap<string, CellValue>; readonly faults: readonly OwnFault[] };
  /** Tells apart towns of the same name. */
  readonly postcode: string;
  /** Adds the actor although another has its name or SIREN. */
  readonly isDistinct: boolean;
  /** A variant of a known name, or a known website, is asked about too. The API only refuses the same name or SIREN. */
  readonly asksDoubts?: boolean;
  /** That of the actor as it was shown, to notice somebody else's edit. */
  readonly version?: string;
}

interface Edited {
  readonly domains: readonly string[];
  readonly fields: readonly Field[];
  readonly stored: Pick<StoredActor, 'values'>;
}

export function actorFormChanges(form: Form, actor: Edited, lang: Lang): ActorChanges {
  const textsOf = (field: TypedField): string[] =>
    addsUp(field)
      ? form.text(field).split('\n')
      : [field === 'kind' ? shippedKind(form.text(field)) : form.text(field)];
  return {
    texts: Object.fromEntries(typedFields.map((field) => [field, textsOf(field)])),
    domains: actor.domains.filter((one) => form.text(domainBox(one)) !== ''),
    own: readOwnAnswers(form, actor, lang),
    postcode: form.text('postcode'),
    isDistinct: form.text('distinct') !== '',
    asksDoubts: true,
    version: form.text('version'),
  };
}

/** What the profile should show. A text left as it was is kept unchecked, so an odd imported value never blocks an edit. */
export function changedFacts(
  shown: ShownFacts,
  changes: ActorChanges,
  perimeter: readonly string[] = [],
): { readonly wanted: ShownFacts; readonly faults: readonly Objection<ActorFormCode>[] } {
  const wanted = new Map<ActorField, FieldContent[]>();
  const faults = new Map<ActorField, ActorFormCode>();
  const placeholders: Objection<'NO_VALUE'>[] = [];
  const texts = { ...changes.texts, ...movedAbroad(changes.texts, changes.postcode, shown, perimeter) };
  for (const field of typedFields) {
    const typed = texts[field];
    const held = shown.get(field) ?? [];
    if (typed === undefined && held.length > 0) {
      wanted.set(field, [...held]);
      continue;
    }
    const [heldAsIs, heldByText] = [new Set(held), contentsByText(field, held)];
    const read = (typed ?? []).flatMap((one) => {
      const { text } = cleanCell(one);
      if (text !== '') return readText(field, text, heldByText.get(text), changes.postcode, perimeter);
      return heldAsIs.has(one) ? { content: one } : [];
    });
    const placeholder = typed?.find((one) => isPlaceholder(one) && !heldAsIs.has(one));
    if (placeholder && held.length > 0 && mayBeRemoved(field))
      placeholders.push({ field, code: 'NO_VALUE', text: placeholder });
    if (read.length === 0 && !mayBeRemoved(field)) faults.set(field, 'REQUIRED');
    for (const one of read) if ('fault' in one) faults.set(field, one.fault);
    wanted.set(field, [...new Set(read.flatMap((one) => ('content' in one ? [one.content] : [])))]);
  }
  wanted.set('domains', [...(changes.domains ?? shown.get('domains') ?? [])]);
  if (endsBeforeItStarts(wanted)) faults.set('active_until', 'DATES_REVERSED');
  return { wanted, faults: [...[...faults].map(([field, code]) => ({ field, code })), ...placeholders] };
}

/** Each content under the text that it shows in either language; the first one where two show the same. */
function contentsByText(field: ActorField, shown: readonly FieldContent[]): Map<string, FieldContent> {
  const texts = shown.flatMap((one) =>
    languages.map((lang) => [cleanCell(textOf(field, one, lang)).text, one] as const),
  );
  return new Map(texts.reverse());
}

function readText(
  field: ActorField,
  text: string,
  same: FieldContent | undefined,
  postcode: string,
  perimeter: readonly string[],
): { readonly content: FieldContent } | { readonly fault: ActorFormCode } {
  // A postcode may point to another commune of the same name.
  if (same !== undefined && (field !== 'commune' || postcode === '')) return { content: same };
  if (text.length > (shippedFields[field].long ? 2000 : 300)) return { fault: 'TEXT_TOO_LONG' };
  if (field === 'name' || field === 'other_names')
    return isNoName(text) ? { fault: 'NAME_INVALID' } : { content: text };
  if (field !== 'inclusion') return readField(field, text, postcode, perimeter);
  const content = readInclusion(text);
  return content === null ? { fault: 'INCLUSION_INVALID' } : { content };
}

function textOf(field: ActorField, content: FieldContent, lang: Lang): string {
  if (typeof content !== 'string') return content.name;
  if (field === 'country') return countryName(content, lang);
  return field === 'inclusion' ? inclusionText(content, lang) : content;
}

function endsBeforeItStarts(facts: ShownFacts): boolean {
  const from = String(facts.get('active_from')?.[0] ?? '');
  const until = String(facts.get('active_until')?.[0] ?? '');
  return until.slice(0, from.length) < from.slice(0, until.length);
}

/** The code of an own kind starts with that of the shipped one. */
export function shippedKind(code: string): string {
  return code.split('.')[0] ?? '';
}

/** The fields that `writeFields` saves: own columns, the kind, which may be an own one, the visibility, the declared stage and how it counts. */
export function isWrittenByField({ key, own }: Pick<Field, 'key' | 'own'>): boolean {
  return own || ['kind', visibilityKey, declaredStageKey, countingKey].includes(key);
}

/**
 * The answers for the own kind, the visibility and the own columns. A column that the form did not have is left alone; `ticked` names those whose
 * boxes send nothing when none is ticked.
 */
function readOwnAnswers(form: Form, { fields, stored }: Edited, lang: Lang): ActorChanges['own'] {
  const sent = new Set([...Object.keys(form.values), ...form.text('ticked').split(' ')]);
  const values = new Map<string, CellValue>();
  const faults: OwnFault[] = [];
  for (const field of fields.filter(({ key, own }) => isWrittenByField({ key, own }) && sent.has(key))) {
    const read = readAnswer(field, form, lang);
    const text = form.text(field.key);
    if (read.ok && read.value === null && isPlaceholder(text) && field.read(stored) !== null)
      faults.push({ field: field.key, code: 'NO_VALUE', text });
    else if (read.ok) values.set(field.key, read.value);
    else
      faults.push({ field: field.key, code: 'FIELD_INVALID', text: read.refusals[0]?.message[lang] ?? '' });
  }
  return { values, faults };
}
