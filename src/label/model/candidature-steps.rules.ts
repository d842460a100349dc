import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Role, Viewer } from '#kit/context/viewer.ts';
import type { Actor, CandidatureEvent, CandidatureState, Guard, Step } from './candidature-states.rules.ts';

/** Where a file stands until it is decided on. */
export const undecided: readonly CandidatureState[] = [
  'summary_received',
  'invited',
  'draft',
  'filed',
  'to_complete',
  'co_construction',
  'proposed',
  'in_committee',
  'advised',
];

/**
 * The life of a candidature and of its label, as one table (call of 2014, « Processus de labellisation » and the
 * practitioners' account of it: F1.11–F1.17). Guards, buttons, drawings and tests all read this table and nothing else.
 */
export const candidatureSteps: readonly Step[] = [
  step('T1', [null], 'summary_filed', 'summary_received', ['carrier'], 'INDICATORS_PRESENT', ['F1.15'], 'S'),
  step(
    'T2',
    ['summary_received'],
    'invited',
    'invited',
    ['mission'],
    'SUMMARY_RESPECTS_CALL',
    ['F1.15'],
    'S',
  ),
  step(
    'T3',
    [null, 'invited'],
    'draft_opened',
    'draft',
    ['carrier'],
    'TEMPLATE_VERSION_RECORDED',
    ['F1.3'],
    'S',
  ),
  step(
    'T4',
    ['draft'],
    'deposited',
    'filed',
    ['carrier'],
    'EACH_BLANK_HAS_A_REASON',
    ['F1.2', 'F1.10', 'F1.11'],
    'S',
  ),
  step(
    'T5',
    ['filed'],
    'completeness_accepted',
    'co_construction',
    ['mission'],
    'CONTACT_NAMED',
    ['F1.11', 'F1.12'],
    'S',
  ),
  step(
    'T6',
    ['filed'],
    'completeness_refused',
    'to_complete',
    ['mission'],
    'MISSING_ITEMS_LISTED',
    ['F1.12'],
    'I',
  ),
  step('T7', ['to_complete'], 'deposited', 'filed', ['carrier'], 'EACH_BLANK_HAS_A_REASON', ['F1.11'], 'I'),
  // A fuller file while the first is examined: Grenoble planned one for the autumn of 2014 (G3); rounds « complete » it (F1.11).
  step(
    'T7b',
    ['filed', 'co_construction'],
    'deposited',
    'same',
    ['carrier'],
    'EACH_BLANK_HAS_A_REASON',
    ['F1.11', 'G3'],
    'I',
  ),
  step('T8a', ['co_construction'], 'round_opened', 'same', ['mission'], 'ROUND_DATED', ['F1.11'], 'S'),
  step('T8b', ['co_construction'], 'round_answered', 'same', ['carrier'], 'ROUND_DATED', ['F1.11'], 'S'),
  // Asking before the check is over is what lets it end in time, with or without its month starting again (J2.6, J4.1).
  step('T8c', ['filed'], 'round_opened', 'same', ['mission'], 'ROUND_DATED', ['F1.11'], 'I'),
  step('T8d', ['filed', 'to_complete'], 'round_answered', 'same', ['carrier'], 'ROUND_DATED', ['F1.11'], 'I'),
  step('T9', ['co_construction'], 'visit_reported', 'same', ['mission'], 'VISIT_DATED', ['F1.11'], 'S'),
  step('T10', ['co_construction'], 'item_waived', 'same', ['mission'], 'WAIVER_COMPLETE', ['F6.12'], 'S'),
  step(
    'T11',
    ['co_construction'],
    'proposed',
    'proposed',
    ['mission'],
    'CONTENTS_FROZEN',
    ['F1.11', 'F1.12'],
    'S',
  ),
  step('T12', ['proposed'], 'put_on_session', 'in_committee', ['mission'], 'SESSION_CHOSEN', ['F1.13'], 'S'),
  step(
    'T13',
    ['in_committee'],
    'advice_given',
    'advised',
    ['committee'],
    'ADVICE_WRITTEN',
    ['F1.11', 'F1.12'],
    'S',
  ),
  step('T14', ['advised'], 'labelled', 'labelled_trial', ['state'], 'ACT_DATED', ['F1.12', 'F1.14'], 'S'),
  step(
    'T15',
    ['advised'],
    'sent_back',
    'co_construction',
    ['state'],
    'RECOMMENDATIONS_LISTED',
    ['F1.12'],
    'S',
  ),
  step('T16', ['advised'], 'refused', 'refused', ['state'], 'REASONS_WRITTEN', ['F1.12'], 'I'),
  step(
    'T17',
    ['labelled_trial'],
    'commitments_published',
    'same',
    ['carrier'],
    'COMMITMENTS_PUBLIC',
    ['F1.14'],
    'S',
  ),
  // Ours: commitments made later are published the same way.
  step(
    'T17b',
    ['in_audit', 'confirmed', 'back_in_play', 'suspended'],
    'commitments_published',
    'same',
    ['carrier'],
    'COMMITMENTS_PUBLIC',
    [],
    'I',
  ),
  step('T18', ['labelled_trial'], 'audit_opened', 'in_audit', ['mission'], 'PERIOD_ENDED', ['F1.14'], 'S'),
  step('T19', ['in_audit'], 'confirmed', 'confirmed', ['state'], 'ACT_DATED', ['F1.14', 'F2.1'], 'S'),
  step(
    'T20',
    ['in_audit'],
    'not_confirmed',
    'not_confirmed',
    ['state'],
    'REASONS_WRITTEN',
    ['F1.14', 'F1.17'],
    'S',
  ),
  step('T21', ['confirmed'], 'put_back_in_play', 'back_in_play', ['mission'], 'PERIOD_ENDED', ['F1.17'], 'S'),
  step('T22', ['back_in_play'], 'renewed', 'confirmed', ['state'], 'ACT_DATED', ['F1.17', 'F2.10'], 'S'),
  step('T23', ['back_in_play'], 'not_renewed', 'expired', ['clock', 'state'], 'PERIOD_ENDED', ['F1.17'], 'I'),
  // Ours: a label that nobody put back in play does not outlive its last day.
  step('T23b', ['confirmed', 'suspended'], 'not_renewed', 'expired', ['clock'], 'PERIOD_ENDED', [], 'I'),
  step(
    'T24a',
    ['labelled_trial', 'confirmed'],
    'suspended',
    'suspended',
    ['state'],
    'REASONS_WRITTEN',
    [],
    'I',
  ),
  step('T24b', ['suspended'], 'suspension_lifted', 'before', ['state'], 'REASONS_WRITTEN', [], 'I'),
  step('T25', undecided, 'withdrawn', 'abandoned', ['carrier'], 'NONE', [], 'I'),
  // Ours: the call only withdraws at the end of the audit. Always after the territory was heard (L122-1 CRPA).
  step(
    'T26',
    ['labelled_trial', 'confirmed', 'suspended'],
    'revoked',
    'not_confirmed',
    ['state'],
    'REASONS_WRITTEN',
    [],
    'I',
  ),
  // Ours: a request for renewal ends with the step that renews or ends its label, and by no act of its own.
  step('T27', undecided, 'closed', 'closed', ['state', 'clock'], 'NONE', [], 'I'),
];

/** Why a step is refused: it is not possible from there, or not for this actor; both are said when both hold. */
export type StepRefusal =
  | { readonly code: 'NOT_FROM_THIS_STATE'; readonly possibleFrom: readonly (CandidatureState | null)[] }
  | { readonly code: 'NOT_BY_THIS_ACTOR'; readonly reservedTo: readonly Actor[] };

export interface StepTaken {
  readonly step: Step;
  readonly to: CandidatureState;
}

/**
 * The step that `event` makes from `state` when `actor` does it (LBL-05). `before` is the state held before a suspension,
 * needed to lift it. Guards are the caller's: this only says whether the step exists.
 */
export function transition(
  state: CandidatureState | null,
  event: CandidatureEvent,
  actor: Actor,
  before: CandidatureState = 'labelled_trial',
): Result<StepTaken, StepRefusal> {
  const rows = candidatureSteps.filter((row) => row.event === event);
  const here = rows.find((row) => row.from.includes(state));
  const refusals: StepRefusal[] = [];
  if (!here) refusals.push({ code: 'NOT_FROM_THIS_STATE', possibleFrom: rows.flatMap((row) => row.from) });
  const entitled = (here ? [here] : rows).flatMap((row) => row.actors);
  if (!entitled.includes(actor))
    refusals.push({ code: 'NOT_BY_THIS_ACTOR', reservedTo: [...new Set(entitled)] });
  if (!here || refusals.length > 0) return refuse(...refusals);
  return ok({ step: here, to: arrival(here, state, before) });
}

/** The steps an actor can make from a state: what buttons show. */
export function stepsFrom(state: CandidatureState | null, actor: Actor): readonly Step[] {
  return candidatureSteps.filter((row) => row.from.includes(state) && row.actors.includes(actor));
}

function arrival(row: Step, state: CandidatureState | null, before: CandidatureState): CandidatureState {
  if (row.to === 'before') return before;
  if (row.to !== 'same') return row.to;
  return state ?? 'draft';
}

function step(
  id: string,
  from: Step['from'],
  event: CandidatureEvent,
  to: Step['to'],
  who: readonly Actor[],
  guard: Guard,
  facts: readonly string[],
  mark: Step['mark'],
): Step {
  return { id, from, event, to, actors: who, guard, facts, mark };
}

/**
 * For whom a mandate acts in the table of steps. The office writes down what its committee advised, as the clerk of a sitting does:
 * the deliberation itself is the committee's. The calendar has no mandate.
 */
const actorsOf: Partial<Readonly<Record<Role, readonly Actor[]>>> = {
  territory_lead: ['carrier'],
  programme_office: ['mission', 'committee'],
  deciding_authority: ['state'],
};

/** As whom somebody of this role takes this step from this state; null when the table does not let them (LBL-05). */
export function actorFor(role: Role, event: CandidatureEvent, state: CandidatureState | null): Actor | null {
  const own = actorsOf[role] ?? [];
  const steps = candidatureSteps.filter((step) => step.event === event && step.from.includes(state));
  return own.find((actor) => steps.some((step) => step.actors.includes(actor))) ?? null;
}

/** What somebody of this role may do now: what their buttons show. */
export function eventsFor(role: Role | undefined, state: CandidatureState): readonly CandidatureEvent[] {
  if (role === undefined) return [];
  const here = candidatureSteps.filter((step) => step.from.includes(state)).map((step) => step.event);
  // T27 follows from another step: it is nobody's button.
  return [...new Set(here)].filter((event) => event !== 'closed' && actorFor(role, event, state) !== null);
}

/** What a person may do now for the programme, under any of their mandates. */
export function programmeEvents({ mandates }: Viewer, state: CandidatureState): readonly CandidatureEvent[] {
  return mandates.flatMap(({ role }) => (role === 'territory_lead' ? [] : eventsFor(role, state)));
}
