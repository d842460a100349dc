import { withPauses } from '#kit/base/sequence.ts';
import type { ActorIndex } from '#register/actors/actors/name-index.rules.ts';
import type { RowRemark } from '#register/actors/model/import-row.rules.ts';
import { perimeterOf, townSide } from '#register/actors/places/in-perimeter.rules.ts';
import type { ImportTerms, Matches } from '../plan-import.rules.ts';
import { doubtOf } from './remarks.rules.ts';

/** By line, the rows whose only namesake is in another town of the perimeter, and has no row of its own. */
export async function nearbyNamesakes(
  { rows, present, newCount }: Matches,
  known: ActorIndex,
  { perimeter: codes = [] }: ImportTerms,
): Promise<Map<number, RowRemark>> {
  const found = new Map<number, RowRemark>();
  if (newCount === 0 || codes.length === 0) return found;
  const perimeter = perimeterOf(codes);
  const taken = new Set<string>();
  for await (const { row, remarks } of withPauses(rows)) {
    const doubt = doubtOf(remarks);
    const isNearby =
      doubt?.reason === 'OTHER_TOWN' && !doubt.candidates && townSide(row, perimeter) === 'inside';
    if (!isNearby) continue;
    const actor = known.withSlug(doubt.slug ?? '');
    if (!actor || present.has(actor.id) || taken.has(actor.id) || townSide(actor, perimeter) !== 'inside')
      continue;
    taken.add(actor.id);
    found.set(row.line, { ...doubt, code: 'FOUND_AGAIN' });
  }
  return found;
}
