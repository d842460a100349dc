import { plainWords } from '../base/text.ts';
import { type CellValue, type Field, isNumeric, valueList } from './field.ts';

export interface FieldCondition {
  /** Only numbers and dates have an order. Among several choices, `=` means "is one of them". */
  readonly op: '=' | '>' | '>=' | '<' | '<=';
  readonly value: CellValue;
}

/** What a comparison needs to know of a field. */
export type Comparable = Pick<Field, 'type' | 'long' | 'isSame'>;

export function isOrdered(field: Pick<Field, 'type'>): boolean {
  return isNumeric(field) || ['date', 'day', 'hour', 'instant'].includes(field.type);
}

/** Whether a value meets a condition, or any of the condition's values if it has several. Null when the value is unknown. */
export function meets(field: Comparable, value: CellValue, condition: FieldCondition): boolean | null {
  if (value === null) return null;
  const { op } = condition;
  return valueList(condition.value).some((wanted) =>
    valueList(value).some((held) => {
      const order = compare(field, held, wanted);
      return order === 0 ? op.endsWith('=') : op.startsWith(order > 0 ? '>' : '<');
    }),
  );
}

function compare(field: Comparable, held: string, wanted: string): number {
  if (isNumeric(field)) return Number(held) - Number(wanted);
  // A day is within its month and its year.
  if (isOrdered(field)) return held.slice(0, wanted.length).localeCompare(wanted.slice(0, held.length));
  if (field.isSame) return field.isSame(held, wanted) ? 0 : 1;
  if (field.type === 'text' || field.long) return plainWords(held) === plainWords(wanted) ? 0 : 1;
  return held === wanted ? 0 : 1;
}
