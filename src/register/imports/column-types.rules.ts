// The type of own column that keeps every value of a file's column.
import { parseBoolean } from '#kit/base/boolean.ts';
import { parseDecimal } from '#kit/base/decimal.ts';
import { isEmail } from '#kit/base/email.ts';
import { plainWords } from '#kit/base/text.ts';
import { readLink } from '#kit/base/web-address.ts';
import { parseDate } from '#kit/dates/parse-date.ts';
import { mostly } from '#kit/imports/column-values.ts';
import { splitNames } from '#kit/imports/rows.ts';
import { plainText } from '../core/plain-text.rules.ts';
import type { FieldType } from '../model/shipped-fields.rules.ts';

const unitSign = /^(-?)([€$£]) ?| ?([€$£%])$/;

/** The currency sign or the percent sign that these cells carry, if they carry only one. */
export function unitOf(cells: readonly string[]): string | undefined {
  const signs = new Set(cells.flatMap((cell) => unitSign.exec(cell)?.slice(2).find(Boolean) ?? []));
  return signs.size === 1 ? [...signs][0] : undefined;
}

export function withoutUnit(cell: string): string {
  return cell.replace(unitSign, '$1');
}

/** A leading zero or more than 15 digits make a code, which a number would spoil. */
function isNumber(cell: string): boolean {
  const digits = cell.replace(/^[-−] ?/, '');
  if (/^0[\d ]|[^\d\s.,'’]/.test(digits) || digits.replace(/\D/g, '').length > 15) return false;
  return parseDecimal(digits, '.').ok || parseDecimal(digits, ',').ok;
}

export function holdsNumbers(cells: readonly string[]): boolean {
  return (unitOf(cells) ? cells.map(withoutUnit) : cells).every(isNumber);
}

function isDate(cell: string): boolean {
  return /\d{4}/.test(cell) && (parseDate(cell, 'day-first').ok || parseDate(cell, 'month-first').ok);
}

/** A lone letter or digit may be anything's code, so it counts only beside its opposite or a clearer word. */
function holdsTicks(cells: readonly string[]): boolean {
  const words = new Set(cells.map((cell) => cell.toLowerCase()));
  const isClear =
    cells.some((cell) => !/^[a-wyz\d.,]$|^\d/i.test(cell)) || (words.has('n') && words.size === 2);
  return isClear && [...words].every((word) => word === 'x' || parseBoolean(word) !== null);
}

/** Few, short and repeated, and told apart as choices are: « A+ » and « A- » would become one. */
function areChoices(values: readonly string[], most: number): boolean {
  const distinct = [...new Set(values.map(plainText))];
  const keys = new Set(distinct.map(plainWords));
  return (
    values.length > 3 &&
    distinct.length <= most &&
    distinct.length * 2 <= values.length &&
    keys.size === distinct.length &&
    !keys.has('') &&
    distinct.every((one) => one.length <= 60 && one.split(' ').length <= 7 && !/https?:|@|[.!?]$/.test(one))
  );
}

function choiceType(cells: readonly string[]): FieldType {
  const lists = cells.map(splitNames);
  const alone = new Set(lists.flatMap((list) => (list.length === 1 ? list : [])));
  const several = lists.filter((list) => list.length > 1);
  // « Grenoble, Isère » is one value: its parts never stand alone, nor make more lists than they are.
  const isList =
    several.some((list) => list.some((one) => alone.has(one))) ||
    (several.length > 0 && new Set(lists.flat()).size < new Set(cells).size);
  if (isList) return areChoices(lists.flat(), 100) ? 'choices' : 'text';
  return areChoices(cells, 40) && !cells.some((cell) => cell.includes('\n')) ? 'choice' : 'text';
}

/** Ten digits from a zero, written in one block, may be a code: the heading then decides. */
function holdsPhones(heading: string, cells: readonly string[]): boolean {
  const isNamed = /\b(?:tel|telephone|phone|mobile|portable|standard|fax)\b/.test(plainWords(heading));
  const written = isNamed ? /^[+0(][\d .()-]{8,20}$/ : /^(?:\+\d{2,3} ?\d|0\d)(?:[ .]\d\d){4}$/;
  return cells.every((cell) => written.test(cell));
}

const codeHeading = /\b(?:code|id|identifiant|ref|reference|numero|matricule|zip)\b|^no? /;

/** `cells` are the column's clean cells, without the blank ones. */
export function columnType(heading: string, cells: readonly string[]): FieldType {
  const distinct = [...new Set(cells)];
  if (holdsTicks(distinct)) return 'boolean';
  if (distinct.every((cell) => isEmail(cell.toLowerCase()))) return 'email';
  if (holdsPhones(heading, distinct)) return 'phone';
  if (holdsNumbers(distinct)) return codeHeading.test(plainWords(heading)) ? 'text' : 'number';
  if (distinct.every(isDate)) return 'date';
  const isLink = (cell: string): boolean =>
    /^(?:https?:|www\.)|\.[a-z]{2,}\//i.test(cell) && readLink(cell) !== null;
  if (distinct.every(isLink)) return 'link';
  return mostly('number', cells) || mostly('date', cells) ? 'text' : choiceType(cells);
}
