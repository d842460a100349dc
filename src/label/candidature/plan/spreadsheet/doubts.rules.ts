// What the reader of a spreadsheet asks, and what it leaves out. `questions.component.ts` words them.

export type DoubtKind =
  | 'table'
  | 'column'
  | 'firstYear'
  | 'unit'
  | 'mark'
  | 'order'
  | 'amount'
  | 'date'
  | 'number'
  | 'word'
  | 'blank'
  | 'soleFunder'
  | 'bare'
  | 'wordy'
  | 'side'
  | 'wrongTotal'
  | 'maybeTotal'
  | 'rowTotal'
  | 'action'
  | 'endBeforeStart'
  | 'outsideDates'
  | 'tooLong'
  | 'missing';

export interface Doubt {
  readonly kind: DoubtKind;
  /** With `texts`, it tells this question from the others of its kind. */
  readonly place?: Place;
  readonly texts?: readonly string[];
  /** Printed after `texts`. */
  readonly cents?: readonly number[];
  /** Without options, the answer is typed. */
  readonly options?: readonly string[];
  /** For options that are the team's own words. */
  readonly labels?: ReadonlyMap<string, string>;
  /** A typed answer that fails is asked again. */
  readonly accepts?: (answer: string) => boolean;
  readonly suggested?: string | undefined;
  /** The suggestion is what the file says, so the question is only there to correct it. */
  readonly isFolded?: boolean;
}

/** Gives the answer, or undefined while the question is open. */
export type Asker = (doubt: Doubt, example?: string) => string | undefined;

export interface Place {
  readonly sheet: string;
  readonly line: number;
  /** 0 for the first. */
  readonly column?: number;
}

export interface LeftOut {
  readonly place: Place;
  readonly text: string;
  readonly reason:
    | 'total'
    | 'balance'
    | 'detail'
    | 'title'
    | 'table'
    | 'column'
    | 'cell'
    | 'share'
    | 'hidden'
    | 'inKind';
}

export interface Reader {
  readonly ask: Asker;
  readonly leftOut: LeftOut[];
}

/** The file as a whole is refused. */
export class FileRefusal extends Error {
  readonly code: 'NO_TABLE' | 'TOO_LARGE' | 'NOT_EUROS';
  constructor(code: FileRefusal['code']) {
    super(code);
    this.code = code;
  }
}
