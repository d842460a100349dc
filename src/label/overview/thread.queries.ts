import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { Candidature } from '../candidature/candidatures/queries.ts';

// What the label tells the page that follows a candidature from its sources to its euros. Texts are in the reader's language.

/** An indicator of the call, with the value that a file cites or with all the published ones. */
export interface ThreadFigure {
  readonly name: string;
  readonly criterion: string;
  readonly path: string;
  readonly values: readonly {
    readonly text: string;
    readonly perimeter: string;
    readonly asOf: PartialDate | null;
    readonly source: {
      readonly name: string;
      readonly url: string | null;
      /** The two parts of its name, which a filed version does not keep apart. */
      readonly publisher?: string;
      readonly title?: string;
    } | null;
  }[];
}

export interface ThreadFile {
  /** Null for a draft. */
  readonly version: number | null;
  readonly figures: readonly ThreadFigure[];
}

export interface ThreadDecision {
  readonly name: string;
  readonly date: string;
  readonly by: string;
  readonly basis: string;
}

export interface CandidatureThread {
  readonly candidature: Candidature;
  /** Whether the reader is of its team. */
  readonly ours: boolean;
  /** Null when there is none or the reader may not read it, which are not told apart. */
  readonly file: ThreadFile | null;
  readonly decisions: readonly ThreadDecision[];
  /** The ids of the commitments that a resolution confirms, and that are still to keep. */
  readonly votedIds: readonly string[];
  /** For the team, by commitment: that its council has not voted it. */
  readonly reservations: ReadonlyMap<string, string>;
}
