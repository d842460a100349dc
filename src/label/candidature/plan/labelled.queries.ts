import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { earliestDay } from '#kit/dates/partial-date.ts';
import { effectOf, labelStates } from '../../model/label-on.rules.ts';
import { externalCall } from '../candidatures/external.queries.ts';
import type { Candidature } from '../candidatures/queries.ts';
import { grantedRenewals } from '../commitments/label-commitments.queries.ts';

/** The day from which its plan is followed: that of the label, given here or elsewhere, or of the renewal. Null without a label, or once a step has ended it. */
export async function labelledSince(ctx: Pick<Ctx, 'db'>, candidature: Candidature): Promise<string | null> {
  const { id, isExternal, label, state, addedAt } = candidature;
  if (isExternal) {
    const { decision, decided_on } = await externalCall(ctx, id);
    return decision === 'awarded' && decided_on ? earliestDay(decided_on) : null;
  }
  if (label.isGrantedRenewal)
    return civilDay((await grantedRenewals(ctx)).find((one) => one.id === id)?.grantedAt ?? addedAt);
  if (!labelStates.includes(state)) return null;
  const step = label.steps.find(({ event }) => event === 'labelled');
  return earliestDay((step && effectOf(step)) ?? civilDay(addedAt));
}
