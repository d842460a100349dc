// What a kind of call gives the page that decides from the ranking. See docs/reference/extending.md#a-kind-of-call.

import type { ComponentChildren } from 'preact';
import type { Said } from '#kit/base/i18n.ts';
import type { Cents } from '#kit/base/money.ts';
import type { Result } from '#kit/base/result.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import type { FormRefusal } from '#kit/forms/faults.ts';
import type { Visit } from '#kit/http/visit.ts';

/** What can still be given, after the decisions already made. */
export interface Limit {
  readonly unit: 'cents' | 'places';
  readonly left: bigint;
}

export interface PageLink {
  readonly path: string;
  readonly label: string;
}

/** What the kind knows of one application. `{}` is enough for an open one in a call without money. */
export interface Standing {
  /** For an application that is no longer open. `released`: chosen, then given up or cancelled. `declined`: an award that its winner gave up. */
  readonly outcome?: 'chosen' | 'refused' | 'released' | 'declined' | undefined;
  readonly askedCents?: Cents | undefined;
  /** The amount to suggest, or that which was awarded. */
  readonly cents?: Cents | undefined;
  /** Where its decision is corrected. */
  readonly corrections?: readonly PageLink[] | undefined;
  /** Changes when the application does, so that an older page is not applied. */
  readonly version?: string | undefined;
}

export interface Chosen {
  readonly id: string;
  /** Null unless the limit is in cents. */
  readonly cents: Cents | null;
}

/** What one submission decides. Every id is that of an open application of the call. */
export interface Round<Answers = unknown> {
  /** In the order of the page. */
  readonly chosen: readonly Chosen[];
  readonly refused: readonly { readonly id: string; readonly reasons: string }[];
  /** Those that join the waiting list now. The page stores the list; the kind tells them, without their position. */
  readonly waitlisted: readonly string[];
  /** A sentence that cites the record of the jury's meeting, if the manager asked for it. */
  readonly advice: Said | null;
  /** The answers to the kind's `fields`. */
  readonly sent: Submitted<Answers>;
}

/** Shown in an open application's row, in the reader's language. */
export interface RowCheck {
  /** Why it cannot be chosen at this amount. */
  readonly obstacle?: string | null | undefined;
  /** A few words each. They do not stop the decision. */
  readonly warnings?: readonly string[] | undefined;
  readonly notes?: readonly string[] | undefined;
}

export interface RoundPreview {
  /** Shown under the page's own summary: the first letter, for instance. */
  readonly view?: ComponentChildren;
  /** Of what the view depends on besides the form, such as a template. */
  readonly version?: string;
}

type Answer<T> = Promise<Result<T, FormRefusal<string>>>;

export interface Deciding<Answers = unknown> {
  /** Null when any number can be chosen. */
  readonly limit: Limit | null;
  standing(applicationId: string): Standing;
  /**
   * Asked once for all rows, and may be left blank: `preview` says what the round needs. The page's own names start with `line`,
   * `choice-`, `amount-`, `reasons-`, `position-` or `refusalReasons`.
   */
  readonly fields?: Pick<FormField<Answers>, 'parts'>;
  /** Suggested on a first visit. */
  readonly values?: Answers;
  /** The sentences of the codes that `preview` and `decide` refuse with. */
  readonly refusals?: Readonly<Record<string, Said>>;
  /** While the call has a closing date and has not reached it, the sentence that says when it closes. */
  readonly stillOpen?: string | null;
  /** Shown above the form. */
  readonly notices?: ComponentChildren;
  /** Gets every open application with its present amount; `isChosen` tells those that the form chooses. */
  check?(rows: readonly (Chosen & { readonly isChosen: boolean })[]): Promise<ReadonlyMap<string, RowCheck>>;
  /** Checks the answers to `fields`, and writes nothing. */
  preview?(round: Round<Answers>): Answer<RoundPreview>;
  /**
   * Runs the kind's own actions with `visit.ctx`, which joins the page's transaction: read through it, and through no other. It
   * checks the limit again under its own lock. A refusal undoes the whole round.
   */
  decide(visit: Visit, round: Round<Answers>): Answer<unknown>;
}
