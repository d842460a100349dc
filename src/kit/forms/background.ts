// What the server and the browser agree on, for a form that a script sends while its page stays on screen.

/** The field that makes a post an autosave. In a header, a proxy could drop it, and the form would be filed. */
export const autosaveField = '_autosave';

export interface BackgroundRefusal {
  readonly message: string;
  /** After a conflict in a draft that merges. */
  readonly theirs?: StoredDraft | undefined;
}

export interface StoredDraft {
  /** What the form would now show, by field. */
  readonly texts: Readonly<Record<string, string>>;
  /** The hidden fields that hold its version. */
  readonly versions: Readonly<Record<string, string>>;
}

export interface AutosaveAnswer {
  /** In the site's time zone and the page's language. */
  readonly hour: string;
  /** The hidden fields that the form must now send. Null removes one. */
  readonly hidden: Readonly<Record<string, string | null>>;
  /** The fields whose text was not stored. */
  readonly unsaved: readonly string[];
  readonly warning?: string | undefined;
  /** The address that opens this draft again. */
  readonly address?: string | undefined;
  /** The new state of the page's `[data-autosave-progress]`. */
  readonly progress?: { readonly value: number; readonly text: string } | undefined;
}
