export const printWarningWords = {
  title: { fr: 'À corriger avant l’envoi', en: 'To fix before you send it' },
  status: {
    fr: 'Tout est rempli, mais certaines réponses s’imprimeraient mal.',
    en: 'Everything is filled in, but some answers would not print well.',
  },
  filesStatus: {
    fr: 'Tout est rempli, mais certains fichiers sont à vérifier.',
    en: 'Everything is filled in, but some files need checking.',
  },
  IMAGE_MISSING: { fr: 'Une image attend son fichier.', en: 'A picture still needs its file.' },
  IMAGE_UNDESCRIBED: {
    fr: 'Au moins une image n’a pas de description, que les lecteurs d’écran demandent.',
    en: 'At least one picture has no description, which screen readers need.',
  },
  BLOCK_EMPTY: { fr: 'Un bloc de données est vide.', en: 'A data block is empty.' },
  SIGNS_UNPRINTABLE: {
    fr: 'Le PDF omettra des caractères qu’il ne peut pas imprimer. Remplacez-les, ou joignez le fichier Word, qui les garde.',
    en: 'The PDF will leave out characters that it cannot print. Replace them, or send the Word file too, which keeps them.',
  },
  letter: {
    fr: 'Le PDF omettra certains caractères de cette lettre ou de sa signature. Demandez au signataire une version en alphabet latin, ou joignez le fichier Word, qui les garde.',
    en: 'The PDF will leave out some characters of this letter or its signature. Ask the signatory for a version in the Latin alphabet, or send the Word file too, which keeps them.',
  },
  TABLE_FLATTENED: {
    fr: 'Un tableau s’imprimerait sans ses colonnes. Collez-le de nouveau.',
    en: 'A table would print without its columns. Paste it again.',
  },
} as const;
