import type { Cents } from '#kit/base/money.ts';
import type { Objection } from '#kit/http/objection.ts';
import { type Account, accounts } from '../model/accounts.rules.ts';
import { linesOf, type Posting } from '../model/entry.rules.ts';

/** What is known of some envelopes while they are held. */
export interface Books {
  /** By `<holder's id> <account>`; absent is zero. */
  readonly balances: Map<string, Cents>;
  /** The last closed day, by envelope. */
  readonly closedThrough: ReadonlyMap<string, string>;
}

/** What the database says by itself, whoever writes: the refusal that each constraint or trigger means. */
export const ledgerConstraints = {
  entry_key_once: { field: null, code: 'ALREADY_DONE' },
  entry_reversed_once: { field: null, code: 'ALREADY_REVERSED' },
  entry_order_is_voided: { field: null, code: 'ORDER_IS_VOIDED' },
  REVERSAL_OF_REVERSAL: { field: null, code: 'REVERSAL_OF_REVERSAL' },
  BEFORE_ITS_CAUSE: { field: 'day', code: 'BEFORE_ITS_CAUSE' },
  OVERDRAWN_THAT_DAY: { field: 'day', code: 'OVERDRAWN_THAT_DAY' },
  ORDER_SETTLED: { field: null, code: 'ORDER_SETTLED' },
  FOUR_EYES: { field: null, code: 'FOUR_EYES' },
  CONDITION_NOT_MET: { field: null, code: 'CONDITION_NOT_MET' },
  OVER_TRANCHE: { field: null, code: 'OVER_TRANCHE' },
  AMENDED_SINCE: { field: null, code: 'AMENDED_SINCE' },
  OTHER_BOOKS: { field: null, code: 'OTHER_BOOKS' },
} as const;

export type LedgerRefusal =
  | (typeof ledgerConstraints)[keyof typeof ledgerConstraints]['code']
  | 'PERIOD_CLOSED'
  | 'OVER_ENVELOPE'
  | 'OVER_CREDITS'
  | 'OVER_BALANCE'
  | 'KEY_REUSED'
  | 'CHANGED_MEANWHILE'
  | 'BUSY';

const shortOf: Partial<Record<Account, LedgerRefusal>> = {
  available: 'OVER_ENVELOPE',
  credits: 'OVER_CREDITS',
};

/**
 * Notes these postings in the books, all or none: none when one falls in a closed period or when together they would take an account
 * below zero (L16). The database refuses the same; this says by how much.
 */
export function bookEntries(books: Books, postings: readonly Posting[]): Objection<LedgerRefusal>[] {
  const objections = new Map<LedgerRefusal, Objection<LedgerRefusal>>();
  const moved = new Map<string, { account: Account; cents: Cents }>();
  for (const posting of postings)
    for (const { envelopeId, account, cents } of linesOf(posting)) {
      const day = books.closedThrough.get(envelopeId);
      if (day !== undefined && posting.day <= day)
        objections.set('PERIOD_CLOSED', { field: 'day', code: 'PERIOD_CLOSED', day });
      const within = accounts[account] === 'award' ? [posting.awardId, posting.trancheId] : [];
      for (const holder of [envelopeId, ...within.filter(Boolean)]) {
        const key = `${holder} ${account}`;
        moved.set(key, { account, cents: (moved.get(key)?.cents ?? 0n) + cents });
      }
    }
  for (const [key, { account, cents }] of moved) {
    const limit = books.balances.get(key) ?? 0n;
    const code = shortOf[account] ?? 'OVER_BALANCE';
    if (accounts[account] !== 'source' && limit + cents < 0n)
      objections.set(code, { field: 'amount', code, amount: -cents, limit });
  }
  if (objections.size === 0)
    for (const [key, { cents }] of moved) books.balances.set(key, (books.balances.get(key) ?? 0n) + cents);
  return [...objections.values()];
}
