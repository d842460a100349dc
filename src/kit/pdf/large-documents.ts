let last: Promise<unknown> = Promise.resolve();

/** For work that holds a document's pictures in memory: a small host has room for one such document at a time. */
export function oneLargeDocumentAtATime<Value>(work: () => Promise<Value>): Promise<Value> {
  const done = last.then(work);
  last = done.then(
    () => {},
    () => {},
  );
  return done;
}

/** Below this, a document's pictures make no difference. */
const largeMegabytes = 4;

/** The megabytes of a document's pictures, or 0 if they are few. */
export function pictureMegabytes(files: ReadonlyMap<string, Buffer> = new Map()): number {
  const megabytes = [...files.values()].reduce((sum, file) => sum + file.length, 0) / 1e6;
  return megabytes < largeMegabytes ? 0 : Math.ceil(megabytes);
}
