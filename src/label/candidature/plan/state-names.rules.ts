import type { Lang, Said } from '#kit/base/i18n.ts';
import { type FundingState, isSecured, type Plan } from '../../model/plan.rules.ts';

export const fundingStateNames: Readonly<Record<FundingState, Said>> = {
  planned: { fr: 'prévu', en: 'planned' },
  asked: { fr: 'demandé', en: 'asked' },
  toVote: { fr: 'à voter', en: 'to be voted' },
  promised: { fr: 'promis', en: 'pledged' },
  voted: { fr: 'voté', en: 'voted' },
  paid: { fr: 'versé', en: 'paid' },
};

/** For a list of commitments, in which a funder who has not pledged must be told apart: « L’État (demandé) ». */
export function ownerWithState(
  { id, owner }: { readonly id: string; readonly owner: string },
  plan: Plan | undefined,
  lang: Lang,
): string {
  const line = plan?.funding.find((one) => one.id === id);
  return line && !isSecured(line) ? `${owner} (${fundingStateNames[line.state][lang]})` : owner;
}
