// What a territory publishes for the network. These shapes also validate what other sites send.
import { z } from 'zod';
import { signedShape } from '#journal/public.ts';
import { publishedListsShape } from '#proof/public.ts';
import { detailsShape, peopleLimit } from './details.rules.ts';

export const summaryPath = '/.well-known/totem.json';
export const summaryFormat = 1;

export const limits = {
  entriesPerPage: 2000,
  pages: 100,
  champions: 1000,
  calls: 50,
  cohorts: 100,
  people: peopleLimit,
  cents: 1e13,
} as const;

/** One line that the database accepts and that cannot drive a terminal. Markup stays, as text. */
export function oneLine(text: string, length: number): string {
  return text
    .slice(0, length)
    .toWellFormed()
    .replace(/[\p{Cc}\u202a-\u202e\u2066-\u2069]/gu, ' ')
    .trim();
}

export const lineShape = z.string().overwrite((text) => oneLine(text, 300));
export const saidShape = z.object({ fr: lineShape, en: lineShape });
export const slugShape = z.string().regex(/^[a-z0-9][a-z0-9-]{0,199}$/);
const hashShape = z.string().regex(/^[0-9a-f]{64}$/);
const yearKey = z.string().regex(/^\d{4}$/);

export const measures = ['organisations', 'companies', 'jobs', 'raised', 'champions'] as const;
export type Measure = (typeof measures)[number];

/** `declared`: as the territory counts it, in its spreadsheet. */
const definitions = [
  'listed',
  'listed_companies',
  'headcount',
  'local_jobs',
  'rounds',
  'latest_cohort',
  'declared',
] as const;
const territoryDefinitions = [
  'territory_companies',
  'territory_jobs',
  'territory_funds',
  ...definitions,
] as const;
export type Definition = (typeof territoryDefinitions)[number];

/** The totals of a whole directory never have a territory's definition. */
export const definitionShape: z.ZodType<Definition> = z.enum(definitions);

export const totalShape = z.object({
  measure: z.enum(measures),
  definition: definitionShape,
  year: z.int().nullable().describe('Null for a count of today’s directory or of the latest cohort'),
  value: z.number().describe('In cents for `raised`'),
  known: z.int().nullable().describe('How many organisations have a figure'),
  of: z.int().nullable().describe('How many the directory lists'),
  figureYears: z
    .object({ first: z.int(), last: z.int() })
    .nullable()
    .describe('The years of the figures added. Jobs are each organisation’s latest, up to `year`'),
  date: z.iso.date().nullable().describe('When its sources were last read, or the date of the cohort'),
  path: z.string().nullable().describe('Its page, below the territory’s address'),
  source: z.string().optional().describe('For a figure from a spreadsheet'),
  inBrackets: z
    .int()
    .optional()
    .describe('In `jobsAtLeast`: how many of `known` count at the lower end of a bracket'),
});
export type Total = z.output<typeof totalShape>;

export const territoryTotalShape = totalShape.extend({ definition: z.enum(territoryDefinitions) });

const peopleShape = z.int().min(0).max(limits.people);

export const entryShape = z.object({
  slug: slugShape,
  name: lineShape,
  isCompany: z.boolean(),
  siren: z
    .string()
    .regex(/^\d{9}$/)
    .nullable(),
  commune: lineShape.nullable(),
  sectors: z.array(z.string().regex(/^[a-z_]{1,40}$/)).max(50),
  closedIn: z.int().min(0).max(9999).nullable(),
  jobs: z.record(yearKey, z.number().min(0).max(limits.people)).describe('By year'),
  raised: z.record(yearKey, z.int().min(0).max(limits.cents)).describe('By year, in euro cents'),
  jobBrackets: z
    .record(yearKey, z.object({ low: peopleShape, high: peopleShape.nullable() }))
    .nullish()
    .describe('The years whose headcount is known only as a bracket. `high` is null for an open one'),
  summary: z
    .object({ fr: lineShape.nullable(), en: lineShape.nullable() })
    .nullish()
    .describe('The first 300 characters of its public summaries. Absent where it has none'),
  details: detailsShape.nullish(),
});
export type Entry = z.output<typeof entryShape>;

export const directoryPageShape = z.object({ organisations: z.array(entryShape).max(limits.entriesPerPage) });

const indicatorShape = z.object({ code: slugShape.nullable(), date: z.iso.date().nullable() });

const championShape = z.object({
  slug: slugShape,
  pitch: saidShape.nullable(),
  logo: hashShape.nullable().describe('Served at /logos/acteurs/{logo}'),
  credential: z.object({ number: z.int().min(1), sha256: hashShape }).nullable(),
});
export type AnnouncedChampion = z.output<typeof championShape>;

export const abroadShape = z
  .object({ city: lineShape.nullable(), country: z.string().regex(/^[A-Z]{2}$/) })
  .optional()
  .describe('Absent for a territory in France. The country is an ISO 3166 code');

/** What describes a territory beside its directory, however it was read. */
const outlineShape = z.object({
  example: z.boolean().describe('The site holds Totem’s example, which no real network reads'),
  territory: z.object({
    id: z.uuid().nullable(),
    name: lineShape.min(1),
    url: z.url({ protocol: /^https?$/ }).max(500),
    departments: z.array(z.string().regex(/^(\d{2,3}|2[AB])$/)).max(120),
    abroad: abroadShape,
  }),
  indicators: z.object({ jobs: indicatorShape, raised: indicatorShape }),
  cohorts: z
    .array(z.object({ slug: slugShape, title: saidShape, asOf: z.iso.date() }))
    .max(limits.cohorts)
    .describe('The first one gives the champions'),
  champions: z.array(championShape).max(limits.champions),
  calls: z
    .array(z.object({ slug: slugShape, title: saidShape, closesOn: z.iso.date() }))
    .max(limits.calls)
    .describe('Open today, at /places/{slug}'),
});
export type Outline = z.output<typeof outlineShape>;

export const summaryShape = z.object({
  format: z.literal(summaryFormat),
  ...outlineShape.shape,
  totals: z.array(totalShape).max(200),
  jobsAtLeast: z
    .array(totalShape)
    .max(200)
    .describe(
      'The jobs of `totals` with headcount brackets at their lower end, for the years in which any counts',
    ),
  pages: z
    .array(hashShape)
    .max(limits.pages)
    .describe('The SHA-256 of each page of the directory, at this address with ?page=1, 2…'),
  statusLists: publishedListsShape.optional(),
  ...signedShape.shape,
});

/** A reader adds the totals up itself, from the directory, so that later releases may publish others. */
export const readSummaryShape = summaryShape.omit({ totals: true, jobsAtLeast: true });

export interface Directory {
  readonly outline: Outline;
  readonly entries: readonly Entry[];
}
