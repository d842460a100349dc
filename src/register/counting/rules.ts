import type { Measurable, MeasuredLine } from '../figures/measure.rules.ts';
import { type CountedPerimeter, townSide } from '../places/in-perimeter.rules.ts';

export type Doubt = 'town' | 'size';

/** What the team has yet to say about an active company: where it is, or how many of its jobs are local. */
export function doubtAbout(
  { organisation, standing, jobs }: MeasuredLine<Measurable>,
  perimeter: CountedPerimeter,
): Doubt | null {
  if (standing === 'unknown_town') return 'town';
  if (organisation.counting || standing === 'not_company') return null;
  if (standing === 'large' && jobs === null) return 'size';
  return townSide(organisation, perimeter) === 'unknown' ? 'town' : null;
}
