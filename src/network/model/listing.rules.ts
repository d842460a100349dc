import type { Entry } from './summary.rules.ts';

/** One listing of a company whose SIREN is listed more than once. */
export interface Listing extends Pick<Entry, 'jobs' | 'jobBrackets' | 'raised' | 'closedIn'> {
  readonly memberId: string;
  readonly isChampion: boolean;
}
