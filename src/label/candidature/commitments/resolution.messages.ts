export const resolutionWords = {
  resolution: { fr: 'Délibération', en: 'Resolution' },
  numbered: {
    fr: (number: string) => `Délibération n°\u00a0${number}`,
    en: (number: string) => `Resolution no. ${number}`,
  },
  presumed: { fr: '(déduite du nom de l’assemblée)', en: '(inferred from the council’s name)' },
  voted: { fr: 'Voté', en: 'Voted' },
  changed: { fr: 'Modifié depuis le vote.', en: 'Changed since the vote.' },
  votedTerms: { fr: 'Le vote portait sur :', en: 'The vote was on:' },
  inKind: { fr: 'en nature', en: 'in kind' },
  noAmount: { fr: 'sans montant', en: 'no amount' },
  awaited: {
    fr: 'Proposé à l’assemblée, vote non confirmé',
    en: 'Proposed to the council, vote not confirmed',
  },
  notVoted: { fr: 'Non voté : ni compté, ni déposé', en: 'Not voted: neither counted nor submitted' },
  rejected: {
    fr: 'Délibération rejetée par l’assemblée',
    en: 'The council rejected the resolution',
  },
  proposedBadge: { fr: 'Proposé', en: 'Proposed' },
  notVotedBadge: { fr: 'Non voté', en: 'Not voted' },
  unconfirmed: {
    fr: (councils: string) =>
      `Des engagements ont été proposés à ces collectivités, sans vote favorable confirmé : ${councils}.`,
    en: (councils: string) =>
      `Some commitments were proposed to these authorities, and no vote in favour is confirmed: ${councils}.`,
  },
} as const;
