import { type Commitment, wordingKey } from '#evidence/public.ts';
import type { CitedDeliberation } from '../model/deliberation.rules.ts';

export interface PledgeResolution {
  readonly vote: CitedDeliberation;
  /** False when only the assembly's name links the two. */
  readonly isConfirmed: boolean;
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
  for (const { id, owner, resolutionId } of commitments) {
    const isConfirmed = resolutionId !== undefined;
    const vote = isConfirmed
      ? adopted.find((one) => one.id === resolutionId)
      : unconfirmed.findLast(({ assembly }) => wordingKey(assembly.name) === wordingKey(owner));
    if (vote) resolutions.set(id, { vote, isConfirmed });
  }
  return resolutions;
}
