import { type ChoiceColour, colourByRank } from '#kit/base/colours.ts';
import { countryName } from '#kit/base/countries.ts';
import type { Lang, Said } from '#kit/base/i18n.ts';
import { memoize } from '#kit/base/memoize.ts';
import { plainText } from '#kit/base/text.ts';
import { describeField } from '#kit/fields/describe.ts';
import {
  type Field as BaseField,
  type FieldChoice,
  isChoice,
  type Parser,
  valueList,
} from '#kit/fields/field.ts';
import { typedCityAbroad } from '../actors/read-place.rules.ts';
import { countingChoices, countingKey, countingLabel } from '../core/counting.rules.ts';
import { visibilities, visibilityKey } from '../core/visibility.rules.ts';
import { codesOf, domains } from '../core/vocabulary.rules.ts';
import { roundKinds } from '../figures/data/fact.rules.ts';
import { declaredStageKey, stages } from '../figures/data/stage.rules.ts';
import { actorExportNames } from '../model/export-names.rules.ts';
import { inclusionText } from '../model/inclusion.rules.ts';
import type { FormerSector } from '../model/sector-names.rules.ts';
import { type ShippedKey, shippedFields } from '../model/shipped-fields.rules.ts';
import { isStartupDomain, readDomain } from '../model/taxonomy.rules.ts';
import { homeCountry } from '../places/abroad.rules.ts';
import { frenchCommunes } from '../places/communes.rules.ts';
import type { Field, OwnChoice, OwnColumn } from './field.rules.ts';
import { actorChoiceParser, communeContent, fieldFault, shippedParsers, townParser } from './parse.rules.ts';

type Declared = Pick<
  Field,
  'key' | 'label' | 'type' | 'choices' | 'many' | 'long' | 'required' | 'own' | 'public' | 'exportName'
>;

/** `own`: the territory's own sectors or kinds, offered after the shipped ones. */
export function shippedField(
  key: ShippedKey,
  own: readonly FieldChoice[] = [],
  parseOne: Parser | undefined = shippedParsers[key],
): Field {
  const { label, type, vocabulary = {}, many = false, long = false, required = false } = shippedFields[key];
  const shipped = Object.entries(vocabulary).map(([code, name]) => ({ code, label: name, parent: null }));
  const choices = [...shipped, ...own];
  const names = { label, exportName: actorExportNames[key] };
  return describe({ key, ...names, type, choices, many, long, required, own: false, public: true }, parseOne);
}

/** The sectors of a territory that has, or had, its own. */
export function sectorField(own: readonly FieldChoice[], former: readonly FormerSector[]): Field {
  // An own sector keeps a name that was shipped later. The shipped one is marked, so that cells and files tell them apart.
  const taken = new Set(own.flatMap(({ label }) => [label.fr, label.en].map(readDomain)));
  const marked = Object.fromEntries(
    codesOf(domains)
      .filter((code) => taken.has(code) && isStartupDomain(code))
      .map((code) => [code, { fr: `${domains[code].fr} (standard)`, en: `${domains[code].en} (standard)` }]),
  );
  const shipped = Object.entries({ ...domains, ...marked }).map(([code, label]) => ({
    code,
    label,
    parent: null,
  }));
  const byTarget = Map.groupBy(former, (one) => one.into);
  const choices = [...shipped, ...own].map((one) => ({
    ...one,
    formerCodes: byTarget.get(one.code)?.map(({ code }) => code),
  }));
  const exportName = {
    ...actorExportNames.domains,
    values: { ...actorExportNames.domains.values, ...marked },
  };
  const { label, type } = shippedFields.domains;
  const traits = { many: true, long: false, required: false, own: false, public: true };
  const field = describe(
    { key: 'domains', label, type, exportName, choices, ...traits },
    actorChoiceParser(choices, 'domains', former),
  );
  return { ...field, formerSectors: former };
}

/** The town, for a territory with this perimeter. */
export function townField(perimeter: readonly string[]): Field {
  const field = shippedField('commune', [], townParser(perimeter));
  if (homeCountry(perimeter) === undefined) return field;
  return { ...field, cityAbroad: (text) => typedCityAbroad(text, '', perimeter) };
}

/** By default it follows from the choice's code, so that removing another choice does not change it. */
export function choiceColour({ code, colour }: OwnChoice): ChoiceColour {
  return colour ?? colourByRank(Number(/\d+$/.exec(code)?.[0] ?? 1) - 1);
}

export function ownField(column: Omit<OwnColumn, 'id' | 'removed'>): Field {
  const { key, label, type } = column;
  const choices = column.choices
    .filter((choice) => !choice.removed && isChoice(column))
    .map((one) => ({
      code: one.code,
      label: { fr: one.name, en: one.nameEn ?? one.name },
      parent: null,
      colour: choiceColour(one),
    }));
  const many = type === 'choices';
  const field = describe({
    key,
    label,
    type,
    choices,
    many,
    long: false,
    required: false,
    own: true,
    public: column.public,
  });
  return column.hidden ? { ...field, hidden: true, isOutOfForms: column.imported && !column.public } : field;
}

/** A private column of the team's table whose values are stored elsewhere: a figure, a contact, a membership. */
export function tableField(key: string, label: Said, type: Field['type']): Field {
  return { ...ownField({ key, label, type, choices: [], public: false }), own: false };
}

const faults = { REQUIRED: fieldFault('REQUIRED'), TOO_LONG: fieldFault('TEXT_TOO_LONG') };

const shippedTexts: Readonly<Record<string, (value: string, lang: Lang) => string>> = {
  inclusion: inclusionText,
  commune: showTown,
  country: countryName,
};

const visibilityChoice = describe({
  key: visibilityKey,
  label: { fr: 'Visibilité de la fiche', en: 'Profile visibility' },
  exportName: actorExportNames.visibility,
  type: 'choice',
  choices: [
    { code: 'public', label: visibilities.public, parent: null, colour: 'blue' },
    { code: 'team', label: visibilities.team, parent: null, colour: 'grey' },
  ],
  many: false,
  long: false,
  required: true,
  own: false,
  public: false,
});

/** Whether the actor is public or known to the team only. It has no source, and is public unless somebody chose otherwise. */
export const visibilityField: Field = {
  ...visibilityChoice,
  read: (actor) => visibilityChoice.read(actor) ?? 'public',
};

/** For a company whose rounds do not say its stage. It is stored as an own column's value is, without a source. */
export const declaredStageField: Field = describe({
  key: declaredStageKey,
  label: { fr: 'Stade déclaré', en: 'Declared stage' },
  exportName: actorExportNames.declared_stage,
  type: 'choice',
  choices: stages.map((code) => ({ code, label: roundKinds[code], parent: null })),
  many: false,
  long: false,
  required: false,
  own: false,
  public: true,
});

/** Stored as an own column's value is. Its effect is public, on the pages that list who counts in a total. */
export const countingField: Field = describe({
  key: countingKey,
  label: countingLabel,
  exportName: actorExportNames.counting,
  type: 'choice',
  choices: codesOf(countingChoices).map((code) => ({ code, label: countingChoices[code], parent: null })),
  many: false,
  long: false,
  required: false,
  own: false,
  public: false,
});

function describe(declared: Declared, special?: Parser): Field {
  const { key, type, choices, long, own } = declared;
  // An own column's date is read as in the table, not by the form.
  const kind = long ? 'long' : own && type === 'date' ? 'text' : undefined;
  const field = describeField({
    ...declared,
    ...(type !== 'number' && { max: long || own ? 2000 : 300 }),
    question: { maxlength: undefined, ...(kind && { kind }) },
    faults,
    parseOne: special ?? (isChoice(declared) ? actorChoiceParser(choices, key) : undefined),
    showOne: shippedTexts[key],
    isSame: (held, wanted) => isSame(declared, held, wanted),
  });
  return {
    ...field,
    type,
    long,
    own,
    editable: true,
    // An actor's form is read as its row of the table is, also by a copy of this field that replaces `parse`.
    parseAnswer(text, notation) {
      return this.parse(text, notation);
    },
    read: readerOf(field),
  };
}

const choicesByCode = memoize(
  (choices: readonly FieldChoice[]) =>
    new Map(
      choices.flatMap((one) => [one.code, ...(one.formerCodes ?? [])].map((code) => [code, one] as const)),
    ),
);

function readerOf({ key, choices, many, type }: BaseField): Field['read'] {
  const isChoice = type === 'choice' || type === 'choices';
  return (actor) => {
    const value = actor.values[key] ?? null;
    if (value === null || !isChoice) return value;
    const kept = keptCodes(choices, valueList(value));
    return many && kept.length > 0 ? kept : (kept[0] ?? null);
  };
}

/** A choice that was removed is left out; a shipped sector or kind is left out when one of the territory's own under it says more. */
function keptCodes(choices: readonly FieldChoice[], codes: readonly string[]): string[] {
  const byCode = choicesByCode(choices);
  const only = codes.length === 1 && byCode.get(codes[0] ?? '');
  if (only) return [only.code];
  const held = codes.flatMap((code) => byCode.get(code) ?? []);
  return held
    .filter((one, at) => held.indexOf(one) === at && !held.some(({ parent }) => parent === one.code))
    .map(({ code }) => code);
}

function isSame({ key, type, choices }: Declared, held: string, wanted: string): boolean {
  if (key === 'commune') return communeContent(held).code === communeContent(wanted).code;
  if (type === 'text') return plainText(held) === plainText(wanted);
  // One of the territory's own sectors or kinds is also the shipped one that it belongs to.
  const code = choicesByCode(choices).get(wanted)?.code ?? wanted;
  return held === code || (type !== 'link' && held.startsWith(`${code}.`));
}

/** The name alone, or with its department when other towns have the same. */
function showTown(value: string): string {
  const { name, code } = communeContent(value);
  const alone = shippedParsers.commune?.(name, {});
  if (alone?.ok && alone.value === value) return name;
  return `${name} (${frenchCommunes().byCode.get(code)?.department ?? code})`;
}
