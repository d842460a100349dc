import { ok, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import { councilPermissions } from '../core/permissions.ts';
import { isBeforeVote } from '../model/rapporteur.rules.ts';
import type { Refused } from '../model/refusals.rules.ts';
import type { CouncilTables } from '../model/sitting.tables.ts';
import { inSitting, type SittingActed, sittingEvent } from '../sittings/transaction.actions.ts';

export interface NewRapporteur {
  readonly slug: string;
  readonly rank: number;
  /** Null: no member was chosen. */
  readonly member: { readonly seat: number; readonly name: string } | null;
  readonly once: string;
}

/** Has another member present an item, until it is put to the vote. */
export function replaceRapporteur(ctx: Ctx, viewer: Viewer, given: NewRapporteur): Promise<SittingActed> {
  return inSitting(ctx, viewer, given, async (tx, sitting) => {
    const item = sitting.items.find((one) => one.rank === given.rank);
    if (!may(viewer, councilPermissions, 'presence.note', sitting.assembly.organisationId))
      return refuse<Refused>({ code: 'ROLE_NOT_ALLOWED' });
    if (!item) return refuse<Refused>({ code: 'ITEM_UNKNOWN' });
    if (!isBeforeVote(item) || sitting.state === 'closed')
      return refuse<Refused>({ code: 'EVENT_NOT_ALLOWED' });
    if (!given.member) return refuse<Refused>({ code: 'SEAT_UNKNOWN', field: 'rapporteur' });
    await tx
      .withTables<CouncilTables>()
      .updateTable('council.item')
      .set({ rapporteur: given.member.name })
      .where('id', '=', item.id)
      .execute();
    return ok([
      sittingEvent(sitting, 'item.rapporteur_replaced', { item: item.rank, seat: given.member.seat }),
    ]);
  });
}
