import { planFaults } from '#council/public.ts';
import { type AgendaItem, draftAgenda, noteKnownInterests } from '#council/writes.ts';
import { runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import type { Said } from '#kit/base/i18n.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Fault } from '#kit/http/form.ts';
import { hidden } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { teamOf } from '#people/public.ts';
import { holdJury } from '../../candidature/candidatures/locks.queries.ts';
import { teamMemberIds } from '../../candidature/candidatures/membership.queries.ts';
import { takeStep } from '../../candidature/candidatures/steps.actions.ts';
import { officePermissions } from '../../core/office.permissions.ts';
import type { CommitteeTables } from '../../model/jury.tables.ts';
import {
  type CommitteeDossier,
  committeeDossiers,
  findSessionCommittee,
  subjectOf,
} from '../jury/committee.queries.ts';
import { announceDay } from '../jury/experts.actions.ts';
import { findSession } from '../jury/sessions.queries.ts';
import { agendaWords } from './messages.ts';
import { draftOf, planOf, unnotedConflicts } from './session.queries.ts';

export interface SittingTyped {
  readonly session: string;
  readonly organisation: string;
  readonly plannedAt: Date;
  readonly venue: 'hall' | 'video';
  readonly place: string;
  /** Positions that the office imposes, by dossier, from 1. */
  readonly pinned: ReadonlyMap<string, number>;
  readonly once: string;
}

/**
 * Puts the dossiers of a session on a sitting of the committee (T12): one item each on the council's draft agenda, in the order
 * that moves members kept out the least, their conflicts noted as known interests. Done again, it reorders the draft.
 */
export async function putOnSitting(
  ctx: Ctx,
  viewer: Viewer,
  typed: SittingTyped,
): Promise<Result<readonly JournalEvent[], Fault>> {
  const session = found(await findSession(ctx, typed.session));
  const dossiers = await committeeDossiers(ctx, session.id);
  const committee = await findSessionCommittee(ctx, session.id, dossiers, typed.organisation);
  const { plan, toPlace, objections } = planOf(dossiers, committee, typed.pinned);
  const at = ctx.now();
  const { plannedAt, venue, place } = typed;
  const day = civilDay(plannedAt);
  const draft = draftOf(dossiers);
  const faults: Fault[] = objections.map(({ code, slug }) => ({ field: slug && `pin-${slug}`, code }));
  if (draft === null)
    faults.push(...planFaults({ notice: 'first', day }, { follows: 'nothing', today: civilDay(at) }));
  const assembly = committee?.assembly;
  const officers = committee ? await teamOf(ctx, committee.organisation.id) : [];
  const candidates: { subject: string; personId: string }[] = [];
  for (const { candidatureId, slug, conflicts } of toPlace) {
    const team = await teamMemberIds(ctx, candidatureId);
    const held = officers.filter((one) => team.includes(one.personId));
    if (held.some(({ role }) => role === 'council_secretariat' || role === 'council_president'))
      faults.push({ field: `pin-${slug}`, code: 'OFFICER_IN_TEAM' });
    for (const { role, personId } of held)
      if (role === 'council_member' && !conflicts.includes(personId))
        candidates.push({ subject: subjectOf(candidatureId), personId });
  }
  if (!assembly || faults.length > 0) return refuse(...faults);
  const ordered = plan.items.flatMap((item) => toPlace.find((one) => one.slug === item.slug) ?? []);
  return runAction<readonly JournalEvent[], Fault>(ctx, {
    allowed: hidden(officePermissions, 'jury.keep'),
    once: typed.once,
    events: (events) => events,
    work: async (tx) => {
      await holdJury(tx);
      const sitting = await draftAgenda(
        tx,
        {
          assemblyId: assembly.assemblyId,
          draft,
          items: ordered.map(itemOf),
          plan: {
            titleFr: session.title.fr,
            titleEn: session.title.en,
            plannedAt,
            venue,
            place,
            notice: 'first',
            urgencyReason: null,
          },
        },
        at,
      );
      const interests = ordered.flatMap((one) =>
        one.conflicts.map((personId) => ({ subject: subjectOf(one.candidatureId), personId })),
      );
      await noteKnownInterests(tx, sitting.sittingId, [...interests, ...candidates], at);
      if (draft === null) await setDay(tx, session.id, day, at);
      const placed = ordered.filter((one) => one.state === 'proposed');
      const refused = await takeThere(tx, at, viewer, placed, day);
      if (refused.length > 0) return refuse(...refused);
      return ok([
        { event: 'agenda.ordered', subject: `council/draft/${sitting.sittingId}` },
        ...placed.map((one) => ({
          event: 'candidature.put_on_session',
          subject: subjectOf(one.candidatureId),
          data: { session: session.id },
        })),
      ]);
    },
    constraints: {
      AGENDA_FROZEN: { field: null, code: 'AGENDA_FROZEN' },
      sitting_slug_key: { field: null, code: 'AGENDA_FROZEN' },
    },
  });
}

/** The note says where to read, never what: it goes to every member, those kept out included. */
function itemOf({ candidatureId, title }: CommitteeDossier): AgendaItem {
  return {
    subject: subjectOf(candidatureId),
    titleFr: title.fr,
    titleEn: title.en,
    object: agendaWords.question.fr(title.fr),
    note: agendaWords.note.fr,
  };
}

async function setDay(tx: Tx, sessionId: string, day: string, at: Date): Promise<void> {
  await announceDay(tx, sessionId, day, at);
  await tx
    .withTables<CommitteeTables>()
    .updateTable('label.session')
    .set({ sits_on: day })
    .where('id', '=', sessionId)
    .execute();
}

async function takeThere(
  tx: Tx,
  at: Date,
  viewer: Viewer,
  dossiers: readonly CommitteeDossier[],
  day: string,
): Promise<Fault[]> {
  const basis: Said = { fr: agendaWords.basis.fr(day), en: agendaWords.basis.en(day) };
  const refused: Fault[] = [];
  for (const { candidatureId, slug } of dossiers) {
    const step = await takeStep(tx, at, viewer, { candidatureId, event: 'put_on_session', basis });
    if (!step.ok) refused.push({ field: `pin-${slug}`, code: 'MOVED_MEANWHILE' });
  }
  return refused;
}

/** Tells the sitting of conflicts found since it was drafted: from then on these members are kept out of these items. */
export async function noteConflicts(
  ctx: Ctx,
  given: { readonly session: string; readonly once: string },
): Promise<Result<readonly JournalEvent[], Fault>> {
  const session = found(await findSession(ctx, given.session));
  const dossiers = await committeeDossiers(ctx, session.id);
  const unnoted = unnotedConflicts(dossiers, await findSessionCommittee(ctx, session.id, dossiers));
  const bySitting = Map.groupBy(unnoted, (one) => one.dossier.agenda?.sitting.id ?? '');
  const at = ctx.now();
  return runAction<readonly JournalEvent[], Fault>(ctx, {
    allowed: hidden(officePermissions, 'jury.keep'),
    once: given.once,
    events: (events) => events,
    work: async (tx) => {
      for (const [sittingId, known] of bySitting) {
        const interests = known.map(({ dossier, personId }) => ({
          subject: subjectOf(dossier.candidatureId),
          personId,
        }));
        await noteKnownInterests(tx, sittingId, interests, at);
      }
      return ok(
        [...bySitting.keys()].map((id) => ({ event: 'interest.declared', subject: `council/sitting/${id}` })),
      );
    },
  });
}
