// Reads the places that src/app/prepared-places/ computes at build time, each part when it is first needed.
import { openSync, readSync } from 'node:fs';
import { type DroppingStore, dropWhenMemoryIsShort } from './memory-room.ts';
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
  epts: onePart,
  formerCodes: departmentOf,
  towns: itself,
  townBounds: onePart,
  outlines: itself,
  world: onePart,
  citiesAbroad: firstTwo,
  countryCentres: onePart,
  statesAbroad: onePart,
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

interface UsedPart<Value> {
  readonly entries: ReadonlyMap<string, Value>;
  usedAt: number;
}

/** A key always gives the same object, for as long as anything holds it. `keys` and `values` read the whole table. */
export class PreparedMap<Value> implements DroppingStore {
  readonly #table: PlaceTable;
  readonly #parts = new Map<string, UsedPart<Value>>();
  readonly #dropped = new Map<string, WeakRef<ReadonlyMap<string, Value>>>();
  /** Keeps a dropped part in memory while one of its objects is. */
  readonly #partOfValue = new WeakMap<object, ReadonlyMap<string, Value>>();

  constructor(table: PlaceTable) {
    this.#table = table;
    dropWhenMemoryIsShort(this);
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
    if (known) {
      known.usedAt = performance.now();
      return known.entries;
    }
    const entries = this.#dropped.get(name)?.deref() ?? this.#read(name);
    if (entries.size > 0) this.#parts.set(name, { entries, usedAt: performance.now() });
    return entries;
  }

  dropUnused(since: number): void {
    for (const [name, { entries, usedAt }] of this.#parts) {
      if (usedAt > since) continue;
      for (const value of entries.values())
        if (typeof value === 'object' && value !== null) this.#partOfValue.set(value, entries);
      this.#dropped.set(name, new WeakRef(entries));
      this.#parts.delete(name);
    }
  }

  #read(name: string): ReadonlyMap<string, Value> {
    const listed = this.#contents().find((one) => one[0] === name);
    if (!listed) return new Map();
    const { descriptor, partsStart } = file();
    const [, offset, length] = listed;
    return new Map(readJson<[string, Value][]>(descriptor, partsStart + offset, length));
  }

  #contents(): PlacesContents[string] {
    return file().contents[this.#table] ?? [];
  }
}
