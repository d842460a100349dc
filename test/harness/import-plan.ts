// Imports a spreadsheet into a plan without a database.
import { nameBasedId } from '#kit/base/ids.ts';
import { formOf } from '#kit/http/form.ts';
import { type PlanDraft, withChanges } from '#label/candidature/plan/draft.rules.ts';
import { readAgainstPlan, readFileSheets } from '#label/candidature/plan/spreadsheet/questions.component.ts';
import type { PlanAmount } from '#label/model/plan.rules.ts';

export const emptyPlan: PlanDraft = {
  head: { ambition: '', period: null, priorities: [] },
  actions: [],
  funding: [],
  targets: [],
};

/** « Loyer 300 (2027: 100, 2028: 200) », in euros. */
function lineText(name: string, { totalCents, byYear }: PlanAmount): string {
  const years = Object.entries(byYear).map(([year, cents]) => `${year}: ${cents / 100}`);
  return `${name} ${totalCents === null ? '?' : totalCents / 100}${years.length > 0 ? ` (${years.join(', ')})` : ''}`;
}

let importCount = 0;

/** `answers` are by kind of question. A list answers the questions of that kind in turn. */
export async function importedPlan(
  file: string | Uint8Array,
  answers: Record<string, string | string[]> = {},
  before: PlanDraft = emptyPlan,
) {
  const sheets = await readFileSheets(typeof file === 'string' ? Buffer.from(file) : file);
  const left = structuredClone(answers);
  const sent = new URLSearchParams();
  const asked: string[] = [];
  importCount += 1;
  for (;;) {
    const reading = readAgainstPlan(
      sheets,
      before,
      (name) => nameBasedId(`${importCount}/${name}`),
      formOf(sent),
    );
    const shown = reading.asked.filter(
      (one) => (one.answer === undefined || one.isSuggested) && !asked.includes(one.name),
    );
    for (const { name } of shown) {
      const given = left[name.split('-')[0]];
      const answer = Array.isArray(given) ? given.shift() : given;
      if (answer !== undefined) sent.set(name, answer);
      asked.push(name);
    }
    if (shown.length > 0) continue;
    const plan = withChanges(before, reading.changes);
    return {
      ...reading,
      plan,
      questions: asked.map((name) => name.split('-')[0]),
      costs: plan.actions.map(({ title, cost }) => lineText(title, cost)),
      income: plan.funding.map(({ funder, amount, kind }) =>
        lineText(kind === 'cash' ? funder : `${funder}, in kind`, amount),
      ),
    };
  }
}
