// The records from before release 0.9 are rendered with these texts: see `issuedBefore09`.
export const recordWords = {
  title: { fr: 'Relevé de la réunion du jury', en: 'Record of the jury’s meeting' },
  heldOn: { fr: 'Date de la réunion', en: 'Meeting date' },
  present: { fr: 'Jurés présents', en: 'Jurors present' },
  absent: { fr: 'Jurés absents', en: 'Jurors absent' },
  guests: { fr: 'Autres personnes présentes', en: 'Other people present' },
  notes: { fr: 'Observations générales', en: 'General remarks' },
  advices: { fr: 'Avis par dossier', en: 'Advice on each application' },
  advice: { fr: 'Avis', en: 'Advice' },
  noAdvice: { fr: 'Pas d’avis', en: 'No advice' },
  withdrawn: { fr: 'Jurés sortis pour ce dossier', en: 'Jurors who withdrew' },
  reasons: { fr: 'Motifs', en: 'Reasons' },
  rankingOn: {
    fr: (day: string): string => `Classement au ${day}`,
    en: (day: string): string => `Ranking on ${day}`,
  },
  signed: { fr: 'Date et signature :', en: 'Date and signature:' },
  signer: { fr: 'Pour le jury (nom et qualité)', en: 'For the jury (name and position)' },
  version: {
    fr: (version: number, when: string): string => `Version ${version}, enregistrée le ${when}`,
    en: (version: number, when: string): string => `Version ${version}, saved on ${when}`,
  },
  application: { fr: 'Dossier', en: 'Application' },
  rank: { fr: 'Rang', en: 'Rank' },
  mean: { fr: 'Moyenne', en: 'Mean' },
  reviews: { fr: 'Avis', en: 'Reviews' },
} as const;
