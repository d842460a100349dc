import type { Said } from '../base/i18n.ts';

export type StopReason =
  | 'NOT_FOUND'
  | 'FORBIDDEN'
  | 'SIGN_IN_FIRST'
  | 'METHOD_NOT_ALLOWED'
  | 'BODY_TOO_LARGE'
  | 'BODY_UNREADABLE'
  | 'WRONG_ORIGIN'
  | 'TOO_MANY_REQUESTS'
  | 'MEMORY_SHORT'
  | 'FAILED';

export const statusOf: Readonly<Record<StopReason, number>> = {
  NOT_FOUND: 404,
  FORBIDDEN: 403,
  SIGN_IN_FIRST: 303,
  METHOD_NOT_ALLOWED: 405,
  BODY_TOO_LARGE: 413,
  BODY_UNREADABLE: 400,
  WRONG_ORIGIN: 403,
  TOO_MANY_REQUESTS: 429,
  MEMORY_SHORT: 503,
  FAILED: 500,
};

/** Replaces a refusal page's usual title and its link to the home page. */
export interface StopPage {
  readonly title: Said;
  readonly back: { readonly path: string; readonly label: Said };
}

/** Ends a visit with a plain refusal page. What belongs to somebody else is NOT_FOUND: its existence is not told. */
export class Stop extends Error {
  readonly reason: StopReason;
  /** Replaces the reason's usual sentence. */
  readonly explanation: Said | undefined;
  readonly page: StopPage | undefined;
  constructor(reason: StopReason, explanation?: Said, page?: StopPage) {
    super(reason);
    this.reason = reason;
    this.explanation = explanation;
    this.page = page;
  }
}

/** The thing, or the page « introuvable ». */
export function found<T>(value: T | null | undefined): T {
  if (value === null || value === undefined) throw new Stop('NOT_FOUND');
  return value;
}
