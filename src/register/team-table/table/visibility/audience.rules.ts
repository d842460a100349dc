import type { YearVisibility } from '#register/actors/company-facts/visibility.rules.ts';
import type { Field, StoredActor } from '#register/actors/fields/field.rules.ts';
import { yearlyAmountOf } from '../amounts/rules.ts';
import type { ColumnAudience } from '../grid.rules.ts';
import { bracketsField, headcountYear } from '../headcount.rules.ts';

/** The facts that a column shows. A null year stands for all of them. */
function factsOf({ key }: Field): { readonly type: string; readonly year: string | null } | null {
  if (key === 'funds_raised') return { type: 'round', year: null };
  if (key === bracketsField.key) return { type: 'headcount', year: null };
  const year = key.slice(-4);
  if (headcountYear(key) !== null) return { type: 'headcount', year };
  const amount = yearlyAmountOf(key);
  return amount && { type: amount.type === 'raised' ? 'round' : 'turnover', year };
}

/** Who can see a column. For a column of figures, it depends on the figures that it holds. */
export function columnAudience(field: Field, held: readonly YearVisibility[]): ColumnAudience {
  const facts = factsOf(field);
  if (facts === null) return field.public ? 'public' : 'team';
  const own = held.filter(({ type, year }) => type === facts.type && year === (facts.year ?? year));
  if (own.length === 0) return facts.type === 'turnover' ? 'team' : 'public';
  if (own.every((one) => one.confidential)) return 'team';
  return own.some((one) => one.confidential) ? 'mixed' : 'public';
}

/** Where an actor's values say that its figure in this column is confidential. */
export function confidentialKey(key: string): string {
  return `${key}_confidential`;
}

export function isConfidential(key: string, { values }: Pick<StoredActor, 'values'>): boolean {
  return values[confidentialKey(key)] === 'yes';
}
