import { type RawBuilder, sql } from 'kysely';
import type { CandidatureState } from '../../model/candidature-states.rules.ts';
import { type DatedStep, labelStates, type TermParameters } from '../../model/label-on.rules.ts';
import type { NamedLabel } from '../../model/label-request.rules.ts';
import type { LabelFacts } from './shown-state.rules.ts';

/** Null for an application that is neither a label nor a closed renewal request. */
export type StoredLabelFacts = {
  readonly steps?: readonly (Omit<DatedStep, 'at'> & { readonly at: string | null })[] | null;
  readonly isGrantedRenewal?: boolean;
} | null;

/** Whether the row `alias` is a submitted renewal request that the renewal of its label closed. */
export function isGrantedRenewal(alias: string): RawBuilder<boolean> {
  return sql<boolean>`exists (select from label.renewal as asked
    join label.candidature_transition as closing on closing.candidature_id = asked.candidature_id and closing.event = 'closed'
    join label.candidature_transition as granting on granting.candidature_id = asked.renews and granting.event = 'renewed'
    where asked.candidature_id = ${sql.ref(`${alias}.id`)} and granting.at = closing.at
      and exists (select from label.deposit as filed where filed.candidature_id = asked.candidature_id))`;
}

/** A column for a query on the candidatures `alias`. Read it with `labelFactsOf`. */
export function selectLabelFacts(alias: string): RawBuilder<StoredLabelFacts> {
  const [id, state] = [sql.ref(`${alias}.id`), sql.ref(`${alias}.state`)];
  return sql<StoredLabelFacts>`case
    when ${state} in (${sql.join(labelStates.map((one) => sql.lit(one)))}) then jsonb_build_object('steps', (
      select jsonb_agg(jsonb_build_object('event', step.event, 'to', step.to_state, 'at', step.at,
        'knownDate', step.known_date, 'until', step.details -> 'until') order by step.number)
      from label.corrected_transition as step where step.candidature_id = ${id}))
    when ${state} = 'closed' then jsonb_build_object('isGrantedRenewal', ${isGrantedRenewal(alias)}) end`;
}

export function labelFactsOf(
  stored: StoredLabelFacts,
  parameters: Partial<TermParameters> | null,
): LabelFacts {
  const { validityYears = null, confirmationYears = null, validUntil = null } = parameters ?? {};
  return {
    steps: (stored?.steps ?? []).map((step) => ({
      ...step,
      at: step.at === null ? null : new Date(step.at),
    })),
    parameters: { validityYears, confirmationYears, validUntil },
    isGrantedRenewal: stored?.isGrantedRenewal ?? false,
  };
}

/** The label that a decision last granted to the row `alias`. Null if none names one: it is then the label asked for. */
export function selectGrantedLabel(alias: string): RawBuilder<NamedLabel | null> {
  return sql<NamedLabel | null>`(select granting.details -> 'label' from label.candidature_transition as granting
    where granting.candidature_id = ${sql.ref(`${alias}.id`)} and granting.details -> 'label' is not null
    order by granting.number desc limit 1)`;
}

/** `decided` comes from `selectGrantedLabel`. A decision from before release 0.9 granted what was asked. */
export function grantedLabelOf(
  state: CandidatureState,
  decided: NamedLabel | null,
  asked: NamedLabel | null,
): NamedLabel | null {
  return decided ?? (labelStates.includes(state) ? asked : null);
}
