import { runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import { those } from '#kit/http/route-line.ts';
import { Stop } from '#kit/http/stop.ts';
import { memberPermissions } from '../core/permissions.ts';
import { storeAssembly } from './assembly.writes.ts';
import type { AssemblyFault, NewAssembly } from './new-assembly.rules.ts';

/**
 * Creates the assembly of the organisation whose secretariat this person keeps, empty: seats, no group, no member. One per
 * organisation. Answers its id.
 */
export async function createAssembly(
  ctx: Ctx,
  viewer: Viewer,
  given: NewAssembly & { readonly once: string },
): Promise<Result<string, AssemblyFault>> {
  const { acting } = viewer;
  if (!acting || !may(viewer, memberPermissions, 'assembly.create')) throw new Stop('NOT_FOUND');
  const at = ctx.now();
  const id = newId(at);
  const { seats, profile, statutes, source } = given;
  const owner = { id: acting.organisationId, slug: acting.organisationSlug };
  return runAction<string, AssemblyFault>(ctx, {
    allowed: those(memberPermissions, 'assembly.create'),
    once: given.once,
    work: async (tx) => {
      await storeAssembly(tx, { ...given, id, organisation: owner, openTo: 'everybody' });
      return ok(id);
    },
    events: {
      event: 'assembly.created',
      subject: `council/assembly/${id}`,
      data: {
        organisation: acting.organisationId,
        seats,
        profile,
        source: { ...source },
        ...(statutes ? { statutes: { ...statutes } } : {}),
      },
    },
    constraints: {
      assembly_of_organisation_once: { field: null, code: 'ASSEMBLY_EXISTS' },
      assembly_slug_key: { field: null, code: 'ASSEMBLY_EXISTS' },
    },
  });
}
