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

/** Fewer rows are never refused, so that signing in, saving a form and the refusal's own page keep working. */
const manyRows = 500;

/** Throws `MemoryShort` unless there is room to compute from so many rows. */
export function requireRoom(rows: number, bytesEach = 150): void {
  if (rows >= manyRows && makeRoom?.(rows * bytesEach) === false) throw new MemoryShort();
}
