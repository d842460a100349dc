// A merge may leave an organisation several memberships in one year. A file imported again still has rows for each.
import { countedPayments, totalOf, withStanding } from '../payments/balance.rules.ts';
import { compared, repeatedPayments } from '../payments/import.rules.ts';
import type { Membership } from '../rules.ts';
import { type Entry, type ImportedMembership, paymentsOf } from './entries.rules.ts';

function withOwnPayments(row: Membership): Membership {
  const payments = (row.passedOn ?? row.payments).filter((one) => one.membershipId === row.id);
  return withStanding({ ...row, payments });
}

/** The membership with the payments that this row repeats, which undoing an earlier import must leave. */
export function asRepeated(row: Membership, entry: Entry): ImportedMembership {
  const own = withOwnPayments(row);
  const payments = repeatedPayments(own, paymentsOf([entry]), entry.paid === true || entry.isPartPaid);
  return { ...own, payments, imported: own };
}

/** Whether these rows give only payments recorded on this very membership, or one row gives its dues and balance. */
function areRepeatsOf(row: Membership, earlier: readonly Entry[], entry: Entry): boolean {
  const own = withOwnPayments(row);
  const given = paymentsOf([entry]);
  const { fresh, alike } = compared(own, [...paymentsOf(earlier), ...given]);
  if (given.length > 0 && fresh.length + alike.length === 0) return true;
  const isSameBalance = entry.duesCents === row.duesCents && totalOf(given) === totalOf(countedPayments(own));
  return earlier.length === 0 && isSameBalance && (entry.isPartPaid || fresh.length === 0);
}

/** Finds which of a merged organisation's memberships of one year a row repeats. Each recorded payment serves one row. */
export function repeatFinder(): (ofYear: readonly Membership[], entry: Entry) => Membership | undefined {
  const found = new Map<string, Entry[]>();
  return (ofYear, entry) => {
    const merged = ofYear.filter(({ actorId }) => actorId !== null && actorId === entry.member.actorId);
    if (merged.length < 2) return undefined;
    const row = merged.find((one) => areRepeatsOf(one, found.get(one.id) ?? [], entry));
    if (row) found.set(row.id, [...(found.get(row.id) ?? []), entry]);
    return row;
  };
}
