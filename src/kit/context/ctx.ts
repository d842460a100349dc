import type { Clock } from '../dates/clock.ts';
import type { Database, ReadDb, Tx } from '../db/database.ts';
import type { FileStore } from '../files/file-store.ts';
import type { KeyFile } from '../files/key-file.ts';
import type { Live } from '../live/live.ts';
import type { Area } from './areas.ts';
import type { Declaration } from './declaration-shape.ts';
import type { Hosting } from './hosting.ts';
import type { RunningJob } from './running-job.ts';
import type { Scope } from './scope.ts';
import type { Viewer } from './viewer.ts';

/** Who signs an act: a person under a mandate, an outsider through a personal link, or the program itself. */
export type Author =
  | { readonly kind: 'person'; readonly id: string; readonly mandateId: string | null }
  | { readonly kind: 'link'; readonly id: string; readonly mandateId: null }
  | { readonly kind: 'system'; readonly id: string; readonly mandateId: null };

/** What every action and view receives. */
export interface Ctx {
  readonly db: ReadDb;
  readonly now: Clock;
  readonly author: Author;
  readonly files: FileStore;
  readonly live: Live;
  /** What each feature says about its tables. */
  readonly data: readonly Declaration<Ctx>[];
  /** Read through the journal's `keyRing`. Absent in commands that sign nothing. */
  readonly keyFile?: KeyFile | undefined;
  /** Absent where the application runs without a server. */
  readonly hosting?: Hosting | undefined;
  /** On a territory's pages, that territory. Absent elsewhere, and while the instance has none. */
  readonly territory?: Scope;
  /** The same on a council's pages. */
  readonly council?: Scope;
  /** What this instance switched off. Absent in commands and jobs. */
  readonly areasOff?: readonly Area[] | undefined;
  /** The identity provider whose users get no e-mailed sign-in link. Absent unless `OIDC_EMAIL_LINKS` is off. */
  readonly requiredIssuer?: string | undefined;
  /** Where a submitted form was sent: an idempotency key counts for one form. */
  readonly formAddress?: string;
  /** Who sent the request, for `runAction`. Absent in commands, jobs and the example, which the operator runs. */
  readonly requester?: Viewer;
  /** Stands for a GET request while its page is drawn: the caches then ask once whether the journal has moved. */
  readonly pageRead?: {
    isOver: boolean;
    /** The hash of the journal's last row, if this request has already read it. */
    readonly head?: string | undefined;
  };
  /** Set when the request may be answered before its work ends: see `kit/jobs/progress.ts`. */
  readonly job?: RunningJob | undefined;
  /** Runs first in each writing transaction. The shared form uses it for its version check. */
  readonly beforeWrite?: (tx: Tx) => Promise<void>;
  /** Runs after each commit. The page that follows a form then confirms it. */
  readonly afterWrite?: () => void;
  /** Opens transactions: read by `journal/record.ts` alone, and the house test says so. */
  readonly writer: Database;
}
