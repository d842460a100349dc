export const methodWords = {
  title: { fr: 'Méthode\u00a0: le calcul des chiffres', en: 'Method: how figures are counted' },
  summary: {
    fr: 'Les définitions des chiffres publiés, avec un exemple.',
    en: 'Definitions of the published figures, with an example.',
  },
  contents: { fr: 'Sommaire', en: 'Contents' },
} as const;

export const technicalWords = {
  title: { fr: 'Dossier technique pour la DSI', en: 'Technical file for the IT department' },
  about: {
    fr: 'Composants, flux réseau, connexion, sauvegardes et limites.',
    en: 'Components, network flows, sign-in, backups and limits, in French.',
  },
  download: { fr: 'Télécharger (PDF)', en: 'Download (PDF)' },
} as const;
