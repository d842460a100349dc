// Completes PGlite's file layer on Node. It has no `fsync`: PostgreSQL's calls succeed and do nothing.
import fs from 'node:fs';
import { NodeFS } from '@electric-sql/pglite/nodefs';
import { freeBytes, minimumFreeBytes } from './disk-space.ts';
import { sharedSlots } from './pglite-messages.ts';

interface OpenFile {
  readonly nfd: number;
  readonly path: string;
}

type Transfer = (
  file: OpenFile,
  bytes: Int8Array,
  offset: number,
  length: number,
  position: number,
) => number;

/** The part of Emscripten's file layer that is completed here. */
interface NodeFiles {
  readonly stream_ops: { fsync?: (file: OpenFile) => number; read: Transfer; write: Transfer };
  /** Turns a Node error into the `errno` that PostgreSQL sees. */
  tryFSOperation(operation: () => void): void;
}

/** Lower than the limit for starting a write, so that one under way can usually finish. */
const growthFloorBytes = minimumFreeBytes - 16_000_000;
/** The rows of a table or index. PostgreSQL's own catalogues have shorter numbers, and its maps a suffix. */
const tableFile = /\/base\/\d+\/\d{5,}(\.\d+)?$/;

export class SyncedFolder extends NodeFS {
  readonly #folder: string;
  #files: NodeFiles | null = null;

  constructor(folder: string) {
    super(folder);
    this.#folder = folder;
  }

  override async init(...args: Parameters<NodeFS['init']>): ReturnType<NodeFS['init']> {
    const { emscriptenOpts } = await super.init(...args);
    const complete = (module: object): void => {
      this.#files = (module as { NODEFS: NodeFiles }).NODEFS;
      addFsync(this.#files);
    };
    return { emscriptenOpts: { ...emscriptenOpts, preRun: [...(emscriptenOpts.preRun ?? []), complete] } };
  }

  /**
   * Counts reads and writes for the supervisor, and stops tables from growing into the last free space. That only fails the
   * statement, whereas a log that cannot grow crashes PostgreSQL. To call once started: recovery must be free to write.
   */
  supervise(shared: Int32Array): void {
    const files = this.#files;
    if (!files) return;
    const { read, write } = files.stream_ops;
    files.stream_ops.read = (...args) => {
      Atomics.add(shared, sharedSlots.fileOperations, 1);
      return read(...args);
    };
    files.stream_ops.write = (file, bytes, offset, length, position) => {
      Atomics.add(shared, sharedSlots.fileOperations, 1);
      if (tableFile.test(file.path) && !Atomics.load(shared, sharedSlots.lastSpaceAllowed))
        files.tryFSOperation(() => this.#checkGrowth(file, position));
      return write(file, bytes, offset, length, position);
    };
  }

  #checkGrowth(file: OpenFile, position: number): void {
    if (freeBytes(this.#folder) < growthFloorBytes && position >= fs.fstatSync(file.nfd).size)
      throw Object.assign(new Error('no space left for tables'), { code: 'ENOSPC' });
  }
}

function addFsync(files: NodeFiles): void {
  files.stream_ops.fsync = ({ nfd }) => {
    // PostgreSQL syncs folders too, which Windows cannot.
    if (process.platform !== 'win32' || fs.fstatSync(nfd).isFile())
      files.tryFSOperation(() => fs.fsyncSync(nfd));
    return 0;
  };
}
