import { counted } from '#kit/base/grammar.ts';
/** What the registry of labels says: who held the label on a day, and how surely. */
export const labelsWords = {
  title: { fr: 'Les labels', en: 'Labels' },
  lead: {
    fr: 'Les territoires labellisés à une date donnée, d’après les décisions et les événements enregistrés. La liste signale les dates imprécises et les labels dont la situation ultérieure n’est pas connue.',
    en: 'The territories that held the label on a given date, based on recorded decisions and events. The list flags approximate dates and labels whose later status is not known.',
  },
  day: { fr: 'Date', en: 'Date' },
  show: { fr: 'Afficher', en: 'Show' },
  badDay: {
    fr: 'Cette date n’existe pas. La situation d’aujourd’hui est affichée.',
    en: 'This date is not valid. Showing today’s list instead.',
  },
  on: { fr: (day: string) => `Le ${day}`, en: (day: string) => `On ${day}` },
  count: {
    fr: (held: number, perhaps: number) =>
      `${counted(held, 'fr', 'territoire labellisé', 'territoires labellisés')}${perhaps > 0 ? `, ${perhaps} à confirmer faute de date précise` : ''}`,
    en: (held: number, perhaps: number) =>
      `${counted(held, 'en', 'label held', 'labels held')}${perhaps > 0 ? `, ${perhaps} unconfirmed (exact date unknown)` : ''}`,
  },
  none: { fr: 'Aucun label ce jour-là.', en: 'No labels on that date.' },
  territory: { fr: 'Candidature', en: 'Application' },
  standing: { fr: 'Situation', en: 'Status' },
  since: { fr: 'Depuis', en: 'Since' },
  until: { fr: 'Jusqu’à', en: 'Until' },
  source: { fr: 'Source', en: 'Source' },
  held: { fr: 'labellisé', en: 'holds the label' },
  suspended: { fr: 'label suspendu', en: 'label suspended' },
  perhaps: { fr: 'incertain', en: 'uncertain' },
  undated: { fr: 'labellisé, date non connue', en: 'label awarded, date not known' },
  without: { fr: 'sans label', en: 'no label' },
  outside: { fr: 'attribué hors appel', en: 'granted without a call' },
  thematic: { fr: 'label thématique pilote', en: 'pilot thematic label' },
  others: { fr: 'Sans label ce jour-là', en: 'No label on that date' },
  renewals: { fr: 'Demandes de renouvellement', en: 'Renewal requests' },
  request: { fr: 'Demande', en: 'Request' },
  renewed: { fr: 'Label concerné', en: 'Label' },
  today: { fr: 'Situation aujourd’hui', en: 'Status today' },
  lastDay: { fr: 'Fin de validité', en: 'End of validity' },
  renewalOf: { fr: 'Demande de renouvellement de', en: 'Renewal request for' },
  dayInvalid: {
    fr: 'Saisissez une date valide, par exemple au=2026-06-30.',
    en: 'Enter a valid date, for example au=2026-06-30.',
  },
  asJson: { fr: 'Cette liste en JSON', en: 'This list as JSON' },
  carrierUnknown: { fr: 'porteur non connu', en: 'lead organisation not known' },
};

/** What the national network says of itself (F0.5), and the comparison of its territories (LBL-21). */
export const networkWords = {
  title: { fr: 'Le réseau national', en: 'The national network' },
  lead: {
    fr: 'La carte et la liste des territoires labellisés à une date donnée.',
    en: 'The territories that hold the label on a given date, on a map and in a list.',
  },
  map: { fr: 'Carte', en: 'Map' },
  mapSaid: {
    fr: (count: number) =>
      `Carte des départements de France : ${counted(count, 'fr', 'département')} avec un territoire labellisé à cette date. Le détail est dans la liste.`,
    en: (count: number) =>
      `Map of France: ${counted(count, 'en', 'département')} with a territory holding the label on that date. See the list for details.`,
  },
  mapCredit: {
    fr: (credit: string) =>
      `Les départements d’un territoire sont colorés en entier. L’outre-mer n’est pas à l’échelle. Contours simplifiés : ${credit}.`,
    en: (credit: string) =>
      `Each département in a territory is shaded in full. Overseas France is not to scale. Simplified boundaries: ${credit}.`,
  },
  pastDay: {
    fr: (day: string) =>
      `Aucun label en cours n’est enregistré. Voici le réseau le ${day}, quand il comptait le plus de membres.`,
    en: (day: string) =>
      `No current labels are recorded. This is the network as it was on ${day}, when it had the most members.`,
  },
  today: { fr: 'Voir le réseau aujourd’hui', en: 'See today’s network' },
  keyHeld: { fr: 'labellisé', en: 'holds the label' },
  keyPerhaps: {
    fr: 'incertain : label expiré sans information depuis, ou date d’attribution non connue',
    en: 'uncertain: label expired and later status unknown, or award date unknown',
  },
  keyNone: { fr: 'aucun territoire labellisé connu', en: 'no known label holder' },
  offMap: {
    fr: (names: string) => `Absents de la carte, car leur département n’est pas connu : ${names}.`,
    en: (names: string) => `Not on the map because their département is not known: ${names}.`,
  },
  list: { fr: 'Liste', en: 'List' },
  where: { fr: 'Département', en: 'Département' },
  call: { fr: 'Appel', en: 'Call' },
  compareThis: { fr: (name: string) => `Comparer ${name}`, en: (name: string) => `Compare ${name}` },
  compareColumn: { fr: 'Comparer', en: 'Compare' },
  compare: { fr: 'Comparer les territoires choisis', en: 'Compare the selected territories' },
  compareHint: { fr: 'Choisissez deux à quatre territoires.', en: 'Choose two to four territories.' },
  // The comparison.
  comparison: { fr: 'Comparer des territoires', en: 'Compare territories' },
  comparisonLead: {
    fr: 'Deux chiffres sont comparables s’ils ont la même unité, le même périmètre, le même appel et la même année. Sinon, la différence est indiquée.',
    en: 'Figures are comparable if they have the same unit, scope, call and year. If they do not, the table says what differs.',
  },
  countedOn: { fr: (day: string) => `Situation au ${day}`, en: (day: string) => `As of ${day}` },
  what: { fr: 'Indicateur', en: 'Indicator' },
  like: { fr: 'Comparable', en: 'Comparable' },
  alike: { fr: 'oui', en: 'yes' },
  notAlike: { fr: 'non', en: 'no' },
  population: { fr: 'Habitants de l’intercommunalité', en: 'Population of the intermunicipal area' },
  communes: { fr: 'Communes de l’intercommunalité', en: 'Municipalities in the intermunicipal area' },
  promised: { fr: 'Engagements publics', en: 'Public commitments' },
  kept: { fr: 'Engagements tenus', en: 'Commitments kept' },
  late: { fr: 'Engagements en retard', en: 'Overdue commitments' },
  filedAs: {
    fr: (name: string) => `${name}, selon le dossier`,
    en: (name: string) => `${name}, as stated in the application`,
  },
  filedHint: {
    fr: 'Les chiffres des dossiers ne sont visibles que par les personnes chargées de l’instruction.',
    en: 'Figures from applications are only shown to reviewers.',
  },
  source: {
    fr: 'Habitants et communes : INSEE et DGCL, d’après le découpage administratif publié par Etalab. L’année n’y est pas précisée, mais elle est la même pour tous.',
    en: 'Population and municipalities: INSEE and DGCL, from the administrative divisions published by Etalab. The source does not give a year, but all its figures are for the same year.',
  },
  TOO_FEW_KNOWN: { fr: 'moins de deux valeurs sont connues', en: 'fewer than two values are known' },
  PERIMETERS_DIFFER: { fr: 'les périmètres diffèrent', en: 'the scopes differ' },
  UNITS_DIFFER: { fr: 'les unités diffèrent', en: 'the units differ' },
  EDITIONS_DIFFER: { fr: 'les appels diffèrent', en: 'the calls differ' },
  DATES_DIFFER: { fr: 'les années diffèrent', en: 'the years differ' },
  NOT_TWO_TO_FOUR: {
    fr: 'Choisissez de deux à quatre territoires du réseau.',
    en: 'Choose two to four territories from the network.',
  },
  back: { fr: 'Choisir dans la liste', en: 'Choose from the list' },
} as const;
