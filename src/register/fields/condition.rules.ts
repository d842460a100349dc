import { plainText } from '../core/plain-text.rules.ts';
import { type CellValue, type Field, valueList } from './field.rules.ts';
import { communeContent } from './parse.rules.ts';

export interface FieldCondition {
  /** Only numbers and dates have an order. Among several choices, `=` means "is one of them". */
  readonly op: '=' | '>' | '>=' | '<' | '<=';
  readonly value: CellValue;
}

export function isOrdered({ type }: Pick<Field, 'type'>): boolean {
  return type === 'number' || type === 'date';
}

/** Whether a value meets a condition, or any of the condition's values if it has several. Null when the value is unknown. */
export function meets(field: Field, value: CellValue, condition: FieldCondition): boolean | null {
  if (value === null) return null;
  const { op } = condition;
  return valueList(condition.value).some((wanted) =>
    valueList(value).some((held) => {
      const order = compare(field, held, wanted);
      return order === 0 ? op.endsWith('=') : op.startsWith(order > 0 ? '>' : '<');
    }),
  );
}

function compare({ key, type }: Field, held: string, wanted: string): number {
  if (type === 'number') return Number(held) - Number(wanted);
  // A day is within its month and its year.
  if (type === 'date') return held.slice(0, wanted.length).localeCompare(wanted.slice(0, held.length));
  if (key === 'commune') return communeContent(held).code === communeContent(wanted).code ? 0 : 1;
  if (type === 'text') return plainText(held) === plainText(wanted) ? 0 : 1;
  // One of the territory's own sectors or kinds is also the shipped one that it belongs to.
  return held === wanted || (type !== 'link' && held.startsWith(`${wanted}.`)) ? 0 : 1;
}
