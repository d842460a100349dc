import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { externalCall } from '../../../candidature/candidatures/external.queries.ts';
import { type Candidature, findCandidature } from '../../../candidature/candidatures/queries.ts';
import { grantedRenewals } from '../../../candidature/commitments/label-commitments.queries.ts';
import type { PlanOutcome } from '../../../model/plan-outcome.rules.ts';
import { planProgress } from '../progress.rules.ts';
import { readRecords } from '../queries.ts';
import { outcomeOf } from './rules.ts';
import { type SharedPlan, sharedPlan, sharedRecords } from './shared.rules.ts';

type Reader = Pick<Ctx, 'db'>;

interface PlanSource {
  readonly hasActions: boolean;
  readonly isPublic: boolean;
  /** Its team has its own site, and has entered no news on this one. */
  readonly isFollowedElsewhere: boolean;
  /** What that site publishes. */
  readonly report: { readonly site: { readonly name: string }; readonly plan: SharedPlan } | null;
}

export async function planSource({ db }: Reader, candidatureId: string): Promise<PlanSource | undefined> {
  const { rows } = await sql<PlanSource>`
    select exists (select from label.plan_action where candidature_id = c.id) as "hasActions",
      exists (select from label.plan where candidature_id = c.id and is_progress_public) as "isPublic",
      exists (select from people.own_site where organisation_id = c.organisation_id) and not exists (
        select from label.plan_news where candidature_id = c.id and status = 'accepted') as "isFollowedElsewhere",
      (select content from evidence.commitment_report
        where subject = 'label/candidature/' || c.id and content -> 'plan' is not null) as report
    from label.candidature as c where id = ${candidatureId}`.execute(db);
  return rows[0];
}

/** Null when it is not known, or if the label came after that day. The public reads only what a lead has published. */
export async function readOutcome(
  ctx: Ctx,
  candidatureId: string,
  day: string,
  reader: 'public' | 'private' = 'private',
): Promise<PlanOutcome | null> {
  const { report, hasActions, isPublic, isFollowedElsewhere } = (await planSource(ctx, candidatureId)) ?? {};
  if (!report && (!hasActions || isFollowedElsewhere || (reader === 'public' && !isPublic))) return null;
  const records = report ? sharedRecords(report.plan, day) : await readRecords(ctx, candidatureId, day);
  return (records.since ?? day) > day ? null : outcomeOf(planProgress(records), report?.site.name ?? null);
}

/** The candidature whose plan a label of this site follows on a day: its last granted renewal, or its own. */
export async function followedPlanId(ctx: Reader, labelId: string, day: string): Promise<string> {
  const renewals = await grantedRenewals(ctx, labelId);
  return renewals.findLast(({ grantedAt }) => civilDay(grantedAt) <= day)?.id ?? labelId;
}

/** By slug, for those of these labels whose outcome is known. */
export async function labelOutcomes(
  ctx: Ctx,
  slugs: readonly string[],
  day: string,
  reader: 'public' | 'private',
): Promise<Map<string, PlanOutcome>> {
  const { rows } = await sql<{ id: string; slug: string }>`
    select id, slug from label.candidature where slug = any(${slugs}::text[])`.execute(ctx.db);
  const outcomes = new Map<string, PlanOutcome>();
  for (const { id, slug } of rows) {
    const outcome = await readOutcome(ctx, await followedPlanId(ctx, id, day), day, reader);
    if (outcome) outcomes.set(slug, outcome);
  }
  return outcomes;
}

/** For a request to renew a label, given here or elsewhere: the candidature whose plan it follows on from. */
export async function lastPlanId(ctx: Ctx, { id, isExternal, renews }: Candidature): Promise<string | null> {
  if (isExternal) return (await externalCall(ctx, id)).renews;
  const label = renews === null ? null : await findCandidature(ctx, renews);
  return label && followedPlanId(ctx, label.id, civilDay(ctx.now()));
}

/** On a territory's own site: the published plans of the labels that its office gave, oldest first. */
export async function sharedPlans(
  ctx: Ctx,
  territoryId: string,
): Promise<(SharedPlan & { readonly application: string })[]> {
  const { rows } = await sql<{ id: string; application: string; ticked: string[] | null }>`
    select c.id, office_slug as application, shared_commitments as ticked
    from label.external_call as x join label.plan using (candidature_id) join label.candidature as c on c.id = candidature_id
    where c.organisation_id = ${territoryId} and decision = 'awarded' and office_record is not null and is_progress_public
    order by c.added_at, c.id`.execute(ctx.db);
  const plans = [];
  for (const { id, application, ticked } of rows) {
    const records = await readRecords(ctx, id, civilDay(ctx.now()));
    const plan = sharedPlan(records, (target) => ticked?.includes(target) ?? true);
    if (plan) plans.push({ application, ...plan });
  }
  return plans;
}

/** For its own results: what its office reads. */
export async function sharedOutcome(ctx: Ctx, territoryId: string, day: string): Promise<PlanOutcome | null> {
  const plan = (await sharedPlans(ctx, territoryId)).findLast(({ since }) => (since ?? day) <= day);
  return plan ? outcomeOf(planProgress(sharedRecords(plan, day)), null) : null;
}
