import { sha256 } from '#kit/base/ids.ts';
import { jsonText } from '#kit/http/answers.ts';
import { attributionsOf, sourcesOf } from '../actors/json.rules.ts';
import type { FactSource } from '../core/actor.rules.ts';
import { registerMediaTypes } from '../core/media-types.rules.ts';
import {
  type FileFigure,
  figureFileColumns,
  figureSchema,
  figuresDocument,
} from '../figures/export.rules.ts';
import { relationFileColumns } from '../model/export-columns.rules.ts';
import {
  actorsDocument,
  actorsGeoJson,
  type ListedActors,
  type ListNotes,
  noPoints,
  registerCsv,
  registerParquet,
  relationsDocument,
  tableSchema,
} from './documents.rules.ts';

/** A version of the register as it was published: what it held, and under which print. */
export interface PublishedVersion {
  readonly id: string;
  readonly number: number;
  readonly at: Date;
  readonly actors: number;
  readonly relations: number;
  readonly print: string;
}

/** The subject of a version’s files, and of its act in the journal. */
export function versionSubject(id: string): string {
  return `register/publication/${id}`;
}

/** Where a version is read. */
export function versionPath(number: number): string {
  return `/donnees/registre/${number}`;
}

/** A file of the register, ready to be served, kept or written. */
export interface DrawnFile {
  readonly name: string;
  readonly mediaType: string;
  readonly bytes: Uint8Array<ArrayBuffer>;
}

export const openLicence = {
  name: 'etalab-2.0',
  title: 'Licence Ouverte / Open Licence 2.0 (Etalab)',
  path: 'https://www.etalab.gouv.fr/licence-ouverte-open-licence/',
} as const;

interface Described {
  readonly number: number;
  readonly at: Date;
  readonly title: string;
  readonly description: string;
  readonly homepage: string;
  readonly sources: readonly FactSource[];
  readonly attributions: readonly string[];
  readonly schemas: Readonly<Record<string, unknown>>;
}

/** What stands beside the files of one version (Frictionless, Data Package v1): what each is, its print, the sources, the licence. */
export function dataPackage(files: readonly DrawnFile[], about: Described) {
  return {
    profile: 'data-package',
    name: 'registre-des-acteurs',
    version: `${about.number}.0.0`,
    created: about.at.toISOString(),
    title: about.title,
    description: about.description,
    homepage: about.homepage,
    licenses: [openLicence],
    sources: about.sources.map(({ title, url, publisher, licence }) => ({
      title: `${publisher}, ${title}`,
      ...(url !== null && { path: url }),
      ...(licence !== null && { licence }),
    })),
    attributions: about.attributions,
    resources: files.map(({ name, mediaType, bytes }) => ({
      name: name.replaceAll('.', '-'),
      path: name,
      format: name.split('.').at(-1) ?? '',
      mediatype: mediaType,
      bytes: bytes.byteLength,
      hash: `sha256:${sha256(bytes)}`,
      ...(about.schemas[name] !== undefined && {
        profile: 'tabular-data-resource',
        schema: about.schemas[name],
      }),
    })),
  };
}

/** What makes a version: its files, by name and content. Two versions with one print say the same. */
export function printOf(files: readonly DrawnFile[]): string {
  const lines = files.map(({ name, bytes }) => `${sha256(bytes)}  ${name}\n`).sort();
  return sha256(lines.join(''));
}

/** The register as it is now, in every format. */
export interface DrawnRegister {
  readonly actors: number;
  readonly relations: number;
  readonly files: readonly DrawnFile[];
  /** The file that says what the others are, once the number of the version is known. */
  readonly describe: (number: number, at: Date) => DrawnFile;
}

/** What is said beside the rows, in the language of the files. */
export interface RegisterSayings {
  readonly notes: ListNotes;
  readonly readme: string;
  readonly title: string;
  readonly description: string;
}

/** Draws every file of the register, each byte for byte what its own address serves. */
export function drawRegister(
  file: ListedActors,
  figures: readonly FileFigure[],
  said: RegisterSayings,
  publicUrl: string,
): DrawnRegister {
  const { columns, actors, relations } = file;
  const schemas = {
    'acteurs.csv': tableSchema('acteurs', columns, 'fr'),
    'relations.csv': tableSchema('relations', relationFileColumns, 'fr'),
    'acteurs-chiffres.csv': figureSchema('fr'),
  };
  const files = [
    textFile('acteurs.csv', registerCsv(columns, actors, publicUrl)),
    textFile('acteurs.json', jsonText(actorsDocument(file, said.notes, publicUrl))),
    textFile('acteurs.geojson', jsonText(actorsGeoJson(actors, noPoints, publicUrl, columns))),
    bytesFile('acteurs.parquet', registerParquet(columns, actors, publicUrl)),
    textFile('acteurs.schema.json', jsonText(schemas['acteurs.csv'])),
    textFile('relations.csv', registerCsv(relationFileColumns, relations, publicUrl)),
    textFile('relations.json', jsonText(relationsDocument(relations))),
    bytesFile('relations.parquet', registerParquet(relationFileColumns, relations, publicUrl)),
    textFile('relations.schema.json', jsonText(schemas['relations.csv'])),
    textFile('acteurs-chiffres.csv', registerCsv(figureFileColumns, figures, publicUrl)),
    textFile('acteurs-chiffres.json', jsonText(figuresDocument(figures))),
    textFile('acteurs-chiffres.schema.json', jsonText(schemas['acteurs-chiffres.csv'])),
    textFile('acteurs-lisezmoi.txt', said.readme),
  ];
  const read = new Map(
    [...sourcesOf(actors, relations), ...figures.map((one) => one.source)].map((one) => [one.slug, one]),
  );
  const sources = [...read.values()].sort((a, b) => (a.slug < b.slug ? -1 : 1));
  return {
    actors: actors.length,
    relations: relations.length,
    files,
    describe: (number, at) =>
      textFile(
        'datapackage.json',
        jsonText(
          dataPackage(files, {
            number,
            at,
            title: said.title,
            description: said.description,
            homepage: `${publicUrl}/donnees/registre/${number}`,
            sources,
            attributions: attributionsOf(sources),
            schemas,
          }),
        ),
      ),
  };
}

function textFile(name: string, text: string): DrawnFile {
  return bytesFile(name, new TextEncoder().encode(text));
}

function bytesFile(name: string, bytes: Uint8Array<ArrayBuffer>): DrawnFile {
  const ending = name.split('.').at(-1) as keyof typeof registerMediaTypes;
  return { name, mediaType: registerMediaTypes[ending], bytes };
}
