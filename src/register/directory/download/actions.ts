import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { those } from '#kit/http/route-line.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';

export function recordDownload(ctx: Ctx, territoryId: string): Promise<Result<null, Repeated>> {
  return runAction(ctx, {
    allowed: those(registerPermissions, 'territory.download'),
    once: null,
    events: { event: 'territory.downloaded', subject: `register/territory/${territoryId}` },
    work: async (tx) => {
      await sql`insert into register.download (id, territory_id, at)
        values (${newId(ctx.now())}, ${territoryId}, ${ctx.now()})`.execute(tx);
      return ok(null);
    },
  });
}
