import type { Said } from '#kit/base/i18n.ts';
import { samplesOf } from '#kit/imports/column-values.ts';
import { holdsYesOrNo } from '#kit/imports/propose.ts';
import type { Choices, ImportTarget, TargetField } from '#kit/imports/target.ts';
import type { SheetRow } from '#kit/tables/sheet.ts';
import type { Field } from '../fields/field.rules.ts';
import {
  fieldOfHeading,
  gatheredFields,
  headingKey,
  type ImportField,
  importFields,
  type MappedColumn,
} from '../model/import-fields.rules.ts';
import type { Indicator } from '../model/indicator.rules.ts';
import { holdsDates, yearsOfHeading } from './column-values.rules.ts';
import { contactColumns } from './contact-columns.rules.ts';
import { ownOf, ownTargetFields } from './own-columns.rules.ts';
import { termVocabulary } from './own-terms.rules.ts';

/** What a territory's lists may hold beyond the shipped fields. */
export interface TerritoryTerms {
  readonly names: Readonly<Record<ImportField, Said>>;
  readonly indicators: readonly Indicator[];
  readonly fields: readonly Field[];
}

/** A contact is not the name, the day a CRM's record was made is not the start of activity, and a field is suggested once. */
function review(
  fields: readonly (string | null)[],
  headings: readonly string[],
  rows: readonly SheetRow[],
): (string | null)[] {
  // In an export, « Nom » is the organisation's name, whatever its values look like.
  const contacts = fields.includes('version') ? [] : contactColumns(headings, rows);
  const isCrm = headings.some((heading) =>
    /^(?:record id|id de fiche d informations?)$/.test(headingKey(heading)),
  );
  const isRecordDate = (index: number): boolean => {
    const cells = samplesOf(rows, index);
    const isTimed =
      cells.length > 0 && cells.every((cell) => /[ T](?!00?:00|12:00(?::00)? ?am)\d\d?:\d\d/i.test(cell));
    return isTimed || (isCrm && headingKey(headings[index] ?? '') === 'date de creation');
  };
  const kept = fields.map((field, index) => {
    if (field === 'name' && fields.lastIndexOf(field) > fields.indexOf(field) && holdsYesOrNo(rows, index))
      return null;
    if (contacts.includes(index)) return 'contact_name';
    return field === 'active_from' && isRecordDate(index) ? null : field;
  });
  const isSingle = (field: string | null): boolean =>
    importFields.some((one) => one === field && !gatheredFields.includes(one));
  return kept.map((field, index) => (isSingle(field) && kept.indexOf(field) < index ? null : field));
}

export function actorsTarget(terms: TerritoryTerms): ImportTarget {
  const words = new Map(
    terms.fields
      .filter(({ key }) => key === 'kind' || key === 'domains')
      .map((one) => [one.key, termVocabulary(one)]),
  );
  const own = ownTargetFields(terms.fields);
  const shipped = importFields.map(
    (name): TargetField => ({
      name,
      label: terms.names[name],
      type: holdsDates({ field: name }) ? 'date' : undefined,
      repeats: gatheredFields.includes(name),
      vocabulary: words.get(name),
    }),
  );
  const figures = terms.indicators.map(
    ({ code, name, measure, source }): TargetField => ({
      name: `figure:${code}`,
      label: { fr: `chiffre : ${name.fr}`, en: `figure: ${name.en}` },
      type: measure === 'money' ? 'amount' : 'number',
      repeats: true,
      creates: source === null,
    }),
  );
  const unit: TargetField = {
    name: 'unit',
    label: { fr: 'Unité ou devise des montants', en: 'Unit or currency of the amounts' },
    type: 'unit',
    repeats: true,
  };
  return {
    name: 'actors',
    label: { fr: 'Une liste d’organisations', en: 'A list of organisations' },
    fields: [...shipped, ...figures, unit, ...own],
    fieldOfHeading: (heading) => {
      // The team's own name for a column comes before a synonym of a public field.
      if (own.some((one) => one.headings?.some((name) => headingKey(name) === headingKey(heading))))
        return null;
      const indicator = indicatorOfHeading(heading, terms.indicators);
      return fieldOfHeading(heading) ?? (indicator ? `figure:${indicator.code}` : null);
    },
    review,
  };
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
const filler =
  /^(?:\d+|x\d*|d|de|des|du|en|au|fin|in|of|nb|nombre|number|total|totaux|moyen|annuel|annual|annee|exercice|ht|[km]|mds?|bn|mio|(?:[km]|mds?)?eur(?:os?)?|milliers?|millions?|milliards?|thousands?|billions?)$/;

function subjectOf(heading: string): string {
  const words = headingKey(heading.replace(/(?<!\d)(?:19|20)\d{2}(?!\d)/g, ' ')).split(' ');
  return words.filter((word) => !filler.test(word)).join(' ');
}

/** Any other word may change what is counted, as in « Effectifs d’étudiants » or « CA export »: nothing is then proposed. */
function indicatorOfHeading(heading: string, indicators: readonly Indicator[]): Indicator | undefined {
  const subject = subjectOf(heading);
  if (yearsOfHeading(heading).length !== 1 || subject === '') return undefined;
  const named = indicators.find((one) =>
    [one.name.fr, one.name.en, one.code].some((name) => subjectOf(name) === subject),
  );
  const meant = usual.find(([said]) => said.test(subject))?.[1];
  const found = named ?? indicators.find((one) => meant?.test(one.code));
  return heading.includes('%') && !found?.unit.fr.includes('%') ? undefined : found;
}

/** The chosen columns, as the planner reads them and as an import keeps them. */
export function mappedColumns({ columns }: Pick<Choices, 'columns'>): MappedColumn[] {
  return columns.map(({ index, heading, field, power, keep, dateOrder, values }) => {
    const code = /^figure:(.+)/.exec(field ?? '')?.[1];
    const [year = '', other] = yearsOfHeading(heading);
    const figure =
      code === undefined ? undefined : { code, year: other === undefined ? year : '', power: power ?? 0 };
    return {
      index,
      heading,
      field: importFields.find((one) => one === field) ?? null,
      figure,
      keep,
      dateOrder,
      values,
      own: ownOf(field),
    };
  });
}

export type ActorsChoiceFault =
  | { readonly code: 'NAME_NOT_MAPPED' }
  | { readonly code: 'FIGURE_WITHOUT_YEAR' | 'FIGURE_UNIT' | 'FIGURE_TWICE'; readonly column: number };

/** What keeps these columns from being read as actors. */
export function actorsColumnFaults(choices: Choices): ActorsChoiceFault[] {
  const seen = new Set<string>();
  const faults = mappedColumns(choices).flatMap(({ figure, index }): ActorsChoiceFault[] => {
    if (!figure) return [];
    if (figure.year === '') return [{ code: 'FIGURE_WITHOUT_YEAR', column: index }];
    if ((choices.columns[index]?.currency ?? 'EUR') !== 'EUR')
      return [{ code: 'FIGURE_UNIT', column: index }];
    const key = `${figure.code} ${figure.year}`;
    if (seen.has(key)) return [{ code: 'FIGURE_TWICE', column: index }];
    seen.add(key);
    return [];
  });
  return choices.columns.some((one) => one.field === 'name')
    ? faults
    : [{ code: 'NAME_NOT_MAPPED' }, ...faults];
}
