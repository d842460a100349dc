export const caseWords = {
  project: { fr: 'Le projet', en: 'The project' },
  team: { fr: 'L’équipe et ses soutiens', en: 'The team and its supporters' },
  source: { fr: 'source', en: 'source' },
  label: { fr: 'Le label', en: 'The label' },
  status: { fr: 'Où en est la candidature', en: 'Where the application stands' },
  results: { fr: 'Voir les résultats', en: 'See the results' },
  decision: { fr: 'La décision et ses motifs', en: 'The decision and its reasons' },
  procedure: { fr: 'Historique, critères et dépôts', en: 'History, criteria and submissions' },
} as const;
