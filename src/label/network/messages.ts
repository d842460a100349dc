/** What the registry of labels says: who held the label on a day, and how surely. */
export const labelsWords = {
  title: { fr: 'Les labels', en: 'The labels' },
  lead: {
    fr: 'Qui portait le label un jour donné, d’après les seuls actes et faits datés. Une date connue à l’année près ne tranche pas ; un terme passé sans suite connue n’est pas une expiration.',
    en: 'Who held the label on a given day, from dated acts and facts alone. A date known to the year settles nothing; a term that has passed without a known sequel is not an expiry.',
  },
  day: { fr: 'Le jour', en: 'The day' },
  show: { fr: 'Voir ce jour-là', en: 'See that day' },
  badDay: {
    fr: 'Ce jour n’existe pas : écrivez par exemple 2026-06-30. Voici aujourd’hui.',
    en: 'There is no such day: write for instance 2026-06-30. Here is today.',
  },
  on: { fr: (day: string) => `Le ${day}`, en: (day: string) => `On ${day}` },
  count: {
    fr: (held: number, perhaps: number) =>
      `${held} ${held > 1 ? 'labels portés' : 'label porté'}${perhaps > 0 ? `, ${perhaps} dont la date n’est pas assez connue pour le dire` : ''}`,
    en: (held: number, perhaps: number) =>
      `${held} ${held === 1 ? 'label held' : 'labels held'}${perhaps > 0 ? `, ${perhaps} whose date is not known well enough to tell` : ''}`,
  },
  none: { fr: 'Aucun label ce jour-là.', en: 'No label on that day.' },
  territory: { fr: 'Candidature', en: 'Candidature' },
  standing: { fr: 'Ce jour-là', en: 'That day' },
  since: { fr: 'Depuis', en: 'Since' },
  until: { fr: 'Jusqu’à', en: 'Until' },
  source: { fr: 'Source', en: 'Source' },
  held: { fr: 'porte le label', en: 'holds the label' },
  suspended: { fr: 'label suspendu', en: 'label suspended' },
  perhaps: { fr: 'peut-être', en: 'perhaps' },
  past_term: { fr: 'terme passé, suite non connue', en: 'term passed, sequel not known' },
  undated: { fr: 'labellisée, date non connue', en: 'labelled, date not known' },
  without: { fr: 'sans label', en: 'without a label' },
  outside: { fr: 'hors de l’appel', en: 'outside the call' },
  thematic: { fr: 'label thématique pilote', en: 'pilot thematic label' },
  others: { fr: 'Sans label ce jour-là', en: 'Without a label on that day' },
  dayInvalid: {
    fr: 'Donnez un jour qui existe, comme au=2026-06-30.',
    en: 'Give a day that exists, such as au=2026-06-30.',
  },
  asJson: { fr: 'Cette liste en JSON', en: 'This list as JSON' },
  carrierUnknown: { fr: 'porteur non connu', en: 'carrier not known' },
};

/** What the national network says of itself (F0.5), and the comparison of its territories (LBL-21). */
export const networkWords = {
  title: { fr: 'L’équipe de France', en: 'The national network' },
  lead: {
    fr: 'Les territoires labellisés, sur une carte et en liste, un jour donné.',
    en: 'The labelled territories, on a map and as a list, on a given day.',
  },
  map: { fr: 'La carte', en: 'The map' },
  mapSaid: {
    fr: (count: number) =>
      `Carte des départements de France. ${count} ont un territoire labellisé ce jour-là ; la liste les nomme.`,
    en: (count: number) =>
      `Map of the departments of France. ${count} have a labelled territory on that day; the list names them.`,
  },
  mapCredit: {
    fr: (credit: string) =>
      `Un territoire colore ses départements entiers. L’outre-mer n’est pas à l’échelle. Contours simplifiés : ${credit}.`,
    en: (credit: string) =>
      `A territory colours its whole departments. Overseas France is not to scale. Simplified outlines: ${credit}.`,
  },
  pastDay: {
    fr: (day: string) =>
      `Ce site ne connaît aucun label en cours. Voici le réseau le ${day}, quand il comptait le plus de membres.`,
    en: (day: string) =>
      `This site knows of no current label. Here is the network on ${day}, when it had the most members.`,
  },
  today: { fr: 'Voir aujourd’hui', en: 'See today' },
  keyHeld: { fr: 'porte le label', en: 'holds the label' },
  keyPerhaps: {
    fr: 'terme passé sans suite connue, ou date non connue',
    en: 'term passed without a known sequel, or date not known',
  },
  keyNone: { fr: 'aucun territoire connu', en: 'no territory known' },
  offMap: {
    fr: (names: string) => `Hors de la carte, leur département n’étant pas connu : ${names}.`,
    en: (names: string) => `Not on the map, their department not being known: ${names}.`,
  },
  list: { fr: 'La liste', en: 'The list' },
  where: { fr: 'Où', en: 'Where' },
  call: { fr: 'Appel', en: 'Call' },
  compareThis: { fr: (name: string) => `Comparer ${name}`, en: (name: string) => `Compare ${name}` },
  compareColumn: { fr: 'Comparer', en: 'Compare' },
  compare: { fr: 'Comparer les territoires choisis', en: 'Compare the territories chosen' },
  compareHint: { fr: 'Choisissez-en de deux à quatre.', en: 'Choose two to four of them.' },
  // The comparison.
  comparison: { fr: 'Comparer des territoires', en: 'Compare territories' },
  comparisonLead: {
    fr: 'Des nombres ne se lisent côte à côte que s’ils comptent la même chose, au même périmètre, sous le même appel et la même année. Sinon, la raison est écrite.',
    en: 'Numbers are read side by side only if they count the same thing, over the same perimeter, under the same call and in the same year. Otherwise, the reason is written.',
  },
  countedOn: { fr: (day: string) => `Situation au ${day}`, en: (day: string) => `As of ${day}` },
  what: { fr: 'Ce qui est compté', en: 'What is counted' },
  like: { fr: 'Comparable', en: 'Comparable' },
  alike: { fr: 'oui', en: 'yes' },
  notAlike: { fr: 'non', en: 'no' },
  population: { fr: 'Habitants de l’intercommunalité', en: 'Inhabitants of the intermunicipality' },
  communes: { fr: 'Communes de l’intercommunalité', en: 'Communes of the intermunicipality' },
  promised: { fr: 'Engagements publics', en: 'Public commitments' },
  kept: { fr: 'Engagements tenus', en: 'Commitments kept' },
  late: { fr: 'Engagements en retard', en: 'Commitments that are late' },
  filedAs: { fr: (name: string) => `${name}, au dossier`, en: (name: string) => `${name}, in the file` },
  filedHint: {
    fr: 'Les chiffres des dossiers ne sont montrés qu’à ceux qui les examinent.',
    en: 'The figures of the files are shown only to those who examine them.',
  },
  source: {
    fr: 'Habitants et communes : INSEE et DGCL, dans le découpage administratif publié par Etalab ; l’année n’y est pas écrite, elle est la même pour tous.',
    en: 'Inhabitants and communes: INSEE and DGCL, in the administrative division published by Etalab; the year is not written there, and is the same for all.',
  },
  TOO_FEW_KNOWN: { fr: 'moins de deux nombres sont connus', en: 'fewer than two numbers are known' },
  PERIMETERS_DIFFER: { fr: 'les périmètres diffèrent', en: 'the perimeters differ' },
  UNITS_DIFFER: { fr: 'les unités diffèrent', en: 'the units differ' },
  EDITIONS_DIFFER: { fr: 'les appels diffèrent', en: 'the calls differ' },
  DATES_DIFFER: { fr: 'les années diffèrent', en: 'the years differ' },
  NOT_TWO_TO_FOUR: {
    fr: 'Choisissez de deux à quatre territoires du réseau.',
    en: 'Choose two to four territories of the network.',
  },
  back: { fr: 'Choisir dans la liste', en: 'Choose in the list' },
} as const;
