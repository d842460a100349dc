// What labels, cohorts and calls ask of the network to show their results. It is a layer above them.
import type { VNode } from 'preact';
import type { Said } from '../base/i18n.ts';
import type { Tx } from '../db/database.ts';

export interface DirectoryFigure {
  readonly value: number;
  /** Its code. Null for a total that a spreadsheet declares. */
  readonly definition: string | null;
  readonly perimeter: Said;
  readonly note: Said;
  readonly isPartial: boolean;
  readonly hasBrackets: boolean;
  /** How much of the change since the label comes from a longer list. */
  readonly newlyListed?: number;
  /** A year or a day. */
  readonly asOf: string;
  readonly source: { readonly name: string; readonly url: string | null };
}

export interface DirectoryFigures {
  readonly baseline: DirectoryFigure | null;
  /** The baseline was taken at the decision, not worked out later. */
  readonly isFrozen: boolean;
  readonly present: DirectoryFigure | null;
}

/** Counts a definition in a label's directory, within these communes, EPCIs or departments; everywhere if there are none. */
export type CountInDirectory = (definition: string, places: readonly string[]) => DirectoryFigures;

export interface LabelResults<Request> {
  /** With `organisationId`, it also counts for an applicant that has no label yet. */
  counter(request: Request, slug: string, organisationId?: string): Promise<CountInDirectory>;
  /** The label's public indicators and the split of its jobs, or the split alone. */
  section(request: Request, slug: string, shown: 'all' | 'split'): Promise<VNode | null>;
  /** Reads the applicant's directory, and gives the write that freezes it with the decision. */
  baselineWriter(
    request: Request,
    label: { readonly slug: string; readonly organisationId: string },
  ): Promise<(tx: Tx) => Promise<void>>;
}

export type SinceTitle = 'sinceSelection' | 'sinceAward';

/** A member of a cohort, or a call's winner. One that nothing here identifies counts only in the coverage. */
export interface ChosenCompany {
  readonly id: string;
  /** Of its profile on this site. */
  readonly slug?: string | undefined;
  readonly siren?: string | null | undefined;
  /** Of its profile on another site. */
  readonly url?: string | undefined;
  readonly day: string;
  /** When the choice was made, if it was about an earlier day. */
  readonly knownOn?: string;
}
