// What a kind of call gives the desk. See docs/reference/extending.md#a-kind-of-call.

import type { Piece } from '#evidence/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import type { Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import type { ZipEntry } from '#kit/files/zip-stream.ts';
import type { FormRefusal } from '#kit/forms/faults.ts';
import type { Mailed } from '#kit/forms/mailed.ts';
import type { Gate } from '#kit/http/route.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { List } from '#kit/lists/list.ts';
import type { AnswerSource } from '#kit/questionnaire/reading/columns.ts';
import type { Check, Completeness } from '../completeness/rules.ts';
import type { NotedApplication } from '../notes/rules.ts';
import type { RequestMessage, RequestReason } from '../requests/rules.ts';

export interface AnsweredCall<Row> {
  /** Starts its headings when the list has several calls. */
  readonly title: string;
  readonly source: AnswerSource<Row>;
}

export interface JuryResult {
  readonly rank: number | null;
  readonly mean: number | null;
  /** Once a second round gives the two figures above. */
  readonly firstRound?: Pick<JuryResult, 'rank' | 'mean'> | undefined;
}

/** What one reader may know of a list's applications. */
export interface Desk<Row> {
  /** Its attachments, its completeness and its side panel. Never true for its applicant. */
  mayRead(row: Row): boolean;
  /** Under the mandate with which `viewer` acts: its notes, its completeness check and its requests. */
  mayExamine(viewer: Viewer, row: Row): boolean;
  /** Whether its state allows a completeness check, or a request. */
  takes(step: DeskStep, row: Row): boolean;
  applicant(row: Row): string | null;
  /** Only answers that the reader may see. */
  readonly calls: readonly AnsweredCall<Row>[];
  /** By the row's key, and only what the reader may see. Null without a jury. */
  readonly jury: ReadonlyMap<string, JuryResult> | null;
  /** By the row's key, the positions on the waiting list that the reader may see. */
  readonly waiting?: ReadonlyMap<string, number>;
  completeness(row: Row): Completeness | null;
  /** Left out for a list that has its own column. */
  openRequests?(row: Row): number;
}

export interface DeskList<Row> extends List<Row> {
  readonly desk: Desk<Row>;
}

/** The values of `act` in the address of a selection's form. */
export const deskSteps = ['completude', 'demande'] as const;
export type DeskStep = (typeof deskSteps)[number];

export interface RequestDraft extends RequestMessage {
  readonly reason: RequestReason;
}

type Done = Promise<Result<unknown, FormRefusal<string>>>;

/** `app/` mounts one for each kind of call, with `deskRoutes`. */
export interface DeskKind<Row> {
  /** The list's route. */
  readonly path: string;
  /** The name of the route parameter that holds a row's key. */
  readonly keyParameter: string;
  /** Who may download attachments, and who may examine. `Desk` then decides for each row. */
  readonly readers: Gate;
  readonly examiners: Gate;
  list(visit: Visit): Promise<DeskList<Row>>;
  /** The application at `<path>/<key>`. Throws `Stop` unless the acting mandate may examine it. */
  noted(visit: Visit): Promise<NotedApplication>;
  /** The files that go in the zip. */
  attachments(ctx: Ctx, rows: readonly Row[]): Promise<(row: Row) => readonly Piece[]>;
  /** The row's other files for the zip. They are named after its attachments, which so keep their names. */
  documents?(visit: Visit, row: Row, attached: readonly Piece[]): Promise<readonly ArchiveFile[]>;
  /** The first is proposed. */
  readonly outcomes: readonly Completeness[];
  /** Asks who follows a complete application. */
  contactField?(visit: Visit): Promise<FormField<string>>;
  /** The first is proposed. */
  readonly reasons: readonly RequestReason[];
  /** Where this kind has its own words for them. */
  readonly reasonNames?: Readonly<Partial<Record<RequestReason, Said>>>;
  /** One-record actions. A selection's run in one transaction, each with its own keys. */
  check(visit: Visit, row: Row, sent: Submitted<Check>): Done;
  ask(visit: Visit, row: Row, sent: Submitted<RequestDraft>): Done;
  /** Whom that step may mail. */
  mails(visit: Visit, rows: readonly Row[], step: DeskStep): Promise<Mailed>;
  /** Sorts a selection, if its actions lock something else than the row. */
  lockOrder?(row: Row): string;
  readonly refusals: Readonly<Record<string, Said>>;
  readonly faultFields?: Readonly<Record<string, string>>;
}

export function examinationPath(listPath: string): string {
  return `${listPath}/selection/examen`;
}

export interface ArchiveFile {
  readonly filename: string;
  /** Null where its size is not recorded. */
  readonly bytes: bigint | null;
  /** Called when its turn comes in the zip. */
  content(): Promise<ZipEntry['content']>;
}
