/** A `request` and a `request_turn` table, and the column that names the application. */
export interface RequestTables {
  readonly schema: string;
  readonly ownerColumn: string;
}

/** Where a kind of call keeps its requests. */
export interface RequestStore extends RequestTables {
  /** The kind's former tables. Their rows are sealed, so they are read, answered and closed where they are. */
  readonly earlier?: RequestTables;
}

/** The pair that any kind of call can use, without a migration. */
export const sharedRequests: RequestStore = { schema: 'intake', ownerColumn: 'application_id' };

export function tablesOf(store: RequestStore): RequestTables[] {
  return store.earlier ? [store, store.earlier] : [store];
}

/** Why a correction is asked, and in which words: anything else that is asked has a reason of its own. */
export const correctionReasons = ['incorrect', 'incomplete', 'outdated'] as const;
/**
 * `question` calls for an answer, not for a change; `missing` comes with a refused completeness, `recommendation` after an advice.
 * The applicant starts a `message`.
 */
const requestReasons = ['question', ...correctionReasons, 'missing', 'recommendation', 'message'] as const;
export type RequestReason = (typeof requestReasons)[number];

export type RequestState = 'asked' | 'promised' | 'answered' | 'resolved';
export type TurnKind = 'asked' | 'explained' | 'promised' | 'corrected' | 'filed' | 'resolved';

export const resolutions = ['modification', 'explanation', 'withdrawn'] as const;
export type Resolution = (typeof resolutions)[number];

/** What a request is about, as far as its life is concerned. */
export interface RequestNow {
  readonly reason: RequestReason;
  readonly state: RequestState;
}

export type AnswerRefusal = 'REQUEST_RESOLVED' | 'NO_CORRECTION_ASKED' | 'VERSION_BEFORE_REQUEST';

/** How the team answers: in words, by a version already filed, or by the one it is preparing. */
export type TeamAnswer =
  { readonly how: 'explained' | 'promised' } | { readonly how: 'corrected'; version: number };

/**
 * Why an answer is refused, all at once. A question calls for no version; a version filed before the request was
 * made cannot answer it: `since` lists those filed after. A second answer before the office has read the first one adds to it.
 */
export function answerRefusals(
  request: RequestNow,
  answer: TeamAnswer,
  since: readonly number[],
): AnswerRefusal[] {
  const refusals: AnswerRefusal[] = [];
  if (request.state === 'resolved') refusals.push('REQUEST_RESOLVED');
  if (request.reason === 'question' && answer.how !== 'explained') refusals.push('NO_CORRECTION_ASKED');
  if (answer.how === 'corrected' && !since.includes(answer.version)) refusals.push('VERSION_BEFORE_REQUEST');
  return refusals;
}

/**
 * How the office may end a request: withdrawn at any time; by what the team said or changed once it did. Empty when it is over.
 */
export function resolutionsOf({ reason, state }: RequestNow): readonly Resolution[] {
  if (state === 'resolved') return [];
  if (state !== 'answered') return ['withdrawn'];
  return reason === 'question' ? ['explanation', 'withdrawn'] : resolutions;
}

/** Where the team's next words stand: « promised » waits for the version that keeps the promise. */
export function waitsForTeam(state: RequestState): boolean {
  return state === 'asked' || state === 'promised';
}

/** Why a request cannot be closed this way; null if it can. */
export function resolutionRefusal(
  request: RequestNow,
  resolution: Resolution,
): 'REQUEST_RESOLVED' | 'NOT_ANSWERED' | null {
  if (request.state === 'resolved') return 'REQUEST_RESOLVED';
  return resolutionsOf(request).includes(resolution) ? null : 'NOT_ANSWERED';
}

/** What the office asks: about an item of the call, about something in words, or about the whole file when both are null. */
export interface NewRequest {
  readonly reason: RequestReason;
  readonly item: string | null;
  readonly about: string | null;
  readonly said: string;
  /** The last civil day for the answer; null without one. */
  readonly due: string | null;
  readonly clock: 'continue' | 'reset' | null;
}

/** A message to the applicant, and the deadline of their answer. */
export type RequestMessage = Pick<NewRequest, 'said' | 'due'>;

export interface RequestClosing {
  readonly resolution: Resolution;
  readonly said: string;
}

/** What one side said, when; `by` is null once the person is erased. */
export interface Turn {
  readonly number: number;
  readonly kind: TurnKind;
  readonly said: string;
  readonly version: number | null;
  readonly due: string | null;
  readonly at: Date;
  readonly by: string | null;
}

/** Something the office asked, with all that was said about it since. */
export interface AskedRequest {
  readonly id: string;
  readonly number: number;
  readonly reason: RequestReason;
  /** A key of the call; null with `about` null too: the whole file. */
  readonly item: string | null;
  readonly about: string | null;
  readonly clock: 'continue' | 'reset' | null;
  readonly state: RequestState;
  readonly due: string | null;
  readonly resolution: Resolution | null;
  readonly at: Date;
  readonly turns: readonly Turn[];
}

/** The longest message of either side, in characters. */
export const saidMax = 5000;

export function isMessage({ reason }: { readonly reason: string }): boolean {
  return reason === 'message';
}

/** The applicant wrote, and waits for the manager's reply. */
export function isOpenMessage(request: RequestNow): boolean {
  return isMessage(request) && request.state !== 'resolved';
}
