// What the grid and the server send each other. Every cell is a text in the reader's language.

export interface GridChoice {
  readonly label: string;
  readonly colour: string | null;
}

/** Who can see a column. `mixed`: some of its figures are public and others confidential. */
export type ColumnAudience = 'public' | 'team' | 'mixed';

export interface GridColumn {
  readonly id: string;
  /** Its name in the address, in `tri` and `colonne`. */
  readonly listId: string;
  readonly head: string;
  readonly isEditable: boolean;
  readonly isNumber: boolean;
  /** Which of its four-digit numbers are quantities. A team's own column may hold years or codes. */
  readonly quantities: 'all' | 'except years' | 'none';
  readonly isPrivate: boolean;
  readonly audience: ColumnAudience;
  /** Null where any text is typed. */
  readonly choices: readonly GridChoice[] | null;
  /** Several choices may be ticked. */
  readonly isMultiple: boolean;
  readonly link: 'link' | 'email' | 'phone' | null;
  /** The address of the form that renames it and takes new choices; null unless it is an own column that the reader may configure. */
  readonly settings: string | null;
  readonly takesChoices: boolean;
}

/** A cell's text leaves four digits ungrouped, so that it reads back in any language. A quantity is drawn as its sum is. */
export function groupedText(
  text: string,
  { quantities }: Pick<GridColumn, 'quantities'>,
  lang: string,
): string {
  const isYear = quantities === 'except years' && /^(?:19|20)\d\d$/.test(text);
  if (quantities === 'none' || isYear) return text;
  return text.replace(/^(-?\d)(?=\d{3}(?:[.,]\d+)?$)/, lang === 'fr' ? '$1\u202f' : '$1,');
}

/** Between the labels of a cell that holds several. */
export const listSeparator = ' ; ';

export interface GridRow {
  readonly id: string;
  /** Its value in the list's selection. */
  readonly key: string;
  readonly href: string;
  readonly cells: Readonly<Record<string, string>>;
  /** Those of `cells` that hold a confidential figure. */
  readonly confidential?: readonly string[];
  /** By column, the words shown in place of a choice. The cell keeps its text for editing and copying. */
  readonly shownAs?: Readonly<Record<string, Readonly<Record<string, string>>>>;
  /** Shown under the name on a phone, where the other columns are out of view. */
  readonly summary?: string;
  /** Says that it has closed or was archived. */
  readonly closure?: string;
  /** The only columns that can be edited, for a member outside the directory. */
  readonly editable?: readonly string[];
  /** The key of its group. */
  readonly group?: string;
}

export interface GridGroup {
  readonly key: string;
  readonly label: string;
  readonly colour: string | null;
  readonly count: number;
  /** By column. */
  readonly sums: Readonly<Record<string, { readonly text: string; readonly coverage: string | null }>>;
}

export interface GridBlock {
  readonly total: number;
  /** Why some filters cannot be applied. */
  readonly unapplied?: readonly string[];
  readonly rows: readonly GridRow[];
  readonly columns: readonly GridColumn[];
  /** In the order of the rows. Empty unless the address asks for groups. */
  readonly groups: readonly GridGroup[];
}

/** What comes with the page. */
export interface GridPage<Words> extends GridBlock {
  readonly words: Words;
  /** The view that a column's form returns to, where the next rows are read, and where cells are saved. */
  readonly addresses: {
    readonly view: string;
    readonly rows: string;
    readonly save: string;
    readonly newColumn: string | null;
  };
  readonly canAddRows: boolean;
  /** The row of the side panel, which may be further down than the first ones. */
  readonly open: GridRow | null;
}

export interface TypedCell {
  readonly column: string;
  readonly text: string;
  /** What the cell showed. If it shows something else now, it is refused. A posted cell without it was seen empty. */
  readonly seen?: string | undefined;
  /** Somebody typed it, so it is refused if it reads two ways. False for a paste, which has its own questions, or a copy of another cell. */
  readonly isTyped?: boolean | undefined;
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
  /** Follows the message. */
  readonly link?: { readonly href: string; readonly text: string };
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
