// An API request as the answers to the actor form, so that the same action checks and saves it.
import { isDeepStrictEqual } from 'node:util';
import type { Lang } from '#kit/base/i18n.ts';
import { isPlaceholder } from '#kit/fields/cells.ts';
import { type CellValue, valueList } from '#kit/fields/field.ts';
import type { Objection } from '#kit/http/objection.ts';
import type { ShownFacts } from '../actors/values.rules.ts';
import { plainFields } from '../core/plain-fields.rules.ts';
import { actorFormValues, domainBox, refusePlaceholders } from '../editing/rules.ts';
import type { Field, StoredActor } from '../fields/field.rules.ts';
import { readField } from '../model/subdomain.rules.ts';
import { frenchCommunes } from '../places/communes.rules.ts';
import { type ActorInput, type ColumnValue, sourceFieldNames } from './shapes.rules.ts';

/** The API's name for each field of the form that has another. */
export const actorFieldNames: Readonly<Record<string, string>> = {
  ...sourceFieldNames,
  ...Object.fromEntries(plainFields.map(({ key, property }) => [key, property])),
  other_names: 'otherNames',
  inclusion: 'inclusionReasons',
  summary_fr: 'summary.fr',
  summary_en: 'summary.en',
};

/** A value of an own column with its JSON type. Choices are given by name, as in the open data. */
export function columnValue(field: Field, value: CellValue): ColumnValue {
  if (value === null) return null;
  if (field.type === 'number') return Number(value);
  if (field.type === 'boolean') return value === 'yes';
  const names = valueList(value).map(
    (one) => field.choices.find(({ code }) => code === one)?.label.fr ?? one,
  );
  return field.many ? names : (names[0] ?? null);
}

interface Edited {
  readonly shown: ShownFacts;
  readonly fields: readonly Field[];
  readonly stored: Pick<StoredActor, 'values'>;
  readonly domains: readonly string[];
}

type Answers = Record<string, string | readonly string[] | boolean | null>;
type Fault = Objection<'UNKNOWN_FIELD' | 'FIELD_INVALID' | 'CODE_UNKNOWN' | 'COMMUNE_UNKNOWN' | 'NO_VALUE'>;

interface Filling {
  readonly actor: Edited;
  readonly input: Partial<ActorInput>;
  readonly lang: Lang;
  readonly answers: Answers;
  readonly faults: Fault[];
}

/** The form as it would be shown, with these changes typed in. `faults` are those that the form's own choices rule out. */
export function fillActorForm(
  actor: Edited,
  input: Partial<ActorInput>,
  lang: Lang,
): Pick<Filling, 'answers' | 'faults'> {
  const filling: Filling = { actor, input, lang, answers: actorFormValues(actor.shown, lang), faults: [] };
  const typed = {
    ...refusePlaceholders,
    name: input.name,
    siren: input.siren,
    position: input.position,
    layer: input.layer,
    postcode: input.postcode,
    distinct: input.distinct,
    other_names: input.otherNames === null ? null : input.otherNames?.join('\n'),
    inclusion: input.inclusionReasons === null ? null : input.inclusionReasons?.join('\n'),
    summary_fr: input.summary === null ? null : input.summary?.fr,
    summary_en: input.summary === null ? null : input.summary?.en,
    ...Object.fromEntries(plainFields.map(({ key, property }) => [key, input[property]])),
  };
  for (const [key, value] of Object.entries(typed)) if (value !== undefined) filling.answers[key] = value;
  for (const fill of [fillKind, fillCommune, fillSectors, fillColumns]) fill(filling);
  return filling;
}

function fillKind({ actor, input: { kind, ownKind }, answers, faults }: Filling): void {
  const field = actor.fields.find(({ key }) => key === 'kind');
  const own = field?.choices.find((one) => one.code === ownKind && one.parent !== null);
  if (ownKind && (!own || (kind !== undefined && own.parent !== kind)))
    faults.push({ field: 'ownKind', code: 'CODE_UNKNOWN' });
  const kept = ownKind === null ? answers['kind'] : field?.read(actor.stored);
  answers['kind'] = own?.code ?? kind ?? kept ?? null;
}

function fillCommune({ input: { commune, communeCode }, answers, faults }: Filling): void {
  if (commune !== undefined) answers['commune'] = commune;
  else if (communeCode === null) answers['commune'] = null;
  if (!communeCode) return;
  const town = frenchCommunes().byCode.get(communeCode);
  if (!town) faults.push({ field: 'communeCode', code: 'COMMUNE_UNKNOWN' });
  else Object.assign(answers, { commune: town.name, postcode: town.postcodes[0] ?? town.department });
}

function fillSectors({ actor, input: { sectors }, answers, faults }: Filling): void {
  if (sectors === undefined) return;
  const boxes = new Map(actor.domains.map((one) => [readField(one).own?.code ?? one, domainBox(one)]));
  if (sectors?.some((code) => !boxes.has(code))) faults.push({ field: 'sectors', code: 'CODE_UNKNOWN' });
  for (const [code, box] of boxes) answers[box] = sectors?.includes(code) ?? false;
}

function fillColumns({ actor, input: { columns = {} }, lang, answers, faults }: Filling): void {
  for (const [key, value] of Object.entries(columns)) {
    const field = actor.fields.find((one) => one.own && one.key === key);
    if (!field) faults.push({ field: `columns.${key}`, code: 'UNKNOWN_FIELD' });
    if (!field || isDeepStrictEqual(columnValue(field, field.read(actor.stored)), value)) continue;
    // JSON writes a number with a decimal point, as English does.
    const isJsonNumber = typeof value === 'number' || /^-?\d+\.\d+$/.test(String(value));
    const texts = [value ?? []].flat().map(String);
    const read = (field.many ? texts : [texts.join(' ; ')]).map((one) =>
      field.parse(one, isJsonNumber ? 'en' : lang),
    );
    const [fault] = read.flatMap((one) => (one.ok ? [] : one.refusals));
    const parsed = read.flatMap((one) => (one.ok ? valueList(one.value) : []));
    const placeholder = read.some((one) => one.ok && one.value === null) && texts.find(isPlaceholder);
    const isChoice = field.type === 'choice' || field.type === 'choices';
    if (fault) faults.push({ field: `columns.${key}`, code: 'FIELD_INVALID', text: fault.message[lang] });
    else if (placeholder && field.read(actor.stored) !== null)
      faults.push({ field: `columns.${key}`, code: 'NO_VALUE', text: placeholder });
    else answers[key] = isChoice ? parsed : field.show(parsed[0] ?? null, lang);
  }
}
