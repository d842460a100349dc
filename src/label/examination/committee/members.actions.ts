import type { LegalProfile } from '#council/public.ts';
import { seatMembers, storeAssembly } from '#council/writes.ts';
import { runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Fault } from '#kit/http/form.ts';
import { hidden } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { endMandates, openMandate } from '#people/writes.ts';
import { officePermissions } from '../../core/office.permissions.ts';
import { findSessionCommittee } from '../jury/committee.queries.ts';
import { findSession } from '../jury/sessions.queries.ts';
import { committeeWords } from './messages.ts';

export interface CommitteeTyped {
  readonly session: string;
  /** The organisation whose experts sit, by its address. */
  readonly organisation: string;
  readonly president: string;
  readonly rules: LegalProfile;
  readonly once: string;
}

/**
 * Makes the committee an assembly of the council's engine, that of an association whose statutes are the committee's own rules,
 * behind closed doors: each expert who accepted takes a seat, one presides, and whoever does this keeps the secretariat.
 */
export async function constituteCommittee(
  ctx: Ctx,
  viewer: Viewer,
  typed: CommitteeTyped,
): Promise<Result<readonly JournalEvent[], Fault>> {
  const session = found(await findSession(ctx, typed.session));
  const { organisation, experts } = found(
    await findSessionCommittee(ctx, session.id, [], typed.organisation),
  );
  const { rules } = typed;
  const president = experts.find((one) => one.personId === typed.president);
  const faults: Fault[] = [];
  if (experts.length === 0) faults.push({ field: null, code: 'NO_EXPERT' });
  else if (!president) faults.push({ field: 'president', code: 'PRESIDENT_REQUIRED' });
  if (rules.seats < experts.length) faults.push({ field: 'seats', code: 'SEATS_TOO_FEW' });
  if (!president || faults.length > 0) return refuse(...faults);
  const at = ctx.now();
  const id = newId(at);
  const startsOn = civilDay(at);
  return runAction<readonly JournalEvent[], Fault>(ctx, {
    allowed: hidden(officePermissions, 'jury.keep'),
    once: typed.once,
    events: (events) => events,
    work: async (tx) => {
      await storeAssembly(tx, { ...rules, name: organisation.name, id, organisation, openTo: 'members' });
      const standing = session.standing === 'rehearsal' ? 'fictitious' : 'real';
      const personIds = [...new Set(experts.map((one) => one.personId))];
      const group = { name: committeeWords.group.fr, standing } as const;
      const seated = await seatMembers(tx, { assemblyId: id, group, personIds, startsOn }, at);
      const mandates = [
        ...personIds.map((personId) => ({ personId, role: 'council_member' as const })),
        { personId: president.personId, role: 'council_president' as const },
        {
          personId: present(viewer.personId, 'the office is somebody'),
          role: 'council_secretariat' as const,
        },
      ];
      const grantedBy = present(viewer.acting, 'the office acts under a mandate').id;
      for (const one of mandates)
        await openMandate(tx, { ...one, organisationId: organisation.id, startsOn, grantedBy }, at);
      const { seats, profile, source } = rules;
      const data = { organisation: organisation.id, seats, profile, source: { ...source } };
      return ok([{ event: 'assembly.created', subject: `council/assembly/${id}`, data }, ...seated]);
    },
    constraints: {
      assembly_of_organisation_once: { field: null, code: 'COMMITTEE_EXISTS' },
      assembly_slug_key: { field: null, code: 'COMMITTEE_EXISTS' },
    },
  });
}

export interface CommitteeKept {
  readonly session: string;
  readonly organisation: string;
  /** The person who presides from now on. */
  readonly president: string;
  readonly once: string;
}

/** Seats the experts who accepted since the committee was constituted, and says who presides from today. */
export async function keepCommittee(
  ctx: Ctx,
  viewer: Viewer,
  given: CommitteeKept,
): Promise<Result<readonly JournalEvent[], Fault>> {
  const session = found(await findSession(ctx, given.session));
  const committee = found(await findSessionCommittee(ctx, session.id, [], given.organisation));
  const { organisation, experts, president: before } = committee;
  const assembly = found(committee.assembly);
  const sits = new Set(assembly.members.map((one) => one.personId));
  const president = experts.find((one) => one.personId === given.president);
  if (!president) return refuse<Fault>({ field: 'president', code: 'PRESIDENT_REQUIRED' });
  const newcomers = [...new Set(experts.map((one) => one.personId))].filter((id) => !sits.has(id));
  const at = ctx.now();
  const today = civilDay(at);
  const grantedBy = present(viewer.acting, 'the office acts under a mandate').id;
  const held = { organisationId: organisation.id, startsOn: today, grantedBy };
  return runAction<readonly JournalEvent[], Fault>(ctx, {
    allowed: hidden(officePermissions, 'jury.keep'),
    once: given.once,
    events: (events) => events,
    work: async (tx) => {
      const standing = session.standing === 'rehearsal' ? 'fictitious' : 'real';
      const group = { name: committeeWords.group.fr, standing } as const;
      const seating = { assemblyId: assembly.assemblyId, group, personIds: newcomers, startsOn: today };
      const seated = await seatMembers(tx, seating, at);
      for (const personId of newcomers)
        await openMandate(tx, { personId, role: 'council_member', ...held }, at);
      if (before?.personId !== president.personId) {
        const roles = ['council_president'] as const;
        if (before)
          await endMandates(
            tx,
            { personId: before.personId, organisationId: organisation.id, roles },
            today,
            today,
          );
        await openMandate(tx, { personId: president.personId, role: 'council_president', ...held }, at);
      }
      const kept = { event: 'committee.kept', subject: `council/assembly/${assembly.assemblyId}` };
      return ok([kept, ...seated]);
    },
    constraints: {
      seat_person_once: { field: null, code: 'ALREADY_DONE' },
      SEAT_OVER_COUNT: { field: null, code: 'SEATS_TOO_FEW' },
    },
  });
}
