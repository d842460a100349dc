import type { NewRequest } from '../requests/rules.ts';

export const completenessStates = ['unchecked', 'incomplete', 'complete'] as const;
export type Completeness = (typeof completenessStates)[number];

/** What an incomplete application lacks. */
export interface Missing {
  /** Keys of the call. */
  readonly items: readonly string[];
  /** What the call has no key for. */
  readonly others: readonly string[];
  readonly said: string;
  readonly due: string | null;
}

export interface Check {
  readonly outcome: Completeness;
  /** Null unless it is incomplete. */
  readonly missing: Missing | null;
  /** Who follows a complete application, for a kind of call that asks. */
  readonly contactId: string | null;
}

/** One request for each missing thing. */
export function missingRequests({ items, others, said, due }: Missing): NewRequest[] {
  const shared = { reason: 'missing', said, due, clock: null } as const;
  return [
    ...items.map((item) => ({ ...shared, item, about: null })),
    ...others.map((about) => ({ ...shared, item: null, about })),
  ];
}

/** The message and the list as one text, for a call that asks for everything in one request. */
export function missingText({ others, said }: Missing): string {
  return [said, ...others.map((one) => `– ${one}`)].filter(Boolean).join('\n');
}
