// The costs that a report's form claims.

import type { Said } from '#kit/base/i18n.ts';
import { type Cents, sumCents } from '#kit/base/money.ts';
import type { FormReader } from '#kit/forms/form-reader.ts';
import type { Objection } from '#kit/http/objection.ts';
import { budgetLines } from '#kit/questionnaire/answers.ts';
import { type LineAmount, passedCaps } from '#kit/questionnaire/budget-rules.ts';
import type { Application, ClaimedLine, Report } from '../model/application.rules.ts';
import type { Costs } from '../model/costs.rules.ts';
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

/**
 * The lines whose accepted costs are above their cap, each at the field that rejects an amount. A report lists the planned costs first, in
 * their order. Its free lines count among the other costs, and resources count as planned. One total cannot be checked.
 */
export function costsOverCaps(
  application: Application,
  report: Report,
  costs: Costs | null,
): Objection<'COST_OVER_CAP'>[] {
  if (!costs || !report.costs) return [];
  const fields = plannedCosts(application).map((one) => one.field);
  const accepted = (rank: number): Cents => costs.lines[rank]?.accepted ?? 0n;
  const free = sumCents(costs.lines.slice(fields.length).map((one) => one.accepted));
  return questionnaireOf(application.call.rules).items.flatMap((item) => {
    if (item.kind !== 'budget') return [];
    const rankOf = (key: string): number => fields.indexOf(`spent.${item.key}.${key}`);
    const lines = budgetLines(item, application.replies, 'fr').map(
      (one): LineAmount => (one.side === 'costs' ? { ...one, cents: accepted(rankOf(one.key)) } : one),
    );
    return passedCaps(item, [...lines, { side: 'costs', key: '', cents: free }])
      .filter((one) => one.side === 'costs')
      .map(({ key, label, cents, limit }) => ({
        field: `rejected-${rankOf(key) + 1}`,
        code: 'COST_OVER_CAP' as const,
        text: label.fr,
        amount: cents - limit,
        limit,
      }));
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
