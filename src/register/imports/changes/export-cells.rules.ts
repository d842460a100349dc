// Which cells of an export were edited. A field may stand in several columns: `/acteurs.csv` has codes and French names.

import { languages } from '#kit/base/i18n.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { cleanCell } from '#kit/fields/cells.ts';
import { type CellValue, valueList } from '#kit/fields/field.ts';
import { isRewritten } from '#kit/tables/rewritten.ts';
import { notCalculated } from '#kit/tables/sheet.ts';
import { visibilityKey } from '#register/actors/core/visibility.rules.ts';
import type { Field, StoredActor } from '#register/actors/fields/field.rules.ts';
import { communeContent } from '#register/actors/fields/parse.rules.ts';
import { comparable, type RowVersion } from '#register/actors/fields/version.rules.ts';
import { readNumber } from '#register/actors/figures/read-number.rules.ts';
import { headingKey, type MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import type { RowRemark } from '#register/actors/model/import-row.rules.ts';
import { isShippedKey } from '#register/actors/model/shipped-fields.rules.ts';
import { isParentless } from '#register/actors/model/subdomain.rules.ts';
import { isContactKey } from '#register/community/contacts/cells.rules.ts';
import { membershipKeyYear } from '#register/community/memberships/cells.rules.ts';
import { yearlyAmountOf } from '#register/team-table/table/amounts/rules.ts';
import { headcountField, headcountYear, isExact } from '#register/team-table/table/headcount.rules.ts';
import { linkKeyType } from '#register/team-table/table/links/rules.ts';
import { type FilledColumn, textOf } from '../own-columns.rules.ts';

/** A field of the table, and each group of columns that gives its whole value. */
export interface ExportedField {
  readonly field: Field;
  readonly groups: readonly (readonly MappedColumn[])[];
}

const otherColumns: Readonly<Record<string, readonly [readonly string[], readonly string[]]>> = {
  kind: [['own_kind'], ['kind_fr', 'own_kind_fr']],
  domains: [[], ['domains_fr', 'subdomains_fr']],
  layer: [[], ['layer_fr']],
};

/** An export's column is matched to these fields by its heading. */
export function isReadByHeading(key: string): boolean {
  return (
    isContactKey(key) ||
    linkKeyType(key) !== undefined ||
    membershipKeyYear(key) !== null ||
    key === visibilityKey ||
    yearlyAmountOf(key) !== null
  );
}

export function exportedFields(
  columns: readonly MappedColumn[],
  fields: readonly Field[],
  own: readonly FilledColumn[],
  headcountCode: string | undefined,
): ExportedField[] {
  const headed = (names: readonly string[] = []): MappedColumn[] =>
    columns.filter((one) => one.field === null && names.includes(one.heading));
  // A column that was given another unit is no longer the export's.
  const asExported = columns.filter((one) => !one.own && !one.figure?.power);
  const groupsOf = ({ key, editable, label }: Field): MappedColumn[][] => {
    const headings = [label.fr, label.en].map(headingKey);
    if (!editable || yearlyAmountOf(key))
      return [asExported.filter((one) => headings.includes(headingKey(one.heading))).slice(0, 1)];
    if (isReadByHeading(key))
      return [columns.filter((one) => !one.own && [label.fr, label.en].includes(one.heading))];
    if (!isShippedKey(key)) return [];
    const [more, french] = otherColumns[key] ?? [];
    const codes = key === 'commune' ? columns.filter((one) => one.field === 'commune_code') : [];
    return [[...columns.filter((one) => one.field === key), ...headed(more)], headed(french), codes];
  };
  const headcounts = columns.flatMap((one) =>
    one.figure && one.figure.code === headcountCode
      ? [{ field: headcountField(Number(one.figure.year)), groups: [[one]] }]
      : [],
  );
  return [
    ...fields.map((field) => ({ field, groups: groupsOf(field).filter((group) => group.length > 0) })),
    ...own.filter((one) => one.stored).map(({ field, from }) => ({ field, groups: [[from]] })),
    ...headcounts,
  ].filter(({ groups }) => groups.length > 0);
}

function readCell(
  field: Field,
  from: MappedColumn,
  cell: string,
  now: CellValue,
): Result<CellValue, 'UNREAD'> {
  if (cell === notCalculated) return refuse('UNREAD');
  const text = comparable(cell.replace(/^'(?=[=+\-@])/, ''));
  const written = [field.show(now, 'fr'), field.show(now, 'en'), valueList(now).join(' | ')];
  // A value left as it was is not checked, so an odd stored one is no edit. A number is always read: « 1,234 » has two meanings.
  if (field.type !== 'number' && written.some((one) => comparable(one) === text)) return ok(now);
  // A date with its whole year may have been edited from 03/04 to 04/03.
  const mayBeRewritten =
    field.type === 'date' ? !/\d{4}/.test(text) : field.type !== 'number' || /\de/i.test(text);
  if (mayBeRewritten && written.some((one) => isRewritten(comparable(one), text))) return ok(now);
  if (!field.editable && field.type === 'number') {
    const amount = readNumber(cell, 'money', 0);
    return ok(amount.ok && amount.value.is === 'money' ? String(amount.value.cents) : cell || null);
  }
  const given = from.field === 'commune_code' && text !== '' ? `(${text.padStart(5, '0')})` : cell;
  const chosen = textOf({ from, field }, given, []);
  const read = field.parse(chosen);
  if (!read.ok) return refuse('UNREAD');
  // Only an empty cell clears: not « ? », a formula's error, or a word that was left out.
  return read.value === null && text !== '' && (now !== null || cleanCell(cell).text !== '')
    ? refuse('UNREAD')
    : read;
}

function readGroup(
  field: Field,
  group: readonly MappedColumn[],
  cells: readonly string[],
  now: CellValue,
  isUnedited: (value: CellValue) => boolean,
): Result<CellValue, 'UNREAD'> {
  const values: (readonly string[])[] = [];
  for (const [rank, from] of group.entries()) {
    const cell = cells[from.index] ?? '';
    const read = rank > 0 && cell === '' ? ok(null) : readCell(field, from, cell, now);
    if (!read.ok) return read;
    values.push(valueList(read.value));
  }
  const normal = (codes: readonly string[]): CellValue =>
    field.read({
      values: { [field.key]: field.many && codes.length > 0 ? [...new Set(codes)] : (codes.at(-1) ?? null) },
    });
  const whole = normal(values.flat());
  if (isUnedited(whole)) return ok(whole);
  // Changing a sector or a kind also removes the territory's own one that stood under it in the next column.
  const [first = [], ...others] = values;
  const isOrphan = (code: string): boolean =>
    valueList(now).includes(code) &&
    !isParentless(code) &&
    field.choices.some((one) => one.code === code && one.parent !== null && !first.includes(one.parent));
  return ok(normal([...first, ...others.flat().filter((code) => !isOrphan(code))]));
}

/** The edit that a row makes to one field, or why it makes none although its cell differs. */
export function cellRemarks(
  { field, groups }: ExportedField,
  cells: readonly string[],
  actor: StoredActor,
  version: RowVersion | null,
): RowRemark[] {
  // Earlier releases exported the main year's turnover under the key `turnover`.
  const key = field.key.startsWith('turnover_') && !version?.has(field.key) ? 'turnover' : field.key;
  const now = field.read(actor);
  const isNow = (value: CellValue): boolean => comparable(value) === comparable(now);
  // A blank in a column that was added to the file clears nothing.
  const isUnedited = (value: CellValue): boolean =>
    version === null
      ? isNow(value)
      : version.has(key)
        ? version.held(key, value)
        : value === null || isNow(value);
  const textIn = (group: readonly MappedColumn[] = []): string =>
    group
      .map(({ index }) => cells[index] ?? '')
      .join(' ')
      .trim();
  if (now === null && languages.some((lang) => (field.standIn?.(actor, lang) || null) === textIn(groups[0])))
    return [];
  // A bracket is exported in a column of its own, so its headcount's cell is blank.
  if (headcountYear(key) !== null && !isExact(now) && textIn(groups[0]) === '') return [];
  const all = groups.map((group) => ({ group, read: readGroup(field, group, cells, now, isUnedited) }));
  // Several towns may share a name: the code beside it says which.
  const coded = key === 'commune' ? all[1]?.read : undefined;
  const isCodedTown = coded?.ok && communeContent(String(coded.value)).name === textIn(groups[0]);
  const readings = isCodedTown ? all.slice(1) : all;
  const values = readings.flatMap(({ read }) => (read.ok ? [read.value] : []));
  const value = values.find((one) => !isUnedited(one));
  const about = (group?: readonly MappedColumn[]): string =>
    `${group?.[0]?.heading} : ${textIn(group)}`.slice(0, 120);
  if (value === undefined) {
    const unread = readings.find(({ read }) => !read.ok);
    if (unread) return [{ code: 'CELL_UNREAD', text: about(unread.group) }];
    const isStale = version?.has(key) && !version.held(key, now);
    return isStale ? [{ code: 'CELL_KEPT', text: groups[0]?.[0]?.heading }] : [];
  }
  if (isNow(value)) return [];
  if (!field.editable) return [{ code: 'CELL_READ_ONLY', text: about(groups[0]) }];
  const edit = editRemark(field, now, value);
  const isConflict = version?.has(key) && !version.held(key, now);
  return isConflict ? [edit, { code: 'CELL_CONFLICT', text: groups[0]?.[0]?.heading }] : [edit];
}

export function editRemark(field: Field, before: CellValue, value: CellValue): RowRemark {
  const shown = (lang: 'fr' | 'en'): [string, string, string] => [
    field.label[lang],
    field.show(before, lang).slice(0, 300),
    field.show(value, lang).slice(0, 300),
  ];
  return {
    code: 'CELL_EDITED',
    edit: { key: field.key, before, value, shown: { fr: shown('fr'), en: shown('en') } },
  };
}
