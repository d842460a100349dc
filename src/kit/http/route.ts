import type { Viewer } from '../context/viewer.ts';
import type { Screen } from './visit.ts';

/**
 * Who may come: everybody, anybody signed in, or a viewer whom the module's permission table lets through. `others`: what the rest
 * are told, « non autorisé » unless it says that there is no such page.
 */
export type Gate =
  | { readonly kind: 'public' }
  | { readonly kind: 'signed-in' }
  | {
      readonly kind: 'permission';
      readonly name: string;
      readonly admits: (viewer: Viewer) => boolean;
      readonly others?: 'NOT_FOUND';
    };

export function admits(gate: Gate, viewer: Viewer): boolean {
  if (gate.kind === 'public') return true;
  return viewer.personId !== null && (gate.kind === 'signed-in' || gate.admits(viewer));
}

export type Method = 'GET' | 'POST';

/** One line of the site map. */
export interface Route {
  readonly method: Method;
  readonly path: string;
  readonly gate: Gate;
  readonly screen: Screen;
  /**
   * Set on the routes that read a file stream themselves: the 1 MB ceiling of small forms does not apply.
   * With `optional`, a post that is not multipart is a small form.
   */
  readonly upload?: boolean | 'optional';
  /**
   * Its work may take long: a browser is then shown the progress, and gets the answer later. See docs/reference/jobs.md.
   * `'when slow'` is for a page that is usually quick, and waits longer before that.
   */
  readonly job?: boolean | 'when slow';
  /** A page that says to wait, as forms do, when a job holds it up. */
  readonly tellsToWait?: boolean;
  /** Set by `app` on a POST route whose address is also a page. */
  readonly hasPage?: boolean;
  /** A public form that sends mail to an address which the visitor types: it has a stricter rate limit. */
  readonly mailsStrangers?: boolean;
  /** A form that only leads on, such as a sign-in or a step of an import: the next page does not say that it is saved. */
  readonly unconfirmed?: boolean;
  /**
   * What it shows to readers without an account depends on nothing but the address, the journal, and the day or, where
   * a call may close or clocks run, the minute or the moment: one drawing serves them all for so long, or until the journal moves. Such a page holds no
   * form: the key of its submission would be everybody's.
   */
  readonly steady?: true | 'for a minute' | 'for a moment';
  /**
   * Open to other sites. `called`: their programs call it, in the name of nobody: no session is read, any origin is answered
   * (CORS), refusals are JSON. `framed`: the same, and their pages may show it in a frame.
   */
  readonly open?: 'called' | 'framed';
  /** An editor's preview: this site's own pages may show it in a frame. */
  readonly preview?: boolean;
}
