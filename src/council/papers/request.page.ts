import { civilDay } from '#kit/dates/instant.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { isKeptFrom } from '../assemblies/closed-doors.rules.ts';
import { isKeptFromReader } from '../convocations/files.page.ts';
import { keyOf } from '../convocations/member.page.tsx';
import { readOwnSending } from '../convocations/sendings.queries.ts';
import type { ItemNow, SittingNow } from '../model/sitting.rules.ts';
import { followedSittingOf, rankOf } from '../sittings/request.page.ts';
import { findSitting } from '../sittings/sitting.queries.ts';

export interface ReadItem {
  readonly sitting: SittingNow;
  readonly item: ItemNow;
}

/** The item that the address names, for whoever may read its note and its attachments. */
export async function readableItem(visit: Visit): Promise<ReadItem> {
  const sitting = await followedSittingOf(visit);
  const item = found(sitting.items.find(({ rank }) => rank === rankOf(visit)));
  if (isKeptFromReader(visit, sitting, item)) throw new Stop('NOT_FOUND');
  return { sitting, item };
}

/** The same for the holder of a personal link. */
export async function linkedItem(visit: Visit): Promise<ReadItem> {
  const sending = found(await readOwnSending(visit.ctx.db, keyOf(visit)));
  const sitting = found(await findSitting(visit.ctx, sending.slug));
  const item = found(sitting.items.find(({ rank }) => rank === rankOf(visit)));
  if (isKeptFrom(sitting, item, sending.seatId)) throw new Stop('NOT_FOUND');
  return { sitting, item };
}

/** The date of their PDF. Without a notice it is the day, so that visitors share one rendering. */
export function papersDate({ convocation }: SittingNow, now: Date): Date {
  return convocation?.sentAt ?? new Date(civilDay(now));
}
