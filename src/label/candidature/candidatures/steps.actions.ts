import type { Said } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, present, type Result } from '#kit/base/result.ts';
import { conflictOfInterest } from '#kit/context/conflict.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { Stop } from '#kit/http/stop.ts';
import { endAssignments } from '../../examination/jury/end-assignments.actions.ts';
import { lastJuryOf } from '../../examination/jury/sessions.queries.ts';
import { siteVisitsOf } from '../../examination/site-visits/queries.ts';
import { forgetNames, turnVisit } from '../../examination/site-visits/storage.actions.ts';
import type {
  Actor,
  CandidatureEvent,
  CandidatureState,
  TransitionDetails,
} from '../../model/candidature-states.rules.ts';
import { actorFor, type StepRefusal, transition, undecided } from '../../model/candidature-steps.rules.ts';
import type { DecisionTables } from '../../model/decision.tables.ts';
import type { LifeTables } from '../../model/label-life.tables.ts';
import type { LabelTables } from '../../model/tables.ts';
import { keepDeadlines } from './deadlines.actions.ts';
import { holdJury } from './locks.queries.ts';
import { teamCandidatures } from './membership.queries.ts';
import { renewalsOf } from './renewal.queries.ts';
import { closingBases } from './renewal.rules.ts';
import { resolveRequests } from './request-storage.actions.ts';

/** Ends the audit that a step decides on (T19, T20): called by each step, so that no act leaves one open behind it. */
export async function endAudit(
  tx: Tx,
  at: Date,
  { candidatureId, event }: { readonly candidatureId: string; readonly event: CandidatureEvent },
): Promise<void> {
  if (event !== 'confirmed' && event !== 'not_confirmed') return;
  await tx
    .withTables<LifeTables>()
    .updateTable('label.audit')
    .set({ ended_at: at, ended_why: event })
    .where('candidature_id', '=', candidatureId)
    .where('ended_at', 'is', null)
    .execute();
}

/** What falls with a file that will get no decision: requests, visits, assignments, a draft decision. The caller holds the jury and the file. */
export async function endExamination(
  tx: Tx,
  at: Date,
  viewer: Viewer | 'clock',
  id: string,
  basis: Said,
): Promise<void> {
  await resolveRequests(tx, at, viewer, id, { resolution: 'withdrawn' });
  // No report can become final from here: a visit left open would wait, and keep its names, for ever.
  for (const visit of await siteVisitsOf({ db: readOnly(tx) }, id)) {
    if (visit.state === 'planned' || visit.state === 'sent') await turnVisit(tx, visit.id, 'cancelled');
    await forgetNames(tx, visit.id);
  }
  const jury = await lastJuryOf({ db: readOnly(tx) }, id);
  if (jury) await endAssignments(tx, at, { sessionId: jury.id, candidatureId: id }, basis.fr);
  await tx
    .withTables<DecisionTables>()
    .updateTable('label.decision')
    .set({ state: 'dropped' })
    .where('candidature_id', '=', id)
    .where('state', 'in', ['writing', 'in_approval'])
    .execute();
}

export interface StepToTake {
  readonly candidatureId: string;
  readonly event: CandidatureEvent;
  /** Why, in a sentence that everybody reads in the history. */
  readonly basis: Said;
  readonly details?: TransitionDetails;
}

export interface StepMade {
  readonly number: number;
  readonly from: CandidatureState;
  readonly to: CandidatureState;
}

/**
 * Moves a candidature on inside an act: holds it, asks the table whether this may be done from where it stands by whom the viewer
 * acts for, writes the step and the state. `clock`: what a deadline does by itself. Guards of the table (a contact named, reasons
 * written) and whose candidature it is are the action's business.
 */
export async function takeStep(
  tx: Tx,
  at: Date,
  viewer: Viewer | 'clock',
  { candidatureId, event, basis, details = {} }: StepToTake,
): Promise<Result<StepMade, StepRefusal>> {
  const db = tx.withTables<LabelTables>();
  const { state } = await db
    .selectFrom('label.candidature')
    .select('state')
    .where('id', '=', candidatureId)
    .forUpdate()
    .executeTakeFirstOrThrow();
  const step = transition(state, event, actorOf(viewer, event, state), await before(tx, candidatureId));
  if (!step.ok) return step;
  const actor = actorOf(viewer, event, state);
  if (viewer !== 'clock' && actor !== 'carrier') {
    const own = (await teamCandidatures({ db: readOnly(tx), now: () => at }, viewer)).find(
      (one) => one.id === candidatureId,
    );
    if (own) throw new Stop('FORBIDDEN', conflictOfInterest(own.organisationName));
  }
  const last = await db
    .selectFrom('label.candidature_transition')
    .select('number')
    .where('candidature_id', '=', candidatureId)
    .orderBy('number', 'desc')
    .executeTakeFirst();
  const made = { number: (last?.number ?? 0) + 1, from: state, to: step.value.to };
  await db
    .insertInto('label.candidature_transition')
    .values({
      ...{ id: newId(at), candidature_id: candidatureId, number: made.number },
      ...{ from_state: made.from, event, to_state: made.to, actor, at },
      ...{ known_date: null, date_fr: null, date_en: null, basis_fr: basis.fr, basis_en: basis.en },
      ...{ mark: null, sources: JSON.stringify([]), details: JSON.stringify(details) },
      person_id: viewer === 'clock' ? null : present(viewer.personId, 'a step has an author'),
      mandate_id: viewer === 'clock' ? null : present(viewer.acting, 'a step has a mandate').id,
    })
    .execute();
  const entered = made.to !== made.from && { since: at, clock_from: made.to === 'filed' ? at : null };
  await db
    .updateTable('label.candidature')
    .set({ state: made.to, ...entered })
    .where('id', '=', candidatureId)
    .execute();
  await endAudit(tx, at, { candidatureId, event });
  await keepDeadlines(tx, at, { candidatureId, event, until: details.until ?? null });
  const closing = closingBases[event];
  if (closing) await closeRenewals(tx, at, viewer, candidatureId, closing);
  return ok(made);
}

/** T27. Drafts too: filed later, they would ask for what is settled. */
async function closeRenewals(
  tx: Tx,
  at: Date,
  viewer: Viewer | 'clock',
  labelId: string,
  basis: Said,
): Promise<void> {
  for (const { id, state } of await renewalsOf({ db: readOnly(tx) }, labelId)) {
    if (!undecided.includes(state)) continue;
    await holdJury(tx);
    const closed = await takeStep(tx, at, viewer, { candidatureId: id, event: 'closed', basis });
    if (closed.ok) await endExamination(tx, at, viewer, id, basis);
  }
}

/** Somebody whom the table does not let is refused as the one they would act for: the territory, unless they are of the office. */
function actorOf(viewer: Viewer | 'clock', event: CandidatureEvent, state: CandidatureState): Actor {
  if (viewer === 'clock') return 'clock';
  const role = viewer.acting?.role;
  const entitled = role === undefined ? null : actorFor(role, event, state);
  if (entitled !== null) return entitled;
  return role === 'programme_office' ? 'mission' : role === 'deciding_authority' ? 'state' : 'carrier';
}

/** Where the label stood when it was last suspended. */
async function before(tx: Tx, candidatureId: string): Promise<CandidatureState | undefined> {
  const row = await tx
    .withTables<LabelTables>()
    .selectFrom('label.candidature_transition')
    .select('from_state')
    .where('candidature_id', '=', candidatureId)
    .where('event', '=', 'suspended')
    .orderBy('number', 'desc')
    .executeTakeFirst();
  return row?.from_state ?? undefined;
}
