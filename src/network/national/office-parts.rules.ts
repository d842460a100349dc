import { z } from 'zod';
import { applicationsShape } from '../model/label-parts.rules.ts';

/** The members of /reseau.json that an earlier release neither sends nor reads. */
export const officePartsShape = z
  .object({
    applications: applicationsShape,
  })
  .partial();

export type OfficeParts = z.output<typeof officePartsShape>;
