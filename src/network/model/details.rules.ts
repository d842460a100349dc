// What a summary says of its organisations so that a change can be measured. Earlier releases send none of it.

import { z } from 'zod';
import { sha256 } from '#kit/base/ids.ts';
import {
  type Counting,
  countingChoices,
  type PublishedHeadcount,
  type PublishedJobs,
  sharedDateShape,
  sharedFactShape,
  sharedTotalShape,
} from '#register/public.ts';

const yearKey = z.string().regex(/^\d{4}$/);
export const partialDateShape = z.string().regex(/^\d{4}(-(0[1-9]|1[0-2])(-(0[1-9]|[12]\d|3[01]))?)?$/);

export const peopleLimit = 1e9;
const peopleShape = z.number().min(0).max(peopleLimit);

const headcountsShape = z
  .array(
    z.object({
      year: z.int().min(0).max(9999),
      value: peopleShape,
      high: peopleShape.nullable().describe('Equal to `value`, unless it is a bracket. Null for an open one'),
      enteredOn: z.iso.date().nullable(),
      others: z.array(z.number()).optional().describe('The year’s other public values'),
      isCorrected: z.literal(true).optional().describe('A public value of that year was replaced'),
    }),
  )
  .overwrite((all) => all.toSorted((a, b) => a.year - b.year));

/** What decides how an organisation counts in its territory. */
const countedShape = z.object({
  kind: z.string().regex(/^[a-z_]{1,40}$/),
  communeCode: z
    .string()
    .regex(/^(\d{5}|2[AB]\d{3})$/)
    .nullable(),
  country: z
    .string()
    .regex(/^[A-Z]{2}$/)
    .optional(),
  counting: z
    .enum(Object.keys(countingChoices) as Counting[])
    .optional()
    .describe('The team’s choice of how it counts in the territory'),
  staff: z
    .object({ headcounts: headcountsShape, localJobs: headcountsShape })
    .optional()
    .describe(
      'Its whole headcounts, and its jobs in the territory. Absent where `jobs` and `jobBrackets` say it all',
    ),
});

export const perimeterShape = z
  .array(z.string().regex(/^[\dA-Z]{2,9}$/))
  .max(40_000)
  .describe(
    'The codes of its communes, EPCIs and departments, or of its country abroad. Empty without a perimeter',
  );

/** Without the values that a reader would refuse. */
export function staffOf({ headcounts, localJobs }: PublishedJobs): PublishedJobs {
  const isValid = ({ value, high }: PublishedHeadcount): boolean =>
    value >= 0 && (high ?? value) <= peopleLimit;
  return { headcounts: headcounts.filter(isValid), localJobs: localJobs.filter(isValid) };
}

export const detailsShape = countedShape.extend({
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
  totalRaised: sharedTotalShape
    .optional()
    .describe('Where a total stated since its founding gives more than the years of `raised`'),
});

export const archivedLimit = 5000;

export const archivedShape = z
  .array(
    z.object({
      key: z.string().regex(/^[0-9a-f]{16}$/),
      years: z.array(z.int()),
      ...countedShape.partial().shape,
      mergedInto: z
        .string()
        .regex(/^[0-9a-f]{16}$/)
        .optional()
        .describe('The key of the organisation that it was merged into, whose figures it repeats'),
    }),
  )
  .max(archivedLimit)
  .describe(
    'Public organisations that were archived or merged: the start of the SHA-256 of the slug, and the years of their public headcounts',
  );
export type Archived = z.output<typeof archivedShape>;

export function archivedKey(slug: string): string {
  return sha256(slug).slice(0, 16);
}
