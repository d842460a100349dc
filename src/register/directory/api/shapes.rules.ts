import { z } from 'zod';
import { saidShape } from '#kit/api/shapes.ts';
import { visibilities } from '#register/actors/core/visibility.rules.ts';
import { codesOf, kinds, layers } from '#register/actors/core/vocabulary.rules.ts';
import { stages } from '#register/actors/figures/data/stage.rules.ts';
import { fieldTypes } from '#register/actors/model/shipped-fields.rules.ts';
import { needKinds } from '#register/actors/needs/need.rules.ts';
import type { GivenSource } from '#register/actors/sources/rules.ts';
import { sourceShape } from '#register/observatory/open-data/api-schemas.rules.ts';
import { actorApi } from './actor-fields.rules.ts';

const text = z.string().nullable();
export const markShape = z.enum(['S', 'P', 'I', '?']);
export const kindShape = z.enum(codesOf(kinds));
export const visibilityShape = z.enum(codesOf(visibilities));
export const stageShape = z.enum(stages);
export const needKindShape = z.enum(needKinds);
export const layerShape = z.enum(codesOf(layers));

/** Where the values that are written come from. */
export const sourceInput = z
  .strictObject({
    title: z.string(),
    publisher: z.string(),
    url: text,
    published: text,
    consulted: z.string(),
    licence: text,
    mark: markShape,
  })
  .partial();

export function givenSource(source: z.output<typeof sourceInput> = {}): GivenSource {
  const clean = (value: string | null | undefined): string => value?.trim() ?? '';
  return {
    title: clean(source.title),
    publisher: clean(source.publisher),
    url: clean(source.url),
    published: clean(source.published),
    readOn: clean(source.consulted),
    licence: clean(source.licence),
    mark: clean(source.mark),
  };
}

/** The API's names for the fields of a form's source. */
export const sourceFieldNames: Readonly<Record<string, string>> = {
  ...Object.fromEntries(Object.keys(sourceInput.shape).map((name) => [name, `source.${name}`])),
  readOn: 'source.consulted',
};

const columnValue = z.union([z.string(), z.number(), z.boolean(), z.array(z.string()), z.null()]);
export type ColumnValue = z.output<typeof columnValue>;

/** What an actor has beside its shipped fields, and is written as it is read. */
const editable = {
  visibility: visibilityShape.describe(
    '"team": only the territory’s team can see it. A new one is public by default',
  ),
  ownKind: text.describe('The code of one of the territory’s own kinds'),
  communeCode: text.describe('INSEE code'),
  declaredStage: stageShape
    .nullable()
    .describe(
      'The directory and the filter `stage` use the further of this and the stage of its public rounds',
    ),
  columns: z
    .record(z.string(), columnValue)
    .describe('The territory’s own columns, by key: see /api/v1/columns'),
};

const needRecord = z.object({
  kind: needKindShape,
  visibility: visibilityShape,
  endsOn: z.iso.date().describe('Its last day'),
  note: text,
  countries: z.array(z.string()).describe('For partners: ISO 3166 codes'),
});

export const actorRecord = z.object({
  id: z.uuid(),
  slug: z.string(),
  territory: z.string(),
  ...actorApi.record,
  ...editable,
  summary: z.object({ fr: text, en: text }),
  otherLinks: z.array(z.string()).describe('The links that the company shows besides its website. Read-only'),
  needs: z
    .array(needRecord)
    .describe('What it is looking for today. Only the team gets team-only needs. Read-only'),
  archived: z.boolean(),
  source: sourceShape,
  mark: markShape,
  sirenSource: sourceShape.nullable(),
  profile: z.string(),
});
export type ActorRecord = z.output<typeof actorRecord>;

const actorFields = z
  .strictObject({
    ...actorApi.patch,
    ...editable,
    summary: z.strictObject({ fr: text, en: text }).partial().nullable(),
    postcode: text.describe('Tells apart towns of the same name; not stored'),
    source: sourceInput.describe('By default, the team’s own entry of the day'),
  })
  .partial();

export const actorPatch = actorFields.extend({ archived: z.boolean().optional() });
export const actorInput = actorFields.extend({
  ...actorApi.created,
  distinct: z.boolean().optional().describe('True to add it although another has the same name or SIREN'),
});
export type ActorInput = z.output<typeof actorPatch> & { distinct: boolean };

export const columnRecord = z.object({
  id: z.uuid(),
  territory: z.string(),
  key: z.string(),
  name: saidShape,
  type: z.enum(fieldTypes),
  choices: z.array(z.string()),
  public: z.boolean(),
});
export type ColumnRecord = z.output<typeof columnRecord>;
