// V8 ends the process when its heap is full. Work that grows with the data asks for room first, and is refused if there is none.

export class MemoryShort extends Error {
  constructor() {
    super('Not enough memory for this request: give Totem more memory');
  }
}

/** Frees what it can, and answers whether so many more bytes fit. */
export type RoomMaker = (bytes: number) => boolean;

let makeRoom: RoomMaker | null = null;

export function setRoomMaker(maker: RoomMaker | null): void {
  makeRoom = maker;
}

let hasLittleMemory = false;

export function setSmallHost(isSmall: boolean): void {
  hasLittleMemory = isSmall;
}

/** Whether there is no room for a second embedded database beside the first. */
export function isSmallHost(): boolean {
  return hasLittleMemory;
}

/** Fewer rows are never refused, so that signing in, saving a form and the refusal's own page keep working. */
const manyRows = 500;

/** Throws `MemoryShort` unless there is room to compute from so many rows. */
export function requireRoom(rows: number, bytesEach = 150): void {
  if (rows >= manyRows && makeRoom?.(rows * bytesEach) === false) throw new MemoryShort();
}

/**
 * Runs a read again from an empty heap if it is refused. While it held a cached list, all that earlier requests had memoized
 * for that list stayed in memory too.
 */
export async function retryWithRoom<Value>(read: () => Value | Promise<Value>): Promise<Value> {
  try {
    return await read();
  } catch (error) {
    if (!(error instanceof MemoryShort)) throw error;
  }
  // A weak reference holds its value until the end of the turn in which it was read.
  await new Promise((resolve) => setTimeout(resolve));
  makeRoom?.(Infinity);
  return read();
}

/** Holds values that can be computed or read again, and gives them up when memory is short. */
export interface DroppingStore {
  /** Forgets the values that were last asked for at or before this time, by `performance.now()`. */
  dropUnused(since: number): void;
}

/** Held weakly, so that a store that nothing uses is freed. */
const stores = new Set<WeakRef<DroppingStore>>();
const forget = new FinalizationRegistry((reference: WeakRef<DroppingStore>) => stores.delete(reference));

export function dropWhenMemoryIsShort(store: DroppingStore): void {
  const reference = new WeakRef(store);
  stores.add(reference);
  forget.register(store, reference);
}

/** Drops from every listed store the values that were not asked for in the last `ms` milliseconds. */
export function dropUnusedValues(ms: number): void {
  const since = performance.now() - ms;
  for (const store of stores) store.deref()?.dropUnused(since);
}

/** For a part of a page that must open without it. */
export async function noneIfMemoryShort<Item>(read: Promise<readonly Item[]>): Promise<readonly Item[]> {
  try {
    return await read;
  } catch (error) {
    if (error instanceof MemoryShort) return [];
    throw error;
  }
}
