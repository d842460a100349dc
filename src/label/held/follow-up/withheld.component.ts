import type { Commitment } from '#evidence/public.ts';
import type { Lang, Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { resolutionWords } from '../../candidature/commitments/resolution.messages.ts';
import type { DossierCommitment } from '../../candidature/commitments/status.queries.ts';
import { pledgeWords } from '../../candidature/letters/pledge.messages.ts';
import { unnamedPledges } from '../../candidature/letters/pledge.queries.ts';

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
  commitments: readonly DossierCommitment[],
): Promise<Withheld> {
  const unnamed = await unnamedPledges(ctx, commitments);
  const unconfirmed = commitments.filter((one) => one.reservation);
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
