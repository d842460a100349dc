// The costs that a report's form claims.

import type { Said } from '#kit/base/i18n.ts';
import { type Cents, sumCents } from '#kit/base/money.ts';
import type { FormReader } from '#kit/forms/form-reader.ts';
import { budgetLines } from '#kit/questionnaire/answers.ts';
import type { Application, ClaimedLine } from '../model/application.rules.ts';
import { questionnaireOf } from '../model/questionnaire.rules.ts';

export interface PlannedCost {
  /** Its field in a report's form. */
  readonly field: string;
  readonly label: Said;
  readonly cents: Cents;
}

/** The cost lines of the application's budgets. */
export function plannedCosts({ call, replies }: Application): PlannedCost[] {
  return questionnaireOf(call.rules).items.flatMap((item) => {
    if (item.kind !== 'budget') return [];
    const english = budgetLines(item, replies, 'en');
    return budgetLines(item, replies, 'fr').flatMap(({ side, key, label, cents }, index) =>
      side === 'costs'
        ? {
            field: `spent.${item.key}.${key}`,
            label: { fr: label, en: english[index]?.label ?? label },
            cents,
          }
        : [],
    );
  });
}

/** Where a fault of the total is shown. A form with budget lines has no field for the total. */
export function spentField(application: Application): string {
  return plannedCosts(application)[0]?.field ?? 'spent';
}

/** Lines of the budget, free lines, or one total. A total sent with lines must be their sum. */
export function readClaimedCosts(
  read: Omit<FormReader<'SPENT_NOT_SUM'>, 'result'>,
  application: Application,
): { spentCents: Cents | null; costs: ClaimedLine[] | null } {
  const total = read.optional('amountOrZero', 'spent');
  const planned = plannedCosts(application);
  const free = read.rows('cost');
  if (free.length === 0 && !planned.some((one) => read.has(one.field)))
    return { spentCents: total, costs: null };
  const costs: ClaimedLine[] = [
    ...planned.map(({ field, label, cents }) => ({
      label,
      cents: Number(read.optional('amountOrZero', field) ?? 0n),
      plannedCents: Number(cents),
    })),
    ...free.map((row) => {
      const label = read.text(`${row}label`, 200);
      return {
        label: { fr: label, en: label },
        cents: Number(read.amount(`${row}amount`)),
        plannedCents: null,
      };
    }),
  ];
  const sum = sumCents(costs.map((one) => BigInt(one.cents)));
  const fields = [...planned.map((one) => one.field), ...free.map((row) => `${row}amount`)];
  if (total !== null && total !== sum && read.sound(...fields))
    read.object('spent', 'SPENT_NOT_SUM', { amount: sum });
  return { spentCents: sum, costs };
}
