import type { HomeCard, TaskRows } from '#kit/http/home-cards.ts';
import type { Visit } from '#kit/http/visit.ts';
import type {
  FirstStep,
  Happening,
  HomeLine,
  KeyFigure,
  MandateWorkspace,
  RecentDecision,
} from '#kit/http/workspace.ts';
import type { Change } from './changes.queries.ts';

/** What the first page shows for one mandate. */
export interface MandateHome extends MandateWorkspace {
  readonly taskRows: readonly TaskRows[];
  readonly summaries: readonly HomeCard[];
  readonly cards: readonly HomeCard[];
  readonly lines: readonly HomeLine[];
  readonly firstSteps: readonly FirstStep[];
  readonly figures: readonly KeyFigure[];
  readonly decisions: readonly RecentDecision[];
  readonly happenings: readonly Happening[];
  /** Null for a role that follows no changes. */
  readonly changes: readonly Change[] | null;
}

export interface HomeProps {
  readonly visit: Visit;
  readonly homes: readonly MandateHome[];
}

/** One home for each organisation that has some of this part, whatever the number of roles held in it. */
export function homesWith(
  homes: readonly MandateHome[],
  part: 'summaries' | 'cards' | 'taskRows',
): MandateHome[] {
  const own = homes.filter((one) => one[part].length > 0);
  return [...new Map(own.map((one) => [one.mandate.organisationId, one])).values()];
}
