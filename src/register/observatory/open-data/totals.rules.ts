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
  territory: z
    .object({
      perimeter: z
        .array(z.string())
        .describe('INSEE codes, or the country of a territory abroad; empty without a perimeter'),
      companies: z.int(),
      withoutTown: z.int().describe('How many of these have no known town'),
      jobs: z.object({
        minimum: z.number().nullable(),
        maximum: z.number().nullable(),
        known: described.known,
        inBrackets: z.int(),
        years: z.object({ first: z.int(), last: z.int() }).nullable(),
      }),
      raised: z.array(
        z.object({ year: z.int(), amountCents: z.string().regex(/^\d+$/), known: described.known }),
      ),
      definition: described.definition,
    })
    .describe('The home page’s figures: of the organisations that match, those that count in the territory'),
});
export type FileTotals = z.output<typeof totalsShape>;
