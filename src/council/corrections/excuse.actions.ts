import type { Tx } from '#kit/db/database.ts';
import { storeExcuses } from '../minutes/excuses.actions.ts';
import { readExcused } from '../minutes/full-record.queries.ts';
import {
  type CorrectionBody,
  deliberationSlugOf,
  type SeatNow,
  type SittingNow,
} from '../model/sitting.rules.ts';
import { correctionWords } from './messages.ts';

/** Adds a change of excuse to a correction of attendance. Every extract lists the excused, so it corrects them all. */
export async function withExcuse(
  tx: Tx,
  { sitting, seat }: { readonly sitting: SittingNow; readonly seat: SeatNow },
  excused: boolean,
  body: CorrectionBody,
): Promise<CorrectionBody> {
  if ((await readExcused(tx, sitting.id)).has(seat.id) === excused) return body;
  await storeExcuses(tx, sitting.id, new Map([[seat.id, excused]]));
  const { excuse: label, isExcused, isNotExcused } = correctionWords;
  const [before, after] = excused ? [isNotExcused, isExcused] : [isExcused, isNotExcused];
  const decided = sitting.items.filter((item) => deliberationSlugOf(item) !== null).map((item) => item.rank);
  return {
    ...(body.lines.length > 0 && body),
    ranks: [...new Set([...decided, ...body.ranks])],
    lines: [...body.lines, { rank: null, label, seat: seat.number, before, after }],
  };
}
