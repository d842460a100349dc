export const receiptWords = {
  receipt: { fr: 'Récépissé de dépôt', en: 'Submission receipt' },
  receiptNote: {
    fr: 'Ce récépissé atteste la réception de la demande. Il ne vaut ni éligibilité, ni attribution.',
    en: 'This receipt confirms that the application was received. It does not confirm eligibility or an award.',
  },
  checksum: { fr: 'Empreinte (SHA-256)', en: 'Checksum (SHA-256)' },
  answers: { fr: 'Réponses au questionnaire', en: 'Answers to the questionnaire' },
  reference: { fr: 'Numéro de la demande', en: 'Application number' },
  received: { fr: 'Reçue le', en: 'Received on' },
  callVersion: { fr: 'Règles en vigueur au dépôt', en: 'Rules in force when submitted' },
  rehearsal: {
    fr: 'Répétition : ces comptes, leurs bénéficiaires et leurs montants sont fictifs.',
    en: 'Practice run: these accounts, their beneficiaries and their amounts are fictitious.',
  },
  documents: { fr: 'Documents de la demande', en: 'Application documents' },
  document: { fr: 'Document', en: 'Document' },
  files: { fr: 'Fichiers', en: 'Files' },
  organisation: { fr: 'Structure', en: 'Organisation' },
  asked: { fr: 'Montant demandé', en: 'Amount requested' },
  contact: { fr: 'Contact', en: 'Contact' },
} as const;
