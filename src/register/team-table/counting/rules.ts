import {
  isActiveOn,
  type Measurable,
  type MeasuredLine,
  type TerritoryMeasure,
} from '#register/actors/figures/measure.rules.ts';
import { type CountedPerimeter, townSide } from '#register/actors/places/in-perimeter.rules.ts';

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

/** Whether they count or not. */
export function activeCompanies<One extends Measurable>(
  { companies, apart }: TerritoryMeasure<One>,
  day: string,
): MeasuredLine<One>[] {
  const others = apart.filter((one) => one.standing !== 'not_company' && isActiveOn(one.organisation, day));
  return [...companies, ...others];
}
