// The register's long files, from rows in batches. Downloads and published versions both come from here.

import { type Batches, csvChunks } from '#kit/formats/csv-stream.ts';
import { parquetChunks } from '#kit/formats/parquet.ts';
import { longJson } from '#kit/http/long-json.ts';
import { actorJson, attributionsOf, relationJson, sourcesOf } from '#register/actors/actors/json.rules.ts';
import type { Actor, ActorRelation, FactSource } from '#register/actors/core/actor.rules.ts';
import { registerMediaTypes } from '#register/actors/core/media-types.rules.ts';
import { type FileFigure, figureJson, figuresDocument } from '#register/actors/figures/export.rules.ts';
import type { Column } from '#register/actors/model/export-columns.rules.ts';
import { actorsGeoJson, type ListNotes, noPoints } from './documents.rules.ts';
import type { FileTotals } from './totals.rules.ts';

/** Gathers the sources of rows that are read in batches. */
export class CitedSources {
  readonly #bySlug = new Map<string, { source: FactSource }>();

  add(...rows: Parameters<typeof sourcesOf>): void {
    for (const source of sourcesOf(...rows)) this.#bySlug.set(source.slug, { source });
  }

  /** As a document has them. */
  members(): { attributions: readonly string[]; sources: readonly FactSource[] } {
    const sources = sourcesOf([], [...this.#bySlug.values()]);
    return { attributions: attributionsOf(sources), sources };
  }
}

/** `name` ends in the format. */
export function tableChunks<Row>(
  name: `${string}.${'csv' | 'parquet'}`,
  columns: readonly Column<Row>[],
  batches: Batches<Row>,
  url: string,
  parquetGroupRows?: number,
): AsyncGenerator<string | Uint8Array> {
  const heads = columns.map((one) => one.name);
  const cells = (row: Row): (string | null)[] => columns.map((one) => one.cell(row, url));
  return name.endsWith('.csv')
    ? csvChunks(heads, batches, cells)
    : parquetChunks(heads, batches, cells, parquetGroupRows);
}

/** The actors, the links that touch them, and the sources of both with their attributions. */
export function actorsJsonFile(
  notes: ListNotes,
  actorRows: Batches<Actor>,
  links: Batches<ActorRelation>,
  url: string,
): Promise<Response> {
  return longJson(async (newRows) => {
    const [actors, relations, cited] = [newRows(), newRows(), new CitedSources()];
    for await (const some of actorRows) {
      cited.add(some, []);
      await actors.add(some.map((actor) => actorJson(actor, url)));
    }
    for await (const some of links) {
      cited.add([], some);
      await relations.add(some.map(relationJson));
    }
    const { about, filters, ignored, match, total } = notes;
    return { about, filters, ignored, match, total, ...cited.members(), actors, relations };
  });
}

export function actorsGeoJsonFile(
  columns: readonly Column<Actor>[],
  actors: Batches<Actor>,
  url: string,
): Promise<Response> {
  return longJson(async (newRows) => {
    const [features, cited] = [newRows(), new CitedSources()];
    for await (const some of actors) {
      cited.add(some, []);
      await features.add(actorsGeoJson(some, noPoints, url, columns).features);
    }
    return { ...actorsGeoJson([], noPoints, url), attributions: cited.members().attributions, features };
  }, registerMediaTypes.geojson);
}

export function relationsJsonFile(links: Batches<ActorRelation>): Promise<Response> {
  return longJson(async (newRows) => {
    const [relations, cited] = [newRows(), new CitedSources()];
    for await (const some of links) {
      cited.add([], some);
      await relations.add(some.map(relationJson));
    }
    return { ...cited.members(), relations };
  });
}

export function figuresJsonFile(rows: Batches<FileFigure>, totals?: FileTotals): Promise<Response> {
  return longJson(async (newRows) => {
    const [figures, cited, byIndicator] = [newRows(), new CitedSources(), new Map<string, FileFigure>()];
    for await (const some of rows) {
      cited.add([], some);
      for (const one of some) byIndicator.set(one.indicator.code, one);
      await figures.add(some.map(figureJson));
    }
    return {
      ...figuresDocument([...byIndicator.values()]),
      ...cited.members(),
      figures,
      ...(totals && { totals }),
    };
  });
}
