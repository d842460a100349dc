export const listWords = {
  summed: {
    fr: 'Faut-il aussi classer votre territoire par la somme d’une colonne ?',
    en: 'Should your territory also be ranked by the sum of a column?',
  },
  summedHint: {
    fr: 'Par exemple un nombre d’étudiants ou de chercheurs. Choisissez une colonne qui s’additionne : ni un taux, ni une moyenne.',
    en: 'Such as a number of students or researchers. Choose a column that adds up: not a rate or an average.',
  },
  word: {
    fr: 'Que comptez-vous, en un mot au pluriel ? (facultatif)',
    en: 'What are you counting, in one plural word? (optional)',
  },
  wordHint: {
    fr: 'Par exemple « start-up », ou « étudiants » si vous additionnez une colonne. Vos rangs reprendront ce mot.',
    en: 'Such as “start-ups”, or “students” if you add up a column. Your ranks will use this word.',
  },
  rowsOnly: { fr: 'Non : compter les lignes', en: 'No: count the rows' },
  ownRows: {
    fr: 'Faut-il ajouter les lignes de votre territoire à l’annuaire ?',
    en: 'Should your territory’s rows be added to the directory?',
  },
  addRows: { fr: 'Oui', en: 'Yes' },
  countRows: { fr: 'Non : seulement classer le territoire', en: 'No: only rank the territory' },
  laureates: { fr: 'Est-ce une liste de lauréats ?', en: 'Is this a list of laureates?' },
  markLaureates: {
    fr: 'Oui : l’indiquer dans l’annuaire, et en faire un constat',
    en: 'Yes: say so in the directory, and make it a finding',
  },
  noLaureates: { fr: 'Non', en: 'No' },
  award: { fr: 'Si oui, de quoi sont-ils lauréats ?', en: 'If so, what are they laureates of?' },
  awardHint: {
    fr: 'Par exemple : French Tech Next40/120 2023',
    en: 'For example: French Tech Next40/120 2023',
  },
  brought: { fr: 'Ce que cette liste apporte à vos constats', en: 'What this list brings to your findings' },
  noFinding: { fr: 'Pas de constat\u00a0:', en: 'No finding:' },
  blankRows: {
    fr: 'Ce rang ne fait pas un point faible : le chiffre manque pour une partie des lignes de votre territoire, dont le vrai rang est peut-être meilleur.',
    en: 'This rank is not a weakness: the figure is missing for some of your territory’s rows, so its true rank may be better.',
  },
  fewRows: {
    fr: 'Ce chiffre repose sur moins de cinq organisations de votre territoire.',
    en: 'This figure rests on fewer than five of your territory’s organisations.',
  },
  smallGroup: {
    fr: 'Il faudrait au moins huit territoires à comparer.',
    en: 'It would take at least eight territories to compare.',
  },
  fewValues: {
    fr: 'La colonne choisie ne donne pas de rang : elle est vide dans les deux tiers des lignes.',
    en: 'The chosen column gives no rank: it is blank in two thirds of the rows.',
  },
  noRank: {
    fr: 'Un rang est un atout dans le premier tiers des territoires de votre taille, et un point faible dans le dernier, s’il y a assez de données.',
    en: 'A rank is a strength in the first third of the territories of your size, and a weakness in the last, if there is enough data.',
  },
  notNational: {
    fr: 'Aucun rang : il faudrait une liste de toute la France, avec ses communes.',
    en: 'No rank: that takes a list for all of France, with its towns.',
  },
  notCompared: {
    fr: 'Aucun rang : une version plus récente la remplace, ou le territoire n’a pas de périmètre.',
    en: 'No rank: a later version replaces it, or the territory has no perimeter.',
  },
  noLaureate: {
    fr: 'Aucun de ses lauréats n’est une entreprise de l’annuaire public qui a son siège ici.',
    en: 'None of its laureates is a published company of the directory that is based here.',
  },
  unchanged: { fr: 'Elle n’a rien changé dans l’annuaire.', en: 'It changed nothing in the directory.' },
  changed: { fr: 'Elle complète l’annuaire.', en: 'It adds to the directory.' },
  choose: { fr: 'Choisir les constats', en: 'Choose the findings' },
} as const;
