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
    fr: 'Vous avez modifié des passages différents : ce texte réunit vos modifications. Relisez-le, puis enregistrez.',
    en: 'You changed different passages: this text has both sets of changes. Check it, then save.',
  },
  othersKept: {
    fr: 'Vous avez modifié chacun ce qui suit. Toutes vos autres modifications, et les siennes, sont conservées.',
    en: 'You both changed what follows. All your other changes, and theirs, are kept.',
  },
  passage: {
    fr: (rank: number, all: number) => `Passage ${rank} sur ${all}`,
    en: (rank: number, all: number) => `Passage ${rank} of ${all}`,
  },
  below: { fr: (line: string) => `Sous « ${line} »`, en: (line: string) => `Below “${line}”` },
  keep: { fr: 'Version à garder', en: 'Version to keep' },
  mine: { fr: 'La mienne', en: 'Mine' },
  theirs: { fr: 'Celle qui est enregistrée', en: 'The saved one' },
  both: { fr: 'Les deux, l’une après l’autre', en: 'Both, one after the other' },
  saveChoices: { fr: 'Enregistrer avec ces choix', en: 'Save with these choices' },
  choiceMissing: {
    fr: 'Rien n’est enregistré : choisissez une version pour chaque passage.',
    en: 'Nothing was saved: choose a version for each passage.',
  },
  editWhole: { fr: 'Corriger plutôt le texte entier', en: 'Edit the whole text instead' },
  oneVersion: {
    fr: 'Vous pouvez aussi garder une seule version en entier, sans aucune modification de l’autre.',
    en: 'You can also keep one whole version, with none of the other’s changes.',
  },
} as const;

export const reasonBesideText = {
  fr: 'Votre texte est conservé, mais pas la raison de l’absence de réponse : effacez-la, ou cliquez sur « Laisser vide ».',
  en: 'Your text is kept, but not the reason for leaving it blank: clear that reason, or leave the answer blank.',
} as const;

export const documentWords = {
  written: {
    fr: (done: number, all: number) => `Réponses rédigées\u00a0: ${done} sur ${all}`,
    en: (done: number, all: number) => `Answers written: ${done} of ${all}`,
  },
  savedOn: { fr: (when: string) => `Enregistrée le ${when}`, en: (when: string) => `Saved on ${when}` },
  options: { fr: 'Marquer comme prête, ou laisser vide', en: 'Mark as ready, or leave blank' },
  write: { fr: 'Écrire la réponse', en: 'Write the answer' },
  edit: { fr: 'Modifier la réponse', en: 'Edit the answer' },
  fillFigures: { fr: 'Remplir les chiffres', en: 'Fill in the figures' },
} as const;
