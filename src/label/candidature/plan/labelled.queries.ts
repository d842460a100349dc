import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { earliestDay } from '#kit/dates/partial-date.ts';
import type { DepositContent } from '../../model/deposit-content.rules.ts';
import { effectOf, labelStates } from '../../model/label-on.rules.ts';
import type { Plan } from '../../model/plan.rules.ts';
import { mayStillChange } from '../../model/support-window.rules.ts';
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

interface Baseline extends Pick<DepositContent, 'number' | 'figures'> {
  readonly plan: Plan | null;
}

/** The last filed version. For a call that is run elsewhere, the one that the team says it submitted. */
export async function readBaseline(ctx: Pick<Ctx, 'db'>, candidatureId: string): Promise<Baseline | null> {
  const { rows } = await sql<Baseline>`
    select number, content -> 'plan' as plan, content -> 'figures' as figures
    from label.deposit left join label.external_call using (candidature_id)
    where candidature_id = ${candidatureId} and (organiser is null or number = external_call.deposit)
    order by number desc limit 1`.execute(ctx.db);
  return rows[0] ?? null;
}

/** `labelled`: a record changes in its own form, with a reason. A dossier that was sent elsewhere without a plan stays a draft. */
export async function planStage(
  ctx: Pick<Ctx, 'db'>,
  candidature: Candidature,
): Promise<'draft' | 'labelled' | 'closed'> {
  const isLabelled =
    candidature.standing !== 'historical' && (await labelledSince(ctx, candidature)) !== null;
  if (!mayStillChange(candidature.state)) return isLabelled ? 'labelled' : 'closed';
  return isLabelled && (await readBaseline(ctx, candidature.id))?.plan ? 'labelled' : 'draft';
}
