import { sha256 } from '#kit/base/ids.ts';
import type { FactSource } from '#register/actors/core/actor.rules.ts';

/** A version of the register as it was published: what it held, and under which print. */
export interface PublishedVersion {
  readonly id: string;
  readonly number: number;
  readonly at: Date;
  readonly actors: number;
  readonly relations: number;
  readonly print: string;
  /** Its files are not served. Their hashes still are. */
  readonly isWithdrawn: boolean;
}

/** The kind of record under which withdrawals are stored. */
export const versionKind = 'register/directory_version';

/** The subject of a version’s files, and of its act in the journal. */
export function versionSubject(id: string): string {
  return `register/publication/${id}`;
}

/** Where a version is read. */
export function versionPath(number: number): string {
  return `/donnees/registre/${number}`;
}

/** A file of the register, ready to be stored. */
export interface DrawnFile {
  readonly name: string;
  readonly mediaType: string;
  readonly size: number;
  readonly sha256: string;
  readonly open: () => ReadableStream<Uint8Array>;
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
    resources: files.map(({ name, mediaType, size, sha256: hash }) => ({
      name: name.replaceAll('.', '-'),
      path: name,
      format: name.split('.').at(-1) ?? '',
      mediatype: mediaType,
      bytes: size,
      hash: `sha256:${hash}`,
      ...(about.schemas[name] !== undefined && {
        profile: 'tabular-data-resource',
        schema: about.schemas[name],
      }),
    })),
  };
}

/** What makes a version: its files, by name and content. Two versions with one print say the same. */
export function printOf(files: readonly DrawnFile[]): string {
  const lines = files.map((file) => `${file.sha256}  ${file.name}\n`).sort();
  return sha256(lines.join(''));
}

/** The register as it is now, in every format. */
export interface DrawnRegister {
  readonly actors: number;
  readonly relations: number;
  readonly files: readonly DrawnFile[];
  /** The file that says what the others are, once the number of the version is known. */
  readonly describe: (number: number, at: Date) => Promise<DrawnFile>;
  /** Frees the temporary files. */
  readonly close: () => Promise<unknown>;
}
