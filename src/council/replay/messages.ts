/** What the replay of a sitting says. */
export const replayWords = {
  title: { fr: 'Revoir la séance', en: 'Meeting replay' },
  lead: {
    fr: 'Revoyez la séance étape par étape. Les votes secrets et le huis clos ne sont pas affichés.',
    en: 'Go through the meeting step by step. Secret votes and closed sessions are not shown.',
  },
  notYet: { fr: 'La séance n’est pas levée', en: 'The meeting is not closed' },
  notYetHint: {
    fr: 'Vous pourrez revoir la séance une fois qu’elle sera levée. En attendant, suivez-la en direct.',
    en: 'You can replay it once it is closed. Until then, follow it live.',
  },
  follow: { fr: 'Suivre la séance', en: 'Follow the meeting' },
  position: {
    fr: (step: number, steps: number) => `Étape ${step} sur ${steps}`,
    en: (step: number, steps: number) => `Step ${step} of ${steps}`,
  },
  steps: { fr: 'Navigation entre les étapes', en: 'Step navigation' },
  first: { fr: 'Début', en: 'Start' },
  previous: { fr: 'Précédente', en: 'Previous' },
  next: { fr: 'Suivante', en: 'Next' },
  last: { fr: 'Fin', en: 'End' },
  play: { fr: 'Lecture automatique', en: 'Play' },
  pause: { fr: 'Arrêter', en: 'Stop' },
  allSteps: { fr: 'Toutes les étapes', en: 'All steps' },
  item: { fr: (rank: number) => `Point ${rank}`, en: (rank: number) => `Item ${rank}` },
  open: { fr: 'La séance est ouverte', en: 'The meeting is opened' },
  suspend: { fr: 'La séance est suspendue', en: 'The meeting is suspended' },
  resume: { fr: 'La séance reprend', en: 'The meeting resumes' },
  close: { fr: 'La séance est levée', en: 'The meeting is closed' },
  record_lack_of_quorum: {
    fr: 'Le défaut de quorum est constaté : la séance ne s’ouvre pas',
    en: 'There is no quorum, so the meeting does not open',
  },
  reached: {
    fr: 'Le quorum est atteint : le point est mis en discussion',
    en: 'The quorum is met and the item is opened for discussion',
  },
  not_reached: {
    fr: 'Le quorum n’est pas atteint : le point n’est pas ouvert',
    en: 'The quorum is not met, so the item is not opened',
  },
  started: { fr: (who: string) => `${who} prend la parole`, en: (who: string) => `${who} takes the floor` },
  ended: { fr: (who: string) => `${who} a terminé`, en: (who: string) => `${who} has finished` },
  called: {
    fr: (mode: string) => `Mise aux voix, ${mode}`,
    en: (mode: string) => `Put to the vote (${mode})`,
  },
  calledNote: {
    fr: 'Personne ne peut voir les votes avant la clôture du scrutin.',
    en: 'Votes are not shown to anyone until the ballot is closed.',
  },
  annulledNote: {
    fr: 'Ce scrutin a été annulé par le président avant sa proclamation.',
    en: 'This ballot was cancelled by the chair before the result was announced.',
  },
  closed: {
    fr: 'Le scrutin est clos et les voix sont comptées',
    en: 'Voting is closed and the votes are counted',
  },
  proclaimed: { fr: 'Le président proclame le résultat', en: 'The chair announces the result' },
  noted: { fr: 'Le conseil prend acte', en: 'The council takes note of the item' },
  appointed: {
    fr: 'Le président donne lecture de la nomination',
    en: 'The chair reads out the appointment',
  },
  withdrawn: { fr: 'Le point est retiré', en: 'The item is withdrawn' },
  postponed: { fr: 'Le point est reporté', en: 'The item is postponed' },
  nobodyNamed: {
    fr: 'Ce scrutin n’est pas nominatif : seuls les totaux sont connus.',
    en: 'No names are recorded for this ballot, only totals.',
  },
  present: {
    fr: (present: number, represented: number) =>
      `Présents : ${present}${represented > 0 ? `. Représentés par un pouvoir : ${represented}` : ''}.`,
    en: (present: number, represented: number) =>
      `Present: ${present}${represented > 0 ? `. Represented by proxy: ${represented}` : ''}.`,
  },
  papers: {
    fr: (blank: number, spoilt: number) => `Votes blancs : ${blank}. Votes nuls : ${spoilt}.`,
    en: (blank: number, spoilt: number) => `Blank votes: ${blank}. Spoilt votes: ${spoilt}.`,
  },
  silent: {
    fr: (silent: number) => `Ne prennent pas part au vote : ${silent}.`,
    en: (silent: number) => `Not taking part in the vote: ${silent}.`,
  },
  replay: { fr: 'Rejouer la séance', en: 'Replay the meeting' },
} as const;
