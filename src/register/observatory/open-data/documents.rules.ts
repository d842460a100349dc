import type { Lang } from '#kit/base/i18n.ts';
import { attributionsOf, sourcesOf } from '#register/actors/actors/json.rules.ts';
import type { Actor } from '#register/actors/core/actor.rules.ts';
import { codesOf, kinds, layers, relationTypes } from '#register/actors/core/vocabulary.rules.ts';
import { actorFileColumns, type Column } from '#register/actors/model/export-columns.rules.ts';

/** What the reader is told beside the rows. */
export interface ListNotes {
  readonly about: readonly string[];
  readonly filters: unknown;
  readonly ignored: readonly string[];
  readonly match: 'exact' | 'near';
  readonly total: number;
}

/** Longitude and latitude of a commune (WGS 84), by its INSEE code. */
export type CommunePoints = ReadonlyMap<string, readonly [number, number]>;

/** No outline was imported: no commune has a point, and none is guessed. */
export const noPoints: CommunePoints = new Map();

/**
 * The actors as GeoJSON (RFC 7946): one feature each, with the columns of the CSV, lists as lists. A feature stands at the
 * point of its commune when that point is known; otherwise its geometry is null, as the standard says of an unlocated one.
 */
export function actorsGeoJson(
  actors: readonly Actor[],
  points: CommunePoints,
  publicUrl: string,
  columns = actorFileColumns,
) {
  return {
    type: 'FeatureCollection' as const,
    attributions: attributionsOf(sourcesOf(actors, [])),
    features: actors.map((actor) => ({
      type: 'Feature' as const,
      id: actor.slug,
      geometry: pointOf(actor, points),
      properties: Object.fromEntries(
        columns.map(({ name, list, cell }) => [name, list ? list(actor) : cell(actor, publicUrl)]),
      ),
    })),
  };
}

function pointOf({ communeCode }: Actor, points: CommunePoints) {
  const point = communeCode === null ? undefined : points.get(communeCode);
  return point ? { type: 'Point' as const, coordinates: [...point] } : null;
}

interface FieldRule {
  readonly type?: 'date';
  readonly format?: 'uri';
  readonly constraints?: {
    readonly required?: true;
    readonly unique?: true;
    readonly pattern?: string;
    readonly enum?: readonly string[];
  };
}

const partialDate: FieldRule = { constraints: { pattern: '\\d{4}(-\\d{2}(-\\d{2})?)?' } };
const slug = { constraints: { required: true, pattern: '[a-z0-9-]+' } } as const satisfies FieldRule;
const always: FieldRule = { constraints: { required: true } };
const mark: FieldRule = { constraints: { required: true, enum: ['S', 'P', 'I', '?'] } };
const address: FieldRule = { format: 'uri', constraints: { required: true } };

/** What each column of the register’s files promises; a column that is not here is a text that may be empty. */
const rules: Readonly<Record<string, FieldRule>> = {
  slug: { constraints: { ...slug.constraints, unique: true } },
  name: always,
  kind: { constraints: { required: true, enum: codesOf(kinds) } },
  kind_fr: always,
  siren: { constraints: { unique: true, pattern: '\\d{9}' } },
  siren_source: { format: 'uri' },
  commune_code: { constraints: { pattern: '\\d{5}|2[AB]\\d{3}' } },
  layer: { constraints: { enum: codesOf(layers) } },
  active_from: partialDate,
  active_until: partialDate,
  website: { format: 'uri' },

  mark,
  source: always,
  source_publisher: always,
  source_url: { format: 'uri' },
  source_date: partialDate,
  source_read_on: { type: 'date', constraints: { required: true } },
  profile: address,
  from: slug,
  from_name: always,
  to: slug,
  to_name: always,
  type: { constraints: { required: true, enum: codesOf(relationTypes) } },
  type_fr: always,
  from_date: partialDate,
  until_date: partialDate,
};

/** The description of a CSV of the register (Frictionless, Table Schema v1). */
export function tableSchema<Row>(
  table: 'acteurs' | 'relations',
  columns: readonly Column<Row>[],
  lang: Lang,
) {
  return {
    $schema: 'https://specs.frictionlessdata.io/schemas/table-schema.json',
    fields: columns.map(({ name, meaning }) => ({
      name,
      description: meaning[lang],
      type: 'string',
      ...rules[name],
    })),
    missingValues: [''],
    ...(table === 'acteurs'
      ? { primaryKey: 'slug' }
      : {
          foreignKeys: ['from', 'to'].map((field) => ({
            fields: field,
            reference: { resource: 'acteurs', fields: 'slug' },
          })),
        }),
  };
}
