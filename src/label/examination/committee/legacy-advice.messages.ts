/** Opinions issued before letterheads keep their bytes, so these texts must not change. */
export const legacyAdviceWords = {
  title: { fr: 'Avis du comité', en: 'Advice of the committee' },
  outcome: { fr: 'Avis', en: 'Advice' },
  on: { fr: 'Séance du', en: 'Sitting of' },
  carrier: { fr: 'Porteur', en: 'Carrier' },
  synthesis: { fr: 'Synthèse des débats', en: 'Synthesis of the debate' },
  scoreKept: { fr: 'Note retenue', en: 'Score kept' },
  print: { fr: 'Empreinte', en: 'Fingerprint' },
  pdfFooter: {
    fr: 'Avis consultatif : la décision appartient à l’autorité.',
    en: 'An advice: the decision is the authority’s.',
  },
} as const;

export const legacyOutcomeNames = {
  back_to_co_construction: { fr: 'Retour en co-construction', en: 'Back to co-construction' },
} as const;

/** The same for opinions of the first document version that have a letterhead. */
export const firstOutcomeNames = {
  back_to_co_construction: { fr: 'Retour en co-construction', en: 'Sent back for further work' },
} as const;
