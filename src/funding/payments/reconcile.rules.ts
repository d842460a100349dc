import { sumCents } from '#kit/base/money.ts';
import type { Application } from '../model/application.rules.ts';
import type { Entry } from '../model/entry.rules.ts';
import { bankId, type Order } from '../model/order.rules.ts';
import type { Movement } from './statement.rules.ts';

/** `unposted`: it pays its order, and the books do not say so. */
type Finding =
  | 'matched'
  | 'unposted'
  | 'unknownDebit'
  | 'unknownCredit'
  | 'cameBack'
  | 'otherAmount'
  | 'twice'
  | 'voided'
  | 'notApproved'
  | 'tooEarly'
  | 'closed';

interface Found {
  readonly finding: Finding;
  readonly order: Order | null;
  /** Those that it matches. */
  readonly entries: readonly Entry[];
}

/**
 * What each line answers among the entries of its own account: an order by its EndToEndId and amount, else payments or returns by
 * their bank reference and amount. Nothing answers two lines: the first recorded has it.
 */
export function reconcile<Line extends Movement & { readonly iban: string }>(
  lines: readonly Line[],
  awards: readonly Application[],
  orders: readonly Order[],
): (Line & Found)[] {
  const accountOf = (award: Application) => award.call.envelope.funder.iban ?? '';
  const byId = new Map(orders.map((one) => [`${accountOf(one.award)} ${bankId(one.id)}`, one]));
  const key = (iban: string, isDebit: boolean, reference: string | null) =>
    `${iban} ${isDebit} ${reference?.replace(/\s/g, '').toUpperCase()}`;
  const byReference = Map.groupBy(
    awards.flatMap((award) =>
      award.entries
        .filter((one) => one.bankReference && !one.reverses && !one.reversedBy)
        .map((one) => ({ ...one, iban: accountOf(award) })),
    ),
    (one) => key(one.iban, one.kind === 'payment', one.bankReference),
  );
  const taken = new Set<string>();
  return lines.map((line) => {
    const order = byId.get(`${line.iban} ${line.endToEndId}`);
    if (order) {
      const finding = findingOn(order, line, taken.has(order.id));
      if (line.cents === -order.cents) taken.add(order.id);
      return {
        ...line,
        finding,
        order,
        entries: finding === 'matched' && order.settlement ? [order.settlement] : [],
      };
    }
    const isDebit = line.cents < 0n;
    const named = [
      ...new Set(line.references.flatMap((one) => byReference.get(key(line.iban, isDebit, one)) ?? [])),
    ];
    const free = named.filter((one) => !taken.has(one.resolves ?? one.id));
    // One transfer may hold capital and interest.
    const entries =
      [free, ...free.map((one) => [one])].find(
        (some) => sumCents(some.map((one) => one.cents)) === (isDebit ? -line.cents : line.cents),
      ) ?? [];
    for (const one of entries) taken.add(one.resolves ?? one.id);
    const unknown = isDebit ? 'unknownDebit' : 'unknownCredit';
    const finding = entries.length > 0 ? 'matched' : free.length > 0 ? 'otherAmount' : unknown;
    return { ...line, finding, order: null, entries };
  });
}

function findingOn(order: Order, { cents, day }: Movement, isTaken: boolean): Finding {
  if (cents > 0n) return 'cameBack';
  if (cents !== -order.cents) return 'otherAmount';
  if (isTaken) return 'twice';
  if (order.settlement) return order.state === 'paid' ? 'matched' : 'voided';
  if (!order.approval) return 'notApproved';
  if (day < order.since) return 'tooEarly';
  return day <= (order.award.call.envelope.closedThrough ?? '') ? 'closed' : 'unposted';
}
