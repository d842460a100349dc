// What a summary says of its organisations so that a change can be measured. Earlier releases send none of it.

import { z } from 'zod';
import { sha256 } from '#kit/base/ids.ts';
import { sharedDateShape, sharedFactShape } from '#register/public.ts';

const yearKey = z.string().regex(/^\d{4}$/);
export const partialDateShape = z.string().regex(/^\d{4}(-(0[1-9]|1[0-2])(-(0[1-9]|[12]\d|3[01]))?)?$/);

export const detailsShape = z.object({
  kind: z.string().regex(/^[a-z_]{1,40}$/),
  communeCode: z
    .string()
    .regex(/^(\d{5}|2[AB]\d{3})$/)
    .nullable(),
  foundedOn: partialDateShape.nullable().describe('A year, a month or a day'),
  closedOn: partialDateShape.nullable(),
  listedOn: z.iso.date().nullable().describe('When it entered the directory'),
  turnover: z.record(yearKey, z.int().min(0)).describe('By year, in euro cents'),
  jobsEnteredOn: z.record(yearKey, z.iso.date()).describe('When each year’s headcount entered the directory'),
  facts: z
    .array(sharedFactShape)
    .optional()
    .describe('Its public rounds, exits, valuations, offices and other dated facts'),
  supportedBy: z
    .array(z.object({ siren: z.string().regex(/^\d{9}$/), since: sharedDateShape.nullable() }))
    .optional()
    .describe('The accelerators that incubated or accelerated it'),
});

export const archivedLimit = 5000;

export const archivedShape = z
  .array(z.object({ key: z.string().regex(/^[0-9a-f]{16}$/), years: z.array(z.int()) }))
  .max(archivedLimit)
  .describe(
    'Public organisations that were archived or merged: the start of the SHA-256 of the slug, and the years of their public headcounts',
  );
export type Archived = z.output<typeof archivedShape>;

export function archivedKey(slug: string): string {
  return sha256(slug).slice(0, 16);
}
