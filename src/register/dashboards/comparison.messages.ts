/** What a comparison says. */
export const comparisonWords = {
  title: { fr: 'Comparer', en: 'Compare' },
  lead: {
    fr: 'Comparez deux années d’un même périmètre, ou deux périmètres de même nature. Chaque chiffre indique le nombre d’organisations couvertes. Il n’y a pas de classement.',
    en: 'Compare two years for one area, or two areas of the same type. Each figure shows how many organisations it covers. There is no ranking.',
  },
  sideA: { fr: 'Première sélection', en: 'First selection' },
  sideB: { fr: 'Seconde sélection', en: 'Second selection' },
  perimeter: { fr: 'Périmètre', en: 'Area' },
  year: { fr: 'Année', en: 'Year' },
  figure: { fr: 'Chiffre', en: 'Figure' },
  everyFigure: { fr: 'tous', en: 'all' },
  compare: { fr: 'Comparer', en: 'Compare' },
  nothingYet: { fr: 'Aucune comparaison choisie', en: 'No comparison chosen yet' },
  nothingHint: {
    fr: 'Choisissez deux périmètres ou deux années, ou utilisez une de ces comparaisons :',
    en: 'Choose two areas or two years, or use one of these comparisons:',
  },
  versus: { fr: (a: string, b: string) => `${a} et ${b}`, en: (a: string, b: string) => `${a} and ${b}` },
  side: {
    fr: (name: string, year: string) => `${name}, ${year}`,
    en: (name: string, year: string) => `${name}, ${year}`,
  },
  refused: { fr: 'Cette comparaison est impossible', en: 'This comparison is not possible' },
  VIEW_FILTER_LOST: {
    fr: 'Un filtre de la vue enregistrée ne peut plus être appliqué. Choisissez un autre périmètre.',
    en: 'One of the saved view’s filters can no longer be applied. Choose another area.',
  },
  SAME_SIDES: {
    fr: 'Les deux sélections sont identiques. Changez l’année ou le périmètre.',
    en: 'The two selections are the same. Change the year or the area.',
  },
  UNLIKE_PERIMETERS: {
    fr: 'Ces deux périmètres ne sont pas de même nature. Choisissez deux communes, deux intercommunalités ou deux vues.',
    en: 'These two areas are not of the same type. Choose two towns, two groups of towns or two views.',
  },
  UNLIKE_DEFINITIONS: {
    fr: 'Ces deux chiffres n’ont pas la même définition et ne peuvent pas être comparés.',
    en: 'These two figures have different definitions and cannot be compared.',
  },
  YEAR_NOT_OVER: {
    fr: 'Une de ces années n’est pas terminée. Choisissez des années complètes.',
    en: 'One of these years has not ended yet. Choose complete years.',
  },
  definitionsAre: { fr: 'Définitions des chiffres comparés', en: 'Definitions of the figures compared' },
  caption: { fr: 'Côte à côte', en: 'Side by side' },
  difference: { fr: 'Différence (second moins premier)', en: 'Difference (second minus first)' },
  over: {
    fr: (count: number, text: string) =>
      count === 1
        ? 'sur la seule organisation ayant un chiffre pour les deux années'
        : `sur les ${text} organisations ayant un chiffre pour les deux années`,
    en: (count: number, text: string) =>
      count === 1
        ? 'based on the only organisation with a figure for both years'
        : `based on the ${text} organisations with a figure for both years`,
  },
  NOT_KNOWN: {
    fr: 'non calculée : une des valeurs n’est pas connue',
    en: 'not calculated: one value is not known',
  },
  COVERAGE_LOW: {
    fr: 'non calculée : chiffre connu pour moins de la moitié des organisations',
    en: 'not calculated: known for less than half of the organisations',
  },
  COVERAGE_APART: {
    fr: 'non calculée : taux de couverture trop différents',
    en: 'not calculated: coverage differs too much',
  },
  NOBODY_TWICE: {
    fr: 'non calculée : aucune organisation n’a de chiffre pour les deux années',
    en: 'not calculated: no organisation has a figure for both years',
  },
  TWO_CHANGES: {
    fr: 'non calculée : l’année et le périmètre changent à la fois',
    en: 'not calculated: both the year and the area differ',
  },
  known: {
    fr: (known: string, of: string) => `connu pour ${known} sur ${of}`,
    en: (known: string, of: string) => `known for ${known} of ${of}`,
  },
  files: { fr: 'Télécharger cette comparaison', en: 'Download this comparison' },
  svg: { fr: 'Image vectorielle (SVG)', en: 'Vector image (SVG)' },
  csv: { fr: 'Le tableau (CSV)', en: 'Table (CSV)' },
  chart: { fr: 'Graphique de la comparaison', en: 'Comparison chart' },
  scaleNote: {
    fr: 'Chaque chiffre a sa propre échelle, qui commence à zéro.',
    en: 'Each figure has its own scale, starting at zero.',
  },
  FIGURE_UNKNOWN: {
    fr: (text: string) => `Le chiffre « ${text} » n’est pas défini : il a été ignoré.`,
    en: (text: string) => `The figure "${text}" is not defined: it was ignored.`,
  },
} as const;
