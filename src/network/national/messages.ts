import { counted } from '#kit/base/grammar.ts';
import type { ExportNames } from '#kit/fields/export-names.ts';

export const nationalWords = {
  lead: {
    fr: 'Les territoires, leurs entreprises et leurs champions, en une seule équipe.',
    en: 'The territories, their companies and their champions, as one team.',
  },
  labelsTitle: { fr: 'Les territoires labellisés', en: 'Labelled territories' },
  labelsLead: {
    fr: 'La carte et la liste des territoires labellisés à une date donnée.',
    en: 'The territories that hold the label on a given date, on a map and in a list.',
  },
  labels: { fr: 'Les labels', en: 'Labels' },
  territories: { fr: 'Territoires', en: 'Territories' },
  territoryCount: {
    fr: (count: number) => counted(count, 'fr', 'territoire'),
    en: (count: number) => counted(count, 'en', 'territory', 'territories'),
  },
  totals: { fr: 'Totaux du réseau', en: 'Network totals' },
  covers: {
    fr: (count: number, of: number) => `${counted(count, 'fr', 'territoire')} sur ${of}`,
    en: (count: number, of: number) => `${count} of ${counted(of, 'en', 'territory', 'territories')}`,
  },
  includesEnded: {
    fr: (count: number, names: string) =>
      `Y compris ${counted(count, 'fr', 'territoire')} dont le label était arrivé à son terme : ${names}.`,
    en: (count: number, names: string) =>
      `Including ${counted(count, 'en', 'territory', 'territories')} whose label had reached its end: ${names}.`,
  },
  withEnded: {
    fr: (names: string, jobs: string) =>
      `Avec ${names}, dont le label a pris fin, le programme compte ${jobs} emplois.`,
    en: (names: string, jobs: string) =>
      `With ${names}, whose label has ended, the programme counts ${jobs} jobs.`,
  },
  mixed: { fr: 'définitions différentes', en: 'definitions differ' },
  none: { fr: 'Aucun territoire à cette date.', en: 'No territories on that date.' },
  ownNetwork: { fr: 'Ce territoire dans son réseau', en: 'This territory in its network' },
  fictitious: {
    fr: 'Les territoires marqués « fictif », leurs entreprises et leurs chiffres sont inventés pour l’exemple. Ils ne comptent aucune entreprise réelle de l’annuaire.',
    en: 'Territories marked “fictif”, with their companies and figures, were made up for the example. They count none of the directory’s real companies.',
  },
  otherDay: {
    fr: (day: string) =>
      `Les territoires du réseau le ${day}. Les entreprises et les champions sont ceux de leur dernière mise à jour.`,
    en: (day: string) =>
      `The network’s territories on ${day}. Companies and champions are those of their latest update.`,
  },
  where: { fr: 'Département', en: 'Département' },
  since: { fr: 'Depuis', en: 'Since' },
  until: { fr: 'Jusqu’à', en: 'Until' },
  compareColumn: { fr: 'Comparer', en: 'Compare' },
  compareThis: { fr: (name: string) => `Comparer ${name}`, en: (name: string) => `Compare ${name}` },
  compare: { fr: 'Comparer les territoires choisis', en: 'Compare the selected territories' },
  otherYears: { fr: 'Chiffres :', en: 'Figures:' },
  latest: { fr: 'Récents', en: 'Recent' },
  calls: { fr: 'Appels ouverts', en: 'Open calls' },
  closes: { fr: (day: string) => `jusqu’au ${day}`, en: (day: string) => `until ${day}` },
  method: { fr: 'Définitions et sources', en: 'Definitions and sources' },
  sources: {
    fr: 'Chaque chiffre vient de ce que le territoire publie, à la date de sa mise à jour, et mène à sa page. Une signature montre qui a donné un chiffre, pas qu’il est exact. Un chiffre non connu n’est pas compté.',
    en: 'Each figure comes from what the territory publishes, on the date of its update, and links to its own page. A signature shows who gave a figure, not that it is right. Unknown figures are not counted.',
  },
  once: {
    fr: (count: string) =>
      `Une entreprise présente dans plusieurs annuaires compte une fois, d’après son SIREN, avec son chiffre le plus récent. Doublons écartés : ${count}.`,
    en: (count: string) =>
      `A company listed in several directories counts once, by its SIREN, with its most recent figure. Duplicates left out: ${count}.`,
  },
  withoutSiren: {
    fr: (count: string) => `Entreprises sans SIREN connu, qui peuvent être comptées deux fois : ${count}.`,
    en: (count: string) => `Companies with no known SIREN, which may be counted twice: ${count}.`,
  },
  noPerimeter: {
    fr: (names: string) =>
      `Faute de périmètre publié, les entreprises sont comptées dans tout l’annuaire : ${names}.`,
    en: (names: string) =>
      `With no published perimeter, companies are counted across the whole directory: ${names}.`,
  },
  asInResults: {
    fr: 'Les emplois et les entreprises sont ceux des résultats de cette année-là.',
    en: 'Jobs and companies are those of that year’s results.',
  },
  joinedLater: {
    fr: (names: string) => `S’y ajoutent ceux des territoires entrés depuis : ${names}.`,
    en: (names: string) => `Those of the territories that joined later are added: ${names}.`,
  },
  recounted: {
    fr: 'Cette page recompte le passé avec les données d’aujourd’hui, sans les territoires retirés depuis.',
    en: 'This page recounts the past from today’s data, without the territories removed since.',
  },
  resultsOf: {
    fr: (year: number) => `Voir les résultats de ${year} à citer`,
    en: (year: number) => `See the ${year} results to quote`,
  },
  usedBy: {
    fr: (names: string) => `S’applique à : ${names}.`,
    en: (names: string) => `Applies to: ${names}.`,
  },
  withSource: {
    fr: (name: string, source: string) => `${name} (source : ${source})`,
    en: (name: string, source: string) => `${name} (source: ${source})`,
  },
  partialTotal: {
    fr: (value: string) => `Total très partiel : ${value}.`,
    en: (value: string) => `Total from very few companies: ${value}.`,
  },
  knownFor: {
    fr: (count: string) => `Organisations dont le chiffre est connu : ${count}.`,
    en: (count: string) => `Organisations with a known figure: ${count}.`,
  },
  asCsv: { fr: 'Télécharger le tableau (CSV)', en: 'Download the table (CSV)' },
  asJson: { fr: 'Le réseau en JSON', en: 'The network as JSON' },
  badQuestion: {
    fr: 'Saisissez une date et une année valides, par exemple au=2026-06-30 et annee=2025.',
    en: 'Enter a valid date and year, for example au=2026-06-30 and annee=2025.',
  },
  pastDay: {
    fr: (day: string) =>
      `Aucun label en cours n’est enregistré. Voici le réseau le ${day}, quand il comptait le plus de membres.`,
    en: (day: string) =>
      `No current labels are recorded. This is the network as it was on ${day}, when it had the most members.`,
  },
  termsOfTheDay: {
    fr: 'Les dates de fin sont celles prévues ce jour-là, avant toute prolongation.',
    en: 'End dates are those planned on that day, before any extension.',
  },
  realOnly: {
    fr: 'Cette page ne compte pas les labels fictifs ni ceux des essais.',
    en: 'This page leaves out fictitious labels and those of tests.',
  },
  today: { fr: 'Voir le réseau aujourd’hui', en: 'See today’s network' },
  offMap: {
    fr: (names: string) => `Absents de la carte, car leur département n’est pas connu : ${names}.`,
    en: (names: string) => `Not on the map because their département is not known: ${names}.`,
  },
} as const;

/** Under a large figure that takes the singular. */
export const singularNames = {
  territories: { fr: 'Territoire', en: 'Territory' },
  companies: { fr: 'Entreprise', en: 'Company' },
  jobs: { fr: 'Emploi', en: 'Job' },
  champions: { fr: 'Champion', en: 'Champion' },
} as const;

export const mapWords = {
  abroad: { fr: 'Hors de France', en: 'Outside France' },
  abroadSaid: {
    fr: 'Carte des territoires hors de France. Le détail est dans la liste.',
    en: 'Map of the territories outside France. See the list for details.',
  },
  mapSaid: {
    fr: (count: number) =>
      `Carte des départements de France : ${counted(count, 'fr', 'département')} avec un territoire du réseau à cette date. Le détail est dans la liste.`,
    en: (count: number) =>
      `Map of France: ${counted(count, 'en', 'département')} with a territory in the network on that date. See the list for details.`,
  },
  mapCredit: {
    fr: (credit: string) =>
      `Les départements d’un territoire sont colorés en entier. L’outre-mer n’est pas à l’échelle. Contours simplifiés : ${credit}.`,
    en: (credit: string) =>
      `Each département in a territory is shaded in full. Overseas France is not to scale. Simplified boundaries: ${credit}.`,
  },
  keyHeld: { fr: 'dans le réseau', en: 'in the network' },
  keyPerhaps: {
    fr: 'incertain : label expiré sans information depuis, ou date d’attribution non connue',
    en: 'uncertain: label expired and later status unknown, or award date unknown',
  },
} as const;

export const companyWords = {
  champions: { fr: 'Les champions du réseau', en: 'The network’s champions' },
  championsLead: {
    fr: 'Les entreprises que chaque territoire a sélectionnées, par secteur et par lieu.',
    en: 'The companies that each territory has selected, by sector and place.',
  },
  allChampions: { fr: 'Voir tous les champions', en: 'See all the champions' },
  championCount: {
    fr: (count: number) => counted(count, 'fr', 'champion'),
    en: (count: number) => counted(count, 'en', 'champion'),
  },
  noChampion: { fr: 'Aucun champion à afficher.', en: 'No champions to show.' },
  champion: { fr: 'Champion', en: 'Champion' },
  name: { fr: 'Nom', en: 'Name' },
  sector: { fr: 'Secteur', en: 'Sector' },
  town: { fr: 'Commune', en: 'Town' },
  all: { fr: 'Tous', en: 'All' },
  allTowns: { fr: 'Toutes', en: 'All' },
  filter: { fr: 'Filtrer', en: 'Filter' },
  checked: { fr: 'Attestation vérifiée', en: 'Credential checked' },
  notValid: { fr: 'Attestation non vérifiée', en: 'Credential not verified' },
  searchLabel: {
    fr: 'Chercher une entreprise dans tous les territoires',
    en: 'Search for a company in every territory',
  },
  searchHint: { fr: 'Activité, nom, commune ou SIREN', en: 'Activity, name, town or SIREN' },
  search: { fr: 'Rechercher', en: 'Search' },
  results: { fr: 'Recherche dans le réseau', en: 'Search the network' },
  inNetwork: { fr: 'Organisations du réseau national', en: 'Organisations in the national network' },
  partlyInNetwork: {
    fr: 'Résultats partiels dans le réseau national',
    en: 'Partial matches in the national network',
  },
  closest: { fr: 'Les plus proches d’abord', en: 'Closest first' },
  activity: { fr: 'Activité', en: 'Activity' },
  nameOrActivity: { fr: 'Nom ou activité', en: 'Name or activity' },
  allResults: { fr: 'Voir tous les résultats du réseau', en: 'See all the network’s results' },
  resultCount: {
    fr: (count: number) => counted(count, 'fr', 'résultat'),
    en: (count: number) => counted(count, 'en', 'result'),
  },
  noResult: { fr: 'Aucune entreprise ne correspond.', en: 'No companies match.' },
  tooMany: {
    fr: 'Seuls les premiers résultats sont affichés. Ajoutez un mot pour préciser.',
    en: 'Only the first results are shown. Add a word to narrow the search.',
  },
} as const;

export const comparisonWords = {
  call: { fr: 'Appel', en: 'Call' },
  comparison: { fr: 'Comparer des territoires', en: 'Compare territories' },
  comparisonLead: {
    fr: 'Des chiffres sont comparables s’ils sont tous connus et ont la même unité, le même périmètre, le même appel et la même année. Sinon, la différence est indiquée.',
    en: 'Figures are comparable if they are all known and have the same unit, scope, call and year. Otherwise, the table says what differs.',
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
  SOME_UNKNOWN: { fr: 'toutes les valeurs ne sont pas connues', en: 'not all values are known' },
  PERIMETERS_DIFFER: { fr: 'les périmètres diffèrent', en: 'the scopes differ' },
  UNITS_DIFFER: { fr: 'les unités diffèrent', en: 'the units differ' },
  EDITIONS_DIFFER: { fr: 'les appels diffèrent', en: 'the calls differ' },
  DATES_DIFFER: { fr: 'les années diffèrent', en: 'the years differ' },
  TOO_FEW_CHOSEN: {
    fr: 'Choisissez au moins deux territoires, tous dans le réseau à cette date.',
    en: 'Choose at least two territories, all of them in the network on that date.',
  },
  back: { fr: 'Choisir dans la liste', en: 'Choose from the list' },
  tab: { fr: 'Comparaison', en: 'Comparison' },
  about: {
    fr: 'Entreprises, emplois et fonds levés, en tout et par habitant.',
    en: 'Companies, jobs and funds raised, in all and per inhabitant.',
  },
  noFigures: {
    fr: 'La comparaison apparaît dès que deux territoires ont des chiffres.',
    en: 'The comparison appears once two territories have figures.',
  },
} as const;

export const barWords = {
  each: { fr: 'par habitant', en: 'per inhabitant' },
  per100k: { fr: 'pour 100\u202f000 habitants', en: 'per 100,000 inhabitants' },
  knownFor: {
    fr: (known: number, all: number) => `${known} territoires sur ${all}`,
    en: (known: number, all: number) => `${known} territories out of ${all}`,
  },
  wholeDirectory: {
    fr: (names: string) => `Tout l’annuaire compte, faute de périmètre : ${names}.`,
    en: (names: string) => `The whole directory counts, for lack of an area: ${names}.`,
  },
  definition: {
    fr: 'Chaque territoire compte ce que contient son annuaire ou ce qu’il déclare : un écart peut venir d’un annuaire plus complet. Un chiffre suivi de + est un minimum.',
    en: 'Each territory counts what its directory holds or what it declares: a gap may come from a fuller directory. A figure followed by + is a minimum.',
  },
  perimeter: {
    fr: 'celui que publie son site ; pour des chiffres déclarés, celui de son label, sinon l’intercommunalité porteuse',
    en: 'the one that its site publishes; for declared figures, that of its label, or else the intermunicipal body that applied',
  },
  source: {
    fr: 'les territoires, et l’INSEE pour les habitants',
    en: 'the territories, and INSEE for populations',
  },
} as const;

// Programs read these headings: add to them, and never reword one.
export const tableExportNames = {
  name: { fr: 'Territoire', en: 'Territory' },
  url: { fr: 'Adresse', en: 'Address' },
  department: { fr: 'Département', en: 'Département' },
  label: { fr: 'Label', en: 'Label' },
  organisations: { fr: 'Organisations', en: 'Organisations' },
  companies: { fr: 'Entreprises', en: 'Companies' },
  jobs: { fr: 'Emplois', en: 'Jobs' },
  raised: { fr: 'Fonds levés', en: 'Funds raised' },
  champions: { fr: 'Champions', en: 'Champions' },
  raisedYear: { fr: 'Année des levées', en: 'Year of funds raised' },
  jobsDefinition: { fr: 'Définition des emplois', en: 'Definition of jobs' },
  jobsYears: { fr: 'Années des emplois', en: 'Years of jobs' },
  jobsKnown: { fr: 'Organisations aux emplois connus', en: 'Organisations with known jobs' },
  readAt: { fr: 'Dernière lecture', en: 'Last read' },
  stale: { fr: 'Pas à jour', en: 'Stale' },
  source: { fr: 'Source', en: 'Source' },
  organisationsYear: { fr: 'Année des organisations', en: 'Year of organisations' },
  companiesYear: { fr: 'Année des entreprises', en: 'Year of companies' },
  championsYear: { fr: 'Année des champions', en: 'Year of champions' },
  declaredSource: { fr: 'Source déclarée', en: 'Declared source' },
  jobsAtLeast: { fr: 'Emplois au minimum, tranches comprises', en: 'Minimum jobs, brackets included' },
  jobsAtLeastKnown: {
    fr: 'Organisations comptées, tranches comprises',
    en: 'Organisations counted, brackets included',
  },
  city: { fr: 'Ville', en: 'City' },
  country: { fr: 'Pays', en: 'Country' },
  companiesInTerritory: { fr: 'Entreprises du territoire', en: 'Companies in the territory' },
  jobsInTerritory: { fr: 'Emplois du territoire', en: 'Jobs in the territory' },
  raisedInTerritory: { fr: 'Fonds levés du territoire', en: 'Funds raised in the territory' },
} as const satisfies ExportNames;
