export const overviewWords = {
  since: { fr: (year: string) => `Depuis ${year}`, en: (year: string) => `Since ${year}` },
  until: { fr: (year: string) => `Activité terminée en ${year}`, en: (year: string) => `Closed in ${year}` },
  keyFigures: { fr: 'Chiffres clés', en: 'Key figures' },
  sources: { fr: 'Voir les sources', en: 'See the sources' },
  provenance: { fr: 'Sources et provenance', en: 'Sources and provenance' },
  provenanceHint: {
    fr: 'Chaque valeur avec sa source, l’unité légale, le motif d’inclusion',
    en: 'Each value with its source, the legal unit, the reason for inclusion',
  },
  ownValues: { fr: 'Informations complémentaires', en: 'More information' },
  private: { fr: 'privé', en: 'private' },
  about: { fr: 'À propos de cette fiche', en: 'About this profile' },
} as const;
