export const audienceWords = {
  title: { fr: 'Fréquentation', en: 'Page views' },
  byPage: { fr: (month: string) => `Par page, en ${month}`, en: (month: string) => `By page, in ${month}` },
  page: { fr: 'Page', en: 'Page' },
  shortlists: { fr: 'Listes des visiteurs', en: 'Visitors’ shortlists' },
  counting: { fr: 'Compter les visites', en: 'Count views' },
  countingHint: {
    fr: 'Les totaux déjà comptés sont conservés. Si vous avez modifié la page « Confidentialité », vérifiez qu’elle mentionne ce comptage.',
    en: 'The totals so far are kept. If you have edited the privacy page, check that it mentions this counting.',
  },
  yes: { fr: 'Oui', en: 'Yes' },
  no: { fr: 'Non', en: 'No' },
  save: { fr: 'Enregistrer', en: 'Save' },
} as const;
