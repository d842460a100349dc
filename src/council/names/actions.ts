import { sql } from 'kysely';
import type { CorrectionRequest } from '#evidence/public.ts';
import { type CorrectionResult, correctRecord } from '#evidence/writes.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { those } from '#kit/http/route-line.ts';
import { lockAssembly } from '../assemblies/lock.actions.ts';
import { memberPermissions } from '../core/permissions.ts';
import { isGroupNameTaken } from '../members/faults.rules.ts';
import type { AssemblyNow } from '../model/assembly.rules.ts';

type Refusal = 'GROUP_NAME_TAKEN';

/** Corrects the name of the viewer's assembly, or of one of its groups. */
export function correctName(
  ctx: Ctx,
  viewer: Viewer,
  assembly: AssemblyNow,
  request: CorrectionRequest<{ name: string }>,
): CorrectionResult<Refusal> {
  const { id } = request.record;
  const isGroup = id !== assembly.id;
  return correctRecord<Refusal, { name: string }>(ctx, request, {
    allowed: those(memberPermissions, 'members.keep'),
    subject: `council/assembly/${assembly.id}`,
    apply: async (tx, { content }) => {
      const { groups } = await lockAssembly(tx, viewer);
      const others = groups.filter((group) => group.id !== id);
      // Before release 0.3, two groups' names could differ only by their spaces or accents.
      const own = groups.filter((group) => group.id === id);
      if (
        isGroup &&
        content &&
        isGroupNameTaken(content.name, others) &&
        !isGroupNameTaken(content.name, own)
      )
        return { field: 'name', code: 'GROUP_NAME_TAKEN' };
      const table = sql.table(isGroup ? 'council.political_group' : 'council.assembly');
      if (content) await sql`update ${table} set name = ${content.name} where id = ${id}`.execute(tx);
      return undefined;
    },
    constraints: { group_name_once: { field: 'name', code: 'GROUP_NAME_TAKEN' } },
  });
}
