import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import { type Saved, saveChange } from '../core/actions.ts';
import type { Cohort } from '../core/cohort.rules.ts';
import type { RuleSet } from '../rule-sets/rule-set.rules.ts';
import type { Run } from '../selection/run.rules.ts';
import { freezeRun, storeCohort, storeWithdrawal } from './writes.ts';

/** Freezes a run and records its count as a figure. */
export function publishCohort(
  ctx: Ctx,
  { ruleSet, run }: { ruleSet: RuleSet; run: Run },
  { values: { title }, key }: Submitted<{ readonly title: Said }>,
): Saved<Cohort> {
  const made = freezeRun(ruleSet, run, title, ctx.now());
  return saveChange(ctx, 'champions.select', { key, event: made.event, value: made.cohort }, (tx) =>
    storeCohort(ctx, tx, made),
  );
}

/** Takes a cohort and its figure off the site. Its page stays, with the reason. */
export function withdrawCohort(
  ctx: Ctx,
  cohort: Cohort,
  { values: { reason }, key }: Submitted<{ readonly reason: string }>,
): Saved<null> {
  const event = { event: 'cohort.withdrawn', subject: `champions/cohort/${cohort.id}` };
  return saveChange(ctx, 'champions.select', { key, event, value: null }, (tx) =>
    storeWithdrawal(ctx, tx, cohort, reason),
  );
}
