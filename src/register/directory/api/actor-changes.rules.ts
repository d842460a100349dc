// An API request as the changes that `saveActor` checks and saves.

import { isDeepStrictEqual } from 'node:util';
import type { Texts } from '#kit/api/fields.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { isPlaceholder } from '#kit/fields/cells.ts';
import { type CellValue, valueList } from '#kit/fields/field.ts';
import type { Objection } from '#kit/http/objection.ts';
import type { ShownFacts } from '#register/actors/actors/values.rules.ts';
import { visibilityKey } from '#register/actors/core/visibility.rules.ts';
import type { Field, StoredActor } from '#register/actors/fields/field.rules.ts';
import { declaredStageKey } from '#register/actors/figures/data/stage.rules.ts';
import { isShippedKey, shippedFields } from '#register/actors/model/shipped-fields.rules.ts';
import { readField } from '#register/actors/model/subdomain.rules.ts';
import { frenchCommunes } from '#register/actors/places/communes.rules.ts';
import { type ActorChanges, shippedKind } from '#register/team-table/editing/rules.ts';
import { type ActorValues, actorApi } from './actor-fields.rules.ts';
import { type ActorInput, type ColumnValue, sourceFieldNames } from './shapes.rules.ts';

/** The API's name for each field that has another. */
export const actorFieldNames: Readonly<Record<string, string>> = {
  ...sourceFieldNames,
  ...actorApi.names,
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

type Input = Partial<ActorInput>;
type Given = Texts<ActorValues>;
type Fault = Objection<'UNKNOWN_FIELD' | 'FIELD_INVALID' | 'CODE_UNKNOWN' | 'COMMUNE_UNKNOWN' | 'NO_VALUE'>;

/** `faults` are those of codes and keys, which only the API takes. */
export function actorChanges(
  actor: Edited,
  input: Input,
  lang: Lang,
): { readonly changes: ActorChanges; readonly faults: readonly Fault[] } {
  const faults: Fault[] = [];
  const { domains: sectors, ...given } = actorApi.textsOf(input);
  const kind = readKind(actor, given, input, faults);
  const { commune, postcode } = readCommune(actor, given, input, faults);
  const domains = readSectors(actor, sectors, faults);
  const values = readColumns(actor, input, lang, faults);
  if (kind) values.set('kind', kind);
  if (input.visibility) values.set(visibilityKey, input.visibility);
  if (input.declaredStage !== undefined) values.set(declaredStageKey, input.declaredStage);
  const typed: Readonly<Record<string, CellValue | undefined>> = {
    ...given,
    kind: kind && shippedKind(kind),
    commune,
    summary_fr: input.summary === null ? null : input.summary?.fr,
    summary_en: input.summary === null ? null : input.summary?.en,
  };
  const texts = Object.entries(typed).flatMap(([key, value]) =>
    value === undefined ? [] : [[key, formTexts(key, value)]],
  );
  const changes = {
    texts: Object.fromEntries(texts),
    domains,
    own: { values, faults: [] },
    postcode,
    isDistinct: input.distinct === true,
  };
  return { changes, faults };
}

/** As in the form, each line of a list is one value. */
function formTexts(key: string, value: CellValue): string[] {
  const isList = isShippedKey(key) && shippedFields[key].many;
  return valueList(value)
    .flatMap((text) => (isList ? text.split('\n') : text))
    .map((text) => text.trim());
}

/** The code of the shipped or own kind, if it changes. */
function readKind(
  { fields, shown }: Edited,
  given: Given,
  { ownKind }: Input,
  faults: Fault[],
): string | undefined {
  const [kind] = given.kind ?? [];
  const choices = fields.find(({ key }) => key === 'kind')?.choices ?? [];
  const own = choices.find((one) => one.code === ownKind && one.parent !== null);
  if (ownKind && (!own || (kind !== undefined && own.parent !== kind)))
    faults.push({ field: 'ownKind', code: 'CODE_UNKNOWN' });
  return own?.code ?? kind ?? (ownKind === null ? shown.get('kind')?.[0]?.toString() : undefined);
}

function readCommune(
  { shown }: Edited,
  { commune }: Given,
  { communeCode, postcode }: Input,
  faults: Fault[],
): { readonly commune: CellValue | undefined; readonly postcode: string } {
  const town = communeCode ? frenchCommunes().byCode.get(communeCode) : undefined;
  if (town) return { commune: town.name, postcode: town.postcodes[0] ?? town.department };
  if (communeCode) faults.push({ field: 'communeCode', code: 'COMMUNE_UNKNOWN' });
  const typed = postcode?.trim() ?? '';
  if (commune !== undefined || communeCode === null) return { commune: commune ?? null, postcode: typed };
  // A postcode alone may point to another town of the same name.
  const [held] = typed === '' ? [] : (shown.get('commune') ?? []);
  return { commune: typeof held === 'object' ? held.name : held, postcode: typed };
}

function readSectors(
  { domains, fields }: Edited,
  given: Given['domains'],
  faults: Fault[],
): string[] | undefined {
  if (given === undefined) return undefined;
  const former = fields.find(({ key }) => key === 'domains')?.formerSectors ?? [];
  const sectors = given.map((code) => former.find((one) => one.code === code)?.into || code);
  const offered = new Map(domains.map((one) => [readField(one).own?.code ?? one, one]));
  if (sectors.some((code) => !offered.has(code))) faults.push({ field: 'sectors', code: 'CODE_UNKNOWN' });
  const wanted = new Set(sectors);
  return [...offered].flatMap(([code, domain]) => (wanted.has(code) ? [domain] : []));
}

function readColumns(
  actor: Edited,
  { columns = {} }: Input,
  lang: Lang,
  faults: Fault[],
): Map<string, CellValue> {
  const values = new Map<string, CellValue>();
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
    const parsed = [...new Set(read.flatMap((one) => (one.ok ? valueList(one.value) : [])))];
    const placeholder = read.some((one) => one.ok && one.value === null) && texts.find(isPlaceholder);
    if (fault) faults.push({ field: `columns.${key}`, code: 'FIELD_INVALID', text: fault.message[lang] });
    else if (placeholder && field.read(actor.stored) !== null)
      faults.push({ field: `columns.${key}`, code: 'NO_VALUE', text: placeholder });
    else values.set(key, field.many && parsed.length > 0 ? parsed : (parsed[0] ?? null));
  }
  return values;
}
