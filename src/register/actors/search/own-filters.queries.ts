import { sql } from 'kysely';
import { memoize } from '#kit/base/memoize.ts';
import { plainText } from '#kit/base/text.ts';
import { isOrdered, meets } from '#kit/fields/condition.ts';
import { type CellValue, valueList } from '#kit/fields/field.ts';
import { ownKinds } from '../actors/own-kinds.queries.ts';
import { facetNames } from '../actors/subdomains.queries.ts';
import { withAcronym } from '../core/acronym.rules.ts';
import { keptDuringEdits } from '../core/cache.queries.ts';
import { owned, type Reader } from '../core/territory.queries.ts';
import { shippedField } from '../fields/describe.rules.ts';
import type { Field } from '../fields/field.rules.ts';
import { ownFields } from '../fields/queries.ts';
import { roundKinds } from '../figures/data/fact.rules.ts';
import { stages } from '../figures/data/stage.rules.ts';
import { facetLabel } from '../model/facet-label.rules.ts';
import { localKey } from '../model/local-filter.rules.ts';
import {
  linkedKey,
  linkedLabel,
  notDomainKey,
  type OwnFacet,
  type OwnFilter,
} from '../model/own-filters.rules.ts';
import { deepTech, holdsTags, tagKey, tagLabel } from '../model/tags.rules.ts';
import { isDomain } from '../model/taxonomy.rules.ts';
import { countryChoices } from '../needs/cells.rules.ts';
import { needFilterLabels, needKinds, needLabels } from '../needs/need.rules.ts';
import { currentNeeds } from '../needs/queries.ts';
import { askedOrganisations } from './linked.queries.ts';
import type { PublicTags, ValuesRow } from './tags.rules.ts';
import { publicTags, stagesByRank, valueRows } from './value-rows.queries.ts';

const stageField: Field = {
  ...shippedField('kind'),
  key: 'stage',
  label: { fr: 'Stade de financement', en: 'Funding stage' },
  choices: stages.map((code) => ({ code, label: roundKinds[code], parent: null })),
};

const needField: Field = {
  ...stageField,
  key: 'need',
  label: needFilterLabels.need,
  choices: needKinds.map((code) => ({ code, label: needLabels[code], parent: null })),
};

const localField: Field = {
  ...stageField,
  key: localKey,
  label: { fr: 'Périmètre', en: 'Area' },
  choices: [{ code: 'yes', label: { fr: 'Dans le territoire', en: 'In the territory' }, parent: null }],
};

const tagField = memoize(({ names }: PublicTags): Field => {
  const others = [...names].filter(([code]) => code !== deepTech.code);
  const choices = [deepTech, ...others.map(([code, name]) => ({ code, label: { fr: name, en: name } }))];
  return {
    ...stageField,
    key: tagKey,
    label: tagLabel,
    choices: choices.map((one) => ({ ...one, parent: null })),
  };
});

const tagsOfferedMax = 30;

/** The most frequent, with deep tech and those that are on. */
function offeredTags(choices: OwnFacet['choices'], applied: readonly OwnFilter[]): OwnFacet['choices'] {
  return choices
    .toSorted((a, b) => b.count - a.count)
    .filter(
      ({ code }, rank) =>
        rank < tagsOfferedMax || code === deepTech.code || applied.some(([, value]) => value === code),
    );
}

/**
 * The directory is the same for everybody, so it filters on public columns only, even for the team. Needs, stages and tags are offered once
 * somebody has one. If they are `asked` for before, they find nobody.
 */
export async function publicFields(ctx: Reader, asked: readonly OwnFilter[] = []): Promise<Field[]> {
  const { kinds, others } = await definedFields(ctx);
  const isAsked = (...keys: string[]): boolean => asked.some(([name]) => keys.includes(name));
  const [needing, staged, tags] = await Promise.all([currentNeeds(ctx), stagesByRank(ctx), publicTags(ctx)]);
  const hasNeeds = isAsked('need', 'country') || needing.length > 0;
  const needs = hasNeeds
    ? [
        needField,
        { ...needField, key: 'country', label: needFilterLabels.country, choices: countryChoices() },
      ]
    : [];
  return [
    ...(isAsked(localKey) ? [localField] : []),
    ...needs,
    ...(isAsked(tagKey) || tags.names.size > 0 ? [tagField(tags)] : []),
    ...kinds,
    ...(isAsked('stage') || staged.size > 0 ? [stageField] : []),
    ...others,
    ...(isAsked(linkedKey) ? [await linkedField(ctx, asked)] : []),
    ...(isAsked(notDomainKey) ? [await notDomainField(ctx, asked)] : []),
  ];
}

async function notDomainField(ctx: Reader, asked: readonly OwnFilter[]): Promise<Field> {
  const names = await facetNames(ctx);
  const choices = [...new Set(asked.flatMap(([name, code]) => (name === notDomainKey ? code : [])))]
    .filter((code) => isDomain(code) || names('domain', code))
    .map((code) => ({ code, label: facetLabel('domain', code, names('domain', code)), parent: null }));
  return { ...stageField, key: notDomainKey, label: { fr: 'Sauf', en: 'Except' }, choices };
}

/** An organisation that the public cannot see finds nobody, like one that does not exist. */
async function linkedField(ctx: Reader, asked: readonly OwnFilter[]): Promise<Field> {
  const known = await askedOrganisations(ctx, asked);
  const slugs = new Set(asked.flatMap(([name, slug]) => (name === linkedKey ? slug : [])));
  const choices = [...slugs].map((code) => {
    const one = known.find(({ slug }) => slug === code);
    const name = one ? withAcronym(one.name, one.otherNames) : code;
    return { code, label: { fr: name, en: name }, parent: null };
  });
  return { ...stageField, key: linkedKey, label: linkedLabel, choices };
}

const definedFields = keptDuringEdits(async (ctx): Promise<{ kinds: Field[]; others: Field[] }> => {
  const choices = await ownKinds(ctx);
  const kind = {
    ...shippedField('kind'),
    key: 'ownKind',
    label: { fr: 'Type précis', en: 'Detailed type' },
    choices,
  };
  const { rows } = await sql<{
    year: string;
  }>`select year::text from register.membership_display where ${owned(ctx)}`.execute(ctx.db);
  const members = rows.map(({ year }) => ({
    ...kind,
    key: 'member',
    label: { fr: 'Adhésion', en: 'Membership' },
    choices: [{ code: year, label: { fr: `Adhérent ${year}`, en: `${year} member` }, parent: null }],
  }));
  return {
    kinds: choices.length > 0 ? [kind] : [],
    others: [...members, ...(await ownFields(ctx)).filter((field) => field.public)],
  };
});

interface FieldFilter {
  readonly field: Field;
  readonly applied: readonly OwnFilter[];
  passes(row: ValuesRow): boolean;
}

/** Of several choices any will do; bounds and words must all hold. An unknown value passes no filter. */
function filterOn(field: Field, asked: readonly OwnFilter[]): FieldFilter {
  const { key, choices } = field;
  const hasChoices = choices.length > 0 || key === notDomainKey;
  const applied = asked.filter(([name, text]) => {
    if (isOrdered(field)) return name.startsWith(`${key}.`) && bound(field, text) !== null;
    return name === key && (!hasChoices || choices.some(({ code }) => code === text));
  });
  const tests = applied.map(([name, text]) => {
    const condition = {
      op: name.endsWith('.min') ? '>=' : '<=',
      value: isOrdered(field) ? bound(field, text) : null,
    } as const;
    return (value: CellValue): boolean => {
      if (hasChoices) return valueList(value).includes(text);
      return isOrdered(field)
        ? meets(field, value, condition) === true
        : plainText(String(value ?? '')).includes(plainText(text));
    };
  });
  const passes = ({ values }: ValuesRow): boolean =>
    tests.length === 0 ||
    tests[hasChoices ? 'some' : 'every']((test) => test(values[key] ?? null)) !== (key === notDomainKey);
  return { field, applied, passes };
}

function bound(field: Field, text: string): CellValue {
  const read = field.parse(text);
  return read.ok ? read.value : null;
}

/** Those that name a public column, and one of its choices if it has some. */
export async function appliedOwnFilters(ctx: Reader, asked: readonly OwnFilter[]): Promise<OwnFilter[]> {
  return (await publicFields(ctx, asked)).flatMap((field) => filterOn(field, asked).applied);
}

/** The ranks that pass the filters on own columns, among `within` if it is not null. Null when nothing narrows the list. */
export async function withOwnFilters(
  ctx: Reader,
  asked: readonly OwnFilter[] | undefined,
  within: ReadonlySet<number> | null,
): Promise<ReadonlySet<number> | null> {
  if (!asked?.length) return within;
  const filters = (await publicFields(ctx, asked)).map((field) => filterOn(field, asked));
  if (filters.every(({ applied }) => applied.length === 0)) return within;
  const rows = (await valueRows(ctx, asked)).filter(
    (row) => (within?.has(row.rank) ?? true) && filters.every((filter) => filter.passes(row)),
  );
  return new Set(rows.map((row) => row.rank));
}

/** `ranksOf` gives the actors that pass every other filter. It is called only if the territory has something to offer. */
export async function ownFacets(
  ctx: Reader,
  asked: readonly OwnFilter[],
  ranksOf: () => Promise<readonly number[]>,
): Promise<OwnFacet[]> {
  const filters = (await publicFields(ctx, asked)).map((field) => filterOn(field, asked));
  if (filters.length === 0) return [];
  const ranks = new Set(await ranksOf());
  const rows = (await valueRows(ctx, asked)).filter((row) => ranks.has(row.rank));
  // One filter stands for all the columns of tags.
  const offered = filters.filter(
    ({ field, applied }) => applied.length > 0 || !(field.own && holdsTags(field.label.fr, field.type)),
  );
  return offered.map(({ field, applied }) => {
    const { key, label } = field;
    const counts = new Map<string, number>();
    for (const row of field.choices.length > 0 ? rows : [])
      if (filters.every((other) => other.field === field || other.passes(row)))
        for (const code of valueList(row.values[key] ?? null)) counts.set(code, (counts.get(code) ?? 0) + 1);
    const choices = field.choices
      .map((choice) => ({ code: choice.code, label: choice.label, count: counts.get(choice.code) ?? 0 }))
      .filter(({ code, count }) => count > 0 || applied.some(([, value]) => value === code));
    return {
      key,
      label,
      input: field.choices.length > 0 ? 'choices' : isOrdered(field) ? 'range' : 'text',
      choices: key === tagKey ? offeredTags(choices, applied) : choices,
      applied,
    };
  });
}
