// The JSON files, as /api describes them.

import { z } from 'zod';
import { yearStatusShape } from '#network/public.ts';
import { labelStates } from './label.rules.ts';

const said = z.object({ fr: z.string(), en: z.string() });

const figureShape = z.object({
  key: z.string(),
  value: z.number().nullable().describe('Null when it is not known'),
  unit: z.enum(['cents', 'count']),
  atLeast: z.boolean().describe('The true value may be higher, as when headcounts are brackets'),
  fictitious: z.boolean().describe('From a rehearsal or from the example; never part of a real figure'),
  known: z
    .int()
    .nullable()
    .describe('How many companies or awards give it; for commitments, how many have an outcome or are late'),
  of: z.int().nullable().describe('How many could; for commitments, how many there are'),
  date: z.string().describe('A day, a month or a year; for a target, when it is due').nullable(),
  source: said,
  url: z.string().nullable().describe('The records behind it'),
  kinds: z
    .array(z.object({ kind: z.string(), count: z.int() }))
    .optional()
    .describe('For `labelled`: how many territories have each kind of label, where it is known'),
});
export type FileFigure = z.infer<typeof figureShape>;

const figures = z.array(figureShape);
const definitions = z.record(z.string(), z.object({ name: said, definition: said }));
export type FileDefinitions = z.infer<typeof definitions>;

const holders = z.array(z.object({ name: z.string(), details: z.array(said) }));

export const programmeFileShape = z.object({
  year: z.int(),
  day: z.iso.date().describe('Figures add up from the start of the programme to this day'),
  status: yearStatusShape.nullable().describe('Of a past year’s jobs, companies and champions'),
  axes: z.array(z.object({ key: z.string(), name: said, aim: said.nullable(), figures })),
  outsideAxes: figures.describe('The money of envelopes that belong to none of the three axes'),
  territories: z.array(
    z.object({
      key: z.string(),
      name: said,
      label: z.object({ state: z.enum(labelStates), since: z.string().nullable() }).nullable(),
      figures,
      territoryId: z.string().nullable().describe('The same for all the labels of one territory'),
    }),
  ),
  elsewhere: figures.describe('The money that went to no labelled territory'),
  total: figures.describe('Money as in the ledger; a company that two territories list counts once'),
  governance: z.array(z.object({ role: z.enum(['decides', 'steers', 'operates', 'pays']), holders })),
  definitions,
});
export type ProgrammeFile = z.infer<typeof programmeFileShape>;
