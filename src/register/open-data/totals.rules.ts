import { z } from 'zod';

const described = {
  known: z.int().describe('How many organisations it covers'),
  isHeadline: z.boolean().describe('Whether it would be shown as a key figure'),
  definition: z.object({ fr: z.string(), en: z.string() }),
  sources: z.array(z.string()),
  readOn: z.iso.date().nullable(),
};

/** The `totals` of /acteurs/chiffres.json?faits=oui. */
export const totalsShape = z.object({
  organisations: z.int().describe('How many match the filters'),
  jobs: z
    .object({
      atLeast: z.number().describe('Each organisation’s latest public headcount, a bracket at its lower end'),
      inBrackets: z.int().describe('How many organisations count at a bracket'),
      exact: z.number().nullable().describe('The latest exact headcounts alone'),
      ...described,
    })
    .nullable(),
  raised: z.array(z.object({ year: z.int(), amountCents: z.string().regex(/^\d+$/), ...described })),
});
export type FileTotals = z.output<typeof totalsShape>;
