// Reads the places that src/app/prepared-places/ computes at build time, each part when it is first needed.
import { openSync, readSync } from 'node:fs';
import { placesFile } from './places-file.ts';

const departmentOf = (commune: string): string => commune.slice(0, /^9[78]/.test(commune) ? 3 : 2);
const firstTwo = (key: string): string => key.slice(0, 2);
const itself = (key: string): string => key;
const onePart = (): string => '';

/** For each table, the part that holds a key. */
export const partOfKey = {
  communes: departmentOf,
  communeEpcis: departmentOf,
  points: departmentOf,
  postcodes: firstTwo,
  names: firstTwo,
  formerNames: firstTwo,
  namedPlaces: firstTwo,
  shortNames: onePart,
  epcis: onePart,
  towns: itself,
  townBounds: onePart,
  outlines: itself,
  world: onePart,
} as const;

export type PlaceTable = keyof typeof partOfKey;

/** The offset is in bytes, from the end of the contents. */
export type PlacesContents = Record<string, [part: string, offset: number, length: number][]>;

/** The file's first line has this length, and gives that of the second: the contents. Each further line is a part. */
export const firstLineBytes = 10;

interface OpenFile {
  readonly descriptor: number;
  readonly contents: PlacesContents;
  readonly partsStart: number;
}

let opened: OpenFile | undefined;

/** It stays open, so that a new build does not change what a running server reads. */
function file(): OpenFile {
  if (opened) return opened;
  const descriptor = openSync(placesFile, 'r');
  const length = readJson<number>(descriptor, 0, firstLineBytes);
  const contents = readJson<PlacesContents>(descriptor, firstLineBytes, length);
  opened = { descriptor, contents, partsStart: firstLineBytes + length };
  return opened;
}

function readJson<Value>(descriptor: number, position: number, length: number): Value {
  const bytes = Buffer.allocUnsafe(length);
  return JSON.parse(bytes.toString('utf8', 0, readSync(descriptor, bytes, 0, length, position))) as Value;
}

/** A key always gives the same object. `keys` and `values` read the whole table. */
export class PreparedMap<Value> {
  readonly #table: PlaceTable;
  readonly #parts = new Map<string, ReadonlyMap<string, Value>>();

  constructor(table: PlaceTable) {
    this.#table = table;
  }

  get(key: string): Value | undefined {
    return this.part(partOfKey[this.#table](key)).get(key);
  }

  has(key: string): boolean {
    return this.get(key) !== undefined;
  }

  keys(): string[] {
    return this.#contents().flatMap(([name]) => [...this.part(name).keys()]);
  }

  values(): Value[] {
    return this.#contents().flatMap(([name]) => [...this.part(name).values()]);
  }

  part(name: string): ReadonlyMap<string, Value> {
    const known = this.#parts.get(name);
    if (known) return known;
    const listed = this.#contents().find((one) => one[0] === name);
    if (!listed) return new Map();
    const { descriptor, partsStart } = file();
    const [, offset, length] = listed;
    const part = new Map(readJson<[string, Value][]>(descriptor, partsStart + offset, length));
    this.#parts.set(name, part);
    return part;
  }

  #contents(): PlacesContents[string] {
    return file().contents[this.#table] ?? [];
  }
}
