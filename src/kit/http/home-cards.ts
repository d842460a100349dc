import type { ComponentChildren } from 'preact';
import type { Visit } from './visit.ts';
import type { WorkspaceSource } from './workspace.ts';

/** Drawn by its module: a summary opens the first page, and something in progress comes under its figures. */
export interface HomeCard {
  readonly title: string;
  readonly link: { readonly href: string; readonly label: string };
  readonly body: ComponentChildren;
}

export interface TaskRow {
  readonly picture: ComponentChildren;
  readonly text: ComponentChildren;
  readonly detail: ComponentChildren;
  /** A day, YYYY-MM-DD. The list draws it before `end`. */
  readonly due: string;
  /** Its buttons. */
  readonly end: ComponentChildren;
}

/** Lines of the list of what to do that have their own forms. */
export interface TaskRows {
  readonly rows: readonly TaskRow[];
  /** Above the list: what the last form did. */
  readonly notice: ComponentChildren;
  /** Under the list. */
  readonly foot: ComponentChildren;
}

/** Apart from `WorkspaceSource`, whose file the type of a request imports. */
export interface SourceWithCards extends WorkspaceSource {
  /** In all three, `visit` is under the mandate, and its `href` gives that territory's addresses. */
  summaries?(visit: Visit): Promise<readonly HomeCard[]>;
  cards?(visit: Visit): Promise<readonly HomeCard[]>;
  taskRows?(visit: Visit): Promise<readonly TaskRows[]>;
}
