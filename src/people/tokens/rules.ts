export const tokensPath = '/mon-compte/jetons';

export const tokenScopes = ['read', 'write'] as const;
export type TokenScope = (typeof tokenScopes)[number];

/** Lets people and secret scanners recognise a token. */
export const tokenPrefix = 'totem_';

export const tokenDays = { offered: [7, 30, 90, 365], usual: 90, most: 365, withProvider: 30 } as const;
export const tokenNameLength = 100;

interface Term {
  readonly startsOn: string;
  /** The first day on which it no longer holds. */
  readonly endsOn: string | null;
}

export function holdsOn({ startsOn, endsOn }: Term, day: string): boolean {
  return startsOn <= day && (endsOn === null || endsOn > day);
}

/** Whether some mandate held on each day from `since` to `today`. A token ends for good on the first day without one. */
export function heldWithoutBreak(terms: readonly Term[], since: string, today: string): boolean {
  const ends = terms.flatMap(({ endsOn }) =>
    endsOn !== null && endsOn > since && endsOn < today ? endsOn : [],
  );
  return [since, ...ends, today].every((day) => terms.some((term) => holdsOn(term, day)));
}
