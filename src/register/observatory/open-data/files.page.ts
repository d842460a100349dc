import { inLang, type Lang } from '#kit/base/i18n.ts';
import { may } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { type Batches, csvChunks } from '#kit/formats/csv-stream.ts';
import { download, json } from '#kit/http/answers.ts';
import type { FileStart } from '#kit/http/early-start.ts';
import { openToAll } from '#kit/http/open-route.ts';
import { streamOf } from '#kit/http/stream-of.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { inStep } from '#kit/jobs/export-progress.ts';
import { citedSources } from '#register/actors/actors/actor.queries.ts';
import { attributionsOf, sourcesOf } from '#register/actors/actors/json.rules.ts';
import type { Actor, FactSource } from '#register/actors/core/actor.rules.ts';
import { registerMediaTypes } from '#register/actors/core/media-types.rules.ts';
import { importPermissions } from '#register/actors/core/permissions.ts';
import { profileWords } from '#register/actors/core/profile.messages.ts';
import { territoryUrl } from '#register/actors/core/territory.page.ts';
import type { Field } from '#register/actors/fields/field.rules.ts';
import { actorFields } from '#register/actors/fields/queries.ts';
import { rowVersion } from '#register/actors/fields/version.rules.ts';
import { declaredStageKey } from '#register/actors/figures/data/stage.rules.ts';
import { type FileFigure, figureFileColumns, figureSchema } from '#register/actors/figures/export.rules.ts';
import { figureBatches } from '#register/actors/figures/figures.queries.ts';
import {
  type Column,
  lastActorColumns,
  relationFileColumns,
  teamCells,
} from '#register/actors/model/export-columns.rules.ts';
import { readFilters } from '#register/actors/search/read-filters.rules.ts';
import { aboutInFiles } from './about.page.ts';
import {
  actorBatches,
  type ChosenActors,
  chooseActors,
  relationBatches,
  storedBatches,
} from './batches.queries.ts';
import { tableSchema } from './documents.rules.ts';
import { readmeWords } from './messages.ts';
import { actorColumnsOf } from './queries.ts';
import { fileTotals } from './totals.queries.ts';
import {
  actorsGeoJsonFile,
  actorsJsonFile,
  figuresJsonFile,
  relationsJsonFile,
  tableChunks,
} from './writers.page.ts';

/** The team's copy has one more column, so that it can be edited and imported again without undoing later changes. */
async function versionedFields({ ctx, viewer }: Visit): Promise<Field[] | null> {
  if (!ctx.territory || !may(viewer, importPermissions, 'import.keep', ctx.territory.id)) return null;
  const absent = ['position', declaredStageKey];
  return (await actorFields(ctx)).filter((field) => field.public && !absent.includes(field.key));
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
  const type = registerMediaTypes[name.endsWith('.csv') ? 'csv' : 'parquet'];
  return openToAll(download(streamOf(tableChunks(name, columns, batches, territoryUrl(visit))), name, type));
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
  // The version was the last column before those for links and abroad existed, and keeps its place.
  const versionAt = columns.length - lastActorColumns.length;
  const [heads, url] = [
    columns.map((one) => one.name).toSpliced(versionAt, 0, 'row_version'),
    territoryUrl(visit),
  ];
  const chunks = csvChunks(heads, storedBatches(ctx, chosen, fields), ({ actor, stored }) => {
    const cells = teamCells(columns, actor, url);
    cells.splice(versionAt, 0, rowVersion(stored, fields));
    return cells;
  });
  return download(streamOf(chunks), 'acteurs.csv', registerMediaTypes.csv);
};

/** GET /acteurs.json: the list of the page with the same filters, whole, with its links, its sources and their attributions. */
export const showActorsJson: Screen = async (visit) => {
  const { ctx } = visit;
  const { request, notices } = readFilters(visit.url.searchParams);
  const chosen = await chooseActors(ctx, request);
  const links = await relationBatches(ctx, chosen);
  const notes = {
    about: await aboutInFiles(ctx, visit.lang),
    filters: request.filters,
    ignored: [...notices, ...chosen.ignored].map((one) => one.value),
    match: chosen.match,
    total: chosen.total,
  };
  const actors = inStep(ctx, [0, 80], actorBatches(ctx, chosen, 'links'));
  return actorsJsonFile(notes, actors, inStep(ctx, [80, 100], links), territoryUrl(visit));
};

/** GET /relations.csv: every dated link between listed actors, one line a link. */
export const showRelationsCsv: Screen = async (visit) =>
  tableFile(visit, 'relations.csv', relationFileColumns, await relationBatches(visit.ctx));

// The same rows as the CSV, for maps and for programs.

/** GET /acteurs.geojson: the list of the page with the same filters, one feature an actor. */
export const showActorsGeoJson: Screen = async (visit) => {
  const columns = await actorColumnsOf(visit.ctx);
  return actorsGeoJsonFile(columns, actorBatches(visit.ctx, await askedActors(visit)), territoryUrl(visit));
};

/** GET /acteurs.parquet: the list of the page with the same filters. */
export const showActorsParquet: Screen = async (visit) => {
  const batches = actorBatches(visit.ctx, await askedActors(visit));
  return tableFile(visit, 'acteurs.parquet', await actorColumnsOf(visit.ctx), batches);
};

/** GET /relations.json */
export const showRelationsJson: Screen = async (visit) => relationsJsonFile(await relationBatches(visit.ctx));

/** GET /relations.parquet */
export const showRelationsParquet: Screen = async (visit) =>
  tableFile(visit, 'relations.parquet', relationFileColumns, await relationBatches(visit.ctx));

/** GET /acteurs.schema.json: what the columns of /acteurs.csv hold and promise. */
export const showActorsSchema: Screen = async (visit) =>
  json(tableSchema('acteurs', await actorColumnsOf(visit.ctx), visit.lang));

/** GET /relations.schema.json */
export const showRelationsSchema: Screen = (visit) =>
  json(tableSchema('relations', relationFileColumns, visit.lang));

function askedFigures({ ctx, url }: Visit): Batches<FileFigure> {
  const { filters } = readFilters(url.searchParams).request;
  return figureBatches(ctx, filters);
}

/** GET /acteurs/chiffres.csv: every figure of the actors of the list, with the same filters, rivals included. */
export const showFiguresCsv: Screen = (visit) =>
  tableFile(visit, 'acteurs-chiffres.csv', figureFileColumns, askedFigures(visit));

/** GET /acteurs/chiffres.json: the same, with definitions, sources and attributions. `faits=oui` adds the totals. */
export const showFiguresJson: Screen = async (visit) => {
  const { ctx, url } = visit;
  if (url.searchParams.get('faits') !== 'oui') return figuresJsonFile(askedFigures(visit));
  const { filters } = readFilters(url.searchParams).request;
  const totals = await fileTotals(ctx, filters, Number(civilDay(ctx.now()).slice(0, 4)));
  return figuresJsonFile(askedFigures(visit), totals);
};

/** GET /acteurs/chiffres.schema.json: what each column of chiffres.csv holds and promises. */
export const showFiguresSchema: Screen = (visit) => json(figureSchema(visit.lang));

/** GET /acteurs-lisezmoi.txt: what stands beside the files: perimeter, columns, sources, attributions to repeat. */
export const showActorsReadme: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const about = await aboutInFiles(ctx, lang);
  return textFile(readmeText(sourcesOf([], await citedSources(ctx)), lang, about, await actorColumnsOf(ctx)));
};

function textFile(text: string): Response {
  return openToAll(new Response(text, { headers: { 'content-type': 'text/plain; charset=utf-8' } }));
}

function jsonStart(text: string, type?: string): () => FileStart {
  return () => ({ text, headers: json(null, 200, type).headers });
}

/** Of the files that read all their rows before their first line. */
export const fileStarts = {
  actorsJson: jsonStart('{\n  "about": ['),
  actorsGeoJson: jsonStart('{\n  "type": "FeatureCollection"', registerMediaTypes.geojson),
  otherJson: jsonStart('{\n  "attributions": ['),
  readme: ({ lang }: Visit): FileStart => ({ text: readmeWords.title[lang], headers: textFile('').headers }),
} as const;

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
