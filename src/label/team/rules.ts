/** How long a reading link may stay open, in days. */
export const readingDays = [7, 14, 30] as const;

export interface EditorInvited {
  readonly name: string;
  readonly email: string;
}

export interface ReaderInvited {
  readonly reader: string;
  readonly readerEmail: string;
  readonly days: number;
}

/** Where a reading link stands, from records only. Closed wins: the team shut it. */
export type ReadingState = 'waiting' | 'opened' | 'expired' | 'closed';
