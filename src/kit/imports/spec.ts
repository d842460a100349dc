// What a feature supplies to be imported into. See docs/reference/imports.md.

import type { VNode } from 'preact';
import type { Lang, Said } from '../base/i18n.ts';
import type { Result } from '../base/result.ts';
import type { ActionContext } from '../context/action-context.ts';
import type { Ctx } from '../context/ctx.ts';
import type { Tx } from '../db/database.ts';
import type { ActPage } from '../forms/act-screens.tsx';
import type { FormRefusal } from '../forms/faults.ts';
import type { Visit } from '../http/visit.ts';
import type { ImportRow } from './cells.ts';
import type { MailRefusal } from './mail-refusals/rows.ts';
import type { Subscribed } from './mail-refusals/subscribed-since.ts';
import type { PreviewRow } from './preview-rows.tsx';
import type { PreviewTotal } from './preview-totals.tsx';
import type { Ask } from './questions.ts';
import type { Choices, ImportTarget } from './target.ts';

export type ImportResult<Value> = Promise<Result<Value, FormRefusal<string>>>;

/** One journalled write on an import. Its work answers the further events to record. */
export interface ImportWrite<Event> {
  readonly id: string;
  readonly event: string;
  readonly once: string | null;
  work(tx: Tx): ImportResult<readonly Event[]>;
}

/** A file whose columns are settled. */
export interface ImportFile {
  /** Without totals, notes, and the rows that cannot be read: the preview names those. */
  readonly rows: readonly ImportRow[];
  /** Those that are hidden or cannot be read, for a list in which a missing row has an effect. */
  readonly unreadRows: readonly ImportRow[];
  readonly choices: Choices;
  /** The titles above the header, the sheet's name and the notes below the table. */
  readonly titles: readonly string[];
  readonly lang: Lang;
  readonly ask: Ask;
  /** Whether a column holds this field. */
  has(field: string): boolean;
}

export interface ImportPlan<Item> {
  /** What `apply` writes. The same file and data must give the same items: no new id, no time. */
  readonly items: readonly Item[];
  /** What the file gives that is stored already. `apply` may note it, so that undoing an earlier import leaves it. */
  readonly repeated?: readonly Item[];
  /** The refusals of mail that are not recorded yet. `planDraft` adds them. */
  readonly mailRefusals?: readonly MailRefusal[];
  /** What becomes of each row. A row may have several. */
  readonly rows: readonly PreviewRow[];
  /** What the preview says of the whole file, above its rows. */
  readonly notes?: readonly string[];
  /** What the totals of amounts gain. */
  readonly totals?: readonly PreviewTotal[];
  /** Why nothing may be imported, for a file that must go in whole. The rows are still shown. */
  readonly blocked?: Said | undefined;
}

export type UploadPage = Pick<
  ActPage,
  'title' | 'lead' | 'kicker' | 'crumbs' | 'values' | 'before' | 'after' | 'closed'
> &
  Partial<Pick<ActPage, 'questions'>>;

/** `Place` is what the file goes into, such as an envelope or an event; `Open` is that place with one import. */
export interface ImportSpec<Place, Open extends { readonly place: Place }, Item, Event> {
  readonly refusals: Readonly<Record<string, Said>>;
  readonly words: {
    readonly apply: Readonly<Record<Lang, (count: number, items: readonly Item[]) => string>>;
  };
  /** For a target that has `mailRefusalField`. */
  readonly mailRefusals?: {
    unrecorded(ctx: Ctx, refusals: readonly MailRefusal[]): Promise<MailRefusal[]>;
    /** By address, those who subscribe. */
    subscribed(ctx: Ctx, emails: readonly string[]): Promise<ReadonlyMap<string, Subscribed>>;
    store(tx: Tx, ctx: Ctx, refusals: readonly MailRefusal[], importId: string): Promise<void>;
  };
  /** Throws `Stop` for whoever may not. */
  load(visit: Visit): Place | Promise<Place>;
  path(place: Place): string;
  page(visit: Visit, place: Place): UploadPage;
  /** The id of the organisation or record whose files share their remembered choices. */
  owner(hand: ActionContext, place: Place): string;
  target(hand: ActionContext, place: Place): ImportTarget | Promise<ImportTarget>;
  /** Finds each row's record and says what would change. Also runs inside the confirmation's transaction, after `lock`. */
  plan(hand: ActionContext, open: Open, file: ImportFile): Promise<ImportPlan<Item>>;
  /** Totals, or a table of the items. */
  preview?(visit: Visit, items: readonly Item[], place: Place): VNode | null | Promise<VNode | null>;
  write(hand: ActionContext, write: ImportWrite<Event>, place: Place): ImportResult<unknown>;
  lock?(tx: Tx, place: Place, hand: ActionContext): Promise<unknown>;
  /** `added` names the records for the page of a stored import. */
  apply(
    tx: Tx,
    hand: ActionContext,
    open: Open,
    items: readonly Item[],
    repeated: readonly Item[],
  ): ImportResult<{ readonly added: readonly string[]; readonly events: readonly Event[] }>;
}
