// What a kind of call gives the shared pages. `app/` lists the kinds.

import type { ComponentChildren } from 'preact';
import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Link } from '#kit/http/workspace.ts';
import type { CallListing, ListedCall } from './rules.ts';

export interface CallLink {
  readonly path: string;
  readonly label: string;
}

/** What only the reader's own mandates show of one kind. */
export interface ManagedCalls {
  readonly drafts: readonly ListedCall[];
  /** By the path of the call. */
  readonly applications: ReadonlyMap<string, { readonly path: string; readonly count: number }>;
}

export interface CallUnderWay extends ListedCall {
  /** How many applications it has received. */
  readonly filed: number;
  /** Null when nothing waits for its manager. */
  readonly next: Link | null;
}

export interface CallStarts {
  /** One for each organisation or budget that the call could belong to. Its label is shown when there are several. */
  readonly links: readonly CallLink[];
  /** What must be done first. */
  readonly note?: string;
}

export interface CallKindPages extends CallListing {
  /** The answer to "What do the winners get?", and a sentence about it. */
  readonly prize: Said;
  readonly about: Said;
  /** An address that lists this kind alone. */
  readonly listPath?: string;
  /** The pages at or below these paths belong to the menu's entry. */
  readonly covers: readonly string[];
  isInMenu(viewer: Viewer, ctx: Ctx): boolean | Promise<boolean>;
  /** Whether the acting mandate opens calls of this kind. */
  mayOpen(viewer: Viewer): boolean;
  /** The forms of a new call, with the kind's ready questionnaire and grid. */
  starts(visit: Visit): Promise<CallStarts>;
  managed(visit: Visit): Promise<ManagedCalls>;
  /** The published calls that the acting mandate works on. The home page leaves out the closed ones that have no next step. */
  underWay(ctx: Ctx, viewer: Viewer): Promise<readonly CallUnderWay[]>;
  /** Shown above the list, such as the reader's own applications. */
  above?(visit: Visit): Promise<ComponentChildren>;
  /** Shown below the list of this kind alone. */
  below?(visit: Visit): Promise<ComponentChildren>;
  /** For the list's menu, when the reader opens calls of this kind. */
  links?(visit: Visit): readonly CallLink[];
}
