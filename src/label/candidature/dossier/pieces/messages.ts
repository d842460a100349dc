export const pieceRefusals = {
  FILE_TOO_LARGE: {
    fr: 'Ce fichier dépasse 20 Mo et n’a pas été enregistré. Réduisez sa taille ou découpez-le en plusieurs fichiers.',
    en: 'This file is over 20 MB and was not saved. Make it smaller, or split it into several files.',
  },
  FILE_TYPE_NOT_ALLOWED: {
    fr: 'Ce type de fichier n’est pas accepté. Formats acceptés : PDF, ODT, DOCX, ODS, XLSX, ODP, PPTX, CSV, PNG, JPEG.',
    en: 'This file type is not accepted. Use PDF, ODT, DOCX, ODS, XLSX, ODP, PPTX, CSV, PNG or JPEG.',
  },
  FILE_CONTENT_MISMATCH: {
    fr: 'Le contenu du fichier ne correspond pas à son extension, ou il contient des macros. Enregistrez-le à nouveau dans ce format.',
    en: 'The file contains macros, or its content does not match its extension. Save it again in the format shown by its extension, without macros.',
  },
  FILE_EMPTY: { fr: 'Ce fichier est vide.', en: 'This file is empty.' },
  FILE_NAME_INVALID: {
    fr: 'Le nom du fichier contient un caractère interdit, ou il est trop long. Renommez-le avec des lettres et des chiffres.',
    en: 'The file name is too long or contains a character that is not allowed. Rename it using letters and digits.',
  },
  FILE_MISSING: { fr: 'Choisissez un fichier.', en: 'Choose a file.' },
  TOO_MANY_FILES: { fr: 'Joignez un fichier à la fois.', en: 'Attach one file at a time.' },
  FORM_UNREADABLE: {
    fr: 'L’envoi a été interrompu ou n’est pas lisible. Le fichier n’a pas été enregistré : recommencez.',
    en: 'The upload was interrupted or could not be read. The file was not saved: try again.',
  },
  SLOT_UNKNOWN: {
    fr: 'Cet appel ne demande pas cette pièce.',
    en: 'This call does not ask for this document.',
  },
  FILE_CLOSED: {
    fr: 'Le dossier vient de passer à l’étape suivante : ses pièces ne sont plus modifiables.',
    en: 'The application has just moved on to the next stage. Its documents can no longer be changed.',
  },
  REASON_REQUIRED: {
    fr: 'Indiquez en quelques mots pourquoi la pièce manque.',
    en: 'Explain briefly why the document is missing.',
  },
  REASON_TOO_LONG: { fr: 'La raison dépasse 2 000 caractères.', en: 'The reason is over 2,000 characters.' },
  SLOT_FILLED: {
    fr: 'Une pièce est déjà jointe ici.',
    en: 'A document is already attached here.',
  },
} as const;

/** What the page of pieces says: slots, states, what is accepted, refusals. */
export const pieceWords = {
  title: { fr: 'Pièces', en: 'Documents' },
  lead: {
    fr: 'Joignez les documents demandés par l’appel et vos annexes. Si une pièce manque, indiquez pourquoi.',
    en: 'Attach the documents required by the call and any other supporting documents. If a document is missing, explain why.',
  },
  accepted: {
    fr: 'PDF, ODT, DOCX, ODS, XLSX, ODP, PPTX, CSV, PNG ou JPEG, 20 Mo au plus par fichier.',
    en: 'PDF, ODT, DOCX, ODS, XLSX, ODP, PPTX, CSV, PNG or JPEG, at most 20 MB per file.',
  },
  annexes: { fr: 'Autres annexes', en: 'Other attachments' },
  annexesWhy: {
    fr: 'Tout autre document utile à votre dossier.',
    en: 'Any other document that supports your application.',
  },
  annexesNone: { fr: 'Aucune annexe.', en: 'No attachments.' },
  provided: { fr: 'Jointe', en: 'Attached' },
  explained: { fr: 'Laissée vide', en: 'Not attached' },
  missing: { fr: 'À joindre', en: 'Not attached yet' },
  waived: { fr: 'Non exigé', en: 'Not required' },
  reason: { fr: 'Raison', en: 'Reason' },
  givenOn: {
    fr: (day: string, who: string) => `Indiquée le ${day} par ${who}.`,
    en: (day: string, who: string) => `Entered on ${day} by ${who}.`,
  },
  addedBy: { fr: (who: string) => `Déposée par ${who}`, en: (who: string) => `Added by ${who}` },
  withdrawnBy: { fr: (who: string) => `Retirée par ${who}`, en: (who: string) => `Withdrawn by ${who}` },
  someone: { fr: 'un membre de l’équipe', en: 'a team member' },
  erased: { fr: 'personne effacée', en: 'deleted person' },
  publishedExtract: {
    fr: 'Extrait publié par le conseil, joint automatiquement.',
    en: 'Extract published by the council, attached automatically.',
  },
  awaitsExtract: {
    fr: 'Le conseil a voté. L’extrait sera joint ici dès que son secrétariat l’aura publié.',
    en: 'The council has voted. The extract will be attached here once its clerk has published it.',
  },
  withdrawnList: { fr: 'Pièces retirées', en: 'Withdrawn documents' },
  file: { fr: 'Fichier', en: 'File' },
  fileFor: { fr: (name: string) => `Fichier pour « ${name} »`, en: (name: string) => `File for “${name}”` },
  upload: { fr: 'Joindre', en: 'Attach' },
  withdraw: { fr: 'Retirer', en: 'Withdraw' },
  blankTitle: { fr: 'Laisser vide et indiquer pourquoi', en: 'Leave blank and explain why' },
  blankReason: {
    fr: (name: string) => `Pourquoi « ${name} » manque`,
    en: (name: string) => `Why “${name}” is missing`,
  },
  blankButton: { fr: 'Enregistrer la raison', en: 'Save the reason' },
  closed: {
    fr: 'Le dossier est passé à l’étape suivante : ses pièces ne sont plus modifiables.',
    en: 'The application has moved on to the next stage. Its documents can no longer be changed.',
  },
  none: { fr: 'Aucune pièce n’est jointe.', en: 'No document is attached.' },
  ...pieceRefusals,
} as const;
