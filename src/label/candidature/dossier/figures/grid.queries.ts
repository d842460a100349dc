import type { Ctx } from '#kit/context/ctx.ts';
import type { CallIndicator } from '../../../model/call-content.rules.ts';
import type { Candidature } from '../../candidatures/queries.ts';
import { listWaivers, type Waiver } from '../../candidatures/waivers.queries.ts';
import { readFigureChoices, type SavedFigure } from '../draft.queries.ts';
import { registerCount } from './counts.queries.ts';
import { countKinds, proposedCount, type RegisterCount } from './counts.rules.ts';
import { evidenceSlug, figuresForEach, type OfferedFigure, territoryFigures } from './queries.ts';

export interface FigureRow {
  readonly indicator: CallIndicator;
  readonly offered: readonly OfferedFigure[];
  /** What the directory counts for it today. */
  readonly count: RegisterCount | null;
  /** The directory's other counts, and the territory's figures of other names where it has none of this one. */
  readonly otherCounts: readonly RegisterCount[];
  readonly others: readonly OfferedFigure[];
  readonly saved: SavedFigure | undefined;
  readonly waiver: Waiver | undefined;
}

/** One row for each indicator of the call. */
export async function readFigureRows(ctx: Ctx, candidature: Candidature): Promise<FigureRow[]> {
  const { indicators } = candidature.call.content;
  const offered = await figuresForEach(ctx, candidature, indicators);
  const choices = await readFigureChoices(ctx, candidature.id);
  const waivers = await listWaivers(ctx, candidature.id);
  const recorded = await territoryFigures(ctx, candidature.organisationId);
  const counts: RegisterCount[] = [];
  for (const kind of countKinds) {
    const count = await registerCount(ctx, candidature.id, kind);
    if (count) counts.push(count);
  }
  return indicators.map((indicator, rank) => {
    const own = offered[rank] ?? [];
    const count = counts.find(({ counted }) => counted === proposedCount(evidenceSlug(indicator))) ?? null;
    const saved = choices.find((one) => one.indicator === indicator.key);
    const others = recorded.filter(({ id }) => !own.some((one) => one.id === id));
    const hasRivals = recorded.some(({ slug }) => slug === evidenceSlug(indicator));
    return {
      indicator,
      offered: own,
      count,
      otherCounts: counts.filter((one) => one !== count),
      others: hasRivals ? [] : others,
      saved,
      waiver: waivers.find((one) => one.item === indicator.key),
    };
  });
}
