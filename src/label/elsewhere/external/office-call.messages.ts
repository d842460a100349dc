export const officeCallWords = {
  title: { fr: 'Appels nationaux', en: 'National calls' },
  start: { fr: 'Commencer le dossier', en: 'Start the application' },
  renew: { fr: 'Préparer le renouvellement', en: 'Prepare the renewal' },
  renewHint: {
    fr: 'Le nouveau dossier reprend vos réponses, vos chiffres, vos pièces et votre gouvernance.',
    en: 'The new application starts with your answers, figures, documents and governance.',
  },
  renewalTitle: {
    fr: (name: string, year: string) => `${name}, renouvellement ${year}`,
    en: (name: string, year: string) => `${name}, renewal ${year}`,
  },
  leadOnly: {
    fr: 'Le responsable du territoire commence le dossier.',
    en: 'The territory’s lead starts the application.',
  },
  newer: { fr: 'L’organisateur a modifié son appel.', en: 'The organiser has changed its call.' },
  update: { fr: 'Passer à la nouvelle version', en: 'Switch to the new version' },
  updateHint: {
    fr: 'Les dates et les questions sont mises à jour. Vos réponses sont conservées.',
    en: 'The dates and questions are updated. Your answers are kept.',
  },
  notAsked: { fr: 'Ce que l’appel ne demande plus', en: 'What the call no longer asks for' },
  notAskedHint: {
    fr: 'Pour rétablir une ligne et son contenu, saisissez-la de nouveau dans les questions de l’appel.',
    en: 'To restore a line and its content, type it again in the call’s questions.',
  },
  nowAnnexes: {
    fr: (names: string) => `${names} (toujours dans le dossier, en annexe)`,
    en: (names: string) => `${names} (still in the application, among the annexes)`,
  },
  filing: { fr: 'Déposer sur le site de l’organisateur', en: 'Submit on the organiser’s site' },
  download: { fr: 'Télécharger le dossier signé (zip)', en: 'Download the signed application (zip)' },
  signUp: {
    fr: 'La première fois, s’inscrire depuis la page de l’appel',
    en: 'The first time, sign up from the call’s page',
  },
  upload: { fr: 'Importer le zip, le vérifier et déposer', en: 'Import the zip, check it and submit' },
} as const;

export const officeCallRefusals = {
  CALL_GONE: {
    fr: 'Cet appel a été modifié ou clos entre-temps. La liste ci-dessous est à jour.',
    en: 'This call has changed or closed in the meantime. The list below is up to date.',
  },
} as const;
