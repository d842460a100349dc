import type { Commitment } from '#evidence/public.ts';
import type { Lang, Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { planLineWords } from '../../candidature/commitments/line.messages.ts';
import { resolutionWords } from '../../candidature/commitments/resolution.messages.ts';
import type { DossierCommitment } from '../../candidature/commitments/status.queries.ts';
import { pledgeWords } from '../../candidature/letters/pledge.messages.ts';
import { unnamedPledges } from '../../candidature/letters/pledge.queries.ts';
import { linesOfPlan } from '../../candidature/plan/origin.queries.ts';
import { readPlan } from '../../candidature/plan/queries.ts';
import { isSecured } from '../../model/plan.rules.ts';

export interface Withheld {
  readonly withheld: readonly Commitment[];
  readonly reason: Said;
}

function ownersOf(commitments: readonly Commitment[]): string {
  return [...new Set(commitments.map(({ owner }) => owner))].join(', ');
}

/** The lines that were entered in a plan, and whose funder has not promised. */
async function unpromisedLines(ctx: Ctx, commitments: readonly Commitment[]): Promise<Commitment[]> {
  const hidden = new Set<string>();
  for (const subject of new Set(commitments.map((one) => one.subject))) {
    const candidatureId = subject.replace('label/candidature/', '');
    const entered = new Set((await linesOfPlan(ctx, candidatureId)).map(({ id }) => id));
    const funding = entered.size > 0 ? (await readPlan(ctx, candidatureId)).funding : [];
    for (const line of funding) if (entered.has(line.id) && !isSecured(line)) hidden.add(line.id);
  }
  return commitments.filter(({ id }) => hidden.has(id));
}

/**
 * Those that a form offers to leave unpublished: their supporter has not agreed to be named, no vote of their council is confirmed,
 * or their funder has not promised.
 */
export async function withheldByDefault(
  ctx: Ctx,
  commitments: readonly DossierCommitment[],
): Promise<Withheld> {
  const unnamed = await unnamedPledges(ctx, commitments);
  const unconfirmed = commitments.filter((one) => one.reservation);
  const unpromised = await unpromisedLines(ctx, commitments);
  const reason = (lang: Lang): string =>
    [
      unnamed.length > 0 && pledgeWords.unnamed[lang](ownersOf(unnamed)),
      unconfirmed.length > 0 && resolutionWords.unconfirmed[lang](ownersOf(unconfirmed)),
      unpromised.length > 0 && planLineWords.unpromised[lang](ownersOf(unpromised)),
    ]
      .filter(Boolean)
      .join(' ');
  return {
    withheld: [...new Set([...unnamed, ...unconfirmed, ...unpromised])],
    reason: { fr: reason('fr'), en: reason('en') },
  };
}
