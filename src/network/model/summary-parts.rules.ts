import { z } from 'zod';
import { archivedShape, perimeterShape } from './details.rules.ts';
import { plansShape, progressShape } from './label-parts.rules.ts';
import { summaryShape, territoryTotalShape } from './summary.rules.ts';

/** The members of a summary that an earlier release neither sends nor reads. */
export const summaryPartsShape = z
  .object({
    archived: archivedShape,
    commitments: progressShape,
    perimeter: perimeterShape,
    plans: plansShape,
  })
  .partial();

export type SummaryParts = z.output<typeof summaryPartsShape>;

export const wholeSummaryShape = summaryShape.extend({
  ...summaryPartsShape.shape,
  territoryTotals: z
    .array(territoryTotalShape)
    .optional()
    .describe('Companies, jobs and funds that count in the territory. `totals` cover the whole directory'),
});
