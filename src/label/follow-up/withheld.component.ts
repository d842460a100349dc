import type { Commitment } from '#evidence/public.ts';
import type { Lang, Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Candidature } from '../candidatures/queries.ts';
import { proposedPledges } from '../commitments/proposed.queries.ts';
import { resolutionWords } from '../commitments/resolution.messages.ts';
import { pledgeWords } from '../letters/pledge.messages.ts';
import { unnamedPledges } from '../letters/pledge.queries.ts';

export interface Withheld {
  readonly withheld: readonly Commitment[];
  readonly reason: Said;
}

function ownersOf(commitments: readonly Commitment[]): string {
  return [...new Set(commitments.map(({ owner }) => owner))].join(', ');
}

/** Those that a form offers to leave unpublished: their supporter has not agreed to be named, or no vote of their council is confirmed. */
export async function withheldByDefault(
  ctx: Ctx,
  candidature: Candidature,
  commitments: readonly Commitment[],
): Promise<Withheld> {
  const unnamed = await unnamedPledges(ctx, commitments);
  const proposed = await proposedPledges(ctx, candidature, commitments);
  const unconfirmed = commitments.filter(({ id }) => proposed.has(id));
  const reason = (lang: Lang): string =>
    [
      unnamed.length > 0 && pledgeWords.unnamed[lang](ownersOf(unnamed)),
      unconfirmed.length > 0 && resolutionWords.unconfirmed[lang](ownersOf(unconfirmed)),
    ]
      .filter(Boolean)
      .join(' ');
  return {
    withheld: [...new Set([...unnamed, ...unconfirmed])],
    reason: { fr: reason('fr'), en: reason('en') },
  };
}
