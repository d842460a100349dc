import type { FactName } from '../metrics/catalogue.rules.ts';
import { type Criterion, sortFacts } from '../rule-sets/rule-set.rules.ts';
import { type Run, withVerdict } from '../selection/run.rules.ts';

/** A figure that is ranked, or a criterion. */
export type UsedFact = Pick<Criterion, 'fact' | 'label'>;

/**
 * By selected company, the confidential figures that the track which admitted it uses. Naming the company in public says something
 * of them. One that was only picked by hand is absent.
 */
export function confidentialPlaces(run: Run): Map<string, UsedFact[]> {
  const { eligibility, tracks } = run.criteria;
  const places = new Map<string, UsedFact[]>();
  for (const { company, track: trackId } of withVerdict(run, 'in')) {
    const track = tracks.find(({ id }) => id === trackId);
    if (!track) continue;
    const measures = run.measured.get(company.id)?.measures;
    const used = new Map<FactName, UsedFact>();
    for (const one of [...sortFacts(track).map((fact) => ({ fact })), ...track.criteria, ...eligibility])
      if (measures?.[one.fact]?.confidential) used.set(one.fact, one);
    if (used.size > 0) places.set(company.id, [...used.values()]);
  }
  return places;
}
