export const numberingWords = {
  title: { fr: 'Numérotation des délibérations', en: 'Numbering of resolutions' },
  about: {
    fr: 'Choisissez la forme des numéros, attribués automatiquement à la proclamation du résultat.',
    en: 'Choose the format of the numbers, which are assigned automatically when a result is announced.',
  },
  pattern: { fr: 'Modèle de numéro', en: 'Number format' },
  patternHint: {
    fr: '{AAAA} : année, {MM} : mois, {JJ} : jour, {NNN} : compteur à trois chiffres. Le compteur repart à 1 à chaque changement d’année, de mois ou de jour, selon le modèle. Pour reprendre une série en cours, corrigez le numéro de la première délibération.',
    en: '{AAAA}: year, {MM}: month, {JJ}: day, {NNN}: three-digit counter. The counter restarts at 1 each new year, month or day, depending on the format. To continue an existing series, correct the number of the first resolution.',
  },
  example: {
    fr: (number: string) => `Exemple avec le modèle enregistré : ${number}`,
    en: (number: string) => `Example with the saved format: ${number}`,
  },
  save: { fr: 'Enregistrer', en: 'Save' },
} as const;

export const numberingRefusals = {
  PATTERN_INVALID: {
    fr: 'Saisissez un modèle avec un seul compteur, comme {AAAA}-{NNN}. Le numéro obtenu a 15 caractères au plus : lettres sans accent, chiffres, points, tirets ou barres obliques.',
    en: 'Enter a format with one counter, such as {AAAA}-{NNN}. The resulting number can have up to 15 characters: unaccented letters, digits, dots, dashes or slashes.',
  },
} as const;
