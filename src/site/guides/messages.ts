export const methodWords = {
  title: { fr: 'Méthode\u00a0: le calcul des chiffres', en: 'Method: how figures are counted' },
  summary: {
    fr: 'Les définitions des chiffres publiés, avec un exemple.',
    en: 'Definitions of the published figures, with an example.',
  },
  contents: { fr: 'Sommaire', en: 'Contents' },
} as const;
