export const limitRefusals = {
  TEXT_TOO_LONG: {
    fr: 'La réponse compte {text} caractères, pour 50 000 au plus.',
    en: 'The answer has {text} characters, and the limit is 50,000.',
  },
  TOO_MANY_CELLS: {
    fr: 'Les tableaux de cette réponse comptent {text} cellules, pour 3 000 au plus. Joignez plutôt le fichier au dossier.',
    en: 'This answer’s tables have {text} cells, and the limit is 3,000. Attach the file to the application instead.',
  },
  TOO_MANY_EMBEDS: {
    fr: 'Le dossier compterait {text} images et blocs de données, pour 60 au plus.',
    en: 'The application would have {text} pictures and data blocks, and the limit is 60.',
  },
} as const;

export const mergeWords = {
  hint: {
    fr: 'Vous avez modifié des paragraphes différents : ce texte réunit vos modifications. Relisez-le, puis enregistrez.',
    en: 'You changed different paragraphs: this text has both sets of changes. Check it, then save.',
  },
} as const;

export const reasonBesideText = {
  fr: 'Votre texte est conservé, mais pas la raison de l’absence de réponse : effacez-la, ou cliquez sur « Laisser vide ».',
  en: 'Your text is kept, but not the reason for leaving it blank: clear that reason, or leave the answer blank.',
} as const;
