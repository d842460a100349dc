// bin/prepare-places.mjs runs this with the path to write. `#kit/base/prepared-places.ts` reads the file.
import { writeFileSync } from 'node:fs';
import {
  firstLineBytes,
  type PlacesContents,
  type PlaceTable,
  partOfKey,
} from '#kit/base/prepared-places.ts';
import { abroadTables } from './cities-abroad.ts';
import { communeTables } from './communes.ts';
import { outlineTables } from './outlines.ts';
import { townTables } from './towns.ts';

const tables: Record<PlaceTable, ReadonlyMap<string, unknown>> = {
  ...outlineTables(),
  ...communeTables(),
  ...townTables(),
  ...abroadTables(),
};

const contents: PlacesContents = {};
const lines: Buffer[] = [];
let offset = 0;
for (const table of Object.keys(tables) as PlaceTable[]) {
  contents[table] = [];
  for (const [part, entries] of Map.groupBy(tables[table], (entry) => partOfKey[table](entry[0]))) {
    const line = Buffer.from(`${JSON.stringify(entries)}\n`);
    contents[table].push([part, offset, line.length]);
    lines.push(line);
    offset += line.length;
  }
}
const contentsLine = Buffer.from(`${JSON.stringify(contents)}\n`);
const firstLine = Buffer.from(`${contentsLine.length}\n`.padStart(firstLineBytes));
writeFileSync(process.argv[2] ?? '', Buffer.concat([firstLine, contentsLine, ...lines]), { flush: true });
