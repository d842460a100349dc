export const importPerimeterWords = {
  offer: {
    fr: 'Votre territoire n’a pas encore de périmètre : toutes les entreprises importées compteront dans vos chiffres, où qu’elles soient.',
    en: 'You have not said which area your territory covers, so every imported company will count in your figures, wherever it is.',
  },
  setPerimeter: { fr: 'Définir le périmètre', en: 'Set the area' },
  title: { fr: 'Périmètre', en: 'Territory' },
  OUTSIDE_PERIMETER: {
    fr: 'Lignes hors du périmètre, non importées',
    en: 'Rows outside the territory, left out',
  },
  NO_LOCAL_TOWN: {
    fr: 'Lignes sans commune reconnue, non importées',
    en: 'Rows with no recognised town, left out',
  },
  OUTSIDE_KEPT: {
    fr: 'Lignes hors du périmètre, comptées à part',
    en: 'Rows outside the territory, counted separately',
  },
  COUNTS_BY_TOWN: {
    fr: 'Organisations non comptées tant que leur commune est inconnue',
    en: 'Organisations not counted until their town is known',
  },
  TEAM_WITHOUT_TOWN: {
    fr: 'Organisations réservées à l’équipe, faute de commune reconnue',
    en: 'Team-only organisations, with no recognised town',
  },
  LOCAL_SITE: {
    fr: 'Organisations aussi situées ailleurs, comptées comme sites locaux',
    en: 'Organisations also located elsewhere, counted as local sites',
  },
  leftOut: { fr: 'Lignes d’autres territoires ou sans commune', en: 'Rows from elsewhere or with no town' },
  change: {
    fr: 'Vous pouvez changer ce choix dans « Modifier les colonnes ».',
    en: 'You can change this under “Edit the columns”.',
  },
} as const;
