import type { Said } from '#kit/base/i18n.ts';
import type { FundingState } from '../../model/plan.rules.ts';

export const fundingStateNames: Readonly<Record<FundingState, Said>> = {
  planned: { fr: 'prévu', en: 'planned' },
  asked: { fr: 'demandé', en: 'asked' },
  toVote: { fr: 'à voter', en: 'to be voted' },
  promised: { fr: 'promis', en: 'pledged' },
  voted: { fr: 'voté', en: 'voted' },
  paid: { fr: 'versé', en: 'paid' },
};
