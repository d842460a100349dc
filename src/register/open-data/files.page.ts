import { inLang, type Lang } from '#kit/base/i18n.ts';
import { may } from '#kit/context/viewer.ts';
import { type Batches, csvChunks } from '#kit/formats/csv-stream.ts';
import { parquetChunks } from '#kit/formats/parquet.ts';
import { download, json } from '#kit/http/answers.ts';
import { longJson } from '#kit/http/long-json.ts';
import { streamOf } from '#kit/http/stream-of.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { actorJson, attributionsOf, relationJson, sourcesOf } from '../actors/json.rules.ts';
import type { Actor, FactSource } from '../core/actor.rules.ts';
import { registerMediaTypes } from '../core/media-types.rules.ts';
import { importPermissions } from '../core/permissions.ts';
import { profileWords } from '../core/profile.messages.ts';
import { registerTexts, territoryUrl } from '../core/territory.page.ts';
import type { Field } from '../fields/field.rules.ts';
import { actorFields } from '../fields/queries.ts';
import { rowVersion } from '../fields/version.rules.ts';
import {
  type FileFigure,
  figureFileColumns,
  figureJson,
  figureSchema,
  figuresDocument,
} from '../figures/export.rules.ts';
import { figureBatches } from '../figures/figures.queries.ts';
import { type Column, relationFileColumns } from '../model/export-columns.rules.ts';
import { everyActor } from '../model/filters.rules.ts';
import { readFilters } from '../search/read-filters.rules.ts';
import {
  actorBatches,
  type ChosenActors,
  chooseActors,
  relationBatches,
  storedBatches,
} from './batches.queries.ts';
import { actorsDocument, actorsGeoJson, noPoints, tableSchema } from './documents.rules.ts';
import { readmeWords } from './messages.ts';
import { actorColumnsOf } from './queries.ts';

/** The team's copy has one more column, so that it can be edited and imported again without undoing later changes. */
async function versionedFields({ ctx, viewer }: Visit): Promise<Field[] | null> {
  if (!ctx.territory || !may(viewer, importPermissions, 'import.keep', ctx.territory.id)) return null;
  return (await actorFields(ctx)).filter((field) => field.public && field.key !== 'position');
}

function askedActors({ ctx, url }: Visit): Promise<ChosenActors> {
  return chooseActors(ctx, readFilters(url.searchParams).request);
}

/** `name` ends in the format. */
function tableFile<Row>(
  visit: Visit,
  name: `${string}.${'csv' | 'parquet'}`,
  columns: readonly Column<Row>[],
  batches: Batches<Row>,
): Response {
  const [heads, url] = [columns.map((one) => one.name), territoryUrl(visit)];
  const cells = (row: Row): (string | null)[] => columns.map((one) => one.cell(row, url));
  return name.endsWith('.csv')
    ? download(streamOf(csvChunks(heads, batches, cells)), name, registerMediaTypes.csv)
    : download(streamOf(parquetChunks(heads, batches, cells)), name, registerMediaTypes.parquet);
}

/** Gathers the sources of rows that are read in batches. */
class CitedSources {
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

/** GET /acteurs.csv: the list of the page with the same filters, whole, one line an actor. */
export const showActorsCsv: Screen = async (visit) => {
  const { ctx } = visit;
  const [columns, fields, chosen] = [
    await actorColumnsOf(ctx),
    await versionedFields(visit),
    await askedActors(visit),
  ];
  if (!fields) return tableFile(visit, 'acteurs.csv', columns, actorBatches(ctx, chosen));
  const [heads, url] = [[...columns.map((one) => one.name), 'row_version'], territoryUrl(visit)];
  const chunks = csvChunks(heads, storedBatches(ctx, chosen), ({ actor, stored }) => {
    const cells = columns.map((one) => one.cell(actor, url));
    cells.push(rowVersion(stored, fields));
    return cells;
  });
  return download(streamOf(chunks), 'acteurs.csv', registerMediaTypes.csv);
};

/** GET /acteurs.json: the list of the page with the same filters, whole, with its links, its sources and their attributions. */
export const showActorsJson: Screen = (visit) =>
  longJson(async (newRows) => {
    const [{ ctx }, url] = [visit, territoryUrl(visit)];
    const { request, notices } = readFilters(visit.url.searchParams);
    const chosen = await chooseActors(ctx, request);
    const links = await relationBatches(ctx, chosen);
    const [actors, relations, cited] = [newRows(), newRows(), new CitedSources()];
    for await (const some of actorBatches(ctx, chosen, 'links')) {
      cited.add(some, []);
      await actors.add(some.map((actor) => actorJson(actor, url)));
    }
    for await (const some of links) {
      cited.add([], some);
      await relations.add(some.map(relationJson));
    }
    const notes = {
      about: (await registerTexts(ctx, visit.lang)).about,
      filters: request.filters,
      ignored: [...notices, ...chosen.ignored].map((one) => one.value),
    };
    const empty = actorsDocument({ counts: chosen, actors: [], relations: [] }, notes, url);
    return { ...empty, ...cited.members(), actors, relations };
  });

/** GET /relations.csv: every dated link between listed actors, one line a link. */
export const showRelationsCsv: Screen = async (visit) =>
  tableFile(visit, 'relations.csv', relationFileColumns, await relationBatches(visit.ctx));

// The same rows as the CSV, for maps and for programs.

/** GET /acteurs.geojson: the list of the page with the same filters, one feature an actor. */
export const showActorsGeoJson: Screen = (visit) =>
  longJson(async (newRows) => {
    const [columns, url] = [await actorColumnsOf(visit.ctx), territoryUrl(visit)];
    const [features, cited] = [newRows(), new CitedSources()];
    for await (const some of actorBatches(visit.ctx, await askedActors(visit))) {
      cited.add(some, []);
      await features.add(actorsGeoJson(some, noPoints, url, columns).features);
    }
    return { ...actorsGeoJson([], noPoints, url), attributions: cited.members().attributions, features };
  }, registerMediaTypes.geojson);

/** GET /acteurs.parquet: the list of the page with the same filters. */
export const showActorsParquet: Screen = async (visit) => {
  const batches = actorBatches(visit.ctx, await askedActors(visit));
  return tableFile(visit, 'acteurs.parquet', await actorColumnsOf(visit.ctx), batches);
};

/** GET /relations.json */
export const showRelationsJson: Screen = (visit) =>
  longJson(async (newRows) => {
    const [relations, cited] = [newRows(), new CitedSources()];
    for await (const some of await relationBatches(visit.ctx)) {
      cited.add([], some);
      await relations.add(some.map(relationJson));
    }
    return { ...cited.members(), relations };
  });

/** GET /relations.parquet */
export const showRelationsParquet: Screen = async (visit) =>
  tableFile(visit, 'relations.parquet', relationFileColumns, await relationBatches(visit.ctx));

/** GET /acteurs.schema.json: what the columns of /acteurs.csv hold and promise. */
export const showActorsSchema: Screen = async (visit) =>
  json(tableSchema('acteurs', await actorColumnsOf(visit.ctx), visit.lang));

/** GET /relations.schema.json */
export const showRelationsSchema: Screen = (visit) =>
  json(tableSchema('relations', relationFileColumns, visit.lang));

/** Company facts are added only on request: by default the file is the one that dated versions keep, and these hold no facts. */
function askedFigures({ ctx, url }: Visit): Batches<FileFigure> {
  const { filters } = readFilters(url.searchParams).request;
  return figureBatches(ctx, filters, url.searchParams.get('faits') === 'oui');
}

/** GET /acteurs/chiffres.csv: every figure of the actors of the list, with the same filters, rivals included. */
export const showFiguresCsv: Screen = (visit) =>
  tableFile(visit, 'acteurs-chiffres.csv', figureFileColumns, askedFigures(visit));

/** GET /acteurs/chiffres.json: the same, with definitions, sources and attributions. */
export const showFiguresJson: Screen = (visit) =>
  longJson(async (newRows) => {
    const [figures, cited, byIndicator] = [newRows(), new CitedSources(), new Map<string, FileFigure>()];
    for await (const some of askedFigures(visit)) {
      cited.add([], some);
      for (const one of some) byIndicator.set(one.indicator.code, one);
      await figures.add(some.map(figureJson));
    }
    return { ...figuresDocument([...byIndicator.values()]), ...cited.members(), figures };
  });

/** GET /acteurs/chiffres.schema.json: what each column of chiffres.csv holds and promises. */
export const showFiguresSchema: Screen = (visit) => json(figureSchema(visit.lang));

/** GET /acteurs-lisezmoi.txt: what stands beside the files: perimeter, columns, sources, attributions to repeat. */
export const showActorsReadme: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const chosen = await chooseActors(ctx, { filters: everyActor, sort: 'name', page: 1 });
  const cited = new CitedSources();
  for await (const some of actorBatches(ctx, chosen)) cited.add(some, []);
  for await (const some of await relationBatches(ctx)) cited.add([], some);
  const { about } = await registerTexts(ctx, lang);
  const text = readmeText(cited.members().sources, lang, about, await actorColumnsOf(ctx));
  return new Response(text, { headers: { 'content-type': 'text/plain; charset=utf-8' } });
};

/** What stands beside the files, in one language. */
export function readmeText(
  sources: readonly FactSource[],
  lang: Lang,
  about: readonly string[],
  actorColumns: readonly Column<Actor>[],
): string {
  const w = inLang(readmeWords, lang);
  const columnLines = <Row>(columns: readonly Column<Row>[]) =>
    columns.map((one) => `  ${one.name.padEnd(18)}${one.meaning[lang]}`);
  const lines = [
    w.title,
    '',
    ...about.map((sentence) => `- ${sentence}`),
    '',
    w.format,
    '',
    'acteurs.csv',
    ...columnLines(actorColumns),
    '',
    'relations.csv',
    ...columnLines(relationFileColumns),
    '',
    'acteurs.json',
    `  ${w.json}`,
    '',
    'acteurs.geojson',
    `  ${w.geojson}`,
    '',
    'acteurs.parquet, relations.parquet',
    `  ${w.parquet}`,
    '',
    'acteurs.schema.json, relations.schema.json',
    `  ${w.schema}`,
    '',
    w.attributions,
    ...attributionsOf(sources).map((text) => `- ${text}`),
    '',
    w.sources,
    ...sources.map(
      (one) =>
        `- ${one.slug} : ${one.publisher}, ${one.title}, ${one.url ?? profileWords.internalSource[lang]}`,
    ),
  ];
  return `${lines.join('\n')}\n`;
}
