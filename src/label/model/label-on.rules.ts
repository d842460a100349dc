import { z } from 'zod';
import { addDays, addMonths, lastDay } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { earliestDay, type PartialDate } from '#kit/dates/partial-date.ts';
import type { CallParameters } from './call-content.rules.ts';
import type { CandidatureEvent, CandidatureState } from './candidature-states.rules.ts';
import { periodEnd } from './label-deadlines.rules.ts';

/** As much of a recorded step as tells what a label was on a day. */
export interface DatedStep {
  readonly event: CandidatureEvent;
  readonly to: CandidatureState;
  readonly at: Date | null;
  readonly knownDate: PartialDate | null;
  /** When what the step gives ends, where the step says it; for a label put back in play, until when it is held meanwhile. */
  readonly until: PartialDate | null;
}

/**
 * What a candidature was on a day, from its dated steps alone. `held`: it had the label. `past_term`: the label’s term had passed and
 * what became of it is not recorded. `perhaps`: a step is dated to the month or the year of that day, so it may have come before or
 * after. `undated`: it has the label since a day that is not known. `without`: no label then.
 */
export type LabelStanding =
  | { readonly kind: 'without'; readonly state: CandidatureState | null }
  | {
      readonly kind: 'held' | 'past_term' | 'perhaps' | 'suspended';
      readonly state: CandidatureState;
      readonly since: PartialDate;
      readonly until: PartialDate | null;
    }
  | { readonly kind: 'undated'; readonly state: CandidatureState };

const holding: readonly CandidatureState[] = ['labelled_trial', 'in_audit', 'confirmed', 'back_in_play'];

/** The states in which a label has been given and no step has ended it. Its term may have passed all the same. */
export const labelStates: readonly CandidatureState[] = [...holding, 'suspended'];

/** How long an open audit keeps a label after its first period. Ours: no text bounds it. */
const auditExtensionMonths = 6;

export type TermParameters = Pick<CallParameters, 'validityYears' | 'confirmationYears' | 'validUntil'>;
type TermStep = Omit<DatedStep, 'to'>;

/** The days for which one step gives the label. `until` is null where neither the step nor the call sets an end. */
export interface LabelPeriod<Step> {
  readonly step: Step;
  readonly phase: 'labelled' | 'confirmed' | 'extended' | 'renewed';
  readonly from: PartialDate;
  readonly until: PartialDate | null;
}

const phases: Partial<Record<CandidatureEvent, LabelPeriod<TermStep>['phase']>> = {
  labelled: 'labelled',
  audit_opened: 'extended',
  confirmed: 'confirmed',
  put_back_in_play: 'extended',
  renewed: 'renewed',
};

/** The periods that these steps give, in order; each replaces the one before. Pages, lists and credentials all read them. */
export function labelPeriods<Step extends TermStep>(
  steps: readonly Step[],
  parameters: TermParameters,
): LabelPeriod<Step>[] {
  const periods: LabelPeriod<Step>[] = [];
  for (const step of steps) {
    const [phase, from] = [phases[step.event], effectOf(step)];
    if (phase === undefined || from === null) continue;
    if (phase !== 'extended') {
      const until = step.until ?? periodEnd(parameters, phase === 'labelled' ? 'first' : 'then', from);
      periods.push({ step, phase, from, until });
      continue;
    }
    const until =
      step.until ??
      (step.event === 'audit_opened' ? auditExtension(periods.at(-1)?.until ?? null, from) : null);
    if (until !== null) periods.push({ step, phase, from, until });
  }
  return periods;
}

/** Counted from the end of the first period, so a late audit gains nothing. Null for an audit opened after that. */
function auditExtension(trialEnd: PartialDate | null, opened: PartialDate): string | null {
  const last = trialEnd === null ? null : addMonths(lastDay(trialEnd), auditExtensionMonths);
  return last !== null && earliestDay(opened) <= last ? last : null;
}

/** `steps` in their order; `day`: YYYY-MM-DD. */
export function labelOn(steps: readonly DatedStep[], day: string, parameters: TermParameters): LabelStanding {
  const dated = steps.map((step) => ({ step, date: effectOf(step) }));
  const undated = dated.findLast(({ step, date }) => date === null && holding.includes(step.to));
  const begun = dated.filter(({ date }) => date !== null && earliestDay(date) <= day);
  const last = begun.at(-1);
  if (last === undefined || last.date === null)
    return undated ? { kind: 'undated', state: undated.step.to } : { kind: 'without', state: null };
  const { step, date } = last;
  const periods = labelPeriods(steps, parameters).filter((one) => earliestDay(one.from) <= day);
  const given = periods.findLast((one) => one.phase !== 'extended');
  if (!labelStates.includes(step.to) || given === undefined) return { kind: 'without', state: step.to };
  const { until } = periods.at(-1) ?? given;
  const said = { state: step.to, since: given.from, until };
  const before = begun.slice(0, -1).findLast((one) => one.date !== null && holding.includes(one.step.to));
  // Within the year or the month of the step nobody knows which side of it the day is; after a step that held already, it held anyway.
  if (lastDay(date) > day && before === undefined) return { kind: 'perhaps', ...said };
  if (until !== null && lastDay(until) < day) return { kind: 'past_term', ...said };
  return { kind: step.to === 'suspended' ? 'suspended' : 'held', ...said };
}

export interface EndedPeriod {
  readonly since: PartialDate;
  readonly until: PartialDate;
}

/** The last period of a label that a step had ended by this day: up to its term, or to that step if it came first. */
export function endedPeriod(
  steps: readonly DatedStep[],
  day: string,
  parameters: TermParameters,
): EndedPeriod | null {
  const rank = steps.findLastIndex((step) => labelStates.includes(step.to)) + 1;
  const ending = steps[rank];
  const date = ending ? effectOf(ending) : null;
  if (date === null || earliestDay(date) > day) return null;
  const before = labelOn(steps.slice(0, rank), day, parameters);
  if (!('since' in before)) return null;
  const { since, until } = before;
  return { since, until: until !== null && lastDay(until) < lastDay(date) ? until : date };
}

/** Whether the territory is certainly in the network. */
export function isMember({ kind }: LabelStanding): boolean {
  return kind === 'held' || kind === 'suspended';
}

/** The days from which each step has certainly taken effect. */
export function effectDays(steps: readonly DatedStep[]): string[] {
  return steps.flatMap((step) => effectOf(step) ?? []).map(lastDay);
}

/** The day from which a step counts. A label that expires is no longer held from the day after its last one, whenever that was written. */
export function effectOf(step: TermStep): PartialDate | null {
  if (step.event === 'not_renewed' && step.until !== null) return addDays(lastDay(step.until), 1);
  return step.at === null ? step.knownDate : civilDay(step.at);
}

const said = z.object({ fr: z.string(), en: z.string() });
const day = z.string().regex(/^\d{4}(-\d{2}(-\d{2})?)?$/);

export const standingShape = z.union([
  z.object({ kind: z.literal('without'), state: z.string().nullable() }),
  z.object({ kind: z.literal('undated'), state: z.string() }),
  z.object({
    kind: z.enum(['held', 'past_term', 'perhaps', 'suspended']),
    state: z.string(),
    since: day,
    until: day.nullable(),
  }),
]);

/** What `/labels.json` answers: every candidature that is a fact, as it stood on a day. */
export const labelsShape = z.object({
  day: z.iso.date(),
  labels: z.array(
    z.object({
      slug: z.string(),
      title: said,
      call: z.object({ slug: z.string(), name: said }),
      standing: standingShape,
      historical: z.boolean().describe('Recorded from sources: what followed its term may not be known'),
      renewal: z
        .object({ of: z.string(), granted: z.boolean() })
        .nullable()
        .describe('For a renewal request: the slug of its label, and whether it was granted by that day'),
      outsideCall: z.boolean(),
      thematic: z.boolean(),
      abroad: z.object({ city: z.string(), country: z.string() }).nullable(),
      sources: z.array(
        z.object({ name: z.string(), url: z.string().nullable(), mark: z.enum(['S', 'P', 'I', '?']) }),
      ),
      kind: z.string().optional().describe('Such as « Capitale », where it is known'),
    }),
  ),
});
