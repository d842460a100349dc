// Writes the files of a version to temporary files. The rows are read once, so every format holds the same ones.
import { createHash } from 'node:crypto';
import { journalPosition } from '#journal/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { savedBatches, TemporaryFile } from '#kit/files/temporary-file.ts';
import type { Batches } from '#kit/formats/csv-stream.ts';
import { jsonText } from '#kit/http/answers.ts';
import { streamOf } from '#kit/http/stream-of.ts';
import type { Visit } from '#kit/http/visit.ts';
import { inStep, withProgress } from '#kit/jobs/export-progress.ts';
import type { Actor, ActorRelation } from '#register/actors/core/actor.rules.ts';
import { registerMediaTypes } from '#register/actors/core/media-types.rules.ts';
import { territoryUrl } from '#register/actors/core/territory.page.ts';
import { type FileFigure, figureFileColumns, figureSchema } from '#register/actors/figures/export.rules.ts';
import { figureBatches } from '#register/actors/figures/figures.queries.ts';
import { type Column, relationFileColumns } from '#register/actors/model/export-columns.rules.ts';
import { readFilters } from '#register/actors/search/read-filters.rules.ts';
import { aboutInFiles } from './about.page.ts';
import { actorBatches, chooseActors, relationBatches } from './batches.queries.ts';
import { type ListNotes, tableSchema } from './documents.rules.ts';
import { readmeText } from './files.page.ts';
import { versionWords } from './messages.ts';
import { actorColumnsOf } from './queries.ts';
import { type DrawnFile, type DrawnRegister, dataPackage, printOf, versionPath } from './versions.rules.ts';
import {
  actorsGeoJsonFile,
  actorsJsonFile,
  CitedSources,
  figuresJsonFile,
  relationsJsonFile,
  tableChunks,
} from './writers.page.ts';

const attemptsMax = 4;

/** With another size, an unchanged register would no longer have the hash of its last version. */
const parquetGroupRows = 100_000;

/** The percentages of the bar, by each part's usual share of the time. */
const steps = {
  actors: [0, 30],
  relations: [30, 35],
  figures: [35, 40],
  csv: [40, 50],
  json: [50, 65],
  geojson: [65, 80],
  parquet: [80, 95],
} as const;

/**
 * Every file of the register as it was at one moment; null if it kept changing. No transaction is held, so the files are accepted
 * when nothing was written while their rows were read, or when the previous attempt gave the same files.
 */
export async function drawRegister(visit: Visit): Promise<DrawnRegister | null> {
  // A GET would otherwise keep the caches of the journal row that it first saw.
  const { pageRead: _pageRead, ...ctx } = visit.ctx;
  let previous: string | null = null;
  for (let attempt = 0; attempt < attemptsMax; attempt += 1) {
    const opened: TemporaryFile[] = [];
    const newFile = (): TemporaryFile => {
      const file = new TemporaryFile();
      opened.push(file);
      return file;
    };
    const close = (): Promise<unknown> => Promise.all(opened.map((file) => file.close()));
    try {
      const before = await journalPosition(ctx);
      const rows = await readRows(ctx, newFile);
      const after = await journalPosition(ctx);
      const drawn = await writeFiles(ctx, rows, territoryUrl(visit), newFile);
      const print = printOf(drawn.files);
      if (before.hash === after.hash || print === previous) return { ...drawn, close };
      previous = print;
    } catch (error) {
      await close();
      throw error;
    }
    await close();
  }
  return null;
}

interface Rows {
  readonly notes: ListNotes;
  readonly columns: readonly Column<Actor>[];
  readonly actors: Batches<Actor>;
  readonly relations: Batches<ActorRelation>;
  readonly figures: Batches<FileFigure>;
}

async function readRows(ctx: Visit['ctx'], newFile: () => TemporaryFile): Promise<Rows> {
  const { request } = readFilters(new URLSearchParams());
  const chosen = await chooseActors(ctx, request);
  const about = await aboutInFiles(ctx, 'fr');
  const save = <Row>(step: keyof typeof steps, batches: Batches<Row>): Promise<Batches<Row>> =>
    savedBatches(newFile(), inStep(ctx, steps[step], batches));
  return {
    notes: { about, filters: request.filters, ignored: [], match: chosen.match, total: chosen.total },
    columns: await actorColumnsOf(ctx),
    actors: await save('actors', actorBatches(ctx, chosen, 'links')),
    relations: await save('relations', await relationBatches(ctx, chosen)),
    figures: await save('figures', figureBatches(ctx, request.filters)),
  };
}

async function writeFiles(
  ctx: Visit['ctx'],
  { notes, columns, actors, relations, figures }: Rows,
  url: string,
  newFile: () => TemporaryFile,
): Promise<Omit<DrawnRegister, 'close'>> {
  const write = (name: string, content: Content): Promise<DrawnFile> => writeFile(newFile(), name, content);
  const table = <Row>(
    name: `${string}.${'csv' | 'parquet'}`,
    its: readonly Column<Row>[],
    rows: Batches<Row>,
  ): Promise<DrawnFile> => write(name, tableChunks(name, its, rows, url, parquetGroupRows));
  const cited = new CitedSources();
  let relationCount = 0;
  for await (const some of actors) cited.add(some, []);
  for await (const some of relations) {
    cited.add([], some);
    relationCount += some.length;
  }
  // The text file does not list the sources of the figures.
  const readme = readmeText(cited.members().sources, 'fr', notes.about, columns);
  for await (const some of figures) cited.add([], some);
  const schemas = {
    'acteurs.csv': tableSchema('acteurs', columns, 'fr'),
    'relations.csv': tableSchema('relations', relationFileColumns, 'fr'),
    'acteurs-chiffres.csv': figureSchema('fr'),
  };
  const actorsFor = (step: keyof typeof steps): Batches<Actor> =>
    inStep(ctx, steps[step], withProgress(ctx, notes.total, actors));
  const files = [
    await table('acteurs.csv', columns, actorsFor('csv')),
    await write('acteurs.json', await actorsJsonFile(notes, actorsFor('json'), relations, url)),
    await write('acteurs.geojson', await actorsGeoJsonFile(columns, actorsFor('geojson'), url)),
    await table('acteurs.parquet', columns, actorsFor('parquet')),
    await write('acteurs.schema.json', [jsonText(schemas['acteurs.csv'])]),
    await table('relations.csv', relationFileColumns, relations),
    await write('relations.json', await relationsJsonFile(relations)),
    await table('relations.parquet', relationFileColumns, relations),
    await write('relations.schema.json', [jsonText(schemas['relations.csv'])]),
    await table('acteurs-chiffres.csv', figureFileColumns, figures),
    await write('acteurs-chiffres.json', await figuresJsonFile(figures)),
    await write('acteurs-chiffres.schema.json', [jsonText(schemas['acteurs-chiffres.csv'])]),
    await write('acteurs-lisezmoi.txt', [readme]),
  ];
  const describe = (number: number, at: Date): Promise<DrawnFile> => {
    const described = dataPackage(files, {
      number,
      at,
      title: inLang(versionWords, 'fr').datasetTitle,
      description: notes.about.join(' '),
      homepage: url + versionPath(number),
      ...cited.members(),
      schemas,
    });
    return write('datapackage.json', [jsonText(described)]);
  };
  return { actors: notes.total, relations: relationCount, files, describe };
}

type Content = Response | AsyncIterable<string | Uint8Array> | readonly string[];

async function writeFile(file: TemporaryFile, name: string, content: Content): Promise<DrawnFile> {
  const hash = createHash('sha256');
  for await (const chunk of content instanceof Response ? (content.body ?? []) : content) {
    hash.update(chunk);
    await file.append(chunk);
  }
  const ending = name.split('.').at(-1) as keyof typeof registerMediaTypes;
  return {
    name,
    mediaType: registerMediaTypes[ending],
    size: file.size,
    sha256: hash.digest('hex'),
    open: () => streamOf(file.chunks()),
  };
}
