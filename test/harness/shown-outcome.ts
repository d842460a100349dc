import { reviewOutcome } from '#funding/awards/settlement.queries.ts';
import { type Assessment, outcomeKey } from '#funding/awards/settlement.rules.ts';
import type { Application } from '#funding/model/application.rules.ts';
import type { ActionContext } from '#kit/context/action-context.ts';

/** The hidden field of the page that accepts or corrects the last report. */
export async function shownOutcome(
  hand: ActionContext,
  award: Application,
  rejections: Assessment['rejections'] = [],
): Promise<string> {
  const report = award.reports.at(-1);
  return report ? outcomeKey(await reviewOutcome(hand, award, report, { rejections })) : '';
}
