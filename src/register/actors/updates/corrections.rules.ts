import { parseCountry } from '#kit/base/countries.ts';
import { readWebsite } from '#kit/base/web-address.ts';
import { cleanCell, readDate } from '#kit/fields/cells.ts';
import { isNoName } from '#sirene/public.ts';
import { readSiren } from '../actors/identifier.rules.ts';
import { nameAlerts } from '../actors/name-alerts.rules.ts';
import { typedCityAbroad, typedCommune } from '../actors/read-place.rules.ts';
import { addsUp, type ShownFacts } from '../actors/values.rules.ts';
import { holdsContact } from '../core/cells.rules.ts';
import {
  type ActorField,
  actorFields,
  type FieldContent,
  sameContent,
  type ValueContent,
} from '../model/actor-fields.rules.ts';
import type { ImportSource } from '../model/import-plan.rules.ts';
import { parsePosition } from '../model/position.rules.ts';
import { shippedFields } from '../model/shipped-fields.rules.ts';

/** `links` has no value in the register: a profile shows those of its last accepted correction. */
export type CorrectedField = ActorField | 'links';

/** The field whose texts and rules apply: links are shown as a website is. */
export function valueField(field: CorrectedField): ActorField {
  return field === 'links' ? 'website' : field;
}

export interface AskedChange {
  readonly field: CorrectedField;
  /** What several are asked of one field are told apart by: from 1. */
  readonly item: number;
  readonly before: FieldContent | null;
  /** A denial where it asks for what is shown to be taken off. */
  readonly after: ValueContent;
}

export type CorrectionFaultCode =
  | 'TEXT_TOO_LONG'
  | 'NAME_INVALID'
  | 'CODE_UNKNOWN'
  | 'SIREN_INVALID'
  | 'COMMUNE_UNKNOWN'
  | 'COUNTRY_UNKNOWN'
  | 'DATE_INVALID'
  | 'WEBSITE_INVALID'
  | 'LINKS_INVALID'
  | 'POSITION_INVALID'
  | 'CONTACT_IN_SUMMARY'
  | 'GIVEN_AND_REMOVED'
  | 'NOTHING_CHANGED';

export interface CorrectionFault {
  readonly field: string | null;
  readonly code: CorrectionFaultCode;
}

const lengthMax = 300;
export const reasonMax = 2000;

interface Answers {
  readonly given: (field: string) => string;
  readonly removed: (field: string) => readonly string[];
}

/** In a territory abroad, a city that was typed as the town goes to the city and the country, and replaces the commune. */
function withCityAbroad(
  { given, removed }: Answers,
  shown: ShownFacts,
  perimeter: readonly string[],
): Answers {
  const [town, held] = [cleanCell(given('commune')).text, shown.get('commune') ?? []];
  const isHeld = held.some((one) => typeof one !== 'string' && one.name === town);
  const place = isHeld ? null : typedCityAbroad(town, cleanCell(given('postcode')).text, perimeter);
  if (!place) return { given, removed };
  const moved = new Map([
    ['commune', ''],
    ['city', given('city') || (place.city ?? '')],
    ['country', given('country') || place.country],
  ]);
  return {
    given: (field) => moved.get(field) ?? given(field),
    removed: (field) => (field === 'commune' ? held.map(removalOf) : moved.has(field) ? [] : removed(field)),
  };
}

/**
 * What an actor asks to be changed, from the texts of its form: blank leaves a fact as it is, and so does what says what is shown;
 * `removed` are the boxes ticked of a field, each the text of what is to be taken off (`removalOf`). Every fault at once, each at its
 * field; what nobody sees in a text is taken off it.
 */
export function readCorrection(
  typed: (field: string) => string,
  shown: ShownFacts,
  ticked: (field: string) => readonly string[] = () => [],
  perimeter: readonly string[] = [],
): { readonly changes: readonly AskedChange[]; readonly faults: readonly CorrectionFault[] } {
  const { given, removed } = withCityAbroad({ given: typed, removed: ticked }, shown, perimeter);
  const changes: AskedChange[] = [];
  const faults: CorrectionFault[] = [];
  for (const field of correctableFields) {
    const { text } = cleanCell(given(field));
    const known = shown.get(field) ?? [];
    const gone = removedOf(field, known, removed(field));
    if (gone.length > 0 && text !== '' && !addsUp(field)) {
      faults.push({ field, code: 'GIVEN_AND_REMOVED' });
      continue;
    }
    for (const [rank, one] of gone.entries()) changes.push({ field, item: rank + 1, ...one });
    if (text === '') continue;
    const read =
      text.length > (shippedFields[field].long ? 2000 : lengthMax)
        ? ({ fault: 'TEXT_TOO_LONG' } as const)
        : readField(field, text, given('postcode'), perimeter);
    if ('fault' in read) {
      faults.push({ field, code: read.fault });
      continue;
    }
    if (known.some((one) => sameContent(one, read.content))) continue;
    const before = addsUp(field) ? null : (known[0] ?? null);
    changes.push({ field, item: gone.length + 1, before, after: read.content });
  }
  if (given('reason').length > reasonMax) faults.push({ field: 'reason', code: 'TEXT_TOO_LONG' });
  if (changes.length === 0 && faults.length === 0) faults.push({ field: null, code: 'NOTHING_CHANGED' });
  return { changes, faults };
}

/** An actor says what it is; why it is within the perimeter is for the territory to say. */
export const correctableFields = actorFields.filter((field) => field !== 'inclusion');
export type CorrectableField = Exclude<ActorField, 'inclusion'>;

/** May this fact be said to be none? Everybody has a name, and is something. */
export function mayBeRemoved(field: ActorField): boolean {
  return !shippedFields[field].required;
}

/** What the box of a shown content sends, so that what changed since the form was drawn is not taken off unseen. */
export function removalOf(content: FieldContent): string {
  return typeof content === 'string' ? content : content.code;
}

/** What is to be taken off, among what is shown: one of several is denied by its own words, the only one whole. */
function removedOf(
  field: ActorField,
  known: readonly FieldContent[],
  ticked: readonly string[],
): Pick<AskedChange, 'before' | 'after'>[] {
  if (!mayBeRemoved(field)) return [];
  const removed = new Set(ticked);
  return known
    .filter((one) => removed.has(removalOf(one)))
    .map((before) => ({ before, after: { not: addsUp(field) ? removalOf(before) : null } }));
}

export type ReadField = { readonly content: FieldContent } | { readonly fault: CorrectionFaultCode };

export function readField(
  field: CorrectableField,
  text: string,
  postcode: string,
  perimeter: readonly string[],
): ReadField {
  const or = (content: FieldContent | null, fault: CorrectionFaultCode): ReadField =>
    content === null ? { fault } : { content };
  switch (field) {
    case 'name':
    case 'other_names':
      return or(isOfNoBody(text) ? null : text, 'NAME_INVALID');
    case 'siren':
      return or(readSiren(text, '').siren, 'SIREN_INVALID');
    case 'commune':
      return or(typedCommune(text, cleanCell(postcode).text, perimeter), 'COMMUNE_UNKNOWN');
    case 'country':
      return or(parseCountry(text), 'COUNTRY_UNKNOWN');
    case 'position':
      return or(parsePosition(text), 'POSITION_INVALID');
    case 'summary_fr':
    case 'summary_en':
      return holdsContact(text) ? { fault: 'CONTACT_IN_SUMMARY' } : { content: text };
  }
  const { type, vocabulary } = shippedFields[field];
  if (vocabulary) return or(Object.hasOwn(vocabulary, text) ? text : null, 'CODE_UNKNOWN');
  if (type === 'date') return or(readDate(text).date, 'DATE_INVALID');
  return type === 'link' ? or(readWebsite(text), 'WEBSITE_INVALID') : { content: text };
}

/** An address, a sentence, nothing that names: no name. One that looks like a person's goes on, and the team is told. */
function isOfNoBody(text: string): boolean {
  return isNoName(text) || nameAlerts(text, 'legal_person').length > 0;
}

/** Does this name look like that of a person? Cautious: somebody looks, no more. */
export function looksLikePerson(text: string): boolean {
  return nameAlerts(text, null).some((one) => one.code === 'NAME_IS_PERSON');
}

/** The answer of the team to one field, or to the whole of a withdrawal or a confirmation (`profile`). */
export interface GivenAnswer {
  readonly field: string;
  readonly answer: string;
  readonly reason: string;
}

export interface FieldAnswer {
  readonly field: string;
  readonly answer: 'accepted' | 'refused';
  readonly reason: string;
}

export interface AnswerFault {
  /** `answer-<field>` or `reason-<field>`, as the form names them. */
  readonly field: string;
  readonly code: 'ANSWER_REQUIRED' | 'REASON_REQUIRED' | 'TEXT_TOO_LONG';
}

/** Everything that is wrong with the answers: each field has one, and who is refused is told why. */
export function answerFaults(given: readonly GivenAnswer[]): AnswerFault[] {
  return given.flatMap(({ field, answer, reason }): AnswerFault[] => {
    const faults: AnswerFault[] = [];
    if (answer !== 'accepted' && answer !== 'refused')
      faults.push({ field: `answer-${field}`, code: 'ANSWER_REQUIRED' });
    if (answer === 'refused' && reason === '')
      faults.push({ field: `reason-${field}`, code: 'REASON_REQUIRED' });
    if (reason.length > reasonMax) faults.push({ field: `reason-${field}`, code: 'TEXT_TOO_LONG' });
    return faults;
  });
}

/**
 * What an actor declares of itself as a source: read first hand (S), the day it was sent. Published nowhere but here, so its address
 * is that of the profile.
 */
export function declarationSource(name: string, profileUrl: string, day: string): ImportSource {
  return {
    title: 'Déclaration de l’acteur',
    origin: 'declaration',
    publisher: name,
    url: profileUrl,
    published: day,
    readOn: day,
    licence: null,
    mark: 'S',
  };
}
