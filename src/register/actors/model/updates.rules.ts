/** What comes by a personal link: facts to correct, the word that all is right, or the wish to leave the register. */
export const correctionKinds = ['corrects', 'confirms', 'withdraws'] as const;

export type CorrectionKind = (typeof correctionKinds)[number];

/** What the reference may say otherwise, worst first: what makes a profile wrong, then what makes it old, then what is no news. */
export const proposalKinds = [
  'ceased',
  'masked',
  'reopened',
  'moved',
  'renamed',
  'activity',
  'recoded',
] as const;

export type ProposalKind = (typeof proposalKinds)[number];

export type Answer = 'accepted' | 'refused' | 'later';
