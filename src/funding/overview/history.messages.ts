export const historyWords = {
  filed: { fr: 'Demande de financement', en: 'Funding application' },
  awarded: { fr: 'Aide attribuée', en: 'Funding awarded' },
  refused: { fr: 'Demande refusée', en: 'Application refused' },
  withdrawn: { fr: 'Demande retirée', en: 'Application withdrawn' },
  rehearsal: { fr: 'comptes d’essai', en: 'test accounts' },
} as const;
