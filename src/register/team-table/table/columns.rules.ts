// The table's columns: an actor's fields, and its main figures.

import { yesNoColours } from '#kit/base/colours.ts';
import type { Lang, Said } from '#kit/base/i18n.ts';
import { exportedText } from '#kit/fields/export-names.ts';
import { valueList } from '#kit/fields/field.ts';
import type { DataColumn, ListChoice, NumberRange } from '#kit/lists/list.ts';
import { countingKey } from '#register/actors/core/counting.rules.ts';
import { visibilityKey } from '#register/actors/core/visibility.rules.ts';
import type { Field, StoredActor } from '#register/actors/fields/field.rules.ts';
import { nameFault } from '#register/actors/fields/names.rules.ts';
import { readBracket } from '#register/actors/figures/data/bracket.rules.ts';
import { declaredStageKey } from '#register/actors/figures/data/stage.rules.ts';
import { needColumns, needKindOf, needsKey } from '#register/actors/needs/cells.rules.ts';
import { contactColumns, isContactKey } from '#register/community/contacts/cells.rules.ts';
import { followUpColumns } from '#register/community/contacts/follow-up-cells.rules.ts';
import {
  isDuesKey,
  membershipColumns,
  membershipKeys,
  membershipKeyYear,
  reminderColumn,
} from '#register/community/memberships/cells.rules.ts';
import { fundsRaisedField, yearlyAmountField, yearlyAmountOf } from './amounts/rules.ts';
import { isGroupKey } from './groups/rules.ts';
import {
  bracketsField,
  headcountField,
  headcountYear,
  inexactHeadcount,
  isExact,
} from './headcount.rules.ts';
import { linkColumns, linkKeyType } from './links/rules.ts';
import type { TableYears } from './years.rules.ts';

/**
 * A column's id in addresses: `turnover` for the main year's turnover. Its field's key always names the year, since saving a cell
 * can change the main year.
 */
export function listId(key: string, { turnover }: TableYears): string {
  return key === `turnover_${turnover.main}` ? 'turnover' : key;
}

function isAmountKey(key: string): boolean {
  return key === fundsRaisedField.key || yearlyAmountOf(key) !== null;
}

export function isExportedByDefault(key: string, years: TableYears): boolean {
  // It would move the released columns that follow it.
  if (key === countingKey) return false;
  const amount = yearlyAmountOf(key);
  return amount === null || !years[amount.type].spare.includes(amount.year);
}

export function isFigure(key: string): boolean {
  return isAmountKey(key) || key === bracketsField.key || headcountYear(key) !== null;
}

function usualKeys({ headcount }: TableYears): string[] {
  return ['name', 'kind', 'domains', 'commune', `headcount_${headcount.main}`];
}

function shownFigureKeys(years: TableYears): string[] {
  return [
    ...years.headcount.shown.map((year) => `headcount_${year}`),
    ...years.turnover.shown.map((year) => `turnover_${year}`),
    ...years.raised.shown.map((year) => `raised_${year}`),
    fundsRaisedField.key,
  ];
}

/** The usual columns, the territory's own, the others, the amounts, the main contact, each year's membership, the needs and the visibility. */
export function tableFields(fields: readonly Field[], years: TableYears): Field[] {
  const all = [...fields, ...years.headcount.all.map(headcountField)];
  const usual = usualKeys(years).flatMap((key) => all.filter((one) => one.key === key));
  return [
    ...new Set([
      ...usual,
      ...all.filter((one) => one.own),
      ...all.filter((one) => one.key === 'website'),
      ...all.filter((one) => ![visibilityKey, declaredStageKey, countingKey].includes(one.key)),
    ]),
    ...years.turnover.all.map((year) => yearlyAmountField({ type: 'turnover', year })),
    ...years.raised.all.map((year) => yearlyAmountField({ type: 'raised', year })),
    fundsRaisedField,
    bracketsField,
    ...contactColumns,
    ...years.members.flatMap((year) => membershipColumns(year)),
    ...(years.members.length > 0 ? [reminderColumn] : []),
    ...needColumns(),
    ...all.filter((one) => one.key === declaredStageKey),
    ...all.filter((one) => one.key === visibilityKey),
    ...all.filter((one) => one.key === countingKey),
    ...linkColumns,
  ];
}

/** Whether the table has a column of this name besides an actor's fields, or will have one in the year that it names. */
export function isTableColumnName(label: Said): boolean {
  const years = (`${label.fr} ${label.en}`.match(/\d{4}/g) ?? []).map(Number);
  const dated = years.flatMap((year) => [
    headcountField(year),
    yearlyAmountField({ type: 'turnover', year }),
    yearlyAmountField({ type: 'raised', year }),
    ...membershipColumns(year),
  ]);
  const others = [fundsRaisedField, bracketsField, reminderColumn, ...contactColumns, ...followUpColumns];
  return nameFault(label, [...dated, ...others, ...linkColumns, ...needColumns()]) === 'NAME_TAKEN';
}

/** The table's fields by key, with the figures and memberships of other years that `keys` name. */
export function fieldsByKey(fields: readonly Field[], keys: readonly string[]): Map<string, Field> {
  const dated = [...new Set(keys)].flatMap((key) => {
    const [headcount, membership] = [headcountYear(key), membershipKeyYear(key)];
    if (headcount !== null) return headcountField(headcount);
    const amount = yearlyAmountOf(key);
    if (amount) return yearlyAmountField(amount);
    return membership === null ? [] : membershipColumns(membership);
  });
  return new Map([...dated, ...fields].map((field) => [field.key, field]));
}

/** The other columns whose text may change with this one. */
export function linkedKeys(key: string): string[] {
  const year = membershipKeyYear(key);
  if (year !== null) return Object.values(membershipKeys(year));
  if (needKindOf(key) !== null) return [key, needsKey];
  if (linkKeyType(key)) return [key];
  if (isContactKey(key)) return contactColumns.map((field) => field.key);
  const amount = yearlyAmountOf(key);
  if (amount) return amount.type === 'raised' ? [key, fundsRaisedField.key] : [key];
  return headcountYear(key) === null ? [] : [key, bracketsField.key];
}

/** A member outside the directory has no slug, and only the cells of its membership. */
export function isEditable(field: Field, row: StoredActor | null): boolean {
  return (
    field.editable && (row?.slug !== '' || (membershipKeyYear(field.key) !== null && field.key in row.values))
  );
}

export function cellText(field: Field, actor: StoredActor, lang: Lang): string {
  return field.show(field.read(actor), lang) || (field.standIn?.(actor, lang) ?? '');
}

export function listChoices(field: Field, lang: Lang): ListChoice[] {
  return field.choices.map(({ code, label, parent, formerCodes, colour }) => ({
    value: code,
    label: label[lang],
    parent,
    formerCodes,
    colour: colour ?? (field.type === 'boolean' ? yesNoColours[code] : undefined),
  }));
}

function isShownByDefault({ key, own, hidden }: Field, years: TableYears): boolean {
  if (own) return !hidden;
  const keys = [...usualKeys(years), 'website', needsKey, visibilityKey, ...shownFigureKeys(years)];
  return keys.includes(key) || isGroupKey(key) || isContactKey(key);
}

/** More own columns than this would push the website, the funds and the contact out of sight. */
const leadingOwnMax = 6;

/** The own columns that the page puts after all the others. */
export function trailingKeys(fields: readonly Field[]): ReadonlySet<string> {
  const own = fields.filter((one) => one.own);
  const areMany = own.filter((one) => !one.hidden).length > leadingOwnMax;
  return new Set(own.filter((one) => areMany || one.hidden).map((one) => one.key));
}

export function listColumn(field: Field, lang: Lang, years: TableYears): DataColumn<StoredActor> {
  const { key, type } = field;
  const base = {
    id: listId(key, years),
    head: field.label[lang],
    pageOnly: !isExportedByDefault(key, years),
    exportName: field.exportName,
    ...(field.choices.length > 0 && {
      exported: (actor: StoredActor) => exportedText(field, field.read(actor), lang) || null,
    }),
    exportOnly: !isShownByDefault(field, years),
    cell: (actor: StoredActor): string => cellText(field, actor, lang),
  };
  const as =
    <Value>(convert: (text: string) => Value) =>
    (actor: StoredActor): Value | null => {
      const [text] = valueList(field.read(actor));
      return text === undefined ? null : convert(text);
    };
  if (isAmountKey(key) || isDuesKey(key)) return { ...base, type: 'money', filter: true, value: as(BigInt) };
  if (headcountYear(key) !== null) {
    const value = (actor: StoredActor): number | null =>
      isExact(field.read(actor)) ? Number(field.read(actor)) : null;
    const range = (actor: StoredActor): NumberRange | null => {
      const words = inexactHeadcount(key, actor);
      if (words === null) return null;
      return { text: cellText(field, actor, lang), ends: readBracket(words === '0' ? '0-0' : words) };
    };
    return { ...base, type: 'number', filter: true, value, range };
  }
  if (type === 'number') return { ...base, type, filter: true, value: as(Number) };
  if (type === 'date') return { ...base, type, filter: true, value: as(String) };
  if (type === 'email' || type === 'phone')
    return {
      id: key,
      head: base.head,
      exportOnly: base.exportOnly,
      type: 'text',
      link: type,
      value: as(String),
    };
  if (key !== 'commune') return { ...base, type: 'text', value: (actor) => base.cell(actor) || null };
  // Showing a town looks for its namesakes, and many actors share one.
  const towns = new Map<string, string>();
  const showTown = (town: string): string => {
    const text = towns.get(town) ?? field.show(town, lang);
    towns.set(town, text);
    return text;
  };
  return { ...base, type: 'text', value: as(showTown) };
}
