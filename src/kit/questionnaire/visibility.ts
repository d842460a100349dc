// Which items the answers leave in view. The server and the browser both run it.
import { type Comparable, meets } from '../fields/condition.ts';
import type { CellValue } from '../fields/field.ts';
import type { AgeOperator, Condition, Item, Test } from './definition.ts';

/** The answers so far, by key. A hidden, blank or unreadable one is not there. */
export type Known = ReadonlyMap<string, { readonly field: Comparable; readonly value: CellValue }>;

/** Whether the time since this day meets a test. The browser has none: it does not test eligibility rules. */
export type AgeTest = (day: string, op: AgeOperator, months: number) => boolean;

/** A test on an absent answer is not met, whatever its operator. */
export function isMet({ match, tests }: Condition, known: Known, hasAge: AgeTest = () => false): boolean {
  const passes = ({ key, op, value = '' }: Test): boolean => {
    const answer = known.get(key);
    if (!answer || answer.value === null) return false;
    if (op === 'answered') return true;
    if (op === 'age>=' || op === 'age>' || op === 'age<')
      return hasAge(String(answer.value), op, Number(value));
    if (op === '!=') return meets(answer.field, answer.value, { op: '=', value }) === false;
    return meets(answer.field, answer.value, { op, value }) === true;
  };
  return match === 'all' ? tests.every(passes) : tests.some(passes);
}

export type Conditional = Pick<Item, 'key' | 'kind' | 'when'>;

/** The items that their condition, and their section's, leave in view. Add each one's answer to `known` before taking the next. */
export function* itemsInView<One extends Conditional>(items: readonly One[], known: Known): Generator<One> {
  let isSectionShown = true;
  for (const item of items) {
    const isWanted = !item.when || isMet(item.when, known);
    if (item.kind === 'section') isSectionShown = isWanted;
    if (isWanted && isSectionShown) yield item;
  }
}

/** A field that a condition tests, with its name in the form. */
export interface TestedField extends Pick<Comparable, 'type' | 'long'> {
  readonly key: string;
  readonly name: string;
  readonly isIban?: boolean;
}

/** What the browser is given, in `data-conditions`. */
export interface PageConditions {
  readonly ownFields: readonly TestedField[];
  readonly items: readonly (Conditional & { readonly field?: TestedField | undefined })[];
}
