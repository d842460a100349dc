import { type EachResult, type Repeated, runAction, runForEach } from '#journal/action.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { isPlainDate } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { readOnly } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { mayKeepMandate, peoplePermissions } from '../core/permissions.ts';
import type { PeopleTables } from '../core/tables.ts';
import { type GrantedRole, grantEvent } from './mandates.actions.ts';
import { type MandateHeld, mandatesOfPerson } from './mandates.queries.ts';
import { entrustMandate } from './writes.ts';

type RestoreRefusal = 'END_INVALID' | 'END_BEFORE_START' | 'NOT_RESTORABLE' | Repeated;

/** Whether a new mandate may follow this one without a break. `all` holds at least its holder's mandates. */
export function isRestorable(
  viewer: Viewer,
  row: MandateHeld,
  all: readonly MandateHeld[],
  today: string,
): boolean {
  const { endsOn } = row;
  if (endsOn === null || endsOn < today) return false;
  if (row.name === null || row.personId === viewer.personId) return false;
  return !all.some(
    (one) =>
      one.personId === row.personId &&
      one.organisationId === row.organisationId &&
      one.role === row.role &&
      (one.endsOn === null || one.endsOn > endsOn),
  );
}

/** Grants each role again from the day it ends, until `endsOn`. The mistaken end stays in the history. */
export function restoreEachMandate(
  ctx: Ctx,
  viewer: Viewer,
  rows: readonly MandateHeld[],
  endsOn: string | null,
): Promise<EachResult<MandateHeld, RestoreRefusal>> {
  return runForEach(ctx, rows, (joined, row) => restoreMandate(joined, viewer, row, endsOn));
}

function restoreMandate(
  ctx: Ctx,
  viewer: Viewer,
  { id, personId, organisationId, role }: MandateHeld,
  endsOn: string | null,
): Promise<Result<GrantedRole, RestoreRefusal>> {
  return runAction<GrantedRole, RestoreRefusal>(ctx, {
    allowed: those(peoplePermissions, 'mandates.list'),
    once: null,
    events: grantEvent,
    work: async (tx) => {
      if (!mayKeepMandate(viewer, role, organisationId)) throw new Stop('NOT_FOUND');
      if (endsOn !== null && !isPlainDate(endsOn)) return refuse('END_INVALID');
      // Waits for an erasure of this person, or for the same form sent twice.
      await tx
        .withTables<PeopleTables>()
        .selectFrom('people.person')
        .select('id')
        .where('id', '=', personId)
        .forNoKeyUpdate()
        .execute();
      const held = await mandatesOfPerson({ db: readOnly(tx), now: ctx.now }, personId);
      const row = found(held.find((one) => one.id === id));
      const startsOn = row.endsOn;
      if (startsOn === null || !isRestorable(viewer, row, held, civilDay(ctx.now())))
        return refuse('NOT_RESTORABLE');
      if (endsOn !== null && endsOn <= startsOn) return refuse('END_BEFORE_START');
      const grant = { personId, organisationId, role, startsOn, endsOn, grantedBy: found(viewer.acting).id };
      return ok({ ...grant, id: await entrustMandate(tx, grant, ctx.now()) });
    },
    constraints: { mandate_held_once: 'NOT_RESTORABLE', mandate_same_start: 'NOT_RESTORABLE' },
  });
}
