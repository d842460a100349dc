export const voteWarningWords = {
  title: { fr: 'Votes à vérifier avant le dépôt', en: 'Votes to check before you submit' },
  status: {
    fr: 'Le dossier est rempli, mais tout n’est pas voté.',
    en: 'The application is filled in, but not everything has been voted.',
  },
  toCome: {
    fr: (council: string) =>
      `Le vote est encore à venir (${council}). Un dossier déposé maintenant ne contiendra pas cette délibération.`,
    en: (council: string) =>
      `The vote is still to come (${council}). An application submitted now will not include that resolution.`,
  },
} as const;
