export const labelRoundWords = {
  completeness: { fr: 'Vérification du dossier', en: 'Application check' },
  review: { fr: 'Instruction', en: 'Assessment' },
  committee: { fr: 'Comité', en: 'Committee' },
  decision: { fr: 'À décider', en: 'To decide' },
  granted: { fr: 'Label accordé', en: 'Label granted' },
  ended: { fr: 'Refusées ou closes', en: 'Refused or closed' },
  group: { fr: (rank: number) => `Groupe ${rank}`, en: (rank: number) => `Group ${rank}` },
  toLate: { fr: 'Voir les retards', en: 'See what is late' },
} as const;
