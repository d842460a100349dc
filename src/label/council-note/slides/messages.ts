export const slideWords = {
  download: { fr: 'Diapositives (PDF)', en: 'Slides (PDF)' },
  send: { fr: 'Joindre les diapositives pour le rapporteur', en: 'Include the slides for the rapporteur' },
  sendHint: {
    fr: 'Elles reprennent la note, avec la photo de couverture du dossier, la carte et les secteurs de l’annuaire public. Elles deviennent publiques avec la séance.',
    en: 'They repeat the note, with the application’s cover picture and the public directory’s map and sectors. They become public with the meeting.',
  },
  notSent: {
    fr: 'Le secrétariat a les deux textes, mais pas les diapositives actuelles.',
    en: 'The clerk has both texts, but not the current slides.',
  },
} as const;
