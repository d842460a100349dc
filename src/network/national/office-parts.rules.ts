import { z } from 'zod';

/** The members of /reseau.json that an earlier release neither sends nor reads. */
export const officePartsShape = z.object({}).partial();

export type OfficeParts = z.output<typeof officePartsShape>;
