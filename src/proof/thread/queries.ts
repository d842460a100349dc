import { type CitedDeliberation, citedDeliberations } from '#council/public.ts';
import { type Commitment, commitmentsOf, figuresOf, type IndicatorFigures } from '#evidence/public.ts';
import { type Award, readAwards } from '#funding/public.ts';
import { hasArea, isOffered } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Scope } from '#kit/context/scope.ts';
import type { AwardLabels } from '#kit/http/network-reads.ts';
import { type CandidatureThread, evidenceSlug, withPayments } from '#label/public.ts';
import { findScope } from '#people/public.ts';

export interface Thread extends CandidatureThread {
  readonly territory: Scope | null;
  /** The territory's public figures for the call's indicators, read when the file cannot be. A rehearsal has none. */
  readonly published: readonly IndicatorFigures[];
  readonly deliberations: readonly CitedDeliberation[];
  readonly commitments: readonly Commitment[];
  readonly awards: readonly Award[];
}

/** Adds what the other modules publish. Only the team also gets its unpublished commitments. */
export async function completeThread(
  ctx: Ctx,
  label: CandidatureThread,
  awardLabels?: AwardLabels,
): Promise<Thread> {
  const { id, slug, renews, organisationId, call, standing } = label.candidature;
  const subject = `label/candidature/${id}`;
  const territory = await findScope(ctx, 'territory', organisationId);
  const slugs = call.content.indicators.map(evidenceSlug);
  const books = standing === 'rehearsal' ? 'rehearsal' : 'real';
  const awards = hasArea(ctx, 'funding')
    ? await readAwards(ctx, (one) => one.envelope.standing === books)
    : [];
  const hasMeetings = isOffered(ctx, { path: '/conseil' });
  const commitments = await withPayments(ctx, await commitmentsOf(ctx, subject));
  return {
    ...label,
    territory,
    published:
      territory && !label.file && books === 'real' ? await figuresOf({ ...ctx, territory }, slugs) : [],
    deliberations: hasMeetings ? (await citedDeliberations(ctx, subject)).toReversed() : [],
    commitments: commitments.filter((one) => label.ours || one.publishedAt !== null),
    awards: awards.filter((one) => {
      const { labelSlug = null, basis } = awardLabels?.get(one.id) ?? {};
      const isUnplaced =
        (standing === 'rehearsal' && labelSlug !== slug) || (labelSlug === null && basis !== 'office');
      return isUnplaced ? one.organisationId === organisationId : labelSlug === (renews ?? slug);
    }),
  };
}
