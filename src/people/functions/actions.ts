import { runAction } from '#journal/action.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Objection } from '#kit/http/objection.ts';
import { those } from '#kit/http/route-line.ts';
import { directoryPermissions } from '../core/permissions.ts';
import type { PeopleTables } from '../core/tables.ts';
import { type FunctionEntry, type PublicRoleEntry, storeFunction, storePublicRole } from './writes.ts';

export type { SourcedEntry } from './writes.ts';

type Refusal = Objection<'ALREADY_DONE'>;

/** Adds or corrects an institution's function or a person's public role. */
export function saveEntry(
  ctx: Ctx,
  entry: FunctionEntry | PublicRoleEntry,
  once: string,
): Promise<Result<null, Refusal>> {
  const kind = 'function' in entry ? 'function' : 'public_role';
  const data = { organisation: entry.organisationId, starts: entry.starts, ends: entry.ends };
  return runAction<null, Refusal>(ctx, {
    allowed: those(directoryPermissions, 'function.edit'),
    once,
    events: { event: `${kind}.recorded`, subject: `people/${kind}/${entry.id}`, data },
    work: async (tx) => {
      await ('function' in entry ? storeFunction(tx, entry) : storePublicRole(tx, entry, ctx.now()));
      return ok(null);
    },
  });
}

/** Removes an entry made by mistake. */
export function removeEntry(
  ctx: Ctx,
  kind: 'function' | 'public_role',
  id: string,
): Promise<Result<null, never>> {
  return runAction<null, never>(ctx, {
    allowed: those(directoryPermissions, 'function.edit'),
    once: null,
    events: { event: `${kind}.removed`, subject: `people/${kind}/${id}` },
    work: async (tx) => {
      await tx.withTables<PeopleTables>().deleteFrom(`people.${kind}`).where('id', '=', id).execute();
      return ok(null);
    },
  });
}
