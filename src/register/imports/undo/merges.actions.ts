import type { JournalEvent } from '#journal/record.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { undoMerge } from '#register/actors/duplicates/actions.ts';
import { placePeople } from '#register/community/separation/actions.ts';
import type { Writer } from '#register/team-table/table/change.actions.ts';
import { laterMerges } from './blockers.queries.ts';

/** Separates the profiles of `laterMerges`. `undoBlockers` then names any merge that had to stay. */
export async function undoLaterMerges(ctx: Ctx, writer: Writer, importId: string): Promise<JournalEvent[]> {
  const events: JournalEvent[] = [];
  for (const absorbed of await laterMerges(writer.db, importId)) {
    const done = await undoMerge(writer, absorbed, placePeople(ctx, writer.acting.id));
    if (done.ok)
      events.push({
        event: 'actors.unmerged',
        subject: `register/actor/${done.value.survivor}`,
        data: done.value,
      });
  }
  return events;
}
