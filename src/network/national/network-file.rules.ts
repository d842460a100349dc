// /reseau.json: for other programs, and for the territories that compare themselves with the network.

import { z } from 'zod';
import { signedShape } from '#journal/public.ts';
import { type PublishedLists, publishedListsShape } from '#proof/public.ts';
import { fullAddress } from '../model/member.rules.ts';
import {
  abroadShape,
  definitionShape,
  lineShape,
  measures,
  saidShape,
  slugShape,
  summaryFormat,
  territoryTotalShape,
  totalShape,
} from '../model/summary.rules.ts';
import { type Network, type Territory, withExactJobs } from './network.rules.ts';
import { officePartsShape } from './office-parts.rules.ts';

const figure = z.number().nullable();

const labelShape = z.object({
  slug: slugShape,
  title: saidShape,
  standing: lineShape.describe('As `standing.kind` in /labels.json'),
  credential: z.int().min(1).nullable().describe('The number of its current credential'),
});

const territoryShape = z.object({
  id: z.uuid(),
  name: lineShape,
  url: z.string().nullable().describe('Null for a territory that sends a spreadsheet'),
  territoryId: z.uuid().nullable().describe('As in its summary'),
  source: z.enum(['instance', 'hosted', 'spreadsheet', 'example']),
  signed: z.boolean(),
  label: labelShape.nullable(),
  departments: z.array(z.string()),
  organisations: figure.describe('Those in its public directory'),
  companies: figure,
  jobs: figure,
  raisedCents: figure.describe('In `raisedYear`'),
  champions: figure,
  figures: z
    .array(totalShape)
    .describe('The same figures, with their definitions, coverage, dates and pages'),
  readAt: z.iso.datetime().nullable().describe('The last good reading'),
  stale: z
    .boolean()
    .describe('The last attempt failed, or the reading is over two days old; a year for a spreadsheet'),
  abroad: abroadShape,
  territoryFigures: z
    .array(territoryTotalShape)
    .describe(
      'What counts in the territory, as the page shows it. The other figures cover its whole directory',
    ),
  jobsAtLeast: totalShape.nullable().describe('Its jobs, with headcount brackets at their lower end'),
});

const nationalShape = z.object({
  value: figure.describe('A company counts once, by SIREN. In cents for `raised`'),
  territories: z.int().describe('How many territories have the figure'),
  duplicates: z.int().describe('How many further listings of a SIREN were left out'),
  known: z.int().nullable().describe('How many organisations have a figure'),
  figureYears: totalShape.shape.figureYears,
  definitions: z.array(definitionShape),
  median: figure,
  inBrackets: totalShape.shape.inBrackets,
});

const byMeasure = <Shape extends z.ZodType>(shape: Shape) =>
  z.object(
    Object.fromEntries(measures.map((one) => [one, shape])) as Record<(typeof measures)[number], Shape>,
  );

const contentShape = z.object({
  format: z.literal(summaryFormat),
  name: lineShape,
  url: z.url({ protocol: /^https?$/ }).max(500),
  example: z.boolean(),
  isOffice: z.boolean().describe('False for a territory’s own site that shows no network'),
  day: z.iso.date(),
  raisedYear: z.int(),
  territories: z.array(territoryShape),
  labelsWithoutFigures: z.array(labelShape).describe('The labels that no territory above is linked to'),
  totals: byMeasure(nationalShape),
  jobsAtLeast: nationalShape.describe('As `totals.jobs`, with headcount brackets at their lower end'),
  territoryTotals: byMeasure(
    nationalShape.extend({ definitions: z.array(territoryTotalShape.shape.definition) }),
  ).describe('The sums of `territoryFigures`'),
  companiesWithoutSiren: z.int(),
  statusLists: publishedListsShape,
});

export const networkFileShape = contentShape.extend({ ...officePartsShape.shape, ...signedShape.shape });

/** As much of it as a territory reads. */
export const readNetworkFileShape = contentShape
  .pick({ name: true, url: true, example: true, raisedYear: true })
  .extend({
    isOffice: z.boolean().optional(),
    statusLists: publishedListsShape.optional(),
    territories: z.array(territoryShape.pick({ territoryId: true, label: true })),
    totals: byMeasure(nationalShape.pick({ median: true, territories: true })),
    territoryTotals: byMeasure(nationalShape.pick({ median: true, territories: true })).optional(),
    jobsAtLeast: nationalShape.pick({ median: true, territories: true }).optional(),
  })
  .loose();

export type NetworkFile = z.output<typeof readNetworkFileShape>;

interface Publisher {
  readonly name: string;
  readonly url: string;
  readonly example: boolean;
  readonly isOffice: boolean;
  readonly statusLists: PublishedLists;
  /** By label's slug. */
  readonly credentials: ReadonlyMap<string, number>;
}

export function networkFile(
  network: Network,
  { credentials, ...publisher }: Publisher,
): z.output<typeof contentShape> {
  const labelOf = ({ label }: Territory): z.output<typeof labelShape> | null =>
    label && {
      slug: label.slug,
      title: label.title,
      standing: label.standing.kind,
      credential: credentials.get(label.slug) ?? null,
    };
  const territories = network.territories.flatMap((territory) => {
    const { member, figures } = withExactJobs(territory);
    if (!member) return [];
    return {
      id: member.id,
      name: member.name,
      url: fullAddress(member.url, publisher.url),
      territoryId: member.remoteId,
      source: member.kind,
      signed: member.publicKey !== null,
      label: labelOf(territory),
      departments: [...territory.departments],
      organisations: figures.organisations?.value ?? null,
      companies: figures.companies?.value ?? null,
      jobs: figures.jobs?.value ?? null,
      raisedCents: figures.raised?.value ?? null,
      champions: figures.champions?.value ?? null,
      figures: measures.flatMap((measure) => figures[measure] ?? []),
      readAt: member.readAt?.toISOString() ?? null,
      stale: territory.isStale,
      ...(territory.abroad && { abroad: territory.abroad }),
      jobsAtLeast: territory.directoryFigures.jobs,
      territoryFigures: measures.flatMap((measure) => territory.figures[measure] ?? []),
    };
  });
  return {
    format: summaryFormat,
    ...publisher,
    day: network.day,
    raisedYear: network.years.raised,
    territories,
    labelsWithoutFigures: network.territories.flatMap((one) => (!one.member && labelOf(one)) || []),
    totals: { ...network.directoryTotals, jobs: network.exactJobs },
    jobsAtLeast: network.directoryTotals.jobs,
    territoryTotals: network.totals,
    companiesWithoutSiren: network.withoutSiren,
  };
}
