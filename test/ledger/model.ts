// The ledger told a second time, with nothing of the program: no account is kept, every figure is a sum over a list.
import type { EntryKind, Posting } from '#funding/model/entry.rules.ts';
import type { Ids } from './some-books.ts';

export type Noted = Posting & { readonly id: string };

/** What an envelope, an award or a tranche holds at the end of a day. */
export function figures(list: readonly Posting[], holder: string, day = '9999') {
  const sums = new Map<EntryKind, bigint>();
  const n = (kind: EntryKind) => sums.get(kind) ?? 0n;
  for (const one of list) {
    if (one.day > day) continue;
    const cents = one.reverses ? -one.cents : one.cents;
    if (one.counterpartId === holder) sums.set(one.kind, n(one.kind) - cents);
    if ([one.envelopeId, one.awardId, one.trancheId].includes(holder))
      sums.set(one.kind, n(one.kind) + cents);
  }
  const authorised = n('authorisation') - n('authorisation_transfer');
  const funded = n('appropriation') - n('appropriation_transfer');
  const committed = n('commitment') - n('decommitment');
  return {
    authorised,
    funded,
    committed,
    payable: n('validation'),
    paid: n('payment'),
    available: authorised - committed,
    credits: funded - n('order') + n('void'),
    outstanding: n('payment') - n('repayment') - n('disposal') - n('write_off'),
    returned: n('repayment') + n('interest') + n('proceeds'),
  };
}

interface Amendment {
  readonly awardId: string;
  readonly day: string;
  /** By tranche. */
  readonly amounts: ReadonlyMap<string, bigint>;
}

export class Model {
  readonly amendments: Amendment[] = [];
  /** Of the first award: the amount of each version of its claim, and the entries set against it. */
  readonly recovery = { isNotified: false, claims: [] as bigint[], linked: new Set<string>() };
  readonly list: Noted[] = [];
  readonly closed = new Map<string, string>();
  readonly approved = new Set<string>();
  readonly ids: Ids;

  constructor(ids: Ids) {
    this.ids = ids;
  }

  /** What the pure rules know: the period is open and there is enough in the end. */
  affords(one: Posting): boolean {
    const closed = [one.envelopeId, one.counterpartId].some(
      (id) => one.day <= (this.closed.get(id ?? '') ?? ''),
    );
    return !closed && this.#enough(one, '9999');
  }

  /** What the database knows besides. */
  accepts(one: Posting): boolean {
    const list = [...this.list, one];
    const tranche = one.trancheId ?? '';
    const amendments = this.amendments.filter(({ awardId }) => awardId === one.awardId);
    const ceiling = (day: string) =>
      amendments.findLast((other) => other.day <= day)?.amounts.get(tranche) ?? 100n;
    const holdsOn = (day: string) =>
      this.#enough(one, day) && figures(list, tranche, day).committed <= ceiling(day);
    if (one.kind.endsWith('commitment') && amendments.some(({ day }) => day > one.day)) return false;
    return this.affords(one) && this.follows(one) && list.every(({ day }) => holdsOn(day));
  }

  /** It comes after the award's commitments and amendments, and its entries make the difference. It may exceed what was asked. */
  acceptsAmendment({ awardId, day, amounts }: Amendment, entries: readonly Posting[]): boolean {
    const list = [...this.list, ...entries];
    const earlier = [...this.amendments, ...this.list.filter((one) => one.kind.endsWith('commitment'))];
    const total = [...amounts.values()].reduce((sum, cents) => sum + cents);
    return (
      total > 0n &&
      earlier.every((one) => one.awardId !== awardId || one.day <= day) &&
      [...amounts].every(([id, cents]) => figures(list, id).committed === cents) &&
      entries.every(
        (one) =>
          day > (this.closed.get(one.envelopeId) ?? '') &&
          list.every((other) => this.#enough(one, other.day, list)),
      )
    );
  }

  /** What stands of the entries set against the claim, with one more if named. */
  settled(more?: string): bigint {
    return this.list
      .filter(
        ({ id }) =>
          (id === more || this.recovery.linked.has(id)) && !this.list.some((one) => one.reverses === id),
      )
      .reduce((sum, one) => sum + one.cents, 0n);
  }

  /** Whether what it rests on is there. */
  follows(one: Posting): boolean {
    const cause = this.list.find(({ id }) => id === (one.reverses ?? one.resolves));
    if (!cause) return one.kind !== 'validation' || one.trancheId !== this.ids.unmet.trancheId;
    if (one.day < cause.day || one.cents !== cause.cents) return false;
    const reversalOf = ({ id }: Noted) => this.list.find((other) => other.reverses === id);
    if (one.reverses) return !cause.reverses && !reversalOf(cause) && !['order', 'void'].includes(one.kind);
    const undone = (other: Noted) =>
      [one.day, other.day].some((day) => (reversalOf(other)?.day ?? '9999') <= day);
    const earlier = this.list.filter((other) => other.resolves === cause.id && !other.reverses);
    return earlier.every(undone) && (one.kind === 'void' || this.approved.has(cause.id));
  }

  #enough(one: Posting, day: string, list: readonly Posting[] = [...this.list, one]): boolean {
    return [one.envelopeId, one.counterpartId, one.awardId, one.trancheId].every((holder, rank) => {
      if (!holder) return true;
      const is = figures(list, holder, day);
      const ordered = is.funded - is.credits;
      if (rank < 2) return is.available >= 0n && is.credits >= 0n;
      return (
        is.committed >= is.payable && is.payable >= ordered && ordered >= is.paid && is.outstanding >= 0n
      );
    });
  }
}
