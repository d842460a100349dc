import type { Lang } from '../base/i18n.ts';
import { formatAmount } from '../base/money.ts';
import { formatDecimal, typedNumber } from '../base/numbers.ts';
import { ok, type Result, refuse } from '../base/result.ts';
import { formatInstant } from '../dates/instant.ts';
import { formatPartialDate, formatShortDate } from '../dates/partial-date.ts';
import { excessLength, textCeilings } from '../forms/text-length.ts';
import { cleanCell, isPlaceholder } from './cells.ts';
import { exportedChoice, yesNoExportLabels } from './export-names.ts';
import { faultOf, unknownChoices } from './faults.ts';
import {
  type CellValue,
  type Field,
  type FieldChoice,
  type FieldFault,
  type FieldOptions,
  isChoice,
  isNumeric,
  type Notation,
  type Parser,
  valueList,
} from './field.ts';
import { typeParser } from './parse.ts';

type Declared = Omit<Field, 'parse' | 'parseAnswer' | 'show'>;
type Parsed = Result<CellValue, FieldFault>;

const yesNo: readonly FieldChoice[] = [
  { code: 'yes', label: { fr: 'Oui', en: 'Yes' }, exportLabel: yesNoExportLabels.yes, parent: null },
  { code: 'no', label: { fr: 'Non', en: 'No' }, exportLabel: yesNoExportLabels.no, parent: null },
];

/** A field from its declaration, which may be stored data, such as a questionnaire's. For a record's fields, see `declareFields`. */
export function describeField(options: FieldOptions & { readonly key: string }): Field {
  const { type, required = false } = options;
  const field: Declared = {
    ...options,
    choices: withExportLabels(choicesOf(options), options),
    many: options.many ?? type === 'choices',
    long: type === 'long' || type === 'markdown',
    required,
    public: options.public ?? false,
  };
  const parseOne = options.parseOne ?? typeParser(options, field.choices);
  const read = (text: string, given: Lang | Notation = {}): Parsed => {
    const parsed = parse(field, parseOne, text, typeof given === 'string' ? { lang: given } : given);
    return parsed.ok ? parsed : refuse(...parsed.refusals.map((one) => field.faults?.[one.code] ?? one));
  };
  return {
    ...field,
    parse: (text, notation) => read(cellText(field, text), notation),
    parseAnswer: (text, notation) => read(text.trim(), notation),
    show: (value, lang) =>
      valueList(value)
        .map((one) => field.showOne?.(one, lang) ?? showOne(field, one, lang))
        .join(' ; '),
  };
}

function choicesOf({ type, choices = [] }: FieldOptions): readonly FieldChoice[] {
  if (isList(choices)) return type === 'boolean' && choices.length === 0 ? yesNo : choices;
  return Object.entries(choices).map(([code, label]) => ({ code, label, parent: null }));
}

function withExportLabels(
  choices: readonly FieldChoice[],
  { exportName }: FieldOptions,
): readonly FieldChoice[] {
  if (!exportName?.values) return choices;
  return choices.map((one) => ({ ...one, exportLabel: exportedChoice(exportName, one.code) }));
}

function isList(choices: NonNullable<FieldOptions['choices']>): choices is readonly FieldChoice[] {
  return Array.isArray(choices);
}

/** The most characters that one value may have. */
export function lengthMax(field: Pick<Field, 'type' | 'max' | 'long'>): number {
  const usual = field.long ? 10_000 : field.type === 'link' ? 2000 : 256;
  return isNumeric(field) ? 2000 : Math.min(field.max ?? usual, textCeilings.long);
}

function cellText(field: Declared, cell: string): string {
  const text = cell.trim();
  // « Inconnu » or « N/A » is a blank, unless it is a choice.
  if (field.choices.some((choice) => choice.label.fr === text)) return text;
  // Spaces have a meaning in Markdown.
  return field.type === 'markdown' && !isPlaceholder(text) ? text : cleanCell(cell).text;
}

function parse(field: Declared, parseOne: Parser, text: string, notation: Notation): Parsed {
  if (field.many && text.length > textCeilings.long)
    return refuse(faultOf('TOO_LONG', { text: String(textCeilings.long), characters: text.length }));
  const parts = field.many ? split(field, parseOne, text) : [text].filter((part) => part !== '');
  if (parts.length === 0) return field.required ? refuse(faultOf('REQUIRED')) : ok(null);
  const longest = lengthMax(field);
  const [characters] = parts.flatMap((part) => excessLength(part, longest, field.type === 'markdown') ?? []);
  if (characters) return refuse(faultOf('TOO_LONG', { text: String(longest), characters }));
  const results = parts.map((part) => parseOne(part, notation));
  const faults = results.flatMap((one) => (one.ok ? [] : one.refusals));
  const unknown = faults.flatMap((fault) => fault.unknown ?? []);
  if (faults[0]) return refuse(unknown.length > 0 ? unknownChoices(unknown) : faults[0]);
  const values = [...new Set(results.flatMap((one) => (one.ok ? [one.value] : [])))];
  const outside = isNumeric(field) ? boundsFault(field, Number(values[0])) : null;
  return outside ? refuse(outside) : ok(field.many ? values : (values[0] ?? null));
}

function boundsFault(field: Declared, value: number): FieldFault | null {
  const { min = -Infinity, max = Infinity } = field;
  if (value >= min && value <= max) return null;
  const bound = String(value < min ? min : max);
  const [fr, en] = [{ text: showOne(field, bound, 'fr') }, { text: showOne(field, bound, 'en') }];
  return faultOf(value < min ? 'TOO_SMALL' : 'TOO_LARGE', { fr, en });
}

/** Commas and slashes separate choices too, unless they are part of a choice's name. */
function split(field: Declared, parseOne: Parser, text: string): string[] {
  const partsOf = (whole: string, separators: RegExp): string[] =>
    whole
      .split(separators)
      .map((part) => part.trim())
      .filter((part) => part !== '');
  const parts = partsOf(text, /[|;\n]/);
  return isChoice(field)
    ? [...new Set(parts)].flatMap((part) => (parseOne(part, {}).ok ? part : partsOf(part, /[,/]/)))
    : parts;
}

function showOne({ type, choices }: Declared, value: string, lang: Lang): string {
  if (type === 'date') return formatShortDate(value, lang);
  if (type === 'day') return formatPartialDate(value, lang);
  if (type === 'instant') return formatInstant(new Date(value), lang);
  if (type === 'amount') return formatAmount(BigInt(value), lang);
  if (type === 'number' || type === 'integer') return showNumber(value, lang);
  return choices.find((choice) => choice.code === value)?.label[lang] ?? value;
}

function showNumber(value: string, lang: Lang): string {
  // Four digits are not grouped: they are often a year.
  return /^-?\d{5}/.test(value) ? formatDecimal(value, lang) : typedNumber(value, lang);
}
