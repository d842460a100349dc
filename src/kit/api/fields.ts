// A record's fields in the API: their shapes, their JSON values, and the changes that a request gives.
import { z } from 'zod';
import { decimalEuros } from '../base/money.ts';
import type { Result } from '../base/result.ts';
import {
  type CellValue,
  type Field,
  type FieldFault,
  isChoice,
  isNumeric,
  valueList,
} from '../fields/field.ts';
import { readCodes } from '../fields/form.ts';
import {
  type Changes,
  cellOf,
  type Fields,
  type RecordField,
  readChanges,
  type ValuesOf,
} from '../fields/record.ts';

type Shapes = Readonly<Record<string, z.ZodType>>;

export type Texts<Values> = { readonly [Key in keyof Values]?: readonly string[] };

export interface ApiFields<Values> {
  /** The properties of the record, of a new one and of a patch, to put in a zod object beside the resource's own. */
  readonly record: Shapes;
  readonly created: Shapes;
  readonly patch: Shapes;
  /** The API's name for each key, for `faultsFrom`. */
  readonly names: Readonly<Record<string, string>>;
  /** Without `showsPrivate`, only the public fields. */
  valuesOf(record: Values, showsPrivate?: boolean): Readonly<Record<string, unknown>>;
  /** `input` has passed the shapes. */
  changesOf(input: object): Changes<Values>;
  /** What was given, by key and not parsed, for an action that reads a form's texts with its own rules. A null gives no text. */
  textsOf(input: object): Texts<Values>;
}

/** Where `everybody` reads the resource, a private field is in the record only for those who may see it. */
export function apiFields<F extends Fields>(
  fields: F,
  readers: 'everybody' | 'team',
): ApiFields<ValuesOf<F>> {
  const offered = Object.values(fields).filter((field) => field.names?.api !== false);
  const nameOf = (field: Field): string => field.names?.api || field.key;
  const shapes = (
    shape: (field: RecordField) => z.ZodType,
    isAlwaysThere: (field: Field) => boolean,
  ): Shapes =>
    Object.fromEntries(
      offered.map((one) => [nameOf(one), isAlwaysThere(one) ? shape(one) : shape(one).optional()]),
    );
  const textsOf = (input: object): Readonly<Record<string, readonly string[]>> => {
    const given = new Map<string, unknown>(Object.entries(input));
    return Object.fromEntries(
      offered
        .filter((field) => given.get(nameOf(field)) !== undefined)
        .map((field) => [field.key, jsonTexts(field, given.get(nameOf(field)))]),
    );
  };
  return {
    record: shapes(shapeOf, (field) => field.public || readers === 'team'),
    created: shapes(inputShapeOf, (field) => field.required),
    patch: shapes(inputShapeOf, () => false),
    names: Object.fromEntries(offered.map((field) => [field.key, nameOf(field)])),
    valuesOf: (record, showsPrivate = readers === 'team') =>
      Object.fromEntries(
        offered
          .filter((field) => field.public || showsPrivate)
          .map((field) => [nameOf(field), jsonValue(field, cellOf(field, record))]),
      ),
    changesOf: (input) => {
      const texts = textsOf(input);
      return readChanges(fields, (field) => {
        const given = texts[field.key];
        return given && readTexts(field, given);
      });
    },
    textsOf: (input) => textsOf(input) as Texts<ValuesOf<F>>,
  };
}

/** A shape checks the JSON type. Limits are the field's parser's, so that a form and the API refuse with the same code. */
function shapeOf(field: RecordField): z.ZodType {
  const one = typeShape(field);
  const isNullable = !field.required && field.blank !== false;
  const shape = field.many ? z.array(one) : isNullable ? one.nullable() : one;
  return field.apiNote ? shape.describe(field.apiNote) : shape;
}

/** A list is never null in a record, but null clears it. */
function inputShapeOf(field: RecordField): z.ZodType {
  const shape = shapeOf(field);
  if (!(shape instanceof z.ZodArray)) return shape;
  const list = field.apiItemsMax === undefined ? shape : shape.max(field.apiItemsMax);
  return field.required ? list : list.nullable();
}

function typeShape({ type, choices }: Field): z.ZodType {
  switch (type) {
    case 'integer':
    case 'year':
      return z.int();
    case 'amount':
      return z.int().min(0);
    case 'number':
      return z.number();
    case 'boolean':
      return z.boolean();
    case 'day':
      return z.iso.date();
    case 'instant':
      return z.iso
        .datetime({ offset: true })
        .describe('With seconds and an offset, such as 2027-01-15T18:00:00+01:00. Kept to the minute');
    case 'choice':
    case 'choices':
      return z.enum(choices.map((choice) => choice.code));
    default:
      return z.string();
  }
}

function jsonValue(field: Field, cell: CellValue): unknown {
  const values = valueList(cell).map((text) => {
    if (field.type === 'boolean') return text === 'yes';
    return isNumeric(field) ? Number(text) : text;
  });
  return field.many ? values : (values[0] ?? null);
}

function jsonTexts(field: Field, value: unknown): string[] {
  return [value ?? []].flat().map((one) => {
    if (typeof one === 'boolean') return one ? 'yes' : 'no';
    return field.type === 'amount' ? decimalEuros(BigInt(String(one))) : String(one);
  });
}

function readTexts(field: Field, texts: readonly string[]): Result<CellValue, FieldFault> {
  if (isChoice(field)) return readCodes(field, texts);
  // JSON writes a number with a decimal point, as English does.
  return field.parseAnswer(texts.join('\n').replaceAll('\r\n', '\n'), 'en');
}
