// What a kind of call gives the jury. See docs/reference/extending.md#a-kind-of-call.

import type { ComponentChildren } from 'preact';
import type { Lang, Said } from '#kit/base/i18n.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Role, Viewer } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { CandidatureIdentity } from '../conflicts/find-conflicts.rules.ts';
import type { Deciding } from './deciding.rules.ts';
import type { Grid, ReadyCriterion } from './grid.rules.ts';

export type Reader = Pick<Ctx, 'db' | 'now'>;

export interface JuryApplication {
  /** A UUID. */
  readonly id: string;
  readonly title: string;
  readonly applicant: string;
  /** Its page for the manager. */
  readonly path: string;
  /** What conflicts of interest are looked for in. */
  readonly identity: CandidatureIdentity;
  /** False once it is decided: it keeps its rank, and takes no more scores. */
  readonly isOpen: boolean;
  /** Its last correction, and where the manager reads what changed. */
  readonly correction?: { readonly at: Date; readonly path: string } | null;
}

export interface JuryCall {
  /** The `key` of its kind. */
  readonly kind: string;
  readonly slug: string;
  /** Opaque to the jury, and never changed: `funding/call/<id>`. */
  readonly subject: string;
  readonly title: Said;
  /** The call's own page. */
  readonly path: string;
  /** The call's own tabs, which come before the jury's. */
  tabs?(lang: Lang): readonly { readonly path: string; readonly label: string }[];
  /** The grid that its jury starts from: a ready one, or that of the call that was copied. */
  readonly startingGrid?: Grid | null | undefined;
  /** Those that Totem offered it: their texts are shown in the reader's language until somebody edits them. */
  readonly readyCriteria: readonly ReadyCriterion[];
  /** Who gets the jurors' replies, and whose letterhead the meeting's record has. */
  readonly office: { readonly role: Role; readonly organisationId: string | undefined };
  /** Set by the jury's pages: its kind has `deciding`. */
  readonly hasDecisionPage?: boolean;
  /** Set by the jury on a second round: the call that it belongs to. */
  readonly firstRound?: JuryCall;
  /** Whether the mandate under which this person acts manages the call. */
  isManagedBy(viewer: Viewer): boolean;
  /** Those that were filed and not withdrawn, in the order of filing. */
  applications(ctx: Reader): Promise<readonly JuryApplication[]>;
}

/** The mail that tells applicants that they are in the second round. */
export interface ShortlistMail {
  /** What the mail about an application announces. */
  readonly keyOf: (applicationId: string) => string;
  readonly applicationIds: readonly string[];
  /** Its `{text}` is the manager's own message. */
  readonly says: Said;
  readonly text: string;
}

/** `app/` lists the kinds. The jury checks a juror's right before it calls `show` or `file`. */
export interface CallKind {
  /** In addresses: `/jurys/<key>/<slug>`. */
  readonly key: string;
  calls(ctx: Reader): Promise<readonly JuryCall[]>;
  /** What a juror may read of an application. `filePath` gives the address of one of its files. */
  show(visit: Visit, applicationId: string, filePath: (fileId: string) => string): Promise<ComponentChildren>;
  /** What a juror may read of the corrections made after `since`. */
  changes?(visit: Visit, applicationId: string, since: Date): Promise<ComponentChildren>;
  /** One of the files that `show` lists; null for any other. */
  file(ctx: Ctx, applicationId: string, fileId: string): Promise<Response | null>;
  /** Queues that mail, in the transaction that saves the shortlist. */
  mailShortlisted(tx: Tx, context: ActionContext, call: JuryCall, mail: ShortlistMail): Promise<void>;
  /** How many people a mail about these applications reaches. */
  countApplicants(visit: Visit, call: JuryCall, applicationIds: readonly string[]): Promise<number>;
  /** Gives the kind the page that decides from the ranking. The reader manages this call. */
  deciding?(visit: Visit, call: JuryCall): Promise<Deciding>;
}

export function applicationName({ title, applicant }: JuryApplication): string {
  return title === applicant ? title : `${title} (${applicant})`;
}

type Addressed = Pick<JuryCall, 'kind' | 'slug'>;

export const juryPath = ({ kind, slug }: Addressed): string => `/jurys/${kind}/${slug}`;
export const rankingPath = (call: Addressed): string => `${juryPath(call)}/classement`;
export const meetingPath = (call: Addressed): string => `${juryPath(call)}/reunion`;
export const shortlistPath = (call: Addressed): string => `${juryPath(call)}/second-tour`;
/** No call's own slug has an underscore. */
export const secondRoundSlug = ({ slug }: Pick<JuryCall, 'slug'>): string => `${slug}_2`;
export const decisionPath = (call: Addressed): string => `${juryPath(call)}/decision`;
export const reviewsPath = (call: Addressed, applicationId: string): string =>
  `${juryPath(call)}/dossiers/${applicationId}`;
export const newLinkPath = '/evaluation';
export const jurorPath = (token: string): string => `${newLinkPath}/${token}`;
