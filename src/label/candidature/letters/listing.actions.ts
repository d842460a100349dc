import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { changedRows, type Obligation } from '#kit/context/obligations.ts';
import type { Tx } from '#kit/db/database.ts';
import { everybody, those } from '#kit/http/route-line.ts';
import { supportPermissions } from '../../core/permissions.ts';
import type { StoredLetter } from './letter.rules.ts';

type Side = 'signatory' | 'team';

export async function storeListing(
  tx: Tx,
  invitationId: string,
  side: Side,
  lists: boolean | null,
): Promise<void> {
  const agrees = side === 'signatory' && lists === true;
  await sql`update label.letter_invitation set ${sql.id(`${side}_lists`)} = ${lists},
    signatory_hides = signatory_hides and not ${agrees} where id = ${invitationId}`.execute(tx);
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
      work: async (tx) => {
        if (side === 'signatory' && !lists)
          await sql`update label.letter_invitation set signatory_hides = true where id = ${invitationId}`.execute(
            tx,
          );
        return ok(await storeListing(tx, invitationId, side, lists));
      },
    },
  );
}

export const hiddenSupporters: Obligation = {
  name: 'label.letter_listing',
  kind: 'hidden',
  rows: () => sql`select id, signatory_hides, signatory_lists is false as unticked, team_lists is false as team_hides
    from label.letter_invitation where signatory_hides or not signatory_lists or not team_lists`,
  apply: (tx, rows) =>
    changedRows(
      tx,
      sql`update label.letter_invitation as own set signatory_hides = own.signatory_hides or recorded.signatory_hides,
          signatory_lists = signatory_lists and not unticked, team_lists = team_lists and not team_hides
        from jsonb_to_recordset(${rows}) as recorded (id uuid, signatory_hides boolean, unticked boolean, team_hides boolean)
        where own.id = recorded.id and (recorded.signatory_hides and not own.signatory_hides
          or unticked and signatory_lists is not false or team_hides and team_lists is not false)`,
    ),
};
