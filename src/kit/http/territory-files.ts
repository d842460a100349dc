import type { Said } from '../base/i18n.ts';
import type { Ctx } from '../context/ctx.ts';
import type { DataDeclaration } from '../context/data-declaration.ts';
import type { Scope } from '../context/scope.ts';
import type { ZipEntry } from '../files/zip-stream.ts';
import { jsonText } from './answers.ts';
import { found } from './stop.ts';
import type { Visit } from './visit.ts';

/** A feature's files in the territory's download. */
export interface TerritoryFiles {
  /** Their lines in the archive's README. */
  readonly contents: Said;
  write(visit: Visit): AsyncIterable<ZipEntry>;
}

export interface DataWithFiles extends DataDeclaration {
  readonly territoryFiles?: TerritoryFiles;
}

export function readmeLine(file: string, { fr, en }: Said): Said {
  return { fr: `${file} : ${fr}`, en: `${file}: ${en}` };
}

/** One JSON file of a few records, left out when there is none. */
export function jsonFile(
  file: string,
  about: Said,
  read: (ctx: Ctx, territory: Scope) => Promise<readonly unknown[]>,
): TerritoryFiles {
  return {
    contents: readmeLine(file, about),
    async *write({ ctx }) {
      const records = await read(ctx, found(ctx.territory));
      if (records.length > 0) yield { path: file.split('/'), content: jsonText(records) };
    },
  };
}
