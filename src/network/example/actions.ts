import { runAction } from '#journal/action.ts';
import { ok } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { directorySubject, insertMember, type StoredReading, storeReading } from '../members/writes.ts';
import { office } from '../model/permissions.ts';

/** Stores these as if they had been read. They have no address. */
export async function addFictitious(ctx: Ctx, readings: ReadonlyMap<string, StoredReading>): Promise<void> {
  await runAction<null>(ctx, {
    allowed: office,
    once: null,
    work: async (tx) => {
      for (const [id, reading] of readings) {
        const { name } = reading.outline.territory;
        const unlinked = { url: null, territoryId: null, labelSlug: null };
        await insertMember(tx, { ...unlinked, id, name, kind: 'example', state: 'active' }, ctx.now());
        await storeReading(tx, id, reading, ctx.now());
      }
      return ok(null);
    },
    events: [...readings.keys()].map((id) => ({ event: 'territory.joined', subject: directorySubject(id) })),
  });
}
