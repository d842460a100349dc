export const meetingWords = {
  lead: {
    fr: 'Notez qui était là, qui est sorti pour quel dossier, et l’avis donné. Vous pourrez corriger ce relevé.',
    en: 'Record who was there, who withdrew for which application, and the opinion given. You can correct this record later.',
  },
  heldOn: { fr: 'Date de la réunion', en: 'Meeting date' },
  present: { fr: 'Jurés présents', en: 'Jurors present' },
  guests: { fr: 'Autres personnes présentes', en: 'Other people present' },
  notes: { fr: 'Observations générales', en: 'General remarks' },
  advices: { fr: 'Avis par dossier', en: 'Opinion on each application' },
  advice: { fr: 'Avis', en: 'Opinion' },
  placing: {
    fr: (rank: number, mean: string) => `Rang ${rank}, moyenne de ${mean}`,
    en: (rank: number, mean: string) => `Rank ${rank}, mean score ${mean}`,
  },
  noAdvice: { fr: 'Pas d’avis', en: 'No opinion' },
  details: { fr: 'Déports et motifs', en: 'Withdrawals and reasons' },
  withdrawn: { fr: 'Jurés sortis pour ce dossier', en: 'Jurors who withdrew' },
  inConflict: { fr: 'Conflit d’intérêts connu', en: 'Known conflict of interest' },
  reasons: { fr: 'Motifs', en: 'Reasons' },
  reasonsStay: {
    fr: 'Ces motifs restent dans le relevé et son PDF. Ils ne sont pas envoyés au candidat.',
    en: 'These reasons stay in the record and its PDF. They are not sent to the applicant.',
  },
  save: { fr: 'Enregistrer le relevé', en: 'Save the record' },
  correct: { fr: 'Corriger le relevé', en: 'Correct the record' },
  pdf: { fr: 'Télécharger le relevé (PDF)', en: 'Download the record (PDF)' },
} as const;

/** Saved records print these, so they must not change. */
export const callOutcomes = {
  favourable: { fr: 'Favorable', en: 'Favourable' },
  favourable_with_reservations: { fr: 'Favorable avec réserves', en: 'Favourable with reservations' },
  waiting_list: { fr: 'Liste d’attente', en: 'Waiting list' },
  unfavourable: { fr: 'Défavorable', en: 'Unfavourable' },
} as const;

export const meetingRefusals = {
  NOBODY_PRESENT: { fr: 'Cochez au moins un juré présent.', en: 'Tick at least one juror who was present.' },
  WITHDRAWN_ABSENT: {
    fr: 'Seul un juré présent peut sortir. Cochez sa présence, ou décochez ici : {text}.',
    en: 'Only a juror who was present can withdraw. Mark them as present, or untick them here: {text}.',
  },
  MEETING_CHANGED: {
    fr: 'Quelqu’un vient d’enregistrer ce relevé. Relisez-le, puis enregistrez de nouveau.',
    en: 'Someone has just saved this record. Read it, then save again.',
  },
} as const;
