import type { Commitment, CommitmentEvent, Mark, Source, Wording } from '#evidence/public.ts';
import { earliestDay, type PartialDate } from '#kit/dates/partial-date.ts';
import type { CopiedFact } from '../../model/audit-copy.rules.ts';
import type { Outcome } from '../../model/commitment-standing.rules.ts';

/** What was said of a commitment during its follow-up, and what shows it. */
export interface Delivery {
  readonly id: string;
  readonly commitmentId: string;
  readonly outcome: Outcome;
  readonly happened: PartialDate;
  readonly said: string;
  readonly piece: { readonly id: string; readonly filename: string; readonly sha256: string } | null;
  readonly address: { readonly url: string; readonly seenOn: string } | null;
}

/** One thing that happened to a commitment: told by a source, or noted during the follow-up with what shows it. */
export interface CommitmentFact {
  readonly id: string;
  readonly at: PartialDate | null;
  readonly what: CommitmentEvent['kind'] | Outcome;
  readonly said: Wording;
  readonly amountCents: bigint | null;
  readonly due: PartialDate | null;
  readonly source: Source | null;
  /** Null for what was noted here. */
  readonly mark: Mark | null;
  readonly shownBy: Pick<Delivery, 'piece' | 'address'> | null;
}

/** Everything that followed a commitment, the oldest first, what has no date last. What was noted as kept is told once, with its proof. */
export function commitmentFacts(
  commitment: Pick<Commitment, 'events'>,
  deliveries: readonly Delivery[],
): CommitmentFact[] {
  const isTold = (event: CommitmentEvent): boolean =>
    event.kind === 'fulfilled' &&
    deliveries.some(
      (one) => one.outcome === 'kept' && one.happened === event.at && one.said === event.words.fr,
    );
  const facts: CommitmentFact[] = [
    ...commitment.events
      .filter((event) => !isTold(event))
      .map(({ kind, words, ...event }) => ({ ...event, what: kind, said: words, shownBy: null })),
    ...deliveries.map(({ id, outcome, happened, said, piece, address }) => ({
      ...{ id, at: happened, what: outcome, said: { fr: said, en: null }, amountCents: null, due: null },
      ...{ source: null, mark: null, shownBy: piece || address ? { piece, address } : null },
    })),
  ];
  const day = ({ at }: CommitmentFact): string => (at === null ? '9999' : earliestDay(at));
  return facts.sort((a, b) => (day(a) < day(b) ? -1 : day(a) > day(b) ? 1 : 0));
}

/** The same as an audit freezes it: words, date, and where it is read. */
export function copiedFact({ at, said, source, shownBy }: CommitmentFact): CopiedFact {
  const { piece = null, address = null } = shownBy ?? {};
  if (piece)
    return { at, said: said.fr, source: { name: `${piece.filename}, sha256:${piece.sha256}`, url: null } };
  if (address)
    return { at, said: said.fr, source: { name: `${address.url}, ${address.seenOn}`, url: address.url } };
  return {
    at,
    said: said.fr,
    source: source && { name: `${source.publisher}, ${source.title.fr}`, url: source.url },
  };
}
