import type { Said } from '#kit/base/i18n.ts';
import { withPauses } from '#kit/base/sequence.ts';
import { isVaguerDate } from '#kit/dates/partial-date.ts';
import { cleanCell, isPlaceholderDate } from '#kit/fields/cells.ts';
import { type CellValue, sameValue } from '#kit/fields/field.ts';
import type { TargetField, Vocabulary } from '#kit/imports/target.ts';
import { chosenValue } from '#kit/imports/values.ts';
import { columnLetters, notCalculated } from '#kit/tables/sheet.ts';
import { unknownSizeKind } from '#register/actors/core/unknown-size.rules.ts';
import { declaredStageField, ownField } from '#register/actors/fields/describe.rules.ts';
import type { Field, OwnColumn, StoredActor } from '#register/actors/fields/field.rules.ts';
import { nameFault, withChoices } from '#register/actors/fields/names.rules.ts';
import { headingKey, type MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import type { RowRemark } from '#register/actors/model/import-row.rules.ts';
import type { FieldType } from '#register/actors/model/shipped-fields.rules.ts';
import { partsOf } from '#register/actors/model/taxonomy.rules.ts';
import { isTableColumnName } from '#register/team-table/table/columns.rules.ts';
import type { GivenTo } from './batches/given.rules.ts';
import { dateText } from './column-values.rules.ts';
import type { MatchedRow, PlannedRow } from './plan-import.rules.ts';
import { readStage, stageField } from './proposals/figure-columns.rules.ts';
import { saysMissing } from './proposals/samples.rules.ts';

const newColumnTypes: Readonly<Record<string, Said>> = {
  text: { fr: 'texte', en: 'text' },
  number: { fr: 'nombre', en: 'number' },
  date: { fr: 'date', en: 'date' },
  boolean: { fr: 'oui ou non', en: 'yes or no' },
  choice: { fr: 'un choix', en: 'one choice' },
  choices: { fr: 'plusieurs choix', en: 'several choices' },
  link: { fr: 'lien', en: 'link' },
  email: { fr: 'adresse e-mail', en: 'e-mail address' },
  phone: { fr: 'téléphone', en: 'phone number' },
};

/** The file's order of dates and its decimal mark then apply to it. */
function holdsOf(type: string): TargetField['holds'] {
  return type === 'date' || type === 'number' ? type : undefined;
}

function vocabularyOf(type: string, field?: Field): Vocabulary | undefined {
  if (type !== 'choice' && type !== 'choices') return undefined;
  const listed = (field?.choices ?? []).map(({ code, label }) => ({ value: code, label }));
  return {
    options: [{ value: 'new', label: { fr: 'Ajouter ce choix', en: 'Add this choice' } }, ...listed],
    separators: type === 'choices' ? /[|;\n]/ : undefined,
    weakSeparators: type === 'choices' ? /,/ : undefined,
    knows: (text) => field?.parse(text).ok ?? cleanCell(text).text === '',
    propose: () => 'new',
  };
}

/** The territory's own columns, and a new one of each type, as things that a file's column may hold. */
export function ownTargetFields(fields: readonly Field[], leftOver: readonly string[] = []): TargetField[] {
  const existing = fields
    .filter((one) => one.own)
    .map(
      (field): TargetField => ({
        name: `column:${field.type}:${field.key}`,
        label: { fr: `colonne : ${field.label.fr}`, en: `column: ${field.label.en}` },
        [leftOver.includes(field.key) && !field.public ? 'fallbackFor' : 'headings']: [
          field.label.fr,
          field.label.en,
          field.key,
        ],
        holds: holdsOf(field.type),
        vocabulary: vocabularyOf(field.type, field),
      }),
    );
  const created = Object.entries(newColumnTypes).map(
    ([type, { fr, en }]): TargetField => ({
      name: `column:${type}:new`,
      label: { fr: `nouvelle colonne privée (${fr})`, en: `new private column (${en})` },
      repeats: true,
      creates: true,
      holds: holdsOf(type),
      vocabulary: vocabularyOf(type),
    }),
  );
  return [...existing, stageTarget, ...created];
}

/** It is filled as an own column is, but takes no new choice. It is public, so a heading as vague as « Stade » is taken for it only with stages below. */
const stageTarget: TargetField = {
  name: stageField,
  label: declaredStageField.label,
  headings: [
    declaredStageField.label.fr,
    declaredStageField.label.en,
    'Stade de financement',
    'Funding stage',
  ],
  vocabulary: {
    options: declaredStageField.choices.map(({ code, label }) => ({ value: code, label })),
    knows: (text) => declaredStageField.parse(text).ok || readStage(text) !== null,
  },
};

const stageColumn: OwnColumn = {
  id: '',
  key: declaredStageField.key,
  label: declaredStageField.label,
  type: 'choice',
  choices: [],
  public: true,
  removed: false,
};

export function ownOf(field: string | null): MappedColumn['own'] {
  const [, type, key] = /^column:(\w+):(\w+)$/.exec(field ?? '') ?? [];
  return type && key ? { type: type as FieldType, key: key === 'new' ? null : key } : undefined;
}

/** An own column as it will be once the import has created it or added choices to it. */
export interface FilledColumn {
  readonly from: MappedColumn;
  readonly field: Field;
  /** Null for a column to create. */
  readonly stored: OwnColumn | null;
  readonly newChoices: readonly string[];
}

/** The own columns that a file fills. One that was removed or retyped since it was chosen is skipped. */
export function filledColumns(
  columns: readonly MappedColumn[],
  existing: readonly OwnColumn[],
  fields: readonly Field[],
): FilledColumn[] {
  const taken: { label: Said }[] = [...fields];
  return columns.flatMap((from): FilledColumn[] => {
    const { own } = from;
    if (own?.key === stageColumn.key)
      return [{ from, stored: stageColumn, newChoices: [], field: declaredStageField }];
    const stored =
      existing.find((one) => one.key === own?.key && one.type === own.type && !one.removed) ?? null;
    if (!own || (own.key !== null && stored === null)) return [];
    // Sorted, since the database reorders the keys of `values` and a choice's code is its rank.
    const newChoices = Object.values(from.values ?? {})
      .flatMap(({ text, option }) => (option === 'new' ? [text] : []))
      .sort((a, b) => a.localeCompare(b, 'fr', { numeric: true }));
    const choices = withChoices(stored?.choices ?? [], newChoices);
    const column = stored ?? { key: '', label: freeName(from, taken), type: own.type, public: false };
    taken.push(column);
    return [{ from, stored, newChoices, field: ownField({ ...column, choices }) }];
  });
}

/** A new column takes its heading as its name, with a number if that name is taken. */
function freeName({ heading, index, unit }: MappedColumn, taken: readonly { readonly label: Said }[]): Said {
  const title = headingKey(heading) === '' ? columnLetters(index + 1) : heading.slice(0, 90).toWellFormed();
  const base = unit && !title.includes(unit) ? `${title} (${unit})` : title;
  for (let turn = 1; ; turn += 1) {
    const name = turn === 1 ? base : `${base} (${turn})`;
    const label = { fr: name, en: name };
    if (nameFault(label, taken) === null && !isTableColumnName(label)) return label;
  }
}

/** A cell with the team's choices in place of its unknown values, and its date in ISO form. */
export function textOf(
  { from, field }: Pick<FilledColumn, 'from' | 'field'>,
  cell: string,
  remarks: RowRemark[],
): string {
  if (field.type === 'date') return cleanCell(cell).text && dateText(cell, from, remarks);
  if (field.type === 'link' && saysMissing(cell)) return '';
  if (field === declaredStageField && chosenValue(from, cell) === undefined) return readStage(cell) ?? cell;
  if (from.values === undefined) return cell;
  const isOne = (part: string): boolean => chosenValue(from, part) !== undefined || field.parse(part).ok;
  const parts = field.many
    ? partsOf(cell, 'bars only').flatMap((part) => (isOne(part) ? [part] : part.split(',')))
    : [cell];
  const mapped = parts.map((part) => {
    const option = chosenValue(from, part);
    return option === undefined || /^new(?::|$)/.test(option)
      ? part
      : (field.choices.find(({ code }) => code === option)?.label.fr ?? '');
  });
  return mapped.join(' | ');
}

/** For each listed actor of these rows, the last line that gives a value to each of the columns. */
export async function lastFillingLines(
  rows: Iterable<MatchedRow>,
  columns: readonly FilledColumn[],
): Promise<Map<string, number[]>> {
  const lines = new Map<string, number[]>();
  for await (const { actor, row } of withPauses(rows)) {
    if (actor === null || actor.startsWith('line:')) continue;
    const own = lines.get(actor) ?? [];
    for (const [at, column] of columns.entries()) {
      const cell = row.cells[column.from.index] ?? '';
      if (cell === notCalculated || (column.field.type === 'date' && isPlaceholderDate(cell))) continue;
      const read = column.field.parse(textOf(column, cell, []));
      if (read.ok && read.value !== null) own[at] = row.line;
    }
    lines.set(actor, own);
  }
  return lines;
}

/** What else a row writes: the values of own columns, and an own kind. */
export interface OwnTerms {
  readonly columns: readonly FilledColumn[];
  readonly kind: { readonly column?: MappedColumn; readonly codes: ReadonlyMap<string, string> };
  readonly actors: readonly StoredActor[];
  readonly givenTo: GivenTo;
  /** From `lastFillingLines`. A value that a later row replaces is no change. */
  readonly lastLines: ReadonlyMap<string, readonly number[]>;
}

/** Adds to each row the own values that it changes, as remarks that the import writes and its undo reads back. An empty cell changes nothing. */
export function withOwnValues(
  planned: readonly PlannedRow[],
  { columns, kind, actors, givenTo, lastLines }: OwnTerms,
): PlannedRow[] {
  const stored = new Map(actors.map((one) => [one.id, one.values]));
  return planned.map((row) => {
    const { actor } = row;
    if (actor === null || row.outcome === 'refused' || row.outcome === 'alert') return row;
    const remarks: RowRemark[] = [];
    const written = givenTo(actor).own;
    const give = (
      from: MappedColumn,
      value: CellValue,
      held: CellValue,
      say: (value: CellValue) => string,
    ): void => {
      const before = written.get(from.index) ?? held;
      if (value === null || sameValue(before, value)) return;
      written.set(from.index, value);
      const own = { column: from.index, value, before };
      remarks.push(ownRemark(own, from.heading, before === null ? '' : say(before), say(value)));
    };
    for (const [at, column] of columns.entries()) {
      const { from, field } = column;
      const cell = row.cells[from.index] ?? '';
      if (cell === notCalculated) continue;
      if (field.type === 'date' && isPlaceholderDate(cell)) {
        remarks.push({ code: 'DATE_PLACEHOLDER', text: `${from.heading} : ${cell}`.slice(0, 120) });
        continue;
      }
      const read = field.parse(textOf(column, cell, remarks));
      if (read.ok && row.line < (lastLines.get(actor)?.[at] ?? 0)) continue;
      const held = stored.get(actor)?.[field.key] ?? null;
      if (read.ok && field.type === 'date' && isVaguerDate(String(read.value), String(held))) continue;
      if (read.ok) give(from, read.value, held, (value) => field.show(value, 'fr'));
      else remarks.push({ code: 'OWN_VALUE_UNREAD', text: `${from.heading} : ${cell}`.slice(0, 120) });
    }
    const word = row.cells[kind.column?.index ?? -1] ?? '';
    const code = kind.codes.get(headingKey(word));
    const held = stored.get(actor)?.['kind'];
    // Beside its shipped kind, an actor's own kind comes second.
    if (kind.column && code?.includes('.') && code !== unknownSizeKind.code)
      give(kind.column, code, Array.isArray(held) ? held[1] : null, (value) =>
        value === code ? word : String(value),
      );
    const isChanged = row.outcome === 'unchanged' && remarks.some((one) => one.own);
    return { ...row, outcome: isChanged ? 'updated' : row.outcome, remarks: [...row.remarks, ...remarks] };
  });
}

export function ownRemark(
  own: NonNullable<RowRemark['own']>,
  name: string,
  before: string,
  after: string,
): RowRemark {
  const text = `${name} : ${before && `${before} → `}${after}`.slice(0, 300);
  return {
    code: 'OWN_VALUE',
    text,
    own,
    shown: [name.slice(0, 300), before.slice(0, 300), after.slice(0, 300)],
  };
}
