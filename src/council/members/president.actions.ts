import { runAction } from '#journal/action.ts';
import type { Result } from '#kit/base/result.ts';
import { ok, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import type { FieldRefusal } from '#kit/forms/form-reader.ts';
import { FormReader } from '#kit/forms/form-reader.ts';
import type { Objection } from '#kit/http/objection.ts';
import { those } from '#kit/http/route-line.ts';
import { Stop } from '#kit/http/stop.ts';
import { mayKeepMandate, teamOf } from '#people/public.ts';
import { entrustMandate } from '#people/writes.ts';
import { lockAssembly } from '../assemblies/lock.actions.ts';
import { memberPermissions } from '../core/permissions.ts';

type PresidentObjection = Objection<FieldRefusal | 'PRESIDENT_EXISTS'>;

const exists: PresidentObjection = { field: null, code: 'PRESIDENT_EXISTS' };

/** Gives the mandate of president to one of `members`, in an assembly that has none. */
export async function namePresident(
  ctx: Ctx,
  viewer: Viewer,
  members: readonly string[],
  { form, once }: Sent,
): Promise<Result<string, PresidentObjection>> {
  const { acting } = viewer;
  const role = 'council_president';
  if (!acting || !mayKeepMandate(viewer, role, acting.organisationId)) throw new Stop('NOT_FOUND');
  const read = new FormReader(form);
  const person = read.result(read.choice('member', members));
  if (!person.ok) return person;
  const at = ctx.now();
  const [organisationId, startsOn] = [acting.organisationId, civilDay(at)];
  const data = { organisation: organisationId, role, starts_on: startsOn, ends_on: null };
  return runAction(ctx, {
    allowed: those(memberPermissions, 'members.keep'),
    once,
    lock: (tx) => lockAssembly(tx, viewer),
    work: async (tx): Promise<Result<string, PresidentObjection>> => {
      const team = await teamOf({ db: tx, now: ctx.now }, organisationId);
      if (team.some((one) => one.role === role)) return refuse(exists);
      return ok(
        await entrustMandate(
          tx,
          { personId: person.value, organisationId, role, startsOn, grantedBy: acting.id },
          at,
        ),
      );
    },
    events: (id) => ({ event: 'mandate.granted', subject: `people/mandate/${id}`, data }),
    constraints: {
      mandate_held_once: exists,
      mandate_same_start: exists,
    },
  });
}
