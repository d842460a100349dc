export const cardWords = {
  title: { fr: 'De la candidature aux résultats', en: 'From application to results' },
  application: { fr: 'La candidature', en: 'The application' },
  vote: { fr: 'Le vote du conseil', en: 'The council’s vote' },
  pledges: { fr: 'Les engagements', en: 'The commitments' },
  pledgeCount: {
    fr: (count: number) => (count > 1 ? `${count} engagements publiés` : '1 engagement publié'),
    en: (count: number) => (count > 1 ? `${count} published commitments` : '1 published commitment'),
  },
  atOffice: { fr: 'Sur le site du programme', en: 'On the programme’s site' },
  results: { fr: 'Les résultats', en: 'The results' },
  resultsHint: {
    fr: 'Emplois, entreprises et aides depuis le label',
    en: 'Jobs, companies and funding since the label',
  },
} as const;
