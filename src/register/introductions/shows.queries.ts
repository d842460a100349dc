import type { Ctx } from '#kit/context/ctx.ts';
import type { TradeShow } from '#kit/context/trade-show.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import type { Introduction } from './rules.ts';

export type ShowOf = (row: Introduction) => TradeShow | null;

/** The missions that these introductions are tied to. `outreach` declares how to read them. */
export async function readShows(tx: Tx, ctx: Ctx, rows: readonly Introduction[]): Promise<ShowOf> {
  const find = ctx.data.find((one) => one.findTradeShow)?.findTradeShow;
  const shows = new Map<string | null, TradeShow | null | undefined>();
  for (const slug of new Set(rows.flatMap((row) => row.mission ?? [])))
    shows.set(slug, await find?.({ ...ctx, db: readOnly(tx) }, slug));
  return (row) => shows.get(row.mission) ?? null;
}
