// What the grid and the server send each other. Every cell is a text in the reader's language.

export interface GridColumn {
  readonly id: string;
  readonly head: string;
  readonly isEditable: boolean;
  readonly isNumber: boolean;
  readonly isPrivate: boolean;
  /** The labels to choose from; null where any text is typed. */
  readonly choices: readonly string[] | null;
  /** Several choices may be ticked. */
  readonly isMultiple: boolean;
}

/** Between the labels of a cell that holds several. */
export const listSeparator = ' ; ';

export interface GridRow {
  readonly id: string;
  /** Its value in the list's selection. */
  readonly key: string;
  readonly href: string;
  readonly cells: Readonly<Record<string, string>>;
}

export interface GridBlock<Words> {
  readonly total: number;
  readonly rows: readonly GridRow[];
  readonly columns: readonly GridColumn[];
  readonly words: Words;
}

export interface TypedCell {
  readonly column: string;
  readonly text: string;
  /** What the cell showed. If it shows something else now, it is refused. Without it, the cell is overwritten. */
  readonly seen?: string | undefined;
}

export interface TypedRow {
  /** Null adds an organisation. */
  readonly id: string | null;
  readonly cells: readonly TypedCell[];
}

/** What became of a row: the cells as they are now, and why some were not saved. */
export interface RowAnswer {
  /** Null when the organisation is not in the list. */
  readonly row: GridRow | null;
  readonly faults: Readonly<Record<string, string>>;
}

/** About a paste. The chosen option's value is sent in the field `name`. */
export interface GridQuestion {
  readonly name: string;
  readonly label: string;
  readonly options: readonly { readonly value: string; readonly label: string }[];
}

export interface GridAnswer {
  readonly message: string;
  /** Where to post to undo it; null when nothing was changed. */
  readonly undo: string | null;
  /** After a save, in the order of the rows sent. */
  readonly rows: readonly RowAnswer[];
  /** After an undo: the ids of the organisations that left the list, and whether others were archived or restored. */
  readonly removed?: readonly string[];
  readonly needsReload?: boolean;
  /** After a paste: what must be answered before its other cells are saved. */
  readonly questions?: readonly GridQuestion[];
}
