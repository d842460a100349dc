export const closedDraftWords = {
  title: { fr: 'Votre brouillon', en: 'Your draft' },
  notSubmitted: {
    fr: 'Ce brouillon n’a pas été déposé et ne sera pas examiné. Vous pouvez le relire et copier vos réponses.',
    en: 'This draft was not submitted and will not be reviewed. You can read it and copy your answers.',
  },
  empty: { fr: 'Il ne contient aucune réponse.', en: 'It has no answers.' },
  ticked: { fr: 'Oui', en: 'Yes' },
  read: { fr: 'Relire le brouillon', en: 'Read the draft' },
  documents: { fr: 'Voir les documents du brouillon', en: 'See the draft’s documents' },
} as const;

export const draftReminder = {
  fr: 'Votre brouillon n’est pas encore déposé, et l’appel ferme le {text}. Un brouillon n’est pas examiné. Pour le terminer et le déposer :',
  en: 'Your draft has not been submitted yet, and the call closes on {text}. Drafts are not reviewed. To finish and submit it:',
} as const;
