import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import { type Saved, saveChange } from '../core/actions.ts';
import type { Cohort } from '../core/cohort.rules.ts';
import type { RuleSet } from '../rule-sets/rule-set.rules.ts';
import { type Run, runSelection } from '../selection/run.rules.ts';
import { freezeRun, storeCohort, storeCohortMessage, storeWithdrawal } from './writes.ts';

/** Without a track, the companies that were not picked were not examined either. */
function examinedPart(run: Run): Run {
  if (run.criteria.tracks.length > 0) return run;
  return runSelection(
    run.criteria,
    [...run.measured.values()].filter((one) => one.hand?.verdict === 'in'),
  );
}

/** Freezes a run and records its count as a figure. */
export function publishCohort(
  ctx: Ctx,
  { ruleSet, run }: { ruleSet: RuleSet; run: Run },
  { values: { title, message }, key }: Submitted<{ readonly title: Said; readonly message?: Said | null }>,
): Saved<Cohort> {
  const made = freezeRun(ruleSet, ruleSet.content.isPicked ? examinedPart(run) : run, title, ctx.now());
  return saveChange(ctx, 'champions.select', { key, event: made.event, value: made.cohort }, async (tx) => {
    await storeCohort(ctx, tx, made);
    if (message) await storeCohortMessage(tx, made.cohort, message);
  });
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
