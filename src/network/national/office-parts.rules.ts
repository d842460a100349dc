import { z } from 'zod';
import { labelCallsShape } from '#label/public.ts';
import { publishedAwardsShape, supportsShape } from '../awards/published.rules.ts';
import { applicationsShape } from '../model/label-parts.rules.ts';
import { earlierLabelsShape, targetsShape } from '../model/targets.rules.ts';
import { yearStatusShape } from '../model/year.rules.ts';
import { nationalCallsShape } from './calls.rules.ts';

/** The members of /reseau.json that an earlier release neither sends nor reads. */
export const officePartsShape = z
  .object({
    calls: nationalCallsShape,
    awards: publishedAwardsShape,
    supported: supportsShape,
    targets: targetsShape,
    finalYears: z.array(yearStatusShape).max(100),
    earlierLabels: earlierLabelsShape,
    labelCalls: labelCallsShape,
    applications: applicationsShape,
  })
  .partial();

export type OfficeParts = z.output<typeof officePartsShape>;
