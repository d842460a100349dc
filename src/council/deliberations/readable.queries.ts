import { cached } from '#journal/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { eachMandate, type Viewer } from '#kit/context/viewer.ts';
import { type InsideReader, insideReader } from '../assemblies/closed-doors.rules.ts';
import type { Deliberation } from '../model/deliberation.rules.ts';
import { readDeliberations } from './queries.ts';

const allFor = cached({
  load: (ctx: Pick<Ctx, 'db'>, reader: InsideReader | null) => readDeliberations(ctx, null, reader),
});

/** The deliberations of every assembly that this person may read under one of their mandates. With an id, that one alone. */
export async function readableDeliberations(
  ctx: Pick<Ctx, 'db'>,
  viewer: Viewer,
  id?: string,
): Promise<Deliberation[]> {
  const inside = eachMandate(viewer).flatMap((one) => insideReader(one) ?? []);
  const all: Deliberation[] = [];
  for (const reader of inside.length === 0 ? [null] : inside)
    all.push(
      ...(await (id === undefined
        ? allFor(ctx, reader)
        : readDeliberations(ctx, { column: 'id', value: id }, reader))),
    );
  return [...new Map(all.map((one) => [one.id, one])).values()];
}
