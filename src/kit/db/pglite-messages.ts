export interface WorkerOptions {
  readonly isSmallHost?: boolean;
  /** Folder on disk; null keeps everything in memory (tests). */
  readonly folder: string | null;
  /** A dumped data directory to start from. */
  readonly template: string | null;
  /** For a folder that is thrown away, or synced as a whole once it is closed. */
  readonly unsynced?: boolean;
  /** How many statements stay prepared, where memory matters less than in a server. */
  readonly statementsKept?: number;
  /** Memory that the supervisor and the worker both see, even during a statement. */
  readonly shared?: Int32Array;
}

export const sharedSlots = { fileOperations: 0, lastSpaceAllowed: 1 } as const;

export type WorkerRequest =
  | { id: number; verb: 'query' | 'snapshot'; sql: string; parameters: readonly unknown[] }
  | { id: number; verb: 'exec'; sql: string }
  | { id: number; verb: 'copy'; target: string; rows: Uint8Array<ArrayBuffer> }
  | { id: number; verb: 'dump' | 'close' };

export interface WorkerFault {
  message: string;
  code: string | null;
  constraint: string | null;
}

export type WorkerAnswer =
  { id: number; rows: unknown[]; affectedRows: number } | { id: number; error: WorkerFault };
