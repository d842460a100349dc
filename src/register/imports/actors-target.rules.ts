import { hasFixedRate } from '#kit/base/currency.ts';
import type { Said } from '#kit/base/i18n.ts';
import { withFewerRepeats } from '#kit/base/sequence.ts';
import { mostly, samplesOf } from '#kit/imports/column-values.ts';
import { namesOtherThing, reducedField } from '#kit/imports/guess.ts';
import { mailRefusalField } from '#kit/imports/mail-refusals/columns.ts';
import { yearsOfHeading } from '#kit/imports/periods.ts';
import type { Ask } from '#kit/imports/questions.ts';
import {
  type Choices,
  type ColumnChoice,
  fieldOf,
  type ImportTarget,
  type TargetField,
} from '#kit/imports/target.ts';
import type { SheetRow } from '#kit/tables/sheet.ts';
import type { StoredRows } from '#kit/tables/stored-rows.ts';
import { withPlaceColumns } from '#register/actors/actors/town-column.rules.ts';
import { unknownSizeKind, unknownSizeLabel } from '#register/actors/core/unknown-size.rules.ts';
import { kinds } from '#register/actors/core/vocabulary.rules.ts';
import type { Field } from '#register/actors/fields/field.rules.ts';
import type { TypedIndicator } from '#register/actors/figures/built-in.rules.ts';
import { companyKinds } from '#register/actors/figures/data/fact.rules.ts';
import { raisedToDateCode } from '#register/actors/figures/data/figures.rules.ts';
import {
  fieldHeadings,
  fieldOfHeading,
  gatheredFields,
  headingKey,
  type ImportField,
  importFields,
  type MappedColumn,
} from '#register/actors/model/import-fields.rules.ts';
import type { Indicator } from '#register/actors/model/indicator.rules.ts';
import { readKind } from '#register/actors/model/taxonomy.rules.ts';
import { isMethod } from '#register/community/memberships/payment-words.rules.ts';
import { holdsDates, raisedField } from './column-values.rules.ts';
import { contactColumns, holdsPeople, namesColleagues, namesContacts } from './contact-columns.rules.ts';
import { duesFields, duesPrefix, isDuesColumn, withDuesColumns } from './dues/columns.rules.ts';
import { isAboutBuyer } from './facts/acquisitions.rules.ts';
import { suggestedKind } from './kinds/words.rules.ts';
import { keptAddress, withAddressKept } from './new-columns.rules.ts';
import { ownOf, ownTargetFields } from './own-columns.rules.ts';
import { termVocabulary } from './own-terms.rules.ts';
import { type PlacedColumn, withPlaceRoles } from './places/columns.rules.ts';
import { askAmountColumns } from './proposals/amount-columns.rules.ts';
import { fieldsByValues } from './proposals/by-values.rules.ts';
import { namesRaised, subjectOf } from './proposals/figure-headings.rules.ts';
import { noYear, withListYears, yearColumnOf } from './proposals/figure-years.rules.ts';
import { askFollowers, namesFollowers } from './proposals/followers.rules.ts';
import { bilingualSummary } from './proposals/summary-columns.rules.ts';

/** What a territory's lists may hold beyond the shipped fields. */
export interface TerritoryTerms {
  readonly names: Readonly<Record<ImportField, Said>>;
  readonly indicators: readonly TypedIndicator[];
  readonly fields: readonly Field[];
  /** The keys of the own columns that an import created only because no field read them. */
  readonly leftOver?: readonly string[];
  readonly thisYear: number;
  /** The year suggested for undated figures; by default this one. */
  readonly usualYear?: number;
}

type Fields = (string | null)[];

const organisationWords =
  'startup, start-up, entreprise, société, structure, company, organisation, organization';

/** The column of names under a heading that says nothing: one that speaks of companies, else the first that is no place. */
function nameColumn(fields: Fields, headings: readonly string[], rows: readonly SheetRow[]): number {
  const candidates = headings.flatMap((heading, index) => {
    const cells = samplesOf(rows, index);
    const isShort = cells.filter((cell) => cell.split(' ').length > 6).length * 2 < cells.length;
    const isFilled = cells.length * 2 > rows.length && new Set(cells).size * 2 > cells.length;
    const isCode =
      mostly('website', cells) || cells.every((cell) => /^\p{L}{0,5}[ _-]?\d{2}[\d-]*$/u.test(cell));
    const isNames = isShort && isFilled && !isCode && mostly('name', cells);
    const isOther = namesOtherThing(heading) || cells.every(isMethod) || holdsPeople(heading, rows, index);
    return fields[index] === null && isNames && !isOther ? [index] : [];
  });
  const namesCompany =
    /\b(?:start ?ups?|entreprises?|societes?|compan(?:y|ies)|structures?|pousse|boite|venture)\b/;
  const namesPlace = /\b(?:rue|street|adresse|address|ville|town|city)\b/;
  const keyAt = (index: number): string => headingKey(headings[index] ?? '');
  return (
    candidates.find((index) => namesCompany.test(keyAt(index))) ??
    candidates.find((index) => !namesPlace.test(keyAt(index))) ??
    -1
  );
}

/** The day on which a CRM made its record is not the start of activity. */
function isRecordDate(headings: readonly string[], rows: readonly SheetRow[], index: number): boolean {
  const isCrm = headings.some((heading) =>
    /^(?:record id|id de fiche d informations?)$/.test(headingKey(heading)),
  );
  const cells = samplesOf(rows, index);
  const isTimed =
    cells.length > 0 && cells.every((cell) => /[ T](?!00?:00|12:00(?::00)? ?am)\d\d?:\d\d/i.test(cell));
  return isTimed || (isCrm && headingKey(headings[index] ?? '') === 'date de creation');
}

/** Hides from the guess the columns that describe a buyer, and not the row's organisation. Own columns stay. */
function withoutBuyers(
  fields: readonly (string | null)[],
  headings: readonly string[],
  rows: readonly SheetRow[],
): [fields: Fields, headings: readonly string[], rows: readonly SheetRow[]] {
  const isHidden = headings.map((heading, at) => isAboutBuyer(heading) && !fields[at]?.startsWith('column:'));
  const shown = (cells: readonly string[]): string[] => cells.map((cell, at) => (isHidden[at] ? '' : cell));
  return [
    fields.map((field, at) => (isHidden[at] ? null : field)),
    shown(headings),
    rows.map((row) => ({ ...row, cells: shown(row.cells) })),
  ];
}

/** People are contacts and never the name, and a public field is suggested once. */
function review(
  target: ImportTarget,
  guessed: readonly (string | null)[],
  headings: readonly string[],
  rows: readonly SheetRow[],
  thisYear: number,
): Fields {
  // In an export, « Nom » is the organisation's name, whatever its values look like.
  const isExport = guessed.includes('version') || headings.includes('kind_fr');
  const contacts = isExport ? [] : contactColumns(headings, rows);
  const isHeaded = (index: number): boolean =>
    [fieldOfHeading(headings[index] ?? ''), reducedField(target, headings[index] ?? '')].includes(
      guessed[index] ?? '',
    );
  const fields = guessed.map((guess, index) => {
    const [heading = '', cells] = [headings[index], samplesOf(rows, index)];
    const field = isDuesColumn({ field: guess }) ? null : guess;
    const own =
      isExport &&
      target.fields.find(({ fallbackFor }) => fallbackFor?.map(headingKey).includes(headingKey(heading)));
    if (own) return own.name;
    if (field === 'active_from' && isRecordDate(headings, rows, index)) return null;
    // An export's « Fonds levés » is the sum of all years.
    if (isExport && field === raisedField && yearsOfHeading(heading).length === 0) return null;
    if (isExport) return isHeaded(index) || !importFields.some((one) => one === field) ? field : null;
    if (contacts.includes(index) && !mostly('yes-no', cells)) return 'contact_name';
    if (field === 'domains' && mostly('website', cells)) return 'website';
    if ((field === 'name' || field === 'website') && !isHeaded(index)) return null;
    return field?.startsWith('contact_') && !isHeaded(index) && namesColleagues(heading, cells)
      ? null
      : field;
  });
  if (!fields.includes('name')) fields[nameColumn(fields, headings, rows)] = 'name';
  if (!isExport) Object.assign(fields, withPlaceColumns(fields, headings, rows));
  const file = {
    nameAt: fields.indexOf('name'),
    hasAddresses: headings.some((_, index) =>
      (['email', 'phone'] as const).some((kind) => mostly(kind, samplesOf(rows, index))),
    ),
  };
  const valued = isExport ? fields : fieldsByValues(target, fields, { headings, rows }, thisYear);
  const kept = headings.map((heading, index) => {
    const [field = null, cells] = [valued[index], samplesOf(rows, index)];
    const isFollower =
      (field ?? 'contact_').startsWith('contact_') && namesFollowers(heading, rows, index, file.nameAt);
    if (isFollower && !isExport) return null;
    if (isExport || field !== null) return field;
    if (namesColleagues(heading, cells)) return null;
    if (mostly('email', cells)) return 'contact_email';
    if (
      mostly('phone', cells) &&
      !/\b(?:code|id|identifiant|identifier|isni|ref|dossier|fax)\b/.test(headingKey(heading))
    )
      return 'contact_phone';
    return namesContacts(heading, rows, index, file) ? 'contact_name' : null;
  });
  const isSingle = (field: string | null): boolean => !fieldOf(target, { field })?.repeats;
  const all = isExport
    ? kept
    : withDuesColumns(kept, headings, rows, (at) => staysAsItIs(target, kept[at], headings[at]));
  return all.map((field, index) => (isSingle(field) && all.indexOf(field) < index ? null : field));
}

/** A name, a contact, or a column of the team's own, which may have been given a number: none of them becomes a membership. */
function staysAsItIs(target: ImportTarget, field: string | null = null, heading = ''): boolean {
  const isNamed = (label: string): boolean =>
    headingKey(label.replace(/ \(\d+\)$/, '')) === headingKey(heading);
  return (
    /^(?:name$|contact_|column:)/.test(field ?? '') ||
    target.fields.some(({ name, headings }) => name.startsWith('column:') && headings?.some(isNamed))
  );
}

export const kindWords = {
  defaultKind: {
    fr: 'Type d’organisation par défaut',
    en: 'Default organisation type',
  },
  defaultKindHint: {
    fr: 'Utilisé pour les nouvelles organisations sans type reconnu. Sans type par défaut, ces lignes sont refusées.',
    en: 'Used for new organisations with no recognised type. Without a default, these rows are rejected.',
  },
  noKind: { fr: 'Aucun : refuser ces lignes', en: 'None: reject these rows' },
} as const;

/** The kind of other rows says nothing of these. Where over nine in ten of those are schools or the like, even a company is not assumed. */
function suggestedDefault(nameHeading: string, cells: readonly string[]): string | undefined {
  const kindByCell = new Map(
    [...new Set(cells)].map((cell) => [cell, readKind(cell) ?? suggestedKind(cell)]),
  );
  const known = cells.flatMap((cell) => kindByCell.get(cell) || []);
  if (known.length === 0) return suggestedKind(nameHeading) || unknownSizeKind.code;
  const companies = known.filter((code) => companyKinds.some((kind) => code.startsWith(kind)));
  return companies.length * 10 >= known.length || known.length === cells.length
    ? unknownSizeKind.code
    : undefined;
}

/** Asks for the kind of the rows that give none. */
function askKind(target: ImportTarget, columns: readonly ColumnChoice[], rows: StoredRows, ask: Ask): void {
  const [name, kind] = ['name', 'kind'].map((field) => columns.find((one) => one.field === field));
  const cells = rows.column(kind?.index ?? -1);
  const vocabulary = fieldOf(target, { field: 'kind' })?.vocabulary;
  if (withFewerRepeats(cells).every((cell) => /\p{L}{3}/u.test(cell) && vocabulary?.knows(cell))) return;
  ask({
    name: 'kind',
    label: kindWords.defaultKind,
    hint: kindWords.defaultKindHint,
    options: [
      { value: unknownSizeKind.code, label: unknownSizeLabel },
      ...Object.entries(kinds).map(([value, label]) => ({ value, label })),
      { value: '', label: kindWords.noKind },
    ],
    suggested: suggestedDefault(name?.heading ?? '', cells.slice(0, 1000)),
  });
}

const kindsOfValues: Partial<Record<ImportField, TargetField['holds']>> = {
  name: 'name',
  siren: 'siren',
  website: 'website',
  contact_name: 'name',
  contact_email: 'email',
  contact_phone: 'phone',
};

const raisedTarget: TargetField = {
  name: raisedField,
  label: { fr: 'chiffre : Fonds levés dans l’année', en: 'figure: Funds raised in the year' },
  type: 'amount',
  isLargeInEuros: true,
  repeats: true,
  creates: true,
};

/** The field that a heading suggests. The team's own name for a column comes before a synonym of a public field. */
function suggestedField(
  heading: string,
  own: readonly TargetField[],
  indicators: readonly Indicator[],
): string | null {
  const key = headingKey(heading);
  const ownNamed = (nameOf: (name: string) => string): string | undefined =>
    own.find((one) => one.headings?.some((name) => headingKey(nameOf(name)) === key))?.name;
  const named = ownNamed((name) => name) ?? fieldOfHeading(heading);
  if (named) return named;
  const indicator = indicatorOfHeading(heading, indicators);
  if (!indicator && !namesRaised(heading)) return null;
  // Figures that the team kept private are in a column that was given a number, since the table has one of that name.
  const kept = ownNamed((name) => name.replace(/ \(\d{1,2}\)$/, ''));
  return kept ?? (indicator ? `figure:${indicator.code}` : raisedField);
}

export function actorsTarget(terms: TerritoryTerms): ImportTarget {
  const words = new Map(
    terms.fields
      .filter(({ key }) => key === 'kind' || key === 'domains')
      .map((one) => [one.key, termVocabulary(one)]),
  );
  const own = ownTargetFields(terms.fields, terms.leftOver);
  const shipped = importFields.map(
    (name): TargetField => ({
      name,
      label: terms.names[name],
      type: holdsDates({ field: name }) ? 'date' : undefined,
      headings: fieldHeadings[name],
      holds: kindsOfValues[name],
      repeats: gatheredFields.includes(name) || name.startsWith('contact_'),
      vocabulary: words.get(name),
    }),
  );
  const figures = terms.indicators.map(
    ({ code, name, measure, source, type }): TargetField => ({
      name: `figure:${code}`,
      label: { fr: `chiffre : ${name.fr}`, en: `figure: ${name.en}` },
      type: measure === 'money' ? 'amount' : 'number',
      repeats: true,
      creates: source === null,
      isWhole: type === 'headcount',
      isLargeInEuros: type !== null || code === raisedToDateCode,
      expectsTotal: () => code === raisedToDateCode,
    }),
  );
  const unit: TargetField = {
    name: 'unit',
    label: { fr: 'Unité ou devise des montants', en: 'Unit or currency of the amounts' },
    type: 'unit',
    repeats: true,
  };
  const address: TargetField = {
    name: keptAddress,
    label: { fr: 'Commune, et adresse privée', en: 'Town, and private address' },
    repeats: true,
    creates: true,
  };
  const target: ImportTarget = {
    name: 'actors',
    label: { fr: 'Une liste d’organisations', en: 'A list of organisations' },
    fields: [
      ...shipped.toSpliced(importFields.indexOf('summary_en') + 1, 0, bilingualSummary),
      mailRefusalField,
      ...figures,
      raisedTarget,
      unit,
      ...duesFields,
      ...own,
      address,
    ],
    required: [['name']],
    needsEuros: true,
    fillers: [...organisationWords.split(', '), 'principal', 'main', 'officiel', 'official'],
    fieldOfHeading: (heading) => suggestedField(heading, own, terms.indicators),
    review: (fields, headings, rows) =>
      review(target, ...withoutBuyers(fields, headings, rows), terms.thisYear),
    askFields: (columns, rows, ask) =>
      askAmountColumns(target, terms.indicators, askFollowers(columns, rows, ask), rows, ask),
    settle: (columns, rows, ask) => {
      askKind(target, columns, rows, ask);
      const { thisYear, usualYear = thisYear } = terms;
      const placed = withPlaceRoles(withAddressKept(target, columns), rows, ask);
      return withListYears(placed, { target, rows, thisYear, usualYear, ask });
    },
  };
  return target;
}

/** What a heading says once its year, unit and filler are dropped, and what the code of the indicator then holds. */
const usual: readonly (readonly [RegExp, RegExp])[] = [
  [
    /^(?:(?:effectifs?|salaries?|emplois?|etp|employees|staff|jobs|headcount) ?)+$/,
    /^(?!.*etudiant).*(?:emploi|salari|effectif|etp)/,
  ],
  [/^(?:ca|chiffres? affaires?|turnover|revenues?)$/, /chiffre-d-affaires|^ca$/],
  [/^(?:effectifs? )?(?:etudiants?|students)(?: inscrits)?$/, /^etudiants$/],
];

/** Any other word may change what is counted, as in « Effectifs d’étudiants » or « CA export »: nothing is then proposed. */
function indicatorOfHeading(heading: string, indicators: readonly Indicator[]): Indicator | undefined {
  const subject = subjectOf(heading);
  if (yearsOfHeading(heading).length > 1 || subject === '') return undefined;
  const named = indicators.find((one) =>
    [one.name.fr, one.name.en, one.code].some((name) => subjectOf(name) === subject),
  );
  const meant = usual.find(([said]) => said.test(subject))?.[1];
  const found = named ?? indicators.find((one) => meant?.test(one.code));
  return heading.includes('%') && !found?.unit.fr.includes('%') ? undefined : found;
}

/** The chosen columns, as the planner reads them and as an import keeps them. */
export function mappedColumns({ columns }: { readonly columns: readonly PlacedColumn[] }): MappedColumn[] {
  return columns.map(
    ({
      index,
      heading,
      field,
      power,
      keep,
      dateOrder,
      values,
      placeRole,
      refusals,
      isLeftOver,
      isToDate,
      keptIn = 'column:text:new',
      year: asked,
    }) => {
      const code = isToDate ? raisedToDateCode : /^figure:(.+)/.exec(field ?? '')?.[1];
      const year = asked ?? yearsOfHeading(heading)[0] ?? '';
      const yearAt = yearColumnOf(year);
      const figure =
        code === undefined
          ? undefined
          : { code, year, power: power ?? 0, ...(yearAt !== undefined && { yearAt }) };
      return {
        index,
        heading,
        field: field === keptAddress ? 'address' : (importFields.find((one) => one === field) ?? null),
        figure,
        keep,
        dateOrder,
        values,
        placeRole,
        refusals,
        isLeftOver,
        dues: isDuesColumn({ field }) ? field?.slice(duesPrefix.length) : undefined,
        isBilingual: field === bilingualSummary.name || undefined,
        own: ownOf(field === keptAddress ? keptIn : field),
      };
    },
  );
}

export interface ActorsChoiceFault {
  readonly code: 'FIGURE_UNIT' | 'FIGURE_TWICE';
  readonly column: number;
}

/** What keeps these columns from being read as actors. */
export function actorsColumnFaults(choices: Choices): ActorsChoiceFault[] {
  const seen = new Set<string>();
  return mappedColumns(choices).flatMap(({ figure, index }): ActorsChoiceFault[] => {
    if (!figure || figure.year === noYear) return [];
    if (!hasFixedRate(choices.columns[index]?.currency ?? 'EUR'))
      return [{ code: 'FIGURE_UNIT', column: index }];
    const key = `${figure.code} ${figure.year}`;
    if (seen.has(key)) return [{ code: 'FIGURE_TWICE', column: index }];
    seen.add(key);
    return [];
  });
}
