// A record's fields with typed values, and the changes that a form, a cell, an import or the API gives to an action.
import type { Lang } from '../base/i18n.ts';
import type { Cents } from '../base/money.ts';
import { ok, type Result, refuse } from '../base/result.ts';
import type { Fault } from '../http/form.ts';
import { describeField } from './describe.ts';
import type { ExportNames } from './export-names.ts';
import { faultOf } from './faults.ts';
import {
  type CellValue,
  type Field,
  type FieldFault,
  type FieldOptions,
  isNumeric,
  type Notation,
  valueList,
} from './field.ts';

export interface FieldDeclaration extends FieldOptions {
  /** What a blank is stored as, in place of null. A yes/no that is false when blank is asked as a tick box. */
  readonly blank?: '' | false;
}

interface OtherThanText {
  integer: number;
  number: number;
  year: number;
  amount: Cents;
  instant: Date;
  boolean: boolean;
}

type One<D extends FieldDeclaration> = D['type'] extends keyof OtherThanText
  ? OtherThanText[D['type']]
  : D['choices'] extends Readonly<Record<string, object>>
    ? keyof D['choices'] & string
    : string;

type Declared<D extends FieldDeclaration> = D extends { type: 'choices' } | { many: true }
  ? readonly One<D>[]
  : D extends { required: true } | { blank: '' | false }
    ? One<D>
    : One<D> | null;

export interface RecordField<Value = unknown> extends Field {
  readonly blank?: '' | false;
  toCell(value: Value): CellValue;
  fromCell(cell: CellValue): Value;
}

/** By key, in the order of the form. */
export type Fields = Readonly<Record<string, RecordField>>;

/** The type of a record, from its fields. */
export type ValuesOf<F> = {
  readonly [Key in keyof F]: F[Key] extends RecordField<infer Value> ? Value : never;
};

/** `exportNames` are by key, for a record that a list exports. */
export function declareFields<const D extends Readonly<Record<string, FieldDeclaration>>>(
  declarations: D,
  exportNames: ExportNames = {},
): { readonly [Key in keyof D]: RecordField<Declared<D[Key]>> } {
  const fields = Object.entries(declarations).map(([key, one]) => [
    key,
    recordField(key, { ...one, exportName: exportNames[key] }),
  ]);
  return Object.fromEntries(fields);
}

function recordField(key: string, declaration: FieldDeclaration): RecordField {
  const { blank, question } = declaration;
  const field = describeField({
    ...declaration,
    key,
    question: blank === false ? { kind: 'tick', ...question } : question,
  });
  return {
    ...field,
    toCell: (value) => {
      if (!Array.isArray(value)) return value === null || value === '' ? null : textOf(value);
      return value.length === 0 ? null : value.map(textOf);
    },
    fromCell: (cell) => {
      const values = valueList(cell).map((text) => typedValue(field, text));
      return field.many ? values : (values[0] ?? blank ?? null);
    },
  };
}

function textOf(value: unknown): string {
  if (typeof value === 'boolean') return value ? 'yes' : 'no';
  return value instanceof Date ? value.toISOString() : String(value);
}

function typedValue(field: Field, text: string): unknown {
  if (field.type === 'amount') return BigInt(text);
  if (field.type === 'instant') return new Date(text);
  if (field.type === 'boolean') return text === 'yes';
  return isNumeric(field) ? Number(text) : text;
}

/** A field's value in a record that has it. */
export function cellOf(field: RecordField, record: object): CellValue {
  return field.toCell((record as Readonly<Record<string, unknown>>)[field.key] ?? null);
}

/** `field` is a key. The form and the API each replace it by their own name for it. */
export type FaultAt = FieldFault & { readonly field: string };

export interface Changes<Values> {
  /** What is absent is untouched. */
  readonly values: Partial<Values>;
  /** Of what was given and could not be read. The action refuses them together with its own. */
  readonly faults: readonly FaultAt[];
  /** By key, the texts that a form sent for those. One that is the stored value is no fault: an import or an earlier rule allowed it. */
  readonly unread?: Readonly<Record<string, string>>;
}

/** `read` answers undefined for a field that was not given. */
export function readChanges<F extends Fields>(
  fields: F,
  read: (field: RecordField) => Result<CellValue, FieldFault> | undefined,
): Changes<ValuesOf<F>> {
  const values: Record<string, unknown> = {};
  const faults: FaultAt[] = [];
  for (const field of Object.values(fields)) {
    const given = read(field);
    if (given === undefined) continue;
    if (!given.ok) faults.push(...given.refusals.map((fault) => ({ ...fault, field: field.key })));
    else if (given.value === null && field.required) faults.push(requiredFault(field));
    else values[field.key] = field.fromCell(given.value);
  }
  return { values: values as Partial<ValuesOf<F>>, faults };
}

/** The changes in an edited cell, a paste or an imported row, whose texts are given by key. A blank text clears its field. */
export function cellChanges<F extends Fields>(
  fields: F,
  cells: Readonly<Record<string, string | undefined>>,
  notation: Lang | Notation,
): Changes<ValuesOf<F>> {
  return readChanges(fields, (field) => {
    const text = cells[field.key];
    return text === undefined ? undefined : field.parse(text, notation);
  });
}

function requiredFault({ key, faults }: Field): FaultAt {
  return { ...(faults?.['REQUIRED'] ?? faultOf('REQUIRED')), field: key };
}

/**
 * The values of a record after these changes, or every fault, one a field. `before` is null for a new record, whose other fields are
 * blank. `check` holds the rules across fields; a field that is at fault already is absent from what it gets.
 */
export function applyChanges<F extends Fields, Other extends Fault = never>(
  fields: F,
  before: NoInfer<ValuesOf<F>> | null,
  changes: Changes<NoInfer<ValuesOf<F>>>,
  check: (values: Partial<ValuesOf<F>>) => readonly Other[] = () => [],
): Result<ValuesOf<F>, FaultAt | NoInfer<Other>> {
  const isStored = (key: string): boolean => {
    const [field, text] = [fields[key], changes.unread?.[key]];
    return before !== null && field !== undefined && text === cellOf(field, before);
  };
  const faults: (FaultAt | Other)[] = changes.faults.filter(({ field }) => !isStored(field));
  const isAtFault = (key: string | null): boolean => key !== null && faults.some((one) => one.field === key);
  const [held, given]: Readonly<Record<string, unknown>>[] = [before ?? {}, changes.values];
  const values: Record<string, unknown> = {};
  for (const field of Object.values(fields).filter(({ key }) => !isAtFault(key))) {
    const value = given?.[field.key] === undefined ? held?.[field.key] : given[field.key];
    if (value === undefined && field.required) faults.push(requiredFault(field));
    else values[field.key] = value === undefined ? field.fromCell(null) : value;
  }
  for (const fault of check(values as Partial<ValuesOf<F>>)) if (!isAtFault(fault.field)) faults.push(fault);
  return faults.length > 0 ? refuse(...faults) : ok(values as ValuesOf<F>);
}
