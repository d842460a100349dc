import { type Cents, sumCents } from '#kit/base/money.ts';
import type { Application } from './application.rules.ts';
import { stateOf } from './application-state.rules.ts';
import { aidAmount } from './de-minimis.rules.ts';
import { balancesAfter } from './entry.rules.ts';

/** Read from the ledger's entries, which are public. It does not say whether a recovery asked for it. */
export function repaidOf({ entries }: Application): Cents {
  return balancesAfter(entries).repaid;
}

export function repaidOfAll(awards: readonly Application[]): Cents {
  return sumCents(awards.map(repaidOf));
}

/** What the beneficiary of a closed grant keeps. An award with an open debt is not closed, so this gives no debt away. */
export function finalAidOf(application: Application): Cents | null {
  return application.instrument === 'grant' && stateOf(application) === 'closed'
    ? aidAmount(application)
    : null;
}
