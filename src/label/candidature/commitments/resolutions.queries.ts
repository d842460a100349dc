import {
  type CitedDeliberation,
  citedDeliberations,
  type PledgeResolution,
  resolutionsOf,
} from '#council/public.ts';
import { type Commitment, commitmentsOf } from '#evidence/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Candidature } from '../candidatures/queries.ts';

type Reader = Pick<Ctx, 'db'>;
type Dossier = Pick<Candidature, 'id' | 'standing'>;

/** Newest first. A rehearsal's vote counts for no real dossier. */
export async function dossierVotes(ctx: Reader, { id, standing }: Dossier): Promise<CitedDeliberation[]> {
  const votes = await citedDeliberations(ctx, `label/candidature/${id}`);
  return votes.filter((vote) => vote.standing !== 'rehearsal' || standing === 'rehearsal');
}

export async function adoptedVotes(ctx: Reader, dossier: Dossier): Promise<CitedDeliberation[]> {
  return (await dossierVotes(ctx, dossier)).filter(({ outcome }) => outcome === 'adopted');
}

/** By the id of a commitment, or of one of its updates. */
export type Resolutions = ReadonlyMap<string, PledgeResolution>;

/** The resolutions that these commitments cite, as they stand today. Some may be a renewal's. */
export async function citedResolutions(
  ctx: Reader,
  { standing }: Dossier,
  commitments: readonly Commitment[],
): Promise<Resolutions> {
  const cited = new Map<string, PledgeResolution>();
  for (const subject of new Set(commitments.map((one) => one.subject))) {
    const votes = await adoptedVotes(ctx, { id: subject.replace('label/candidature/', ''), standing });
    if (votes.length === 0) continue;
    const all = await commitmentsOf(ctx, subject);
    for (const [id, resolution] of resolutionsOf(all, votes)) cited.set(id, resolution);
    for (const { id, resolutionId } of all.flatMap((one) => one.events)) {
      const vote = votes.find((one) => one.id === resolutionId);
      if (vote) cited.set(id, { vote, isConfirmed: true });
    }
  }
  return cited;
}
