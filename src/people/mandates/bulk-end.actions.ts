import { type EachResult, runForEach } from '#journal/action.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { isPlainDate } from '#kit/dates/calendar.ts';
import { type EndRefusal, endMandate } from './mandates.actions.ts';
import type { MandateHeld } from './mandates.queries.ts';

/** Ends these mandates on that day. One that ends by then is not extended. */
export function endEachMandate(
  ctx: Ctx,
  viewer: Viewer,
  rows: readonly MandateHeld[],
  day: string,
): Promise<EachResult<MandateHeld, EndRefusal>> {
  const ending = rows.filter((row) => row.endsOn === null || row.endsOn > day || !isPlainDate(day));
  return runForEach(ctx, ending, (joined, row) => endMandate(joined, viewer, { mandateId: row.id, day }));
}
