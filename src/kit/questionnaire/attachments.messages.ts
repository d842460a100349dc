export const attachmentWords = {
  add: { fr: 'Ajouter un fichier', en: 'Add a file' },
  attach: { fr: 'Joindre le fichier', en: 'Attach the file' },
  remove: { fr: 'Retirer', en: 'Remove' },
  sending: { fr: (names: string) => `Envoi de ${names}…`, en: (names: string) => `Uploading ${names}…` },
  attached: { fr: (names: string) => `Joint : ${names}.`, en: (names: string) => `Attached: ${names}.` },
  notAttached: {
    fr: (names: string) => `Non joint : ${names}.`,
    en: (names: string) => `Not attached: ${names}.`,
  },
  removed: { fr: (name: string) => `Retiré : ${name}.`, en: (name: string) => `Removed: ${name}.` },
  saveFirst: {
    fr: 'Le brouillon n’a pas pu être enregistré. Enregistrez-le, puis choisissez de nouveau le fichier.',
    en: 'The draft could not be saved. Save it, then choose the file again.',
  },
} as const;

export const attachmentRefusals = {
  FILE_REQUIRED: { fr: 'Choisissez un fichier.', en: 'Choose a file.' },
  FILE_NOT_ATTACHED: {
    fr: 'Ce fichier n’est pas encore joint. Choisissez-le de nouveau, puis cliquez sur « Joindre le fichier ».',
    en: 'This file is not attached yet. Choose it again, then select “Attach the file”.',
  },
} as const;
