// What only the running server knows and can do. `cli/` gives it; commands and most tests have none.
import type { S3Place } from '../files/s3-place.ts';

/** How many messages the mail provider takes, as the host declared it. */
export interface MailLimits {
  readonly perHour?: number | undefined;
  readonly perDay?: number | undefined;
}

export interface Hosting {
  readonly versions: { readonly totem: string; readonly node: string };
  /** `PUBLIC_URL`, or else the local port. */
  readonly address: string;
  readonly isExample: boolean;
  readonly signIn: { readonly byMail: boolean; readonly byPasskey: boolean; readonly byProvider: boolean };
  readonly mailLimits?: MailLimits | undefined;
  readonly isEmbedded: boolean;
  readonly isKeyInVariable: boolean;
  readonly placeOfFiles: string;
  /** Null when the host has switched automatic backups off. */
  readonly backups: BackupHost | null;
  /** On the data folder's disk. Null when it holds no data, or does not say. */
  freeBytes(): number | null;
  deleteOldUpgradeCopies(now: Date): Promise<void>;
  taskNames(): readonly string[];
  /** Starts a recurring task without waiting for its period. */
  runSoon(name: string): void;
}

export interface BackupHost {
  /** The host's variables name the destination, and no page changes it. */
  readonly isPlaceFixed: boolean;
  /** Those variables name a bucket. */
  readonly hasFixedBucket: boolean;
  readonly fixedPublicKey: string | null;
  readonly allowsDownload: boolean;
  /** `bucket` is the one that an administrator entered. Without it, the host's destination. */
  destination(bucket: S3Place | null, signal?: AbortSignal): BackupDestination;
  /** The host's folder, or else the one in the data folder. */
  folder(signal?: AbortSignal): BackupDestination;
  /** Throws `BackupFailed` unless a file can be listed, written, read and deleted there. */
  checkBucket(bucket: S3Place): Promise<void>;
  isPublicKey(text: string): Promise<boolean>;
  /** A new key pair, as `age-keygen` writes it. */
  newKeyFile(): Promise<string>;
}

export interface BackupDestination {
  /** A folder's path, or a bucket's address. */
  readonly place: string;
  /** `data`: the data folder's disk. `temporary`: the same, on a host that empties it. */
  readonly disk: 'data' | 'temporary' | 'other';
  list(): Promise<string[]>;
  read(name: string): Promise<ReadableStream<Uint8Array> | null>;
  remove(name: string): Promise<void>;
  /** Whether another backup of this size could be made. */
  hasRoomFor(bytes: number): Promise<boolean>;
  /** Writes a backup, then reads it back whole. A failure removes what was written. */
  write(name: string, publicKey: string | null): Promise<WrittenBackup>;
  /** Replaces a small file in one step. */
  writeText(name: string, text: string, publicKey: string | null): Promise<void>;
}

export interface WrittenBackup {
  /** Of Totem. Absent before 0.7.0. */
  readonly version?: string;
  readonly bytes: number;
  readonly rows: number;
  readonly files: number;
  readonly missingFiles: number;
  /** The id of the signing key that it holds. */
  readonly keyId: string | null;
}

export type BackupFailure =
  'NO_SPACE' | 'BUCKET' | 'SAME_BUCKET' | 'ADDRESS' | 'SECRET' | 'READ_BACK' | 'INTERRUPTED' | 'OTHER';

export class BackupFailed extends Error {
  readonly failure: BackupFailure;
  constructor(failure: BackupFailure, detail = '') {
    super(detail);
    this.failure = failure;
  }
}
