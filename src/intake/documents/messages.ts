export const documentWords = {
  addDocument: { fr: 'Ajouter un document', en: 'Add a document' },
  document: { fr: 'Document', en: 'Document' },
  files: { fr: 'Fichiers', en: 'Files' },
  filesHint: {
    fr: 'PDF, image, traitement de texte, tableur ou présentation ; 10 fichiers de 20 Mo au plus.',
    en: 'PDF, image, text document, spreadsheet or slides. Up to 10 files of up to 20 MB each.',
  },
  attach: { fr: 'Joindre', en: 'Attach' },
  toAttach: { fr: 'À joindre', en: 'Not attached yet' },
  attached: { fr: 'Le document est joint.', en: 'The document has been attached.' },
  notFiled: {
    fr: 'Vos réponses masquent cette question : ce document ne fait pas partie du dossier déposé.',
    en: 'Your answers hide this question, so this document is not part of the submitted application.',
  },
  remove: { fr: 'Retirer', en: 'Remove' },
  removed: { fr: 'Le document est retiré.', en: 'The document has been removed.' },
} as const;

export const documentRefusals = {
  FILE_REQUIRED: { fr: 'Choisissez un fichier.', en: 'Choose a file.' },
} as const;
