import { inLang, type Lang } from '#kit/base/i18n.ts';
import { may } from '#kit/context/viewer.ts';
import { csvStream } from '#kit/formats/csv-stream.ts';
import { download, json } from '#kit/http/answers.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { listRelations } from '../actors/actor.queries.ts';
import { attributionsOf, sourcesOf } from '../actors/json.rules.ts';
import type { Actor, FactSource } from '../core/actor.rules.ts';
import { registerMediaTypes } from '../core/media-types.rules.ts';
import { importPermissions } from '../core/permissions.ts';
import { profileWords } from '../core/profile.messages.ts';
import { registerTexts, territoryUrl } from '../core/territory.page.ts';
import type { Field } from '../fields/field.rules.ts';
import { actorFields, storedActors } from '../fields/queries.ts';
import { rowVersion } from '../fields/version.rules.ts';
import { figureFileColumns, figureSchema, figuresDocument } from '../figures/export.rules.ts';
import { listFigures } from '../figures/figures.queries.ts';
import { type Column, relationFileColumns } from '../model/export-columns.rules.ts';
import { everyActor } from '../model/filters.rules.ts';
import { actorsInBatches, listActors } from '../search/list.queries.ts';
import { readFilters } from '../search/read-filters.rules.ts';
import {
  actorsDocument,
  actorsGeoJson,
  noPoints,
  registerCsv,
  registerParquet,
  relationsDocument,
  tableSchema,
} from './documents.rules.ts';
import { readmeWords } from './messages.ts';
import { actorColumnsOf, registerFile } from './queries.ts';

/** The team's copy has one more column, so that it can be edited and imported again without undoing later changes. */
async function versionedFields({ ctx, viewer }: Visit): Promise<Field[] | null> {
  if (!ctx.territory || !may(viewer, importPermissions, 'import.keep', ctx.territory.id)) return null;
  return (await actorFields(ctx)).filter((field) => field.public && field.key !== 'position');
}

/** GET /acteurs.csv: the list of the page with the same filters, whole, one line an actor. */
export const showActorsCsv: Screen = async (visit) => {
  const { request } = readFilters(visit.url.searchParams);
  const [columns, url] = [await actorColumnsOf(visit.ctx), territoryUrl(visit)];
  const batches = await actorsInBatches(visit.ctx, request);
  const fields = await versionedFields(visit);
  async function* rows(): AsyncGenerator<(string | number | null)[]> {
    for await (const actors of batches) {
      const stored = fields ? await storedActors(visit.ctx, { slugs: actors.map(({ slug }) => slug) }) : [];
      const versions = new Map(stored.map((one) => [one.slug, rowVersion(one, fields ?? [])]));
      for (const actor of actors) {
        const cells = columns.map((one) => one.cell(actor, url));
        yield fields ? [...cells, versions.get(actor.slug) ?? null] : cells;
      }
    }
  }
  const heads = [...columns.map((one) => one.name), ...(fields ? ['row_version'] : [])];
  return download(csvStream(heads, rows()), 'acteurs.csv', registerMediaTypes.csv);
};

/** GET /acteurs.json: the list of the page with the same filters, whole, with its links, its sources and their attributions. */
export const showActorsJson: Screen = async (visit) => {
  const { request, notices } = readFilters(visit.url.searchParams);
  const file = await registerFile(visit.ctx, request);
  const notes = {
    about: (await registerTexts(visit.ctx, visit.lang)).about,
    filters: request.filters,
    ignored: [...notices.map((one) => one.value), ...file.counts.ignored.map((one) => one.value)],
  };
  return json(actorsDocument(file, notes, territoryUrl(visit)));
};

/** GET /relations.csv: every dated link between listed actors, one line a link. */
export const showRelationsCsv: Screen = async (visit) => {
  const relations = await listRelations(visit.ctx, 'all');
  const text = registerCsv(relationFileColumns, relations, territoryUrl(visit));
  return download(text, 'relations.csv', registerMediaTypes.csv);
};

// The same rows as the CSV, for maps and for programs.

/** GET /acteurs.geojson: the list of the page with the same filters, one feature an actor. */
export const showActorsGeoJson: Screen = async (visit) => {
  const { request } = readFilters(visit.url.searchParams);
  const { actors } = await listActors(visit.ctx, request, 'all');
  return json(
    actorsGeoJson(actors, noPoints, territoryUrl(visit), await actorColumnsOf(visit.ctx)),
    200,
    registerMediaTypes.geojson,
  );
};

/** GET /acteurs.parquet: the list of the page with the same filters. */
export const showActorsParquet: Screen = async (visit) => {
  const { request } = readFilters(visit.url.searchParams);
  const { actors } = await listActors(visit.ctx, request, 'all');
  const bytes = registerParquet(await actorColumnsOf(visit.ctx), actors, territoryUrl(visit));
  return download(bytes, 'acteurs.parquet', registerMediaTypes.parquet);
};

/** GET /relations.json */
export const showRelationsJson: Screen = async (visit) =>
  json(relationsDocument(await listRelations(visit.ctx, 'all')));

/** GET /relations.parquet */
export const showRelationsParquet: Screen = async (visit) => {
  const relations = await listRelations(visit.ctx, 'all');
  const bytes = registerParquet(relationFileColumns, relations, territoryUrl(visit));
  return download(bytes, 'relations.parquet', registerMediaTypes.parquet);
};

/** GET /acteurs.schema.json: what the columns of /acteurs.csv hold and promise. */
export const showActorsSchema: Screen = async (visit) =>
  json(tableSchema('acteurs', await actorColumnsOf(visit.ctx), visit.lang));

/** GET /relations.schema.json */
export const showRelationsSchema: Screen = (visit) =>
  json(tableSchema('relations', relationFileColumns, visit.lang));

/** Company facts are added only on request: by default the file is the one that dated versions keep, and these hold no facts. */
function withFacts(visit: Visit): boolean {
  return visit.url.searchParams.get('faits') === 'oui';
}

/** GET /acteurs/chiffres.csv: every figure of the actors of the list, with the same filters, rivals included. */
export const showFiguresCsv: Screen = async (visit) => {
  const { request } = readFilters(visit.url.searchParams);
  const figures = await listFigures(visit.ctx, request.filters, withFacts(visit));
  const text = registerCsv(figureFileColumns, figures, territoryUrl(visit));
  return download(text, 'acteurs-chiffres.csv', registerMediaTypes.csv);
};

/** GET /acteurs/chiffres.json: the same, with definitions, sources and attributions. */
export const showFiguresJson: Screen = async (visit) => {
  const { request } = readFilters(visit.url.searchParams);
  return json(figuresDocument(await listFigures(visit.ctx, request.filters, withFacts(visit))));
};

/** GET /acteurs/chiffres.schema.json: what each column of chiffres.csv holds and promises. */
export const showFiguresSchema: Screen = (visit) => json(figureSchema(visit.lang));

/** GET /acteurs-lisezmoi.txt: what stands beside the files: perimeter, columns, sources, attributions to repeat. */
export const showActorsReadme: Screen = async (visit) => {
  const file = await registerFile(visit.ctx, { filters: everyActor, sort: 'name', page: 1 });
  const { about } = await registerTexts(visit.ctx, visit.lang);
  const text = readmeText(sourcesOf(file.actors, file.relations), visit.lang, about, file.columns);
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
