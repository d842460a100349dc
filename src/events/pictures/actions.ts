import { type Repeated, runAction } from '#journal/action.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import { updateRow } from '#kit/fields/sql.ts';
import { those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { eventPermissions } from '../core/permissions.ts';
import { lockEvent } from '../core/queries.ts';
import type { Picture } from '../core/rules.ts';

/** JPEG, because some link previews read no WebP. */
export const pictureSize = { width: 1200, height: 1200, format: 'jpeg' } as const;

export async function storePicture(tx: Tx, eventId: string, picture: Picture | null): Promise<void> {
  await updateRow(tx, 'events.event', eventId, {
    picture_sha256: picture?.sha256 ?? null,
    picture: picture && JSON.stringify(picture),
  });
}

/** Null removes it. */
export function setPicture(
  ctx: Ctx,
  eventId: string,
  picture: Picture | null,
  once: string,
): Promise<Result<null, Repeated>> {
  return runAction<null, never>(ctx, {
    allowed: those(eventPermissions, 'event.manage'),
    once,
    events: { event: 'event.saved', subject: `events/event/${eventId}` },
    work: async (tx) => {
      found(await lockEvent({ db: tx, territory: ctx.territory }, eventId));
      await storePicture(tx, eventId, picture);
      return ok(null);
    },
  });
}
