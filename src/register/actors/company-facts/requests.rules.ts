import type { FactContent } from '../figures/data/fact.rules.ts';

/** What a company asks about its figures. */
export interface RequestContent {
  /** The id of the fact to withdraw. */
  readonly disputes: string | null;
  readonly proposed: FactContent | null;
  readonly reason: string;
}
