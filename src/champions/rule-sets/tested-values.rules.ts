// The values of a criterion on a field: one or several, and for the town also groups of towns and departments.
import type { Lang, Said } from '#kit/base/i18n.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { plainWords } from '#kit/base/text.ts';
import { isChoice, valueList } from '#kit/fields/field.ts';
import { type CellValue, type Field, parsePerimeter, perimeterOf, perimeterText } from '#register/public.ts';

/** A refusal is a message in the reader's language. */
type Values = Result<readonly string[], string>;

/** These also occur inside the name of a place or of a choice. */
const weakSeparators = /[,/+&]|\s(?:et|ou|and|or|[-–])\s/i;

const separateTowns: Said = {
  fr: 'Séparez les communes par un point-virgule.',
  en: 'Separate the towns with a semicolon.',
};

function split(text: string, separators: RegExp): string[] {
  return text
    .split(separators)
    .map((part) => part.trim())
    .filter((part) => part !== '');
}

function combined(parts: readonly Values[]): Values {
  return parts.find((one) => !one.ok) ?? ok(parts.flatMap((one) => (one.ok ? one.value : [])));
}

/** Every value is understood, or the text is refused. */
export function parseTestedValues(field: Field, text: string, lang: Lang): Result<CellValue, string> {
  const parts = field.many || isChoiceName(field, text) ? [text] : split(text, /[;|\n]/);
  const parse = field.key === 'commune' ? parsePlaces : parseChoices;
  const read = combined(parts.map((part) => parse(field, part, lang)));
  if (!read.ok) return read;
  const values = [...new Set(read.value)];
  return ok(values.length > (field.many ? 0 : 1) ? values : (values[0] ?? null));
}

function parseCell(field: Field, text: string, lang: Lang): Values {
  const parsed = field.parse(text, lang);
  if (parsed.ok) return ok(valueList(parsed.value));
  const message = parsed.refusals[0]?.message[lang] ?? '';
  return refuse(message.includes(text) ? message : `${text.slice(0, 100)} — ${message}`);
}

function isChoiceName({ choices }: Field, text: string): boolean {
  return choices.some(({ label }) => [label.fr, label.en].map(plainWords).includes(plainWords(text)));
}

function parseChoices(field: Field, text: string, lang: Lang): Values {
  const isList = isChoice(field) && !field.many && !isChoiceName(field, text);
  return combined(
    (isList ? split(text, weakSeparators) : [text]).map((part) => parseCell(field, part, lang)),
  );
}

/** A place is stored as « Name (INSEE code) ». */
function codeOf(place: string): string {
  return /\((\w+)\)$/.exec(place)?.[1] ?? '';
}

function isTown(place: string): boolean {
  return codeOf(place).length === 5;
}

/** Whether a stored town lies in one of these places. */
export function isTownAmong(town: string, places: readonly string[]): boolean {
  return places.includes(town) || perimeterOf(places.map(codeOf)).communes.has(codeOf(town));
}

/** Null unless the whole text names one group of towns or one department. */
function areaNamed(text: string): string | null {
  const read = parsePerimeter(text);
  const place = read.ok && read.value.length === 1 ? perimeterText(read.value) : null;
  return place === null || isTown(place) ? null : place;
}

function parsePlace(field: Field, text: string, lang: Lang): Values {
  const area = areaNamed(text);
  if (area) return ok([area]);
  const read = parseCell(field, text, lang);
  const [town] = read.ok ? read.value : [];
  return town && namesAnotherTown(field, text, town) ? refuse(separateTowns[lang]) : read;
}

/** As « 38000 38240 » and « Grenoble (Meylan) » do. */
function namesAnotherTown(field: Field, text: string, town: string): boolean {
  const bracketed = field.parse(/\((\D+)\)/.exec(text)?.[1] ?? '');
  return /\d{5}.+\d{5}/.test(text) || (bracketed.ok && bracketed.value !== null && bracketed.value !== town);
}

/** A town's field reads an address and keeps one town of it, so a list is split first. */
function parsePlaces(field: Field, text: string, lang: Lang): Values {
  const whole = parsePlace(field, text, lang);
  const [place] = whole.ok ? whole.value : [];
  if (place && (!isTown(place) || namesOnly(text, place))) return whole;
  return combined(split(text, weakSeparators).map((part) => parsePlace(field, part, lang)));
}

/** True for « Brié et Angonnes » and for « Grenoble, Isère, France ». */
function namesOnly(text: string, town: string): boolean {
  const [name = '', ...others] = split(text.replace(/\(\w+\)/, ''), /,/);
  const isAround = (other: string): boolean =>
    /^france$/i.test(other) || isTownAmong(town, valueList(areaNamed(other)));
  return plainWords(`${name} (${codeOf(town)})`) === plainWords(town) && others.every(isAround);
}

/** The text that `parseTestedValues` reads back. */
export function testedValuesText(field: Field, value: CellValue, lang: Lang): string {
  return valueList(value)
    .map((one) => (field.key === 'commune' && !isTown(one) ? one : field.show(one, lang)))
    .join(' ; ');
}
