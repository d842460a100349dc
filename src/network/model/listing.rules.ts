import type { Entry } from './summary.rules.ts';

/** One listing of a company whose SIREN is listed more than once. */
export interface Listing extends Omit<Entry, 'sectors'> {
  readonly memberId: string;
  readonly isChampion: boolean;
}
