import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import { recordForm, type Saved } from '../core/actions.ts';
import type { Cohort } from '../core/cohort.rules.ts';
import type { Refusal } from '../core/messages.ts';
import type { RuleSet } from '../rule-sets/rule-set.rules.ts';
import type { Run } from '../selection/run.rules.ts';
import { resultKey } from './snapshot.rules.ts';
import { freezeRun, storeCohort, storeWithdrawal } from './writes.ts';

/** Freezes a run and records its count as a figure. `today` is overridden by the example only. */
export function publishCohort(
  ctx: Ctx,
  { ruleSet, run, today = civilDay(ctx.now()) }: { ruleSet: RuleSet; run: Run; today?: string },
  sent: Sent,
): Saved<Cohort> {
  const read = new FormReader<Refusal>(sent.form);
  const { content: rules, version } = ruleSet;
  const made = freezeRun(ruleSet, run, read.said('title', 120), ctx.now());
  if (made.cohort.selected === 0) read.object(null, 'NOBODY_SELECTED');
  else if (sent.form.text('result') !== resultKey(version, run)) read.object(null, 'RESULT_CHANGED');
  if (rules.asOf > today) read.object(null, 'DATE_TO_COME', { day: rules.asOf });
  return recordForm(ctx, 'champions.select', { sent, read, value: made.cohort }, made.event, (tx) =>
    storeCohort(ctx, tx, made),
  );
}

/** Takes a cohort and its figure off the site. Its page stays, with the reason. */
export function withdrawCohort(ctx: Ctx, cohort: Cohort, sent: Sent): Saved<null> {
  const read = new FormReader<Refusal>(sent.form);
  const reason = read.text('reason', 500);
  const event = { event: 'cohort.withdrawn', subject: `champions/cohort/${cohort.id}` };
  return recordForm(ctx, 'champions.select', { sent, read, value: null }, event, (tx) =>
    storeWithdrawal(ctx, tx, cohort, reason),
  );
}
