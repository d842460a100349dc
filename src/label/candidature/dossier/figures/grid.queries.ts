import type { Ctx } from '#kit/context/ctx.ts';
import type { CallIndicator } from '../../../model/call-content.rules.ts';
import type { Candidature } from '../../candidatures/queries.ts';
import { listWaivers, type Waiver } from '../../candidatures/waivers.queries.ts';
import { readFigureChoices, type SavedFigure } from '../draft.queries.ts';
import { type RegisterCount, registerCount } from './counts.queries.ts';
import { type CountKind, proposedCount } from './counts.rules.ts';
import { evidenceSlug, figuresForEach, type OfferedFigure } from './queries.ts';

export interface FigureRow {
  readonly indicator: CallIndicator;
  readonly offered: readonly OfferedFigure[];
  /** What the directory counts for it today. */
  readonly count: RegisterCount | null;
  readonly saved: SavedFigure | undefined;
  readonly waiver: Waiver | undefined;
}

/** One row for each indicator of the call. */
export async function readFigureRows(ctx: Ctx, candidature: Candidature): Promise<FigureRow[]> {
  const { indicators } = candidature.call.content;
  const offered = await figuresForEach(ctx, candidature, indicators);
  const choices = await readFigureChoices(ctx, candidature.id);
  const waivers = await listWaivers(ctx, candidature.id);
  const kindOf = (indicator: CallIndicator): CountKind | null => proposedCount(evidenceSlug(indicator));
  const counts = new Map<CountKind | null, RegisterCount | null>();
  for (const kind of new Set(indicators.map(kindOf)))
    counts.set(kind, await registerCount(ctx, candidature.id, kind));
  return indicators.map((indicator, rank) => ({
    indicator,
    offered: offered[rank] ?? [],
    count: counts.get(kindOf(indicator)) ?? null,
    saved: choices.find((one) => one.indicator === indicator.key),
    waiver: waivers.find((one) => one.item === indicator.key),
  }));
}
