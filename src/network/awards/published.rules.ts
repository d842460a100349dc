// What /reseau.json says of the office's awards, and of the companies that accelerators supported.
import { z } from 'zod';
import { axes, instruments, measureNames, standings } from '#funding/public.ts';
import { sharedDateShape } from '#register/public.ts';
import { networkPath } from '../model/member.rules.ts';
import { lineShape, saidShape, slugShape } from '../model/summary.rules.ts';

const sirenShape = z.string().regex(/^\d{9}$/);

const awardShape = z.object({
  id: z.uuid().describe('Its page is /financements/dossiers/{id}'),
  label: slugShape.nullable().describe('The label under which it is counted; null for elsewhere'),
  beneficiary: lineShape,
  siren: sirenShape.nullable(),
  title: lineShape,
  call: saidShape,
  instrument: z.enum(instruments),
  axis: z.enum(axes),
  standing: z.enum(standings),
  day: z.iso.date(),
  years: z
    .array(z.object({ year: z.int(), committed: z.int(), paid: z.int(), recovered: z.int() }))
    .describe('The ledger’s entries of each year, in euro cents'),
  privateCents: z.int().min(0).nullable().describe('What its co-investors bring'),
  results: z.partialRecord(z.enum(measureNames), z.int()).describe('From its accepted reports'),
});

export const publishedAwardsShape = z.object({
  list: z.array(awardShape).describe('Those under a label first, then the latest, within 2 MB'),
  incompleteLabels: z.array(slugShape).describe('The labels of which an award did not fit'),
  namedStartups: z
    .record(sirenShape, z.int().min(0))
    .optional()
    .describe('How many startups each accelerator’s accepted reports name'),
});
export type PublishedAwards = z.output<typeof publishedAwardsShape>;

const jobsShape = z
  .object({ year: z.int(), value: z.number().min(0), isLowerBound: z.literal(true).optional() })
  .nullable();

const supportShape = z.object({
  accelerator: sirenShape,
  name: lineShape,
  siren: sirenShape.nullable(),
  territory: lineShape,
  territoryId: z.uuid().nullable().describe('As in its summary'),
  since: sharedDateShape.nullable(),
  jobs: jobsShape,
  raisedCents: z.int().min(0).nullable(),
  closedIn: z.int().nullable(),
  outcome: z
    .object({
      fromYear: z.int(),
      jobsBefore: jobsShape,
      hasGrown: z.boolean().nullable(),
      raisedCents: z.int().min(0).nullable(),
      isChampion: z.boolean(),
    })
    .optional()
    .describe('For a startup that an accepted report names: its public figures since the year it joined'),
});
export type Support = z.output<typeof supportShape>;

export const supportsShape = z
  .array(supportShape)
  .describe(
    'Each listing of a company that an accelerator supported, those of funded accelerators first, within 600 kB',
  );

export const acceleratorParameter = 'accelerateur';

export function acceleratorPath(siren: string): string {
  return `${networkPath}?${acceleratorParameter}=${siren}`;
}
