import {
  type Commitment,
  isSamePledge,
  pledgedAmount,
  type VotedTerms,
  wordingKey,
} from '#evidence/public.ts';
import type { CitedDeliberation } from '../model/deliberation.rules.ts';

export interface PledgeResolution {
  readonly vote: CitedDeliberation;
  /** False when only the assembly's name links the two. */
  readonly isConfirmed: boolean;
  /** What was voted, if the commitment now says something else. */
  readonly changedFrom?: VotedTerms;
}

/** Another resolution may have voted a later amount. A postponement is an update, and leaves the promise as it was voted. */
function standsAsVoted(
  commitment: Commitment,
  voted: VotedTerms,
  adopted: readonly CitedDeliberation[],
): boolean {
  const { kind, due, now, target, events, resolutionId } = commitment;
  const amount = pledgedAmount(commitment);
  const update = events.findLast((one) => one.kind === 'amount_set');
  const isVotedLater =
    update?.amountCents === amount &&
    adopted.some(({ id }) => id === update.resolutionId && id !== resolutionId);
  return (
    (isVotedLater || (amount?.toString() ?? null) === voted.amountCents) &&
    isSamePledge(commitment, voted) &&
    kind === voted.kind &&
    [due, now.due].includes(voted.due) &&
    target?.indicator === voted.target?.indicator &&
    target?.value === voted.target?.value
  );
}

/** A commitment as a resolution's page shows it: without what was changed after that vote. */
export function asVotedBy(commitment: Commitment, resolutionId: string): Commitment {
  const { reported: _, ...own } = commitment;
  if (own.resolutionId === resolutionId && own.votedTerms) {
    const { target: _target, votedTerms, ...rest } = own;
    const amountCents = votedTerms.amountCents === null ? null : BigInt(votedTerms.amountCents);
    return { ...rest, ...votedTerms, amountCents, now: { ...own.now, amountCents, due: votedTerms.due } };
  }
  const update = own.events.findLast((one) => one.kind === 'amount_set' && one.resolutionId === resolutionId);
  return update ? { ...own, now: { ...own.now, amountCents: update.amountCents } } : commitment;
}

/**
 * The adopted resolution of each of a dossier's commitments, by the commitment's id. Until somebody confirms what a resolution
 * pledged, it is presumed to cover the commitments in its assembly's name. `votes` are newest first.
 */
export function resolutionsOf(
  commitments: readonly Commitment[],
  votes: readonly CitedDeliberation[],
): Map<string, PledgeResolution> {
  const adopted = votes.filter(({ outcome }) => outcome === 'adopted');
  const unconfirmed = adopted.filter(({ id }) => !commitments.some((one) => one.resolutionId === id));
  const resolutions = new Map<string, PledgeResolution>();
  for (const commitment of commitments) {
    const { id, owner, resolutionId, votedTerms } = commitment;
    const isConfirmed = resolutionId !== undefined;
    const vote = isConfirmed
      ? adopted.find((one) => one.id === resolutionId)
      : unconfirmed.findLast(({ assembly }) => wordingKey(assembly.name) === wordingKey(owner));
    const hasChanged = votedTerms && !standsAsVoted(commitment, votedTerms, adopted);
    if (vote) resolutions.set(id, { vote, isConfirmed, ...(hasChanged && { changedFrom: votedTerms }) });
  }
  return resolutions;
}
