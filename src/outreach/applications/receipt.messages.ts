export const receiptWords = {
  receipt: { fr: 'Récépissé', en: 'Receipt' },
  receiptNote: {
    fr: 'Ce document atteste le dépôt de la candidature, avec ses dernières corrections. Il ne vaut pas décision.',
    en: 'This document confirms that the application was submitted, with its latest corrections. It is not a decision.',
  },
  number: { fr: 'Numéro', en: 'Number' },
  filedAt: { fr: 'Déposée le', en: 'Submitted on' },
  company: { fr: 'Entreprise', en: 'Company' },
  state: { fr: 'État', en: 'Status' },
  answers: { fr: 'Réponses', en: 'Answers' },
  files: { fr: 'Documents', en: 'Documents' },
} as const;

export const receiptStates = {
  draft: { fr: 'Brouillon', en: 'Draft' },
  filed: { fr: 'Déposée', en: 'Submitted' },
  chosen: { fr: 'Retenue', en: 'Chosen' },
  waiting: { fr: 'Sur liste d’attente', en: 'On the waiting list' },
  refused: { fr: 'Non retenue', en: 'Not chosen' },
  withdrawn: { fr: 'Retirée', en: 'Withdrawn' },
  renounced: { fr: 'Désistement', en: 'Place given up' },
} as const;
