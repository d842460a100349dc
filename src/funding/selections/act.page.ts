// What the selection's page needs to know of each step.
import type { Result } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { FormReader } from '#kit/forms/form-reader.ts';
import type { FormContent } from '#kit/forms/form-spec.ts';
import type { Objection } from '#kit/http/objection.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Application } from '../model/application.rules.ts';
import type { Accounts } from '../payments/account.queries.ts';
import type { RowAction } from './actions.ts';
import type { ShownPlan } from './rows.component.tsx';
import type { Line } from './rules.ts';

/** What will be done to one row. */
export interface Plan extends ShownPlan {
  /** What the form of that one file sends back of what it showed. */
  readonly seen: Readonly<Record<string, string>>;
  readonly action: RowAction;
}

export interface SelectionAct {
  readonly list: 'awards' | 'payments';
  may(hand: ActionContext, award: Application): boolean;
  /** Reads what all these rows need. The function is then called for each, in order. */
  planner(
    visit: Visit,
    lines: readonly Line[],
    accounts: Accounts,
  ): Promise<(line: Line) => Result<Plan, Objection>>;
  /** What is asked once for all the rows. */
  asks?(visit: Visit): Pick<FormContent, 'questions' | 'values'>;
  /** The rest of that one file's form. `own` gives the name of a field of the row. */
  fields?(
    read: FormReader,
    own: (name: string) => string,
    plan: Plan,
    hand: ActionContext,
  ): Record<string, string>;
}
