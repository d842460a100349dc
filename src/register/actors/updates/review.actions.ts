import { runAction } from '#journal/action.ts';
import { isId, newId } from '#kit/base/ids.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { cleanCell } from '#kit/fields/cells.ts';
import { those } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { listedActor } from '../actors/lookup.queries.ts';
import { livingPermissions } from '../core/permissions.ts';
import { ownedActor } from '../core/territory.queries.ts';
import type { LivingTables } from '../model/tables.ts';
import { type ConfirmationFault, confirmationFaults, type GivenConfirmation } from './review.rules.ts';

type Refusal = ConfirmationFault | { readonly field: null; readonly code: 'ALREADY_DONE' };

/** Somebody of the team looked, and says that a profile is still right today: what they looked at goes with it. */
export async function confirmActor(
  ctx: Ctx,
  viewer: Viewer,
  given: GivenConfirmation & { readonly slug: string; readonly once: string },
): Promise<Result<string, Refusal>> {
  const acting = found(viewer.acting);
  const said = { lookedAt: cleanCell(given.lookedAt).text, url: given.url.trim() };
  const faults = confirmationFaults(said);
  if (faults.length > 0) return { ok: false, refusals: faults };
  const at = ctx.now();
  return runAction<string, Refusal>(ctx, {
    allowed: those(livingPermissions, 'actor.confirm'),
    once: given.once,
    events: (actorId) => ({ event: 'actor.confirmed', subject: `register/actor/${actorId}` }),
    work: async (tx) => {
      const actor = found(await listedActor(tx, given.slug));
      await tx
        .withTables<LivingTables>()
        .insertInto('register.actor_confirmation')
        .values({
          id: newId(at),
          actor_id: actor.id,
          confirmed_on: civilDay(at),
          looked_at: said.lookedAt,
          url: said.url === '' ? null : said.url,
          at,
          mandate_id: acting.id,
        })
        .execute();
      return ok(actor.id);
    },
  });
}

/** Takes a confirmation back, by a row; twice is once. */
export async function undoConfirmation(
  ctx: Ctx,
  viewer: Viewer,
  id: string,
): Promise<Result<string, 'ALREADY_UNDONE'>> {
  const acting = found(viewer.acting);
  if (!isId(id)) throw new Stop('NOT_FOUND');
  return runAction<string, 'ALREADY_UNDONE'>(ctx, {
    allowed: those(livingPermissions, 'actor.confirm'),
    once: null,
    events: (actorId) => ({
      event: 'actor.unconfirmed',
      subject: `register/actor/${actorId}`,
      data: { confirmation: id },
    }),
    work: async (tx) => {
      const db = tx.withTables<LivingTables>();
      const one = await db
        .selectFrom('register.actor_confirmation')
        .select('actor_id')
        .where('id', '=', id)
        .where(ownedActor(ctx, 'actor_id'))
        .executeTakeFirst();
      if (one === undefined) throw new Stop('NOT_FOUND');
      await db
        .insertInto('register.actor_confirmation_undone')
        .values({ confirmation_id: id, at: ctx.now(), mandate_id: acting.id })
        .execute();
      return ok(one.actor_id);
    },
    constraints: { actor_confirmation_undone_once: 'ALREADY_UNDONE' },
  });
}
