import { z } from 'zod';
import { archivedShape } from './details.rules.ts';
import { progressShape } from './label-parts.rules.ts';
import { summaryShape } from './summary.rules.ts';

/** The members of a summary that an earlier release neither sends nor reads. */
export const summaryPartsShape = z
  .object({
    archived: archivedShape,
    commitments: progressShape,
  })
  .partial();

export type SummaryParts = z.output<typeof summaryPartsShape>;

export const wholeSummaryShape = summaryShape.extend(summaryPartsShape.shape);
