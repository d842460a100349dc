/** Earlier minutes on the next agenda. */
export const submissionWords = {
  title: {
    fr: (day: string) => `Approbation du procès-verbal de la séance du ${day}`,
    en: (day: string) => `Approval of the minutes of the meeting of ${day}`,
  },
  note: {
    fr: (day: string) => `Le procès-verbal de la séance du ${day} est soumis à l’approbation de l’assemblée.`,
    en: (day: string) => `The minutes of the meeting of ${day} are submitted for approval.`,
  },
  visa: {
    fr: 'le projet de procès-verbal joint à la convocation ;',
    en: 'the draft minutes attached to the meeting notice;',
  },
  article: {
    fr: (day: string) => `Approuve le procès-verbal de la séance du ${day}.`,
    en: (day: string) => `Approves the minutes of the meeting of ${day}.`,
  },
  proposed: {
    fr: (day: string) =>
      `Le procès-verbal de la séance du ${day} reste à approuver (L2121-15 CGCT). Il sera inscrit en tête de l’ordre du jour avec son PDF, consultable comme toute pièce jointe. Le vote de ce point enregistrera son adoption.`,
    en: (day: string) =>
      `The minutes of the meeting of ${day} still need approval (L2121-15 CGCT). They will head the agenda with their PDF, which can be read like any attachment. The vote on that item will record their adoption.`,
  },
  submit: { fr: 'Inscrire le procès-verbal à l’ordre du jour', en: 'Put the minutes on the agenda' },
  newer: {
    fr: (day: string) =>
      `Une nouvelle version du procès-verbal de la séance du ${day} a été arrêtée depuis son inscription.`,
    en: (day: string) =>
      `A new version of the minutes of the meeting of ${day} was finalised after they were attached.`,
  },
  replace: { fr: 'Joindre la nouvelle version', en: 'Attach the new version' },
  unsettled: {
    fr: (day: string) =>
      `Le procès-verbal de la séance du ${day} n’est pas arrêté. Arrêtez-le pour l’inscrire à cet ordre du jour.`,
    en: (day: string) =>
      `The minutes of the meeting of ${day} are not finalised. Finalise them to put them on this agenda.`,
  },
} as const;
