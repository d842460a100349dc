import { z } from 'zod';
import { labelCallsShape } from '#label/public.ts';
import { applicationsShape } from '../model/label-parts.rules.ts';
import { targetsShape } from '../model/targets.rules.ts';

/** The members of /reseau.json that an earlier release neither sends nor reads. */
export const officePartsShape = z
  .object({
    targets: targetsShape,
    labelCalls: labelCallsShape,
    applications: applicationsShape,
  })
  .partial();

export type OfficeParts = z.output<typeof officePartsShape>;
