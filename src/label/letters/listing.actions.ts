import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import { everybody, those } from '#kit/http/route-line.ts';
import { supportPermissions } from '../core/permissions.ts';
import type { StoredLetter } from './letter.rules.ts';

type Side = 'signatory' | 'team';

export async function storeListing(
  tx: Tx,
  invitationId: string,
  side: Side,
  lists: boolean | null,
): Promise<void> {
  await sql`update label.letter_invitation set ${sql.id(`${side}_lists`)} = ${lists} where id = ${invitationId}`.execute(
    tx,
  );
}

/** Either side can change its answer at any time, even after filing. The caller has checked the link, or the team. */
export function changeListing(
  ctx: Ctx,
  { candidatureId, invitationId }: StoredLetter,
  side: Side,
  lists: boolean,
): Promise<Result<void, never>> {
  const author =
    side === 'team' ? ctx.author : ({ kind: 'link', id: invitationId, mandateId: null } as const);
  return runAction<void>(
    { ...ctx, author },
    {
      allowed: side === 'team' ? those(supportPermissions, 'letter.manage') : everybody(),
      once: null,
      events: {
        event: 'letter_listing.changed',
        subject: `label/draft/${candidatureId}`,
        data: { invitation: invitationId },
      },
      work: async (tx) => ok(await storeListing(tx, invitationId, side, lists)),
    },
  );
}
