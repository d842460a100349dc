// How the funder's money comes back. These terms are printed as they were typed: Totem calculates no interest.
import type { Instrument } from './call.rules.ts';

/** A file that an agreement cites. */
export interface Contract {
  readonly name: string;
  readonly sha256: string;
}

/** Not public. */
export interface Repayment {
  readonly rate: string | null;
  readonly lastDay: string | null;
  /** The instalments of a loan or an advance, the exit from a stake, or when a guarantee is called. */
  readonly conditions: string | null;
  readonly contract: Contract | null;
}

export type RepaymentRefusal = 'REPAYMENT_REQUIRED' | 'RATE_WITHOUT_UNIT' | 'DAY_BEFORE';

export const contractSlot = 'contract';

/** The form's fields that must be filled in, unless a contract is attached. */
export const requiredRepaymentFields: Partial<Record<Instrument, readonly string[]>> = {
  loan: ['interestRate', 'repaidBy', 'repayment'],
  recoverable_advance: ['repayment'],
};

export function isRepayable(instrument: Instrument): boolean {
  return instrument in requiredRepaymentFields;
}
