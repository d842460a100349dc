import { withPauses } from '#kit/base/sequence.ts';
import type { KnownActor } from '../../actors/name-index.rules.ts';
import type { RowRemark } from '../../model/import-row.rules.ts';
import { perimeterOf, townSide } from '../../places/in-perimeter.rules.ts';
import type { ImportTerms, Matches } from '../plan-import.rules.ts';
import { doubtOf } from './remarks.rules.ts';

/** By line, the rows whose only namesake is in another town of the perimeter, and has no row of its own. */
export async function nearbyNamesakes(
  { rows, present, newCount }: Matches,
  known: Iterable<KnownActor>,
  { columns, perimeter: codes = [] }: ImportTerms,
): Promise<Map<number, RowRemark>> {
  const found = new Map<number, RowRemark>();
  if (newCount === 0 || codes.length === 0 || !columns.some((one) => one.matchesNearby)) return found;
  const perimeter = perimeterOf(codes);
  const free = new Set<string | undefined>();
  for await (const actor of withPauses(known))
    if (!present.has(actor.id) && townSide(actor, perimeter) === 'inside') free.add(actor.slug);
  for await (const { row, remarks } of withPauses(free.size > 0 ? rows : [])) {
    const doubt = doubtOf(remarks);
    const isNearby =
      doubt?.reason === 'OTHER_TOWN' && !doubt.candidates && townSide(row, perimeter) === 'inside';
    if (isNearby && free.delete(doubt.slug)) found.set(row.line, { ...doubt, code: 'FOUND_AGAIN' });
  }
  return found;
}
