import { typedNumber } from '#kit/base/numbers.ts';
import { type CellValue, valueList } from '#kit/fields/field.ts';
import { ownField } from '#register/actors/fields/describe.rules.ts';
import type { OwnColumn } from '#register/actors/fields/field.rules.ts';
import { choiceNameMax, choicesMax, withChoices } from '#register/actors/fields/names.rules.ts';
import type { FieldType } from '#register/actors/model/shipped-fields.rules.ts';
import { partsOf } from '#register/actors/model/taxonomy.rules.ts';

/** A column's value for one actor, whether listed, archived or merged. */
export interface Cell {
  readonly actorId: string;
  readonly actorName: string;
  readonly value: CellValue;
}

export interface Retyped {
  readonly column: OwnColumn;
  /** Every cell, with its value in the new type; null where it has none. */
  readonly cells: readonly Cell[];
  /** The cells that do not convert, with their present value. */
  readonly lost: readonly Cell[];
}

export function hasChoices(type: FieldType): boolean {
  return type === 'choice' || type === 'choices';
}

/** Each value is shown, then read as the new type. A column that becomes a list of choices gets one for each of its texts. */
export function retype(before: OwnColumn, type: FieldType, cells: readonly Cell[]): Retyped {
  const from = ownField(before);
  // Without digit grouping, which a text would keep.
  const textOf = (value: CellValue): string =>
    before.type === 'number' ? typedNumber(String(value), 'fr') : from.show(value, 'fr');
  const names =
    hasChoices(type) && !hasChoices(before.type)
      ? cells.flatMap(({ value }) => (value === null ? [] : textOf(value)))
      : [];
  const fitting = [
    ...new Set(type === 'choices' ? names.flatMap((name) => partsOf(name, 'bars only')) : names),
  ]
    .filter((name) => name.length <= choiceNameMax && !/[;|\n]/.test(name))
    .slice(0, choicesMax);
  const kept =
    hasChoices(type) && hasChoices(before.type)
      ? before.choices
      : before.choices.map((one) => ({ ...one, removed: true }));
  const column = { ...before, type, choices: withChoices(kept, fitting) };
  const to = ownField(column);
  const convert = (value: CellValue): CellValue => {
    if (value === null) return null;
    const codes = valueList(value);
    if (hasChoices(before.type) && hasChoices(type))
      return type === 'choices' ? codes : codes.length === 1 ? (codes[0] ?? null) : null;
    const read = to.parse(textOf(value), 'fr');
    return read.ok ? read.value : null;
  };
  const converted = cells.map((cell) => ({ ...cell, value: convert(cell.value) }));
  return {
    column,
    cells: converted,
    lost: cells.filter((cell, at) => cell.value !== null && converted[at]?.value === null),
  };
}
