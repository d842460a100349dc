// The type of own column that keeps every value of a file's column.
import { parseBoolean } from '#kit/base/boolean.ts';
import { parseDecimal } from '#kit/base/decimal.ts';
import { isEmail } from '#kit/base/email.ts';
import { firstDistinct, type Sequence, withFewerRepeats } from '#kit/base/sequence.ts';
import { plainText, plainWords } from '#kit/base/text.ts';
import { readLink } from '#kit/base/web-address.ts';
import { parseDate } from '#kit/dates/parse-date.ts';
import { mostly } from '#kit/imports/column-values.ts';
import { splitNames } from '#kit/imports/rows.ts';
import type { FieldType } from '#register/actors/model/shipped-fields.rules.ts';
import { saysMissing } from './proposals/samples.rules.ts';

const unitSign = /^(-?)([€$£]) ?| ?([€$£%])$/;

/** Two are enough to tell that there are several. */
function signsOf(cells: Sequence<string>): string[] {
  return firstDistinct(
    cells.map((cell) => unitSign.exec(cell)?.slice(2).find(Boolean) ?? '').filter(Boolean),
    2,
  );
}

/** The currency sign or the percent sign that these cells carry, if they carry only one. */
export function unitOf(cells: Sequence<string>): string | undefined {
  const [sign, other] = signsOf(cells);
  return other === undefined ? sign : undefined;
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

export function holdsNumbers(cells: Sequence<string>): boolean {
  return cells.every((cell) => isNumber(withoutUnit(cell))) && signsOf(cells).length <= 1;
}

function isDate(cell: string): boolean {
  return /\d{4}/.test(cell) && (parseDate(cell, 'day-first').ok || parseDate(cell, 'month-first').ok);
}

/** A lone letter or digit may be anything's code, so it counts only beside its opposite or a clearer word. */
function holdsTicks(cells: Sequence<string>): boolean {
  const lowered = cells.map((cell) => cell.toLowerCase());
  if (!lowered.every((word) => word === 'x' || parseBoolean(word) !== null)) return false;
  const words = firstDistinct(lowered, 3);
  return (
    cells.some((cell) => !/^[a-wyz\d.,]$|^\d/i.test(cell)) || (words.includes('n') && words.length === 2)
  );
}

/** Few, short and repeated, and told apart as choices are: « A+ » and « A- » would become one. */
function areChoices(values: Sequence<string>, most: number): boolean {
  const distinct = firstDistinct(withFewerRepeats(values).map(plainText), most + 1);
  const keys = new Set(distinct.map(plainWords));
  const count = values.slice(0, most * 2).length;
  return (
    count > 3 &&
    distinct.length <= most &&
    distinct.length * 2 <= count &&
    keys.size === distinct.length &&
    !keys.has('') &&
    distinct.every((one) => one.length <= 60 && one.split(' ').length <= 7 && !/https?:|@|[.!?]$/.test(one))
  );
}

/** « Grenoble, Isère » is one value: its parts never stand alone, nor make more lists than they are. */
function holdsLists(cells: Sequence<string>): boolean {
  const [alone, listed] = [new Set<string>(), new Set<string>()];
  for (const list of withFewerRepeats(cells).map(splitNames))
    for (const part of list) (list.length === 1 ? alone : listed).add(part);
  if (listed.size === 0) return false;
  const partCount = new Set([...alone, ...listed]).size;
  return partCount < alone.size + listed.size || firstDistinct(cells, partCount + 1).length > partCount;
}

function choiceType(cells: Sequence<string>): FieldType {
  const isOneChoice = areChoices(cells, 40) && !cells.some((cell) => cell.includes('\n'));
  const areSeveral = (): boolean => areChoices(cells.flatMap(splitNames), 100);
  // Only a column with few different parts is searched for lists, since that keeps them all in memory.
  if (!isOneChoice) return areSeveral() && holdsLists(cells) ? 'choices' : 'text';
  if (!holdsLists(cells)) return 'choice';
  return areSeveral() ? 'choices' : 'text';
}

/** Ten digits from a zero, written in one block, may be a code: the heading then decides. */
function holdsPhones(heading: string, cells: Sequence<string>): boolean {
  const isNamed = /\b(?:tel|telephone|phone|mobile|portable|standard|fax)\b/.test(plainWords(heading));
  const written = isNamed ? /^[+0(][\d .()-]{8,20}$/ : /^(?:\+\d{2,3} ?\d|0\d)(?:[ .]\d\d){4}$/;
  return cells.every((cell) => written.test(cell));
}

const codeHeading = /\b(?:code|id|identifiant|ref|reference|numero|matricule|zip)\b|^no? /;

/** `cells` are the column's clean cells, without the blank ones. */
export function columnType(heading: string, cells: Sequence<string>): FieldType {
  const distinct = withFewerRepeats(cells);
  if (holdsTicks(distinct)) return 'boolean';
  if (distinct.every((cell) => isEmail(cell.toLowerCase()))) return 'email';
  if (holdsPhones(heading, distinct)) return 'phone';
  if (holdsNumbers(distinct)) return codeHeading.test(plainWords(heading)) ? 'text' : 'number';
  if (distinct.every(isDate)) return 'date';
  const isLink = (cell: string): boolean =>
    /^(?:https?:|www\.)|\.[a-z]{2,}\//i.test(cell) && readLink(cell) !== null;
  if (distinct.every((cell) => isLink(cell) || saysMissing(cell)) && distinct.some(isLink)) return 'link';
  return mostly('number', cells) || mostly('date', cells) ? 'text' : choiceType(cells);
}
