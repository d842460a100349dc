export const conflictTableWords = {
  title: { fr: 'Conflits d’intérêts', en: 'Conflicts of interest' },
  application: { fr: 'Dossier', en: 'Application' },
  origin: { fr: 'Origine', en: 'Origin' },
  reason: { fr: 'Motif', en: 'Reason' },
  since: { fr: 'Depuis', en: 'Since' },
  actions: { fr: 'Actions', en: 'Actions' },
  similar: {
    fr: (pairs: readonly string[]) =>
      `Noms proches : ${pairs.join(', ')}. Si c’est la même organisation, ajoutez un conflit.`,
    en: (pairs: readonly string[]) =>
      `Similar names: ${pairs.join(', ')}. If it is the same organisation, add a conflict.`,
  },
  found: {
    fr: (ground: string, proof: string) => `${ground} : ${proof}`,
    en: (ground: string, proof: string) => `${ground}: ${proof}`,
  },
} as const;
