export const deskWords = {
  position: { fr: 'Position en liste d’attente', en: 'Position on the waiting list' },
  rank: { fr: 'Rang du jury', en: 'Jury rank' },
  mean: { fr: 'Moyenne du jury', en: 'Jury mean' },
  firstRank: { fr: 'Rang au premier tour', en: 'First-round rank' },
  firstMean: { fr: 'Moyenne au premier tour', en: 'First-round mean' },
  openRequests: { fr: 'Demandes ouvertes', en: 'Open requests' },
  application: { fr: 'Dossier', en: 'Application' },
  applicant: { fr: 'Candidat', en: 'Applicant' },
  key: { fr: 'Identifiant du dossier', en: 'Application ID' },
  ask: { fr: 'Envoyer une demande', en: 'Send a request' },
  askLead: {
    fr: 'Chaque candidat reçoit sa propre demande, et y répond dans son dossier.',
    en: 'Each applicant gets their own request, and answers it in their application.',
  },
  message: { fr: 'Message', en: 'Message' },
  attachments: { fr: 'Pièces jointes (ZIP)', en: 'Attachments (ZIP)' },
  attachmentsFile: { fr: 'pieces', en: 'attachments' },
  backToList: { fr: 'Revenir à la liste', en: 'Back to the list' },
  noAttachment: {
    fr: 'Ces dossiers n’ont aucune pièce jointe.',
    en: 'These applications have no attachments.',
  },
  archiveTooLarge: {
    fr: 'Une archive contient au plus 4 Go et 65 000 fichiers. Filtrez la liste ou sélectionnez moins de dossiers.',
    en: 'An archive holds at most 4 GB and 65,000 files. Filter the list or select fewer applications.',
  },
} as const;

export const deskRefusals = {
  MESSAGE_REQUIRED: { fr: 'Saisissez le message.', en: 'Enter the message.' },
  OUTCOME_REQUIRED: {
    fr: 'Choisissez le résultat de la vérification.',
    en: 'Choose the result of the check.',
  },
} as const;
