import { readFile } from 'node:fs/promises';
import { z } from 'zod';
import { record } from '#journal/record.ts';
import { exampleId } from '#kit/base/ids.ts';
import { assert, ok, present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { isPartialDate } from '#kit/dates/partial-date.ts';
import type { Tx } from '#kit/db/database.ts';
import { codesOf } from '#register/actors/core/vocabulary.rules.ts';
import { storeFigures } from '#register/actors/figures/figures.actions.ts';
import { proposedTopic } from '#register/actors/figures/forms.rules.ts';
import { storeIndicator } from '#register/actors/figures/indicators.actions.ts';
import type { FigureContent } from '#register/actors/model/figure.rules.ts';
import { figureKinds, unknownReasons } from '#register/actors/model/indicator.rules.ts';
import type { FigureTables, RegisterTables } from '#register/actors/model/tables.ts';
import { exampleOrigin, exampleTerritory, sourcesShape, storeExampleSources } from './actors.example.ts';

const file = new URL('../../../../example/figures.json', import.meta.url);

const partialDate = z.string().refine(isPartialDate);
const said = z.object({ fr: z.string(), en: z.string() });

const shape = z.object({
  sources: sourcesShape,
  indicators: z.array(
    z.object({
      code: z.string(),
      name: said,
      definition: said,
      counted: said,
      unit: said,
      measure: z.enum(['number', 'money']),
      kind: z.enum(codesOf(figureKinds)),
      beside: z.string().nullable(),
      source: z.string(),
    }),
  ),
  figures: z.array(
    z.object({
      actor: z.string(),
      indicator: z.string(),
      period: partialDate,
      number: z
        .string()
        .regex(/^-?\d+(\.\d+)?$/)
        .optional(),
      cents: z.int().optional(),
      words: z.string().optional(),
      unknown: z.enum(codesOf(unknownReasons)).optional(),
      source: z.string(),
      mark: z.enum(['S', 'P', 'I', '?']),
      note: z.string().optional(),
    }),
  ),
});
type Example = z.output<typeof shape>;

/** What the example counts and the figures of its actors (`example/figures.json`). Answers the rows added, 0 when loaded before. */
export async function loadFiguresExample(ctx: Ctx): Promise<number> {
  const before = await ctx.db
    .withTables<FigureTables>()
    .selectFrom('register.indicator')
    .select('id')
    .where('id', '=', exampleId('indicator/etudiants'))
    .executeTakeFirst();
  if (before) return 0;
  const example = shape.parse(JSON.parse(await readFile(file, 'utf8')));
  const event = {
    event: 'example.loaded',
    subject: 'register/figures',
    data: { indicators: example.indicators.length, figures: example.figures.length },
  };
  const done = await record<number, never>(ctx, event, async (tx) => ok(await storeAll(tx, example)));
  assert(done.ok, 'loading the figures of the example cannot be refused');
  return done.value;
}

/** Writes with the functions of the forms. */
async function storeAll(tx: Tx, example: Example): Promise<number> {
  await storeExampleSources(tx, example.sources);
  for (const { name, definition, counted, unit, ...one } of example.indicators)
    await storeIndicator(tx, {
      ...one,
      ...exampleOrigin,
      id: exampleId(`indicator/${one.code}`),
      topic: proposedTopic(one.code, one.measure, []) ?? 'other',
      sourceId: exampleId(`source/${one.source}`),
      territoryId: exampleTerritory,
      nameFr: name.fr,
      nameEn: name.en,
      definitionFr: definition.fr,
      definitionEn: definition.en,
      countedFr: counted.fr,
      countedEn: counted.en,
      unitFr: unit.fr,
      unitEn: unit.en,
    });
  const db = tx.withTables<RegisterTables>();
  const read = await db.selectFrom('register.source').select(['id', 'consulted_on']).execute();
  const days = new Map(read.map((one) => [one.id, one.consulted_on]));
  const byCode = new Map(example.indicators.map((one) => [one.code, one]));
  for (const one of example.figures) {
    const indicator = present(byCode.get(one.indicator), `the example defines ${one.indicator}`);
    const sourceId = exampleId(`source/${one.source}`);
    const figure = {
      id: exampleId(`actor-figure/${one.actor}/${one.indicator}/${one.period}/${one.source}`),
      actorId: exampleId(`actor/${one.actor}`),
      indicator: { ...indicator, id: exampleId(`indicator/${one.indicator}`) },
      period: one.period,
      content: contentOfRow(one),
      note: one.note ?? null,
      replaces: null,
      line: null,
    };
    const readOn = present(days.get(sourceId), 'a source of the example was read on a day');
    await storeFigures(tx, [figure], { ...exampleOrigin, sourceId, mark: one.mark, readOn });
  }
  return Object.keys(example.sources).length + example.indicators.length + example.figures.length;
}

function contentOfRow(one: Example['figures'][number]): FigureContent {
  if (one.number !== undefined) return { is: 'number', number: one.number };
  if (one.cents !== undefined) return { is: 'money', cents: BigInt(one.cents) };
  if (one.words !== undefined) return { is: 'words', words: one.words };
  return { is: 'unknown', reason: present(one.unknown, 'a figure of the example says something') };
}
