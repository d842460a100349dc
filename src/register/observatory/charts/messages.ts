import { counted, de } from '#kit/base/grammar.ts';

/** What the ways of looking at the actors say, whatever the picture. */
export const lookingWords = {
  tabs: { fr: 'Affichages de l’annuaire', en: 'Directory views' },
  list: { fr: 'Liste et carte', en: 'List and map' },
  map: { fr: 'Carte', en: 'Map' },
  landscape: { fr: 'Paysage', en: 'Landscape' },
  graph: { fr: 'Liens', en: 'Links' },
  timeline: { fr: 'Chronologie', en: 'Timeline' },
  dashboard: { fr: 'Chiffres', en: 'Figures' },
  mapTitle: { fr: 'La carte des organisations', en: 'Map of organisations' },
  graphTitle: { fr: 'Les liens entre organisations', en: 'Links between organisations' },
  timelineTitle: { fr: 'Chronologie des organisations', en: 'Timeline of organisations' },
  dashboardTitle: { fr: 'Le tableau de bord', en: 'Dashboard' },
  dashboardLead: {
    fr: 'Entreprises, emplois et fonds levés, par lieu et par année.',
    en: 'Companies, jobs and funds raised, by place and year.',
  },
  mapLead: {
    fr: 'Le nombre d’organisations de l’annuaire dans chaque commune.',
    en: 'The number of listed organisations in each town.',
  },
  landscapeLead: {
    fr: (heading: string) => `${heading} : les organisations par domaine et par type de produit.`,
    en: (heading: string) => `${heading}: organisations by sector and product type.`,
  },
  graphLead: {
    fr: 'Qui travaille avec qui, autour des organisations qui ont le plus de liens.',
    en: 'Who works with whom, around the organisations that have the most links.',
  },
  timelineLead: {
    fr: 'Les débuts et fins d’activité des organisations, et les débuts et fins de leurs liens, par année.',
    en: 'When organisations opened or closed, and when their links started or ended, by year.',
  },
  scope: { fr: 'Périmètre et année', en: 'Area and year' },
  shown: {
    fr: (count: number, text: string) =>
      count < 2
        ? `${text} organisation correspond aux filtres`
        : `${text} organisations correspondent aux filtres`,
    en: (count: number, text: string) =>
      count === 1 ? `${text} organisation matches the filters` : `${text} organisations match the filters`,
  },
  all: {
    fr: (count: number, text: string) =>
      `${text} ${count < 2 ? 'organisation' : 'organisations'}, sans filtre`,
    en: (count: number, text: string) =>
      `${text} ${count === 1 ? 'organisation' : 'organisations'}, no filter`,
  },
  keep: { fr: 'Télécharger ou partager', en: 'Download or share' },
  svg: { fr: 'Image vectorielle (SVG)', en: 'Vector image (SVG)' },
  pdf: { fr: 'Affiche (PDF)', en: 'Poster (PDF)' },
  png: { fr: 'Image (PNG)', en: 'Image (PNG)' },
  csv: { fr: 'Le tableau (CSV)', en: 'Table (CSV)' },
  geojson: { fr: 'Contours et nombres (GeoJSON)', en: 'Boundaries and counts (GeoJSON)' },
  save: { fr: 'Enregistrer cette vue', en: 'Save this view' },
  savedViews: { fr: 'Vues enregistrées', en: 'Saved views' },
  filtersSaid: { fr: (text: string) => `Filtres : ${text}`, en: (text: string) => `Filters: ${text}` },
  noFilter: { fr: 'aucun', en: 'none' },
  licence: {
    fr: (date: string) => `Données de l’annuaire au ${date}, Licence Ouverte 2.0.`,
    en: (date: string) => `Directory data as of ${date}, Open Licence 2.0.`,
  },
  undatedLicence: {
    fr: 'Données de l’annuaire, Licence Ouverte 2.0.',
    en: 'Directory data, Open Licence 2.0.',
  },
  sources: { fr: 'Sources et attributions', en: 'Sources and attributions' },
  table: { fr: 'Les données en tableau', en: 'The data as a table' },
  whole: { fr: 'Voir la page entière', en: 'See the whole page' },
  pngFailed: { fr: 'L’image n’a pas pu être créée.', en: 'The image could not be created.' },
  scroll: { fr: 'Graphique défilant', en: 'Scrollable chart' },
  nothing: { fr: 'Aucune donnée à afficher', en: 'No data to show' },
} as const;

/** What the map says. */
export const mapWords = {
  caption: { fr: 'Organisations listées, par commune', en: 'Listed organisations, by town' },
  commune: { fr: 'Commune', en: 'Town' },
  insee: { fr: 'Code INSEE', en: 'INSEE code' },
  epci: { fr: 'Intercommunalité (EPCI)', en: 'Group of towns (EPCI)' },
  epciCaption: { fr: 'Par intercommunalité (EPCI)', en: 'By group of towns (EPCI)' },
  epciCommunes: { fr: 'Communes', en: 'Towns' },
  epciHeld: { fr: 'Communes avec au moins une organisation', en: 'Towns with at least one organisation' },
  noEpci: { fr: 'hors intercommunalité', en: 'not in a group of towns' },
  count: { fr: 'Organisations', en: 'Organisations' },
  unplaced: { fr: 'Commune non connue', en: 'Town not known' },
  notDrawn: { fr: 'non placée sur la carte', en: 'not placed on the map' },
  total: { fr: 'Total', en: 'Total' },
  mark: {
    fr: (name: string, count: string) => `${name} : ${count}`,
    en: (name: string, count: string) => `${name}: ${count}`,
  },
  coverage: {
    fr: (placed: string, total: string) =>
      `Organisations dont la commune est connue : ${placed} sur ${total}. Les autres ne sont pas comptées sur la carte.`,
    en: (placed: string, total: string) =>
      `The town is known for ${placed} of ${counted(total, 'en', 'organisation')}. The others are not counted on the map.`,
  },
  ground: {
    fr: (drawn: number) => (drawn === 1 ? '1 commune dessinée' : `${drawn} communes dessinées`),
    en: (drawn: number) =>
      drawn === 1 ? 'Boundaries shown for 1 town' : `Boundaries shown for ${drawn} towns`,
  },
  keySymbol: {
    fr: 'une commune et son nombre d’organisations ; « +2 » : regroupée avec deux communes voisines',
    en: 'a town and its number of organisations; “+2”: grouped with two neighbouring towns',
  },
  keyHeld: { fr: 'commune avec une organisation', en: 'town with an organisation' },
  keyLand: { fr: 'commune sans organisation listée', en: 'town with no listed organisations' },
  keyBorder: { fr: 'limite d’intercommunalité', en: 'border of a group of towns' },
  // Filled in by the page's own behaviour, which counts as one comes nearer.
  cluster: {
    fr: '{towns} communes, {count} organisations\u00a0: zoomer',
    en: '{towns} towns, {count} organisations: zoom in',
  },
  liveMap: { fr: 'Carte interactive', en: 'Interactive map' },
  zoomIn: { fr: 'Zoom avant', en: 'Zoom in' },
  zoomOut: { fr: 'Zoom arrière', en: 'Zoom out' },
  gesture: {
    fr: 'Utilisez {key} et la molette pour zoomer',
    en: 'Use {key} and the mouse wheel to zoom',
  },
  fingers: { fr: 'Utilisez deux doigts pour déplacer la carte', en: 'Use two fingers to move the map' },
  liveHint: {
    fr: 'Au clavier : flèches pour se déplacer, + et − pour zoomer, Tabulation pour passer d’une commune à l’autre. Le tableau contient les mêmes données.',
    en: 'Use the arrow keys to move, + and − to zoom, and Tab to go from one town to the next. The table has the same data.',
  },
  approximate: { fr: 'position approximative', en: 'approximate position' },
  approximateCount: {
    fr: (count: number) =>
      count === 1
        ? 'La position d’une petite commune est approximative (à quelques kilomètres près). Cette commune est signalée dans le tableau.'
        : `La position de ${count} petites communes est approximative (à quelques kilomètres près). Ces communes sont signalées dans le tableau.`,
    en: (count: number) =>
      count === 1
        ? 'The position of one small town is approximate (to within several kilometres). It is marked in the table.'
        : `The positions of ${count} small towns are approximate (to within several kilometres). They are marked in the table.`,
  },
  actorCount: {
    fr: (count: number, text: string) =>
      count === 1
        ? '1 organisation est placée à son adresse.'
        : `${text} organisations sont placées à leur adresse.`,
    en: (count: number, text: string) =>
      count === 1
        ? '1 organisation is shown at its address.'
        : `${text} organisations are shown at their addresses.`,
  },
  noPlace: {
    fr: 'Aucune commune ne peut être placée sur la carte : voici la liste.',
    en: 'No towns can be shown on the map. Here is the list.',
  },
  keyExtent: { fr: 'étendue approximative du territoire', en: 'approximate extent of the territory' },
  keyDepartment: { fr: 'limite de département', en: 'département boundary' },
  keyActor: { fr: 'une organisation, à son adresse', en: 'an organisation, at its address' },
  group: {
    fr: (name: string, others: number, count: string) =>
      `${name} et ${others} ${others === 1 ? 'autre commune' : 'autres communes'} : ${count}`,
    en: (name: string, others: number, count: string) =>
      `${name} and ${others} other ${others === 1 ? 'town' : 'towns'}: ${count}`,
  },
  mainland: { fr: 'France métropolitaine', en: 'Metropolitan France' },
  views: { fr: 'Cadrer la carte sur', en: 'Centre the map on' },
  tilesFailed: {
    fr: 'Le fond de carte ne répond pas. La carte reste lisible sans lui.',
    en: 'The base map is not responding. You can still use the map without it.',
  },
  gazetteer: {
    fr: (towns: string, outlines: string) => `Lieux : ${towns}. Côtes et limites, simplifiées : ${outlines}`,
    en: (towns: string, outlines: string) => `Places: ${towns}. Coasts and borders, simplified: ${outlines}`,
  },
  geocoded: {
    fr: 'Adresses : Base Adresse Nationale, par l’IGN, Licence Ouverte',
    en: 'Addresses: Base Adresse Nationale, via IGN, Open Licence',
  },
  improve: { fr: 'Afficher les limites des communes', en: 'Show town boundaries' },
  basemap: {
    fr: (credit: string) => `Fond de carte : ${credit}.`,
    en: (credit: string) => `Base map: ${credit}.`,
  },
  contours: { fr: (text: string) => `Contours : ${text}`, en: (text: string) => `Boundaries: ${text}` },
} as const;

/** What the landscape says. */
export const landscapeWords = {
  title: {
    fr: (count: number) => `Le paysage : ${counted(count, 'fr', 'organisation')}`,
    en: (count: number) => `The landscape: ${counted(count, 'en', 'organisation')}`,
  },
  wholeTitle: {
    fr: (count: number) => `${counted(count, 'fr', 'organisation')}, du matériel aux usages`,
    en: (count: number) => `${counted(count, 'en', 'organisation')}, from hardware to applications`,
  },
  caption: {
    fr: 'Organisations par type de produit et par domaine',
    en: 'Organisations by product type and sector',
  },
  closed: { fr: ' (fermée)', en: ' (closed)' },
  withClosed: { fr: 'Les organisations fermées sont comptées.', en: 'Closed organisations are counted.' },
  seeAll: { fr: (count: string) => `Voir les ${count}`, en: (count: string) => `See all ${count}` },
  champions: { fr: 'Les champions sont encadrés', en: 'Champions are framed' },
  funded: { fr: 'Les mieux financées sont encadrées', en: 'The best funded are framed' },
  cut: {
    fr: (named: string, all: string) =>
      `L’affiche nomme ${named} organisations sur ${all} : dans chaque case, celles qui ont le plus de fonds levés, puis d’emplois.`,
    en: (named: string, all: string) =>
      `The poster names ${named} of ${all} organisations: in each box, those with the most funds raised, then jobs.`,
  },
  once: {
    fr: 'Une entreprise qui a plusieurs domaines figure dans un seul.',
    en: 'A company with several sectors appears in only one.',
  },
  unknownLayer: {
    fr: 'Le type de produit des « Autres entreprises » n’est pas connu.',
    en: 'The product type of “Other companies” is not known.',
  },
  band: { fr: 'Type de produit', en: 'Product type' },
  box: { fr: 'Domaine ou type', en: 'Sector or type' },
  count: { fr: 'Organisations', en: 'Organisations' },
  total: { fr: 'Total', en: 'Total' },
} as const;

/** What the graph says. */
export const graphWords = {
  caption: { fr: 'Liens affichés', en: 'Links shown' },
  from: { fr: 'De', en: 'From' },
  type: { fr: 'Lien', en: 'Link' },
  to: { fr: 'Vers', en: 'To' },
  when: { fr: 'Quand', en: 'When' },
  source: { fr: 'Source', en: 'Source' },
  typeLegend: { fr: 'Types de liens', en: 'Types of links' },
  year: { fr: 'Période', en: 'Period' },
  today: { fr: 'aujourd’hui', en: 'today' },
  always: { fr: 'toutes les dates', en: 'all dates' },
  inYear: { fr: (year: number) => `en ${year}`, en: (year: number) => `in ${year}` },
  apply: { fr: 'Afficher', en: 'Show' },
  around: { fr: (name: string) => `Liens ${de(name)}`, en: (name: string) => `Links for ${name}` },
  centre: { fr: 'Centrer sur', en: 'Centre on' },
  wholeGraph: { fr: 'Revenir à tout le graphe', en: 'Back to the whole graph' },
  nobody: { fr: 'aucune organisation', en: 'no organisation' },
  count: {
    fr: (count: number, links: string, actors: string) =>
      `${links} ${count === 1 ? 'lien' : 'liens'} entre ${actors} organisations`,
    en: (count: number, links: string, actors: string) =>
      `${links} ${count === 1 ? 'link' : 'links'} between ${actors} organisations`,
  },
  hidden: {
    fr: (count: number, text: string) =>
      count === 1
        ? '1 lien hors de cette période n’est pas affiché.'
        : `${text} liens hors de cette période ne sont pas affichés.`,
    en: (count: number, text: string) =>
      count === 1
        ? '1 link outside this period is not shown.'
        : `${text} links outside this period are not shown.`,
  },
  undated: {
    fr: (count: number, text: string) =>
      count === 1
        ? '1 lien n’a pas de date de début connue.'
        : `${text} liens n’ont pas de date de début connue.`,
    en: (count: number, text: string) =>
      count === 1 ? '1 link has no known start date.' : `${text} links have no known start date.`,
  },
  beside: {
    fr: (count: number, text: string) =>
      count === 1
        ? '1 organisation ne correspond pas aux filtres, mais est liée aux résultats.'
        : `${text} organisations ne correspondent pas aux filtres, mais sont liées aux résultats.`,
    en: (count: number, text: string) =>
      count === 1
        ? '1 organisation outside the filters is shown because it is linked to the results.'
        : `${text} organisations outside the filters are shown because they are linked to the results.`,
  },
  alone: {
    fr: (count: number, text: string) =>
      count === 1
        ? '1 organisation n’a aucun lien affiché.'
        : `${text} organisations n’ont aucun lien affiché.`,
    en: (count: number, text: string) =>
      count === 1 ? '1 organisation has no links shown.' : `${text} organisations have no links shown.`,
  },
  cut: {
    fr: (shown: string, all: string) =>
      `L’image montre ${shown} liens sur ${all}, autour des organisations qui en ont le plus.`,
    en: (shown: string, all: string) =>
      `The picture shows ${shown} of ${all} links, around the organisations that have the most.`,
  },
  rowsCut: {
    fr: (shown: string) =>
      `Seuls les ${shown} premiers sont affichés ; le fichier CSV contient la liste complète.`,
    en: (shown: string) => `Only the first ${shown} are shown. The CSV file has the full list.`,
  },
  links: {
    fr: (count: number, text: string) => `${text} ${count === 1 ? 'lien' : 'liens'}`,
    en: (count: number, text: string) => `${text} ${count === 1 ? 'link' : 'links'}`,
  },
  drawn: { fr: (count: number) => `, dont ${count} ici`, en: (count: number) => `, ${count} shown` },
  few: {
    fr: 'Peu de liens sont saisis. Dans le tableau, cochez des entreprises, puis ajoutez-leur un lien vers le laboratoire dont elles sont issues, leur accélérateur ou un grand partenaire. Un fichier importé peut aussi les donner, et l’enquête annuelle les demande aux entreprises.',
    en: 'Few links have been entered. In the table, tick companies, then add a link to the laboratory that they come from, their accelerator or a large partner. An imported file can give them too, and the yearly survey asks companies for them.',
  },
  noneYet: {
    fr: 'Aucun lien de ces organisations n’est encore connu.',
    en: 'No links are known yet for these organisations.',
  },
  openTable: { fr: 'Ouvrir le tableau des organisations', en: 'Open the table of organisations' },
  none: {
    fr: 'Aucun lien ne correspond à ces critères. Essayez « toutes les dates », un autre type de lien, ou retirez un filtre.',
    en: 'No links match these filters. Try "all dates" or another type of link, or remove a filter.',
  },
  seeAround: { fr: 'Voir le graphe de ses liens', en: 'See a graph of its links' },
  TYPE_UNKNOWN: {
    fr: (value: string) => `Le type de lien « ${value} » n’existe pas : il a été ignoré.`,
    en: (value: string) => `The link type “${value}” does not exist and was ignored.`,
  },
  YEAR_INVALID: {
    fr: (value: string) => `« ${value} » n’est pas une année : les liens actuels sont affichés.`,
    en: (value: string) => `"${value}" is not a year: current links are shown.`,
  },
  AROUND_UNKNOWN: {
    fr: (value: string) => `« ${value} » n’a aucun lien à afficher. Le graphe complet est affiché.`,
    en: (value: string) => `"${value}" has no links here: the whole graph is shown.`,
  },
} as const;

/** What the timeline says. */
export const timelineWords = {
  caption: { fr: 'Année par année', en: 'Year by year' },
  year: { fr: 'Année', en: 'Year' },
  others: { fr: (count: string) => `et ${count} autres`, en: (count: string) => `and ${count} more` },
  other: { fr: 'et 1 autre', en: 'and 1 more' },
  begun: { fr: 'Début d’activité', en: 'Opened' },
  ended: { fr: 'Fin d’activité', en: 'Closed' },
  linksBegun: { fr: 'Liens créés', en: 'Links started' },
  linksEnded: { fr: 'Liens terminés', en: 'Links ended' },
  coverage: {
    fr: (begun: string, ended: string, total: string) =>
      `Sur ${counted(total, 'fr', 'organisation')}, la date de début est connue pour ${begun} et la date de fin pour ${ended}. Celles sans date connue ne sont pas affichées.`,
    en: (begun: string, ended: string, total: string) =>
      `Of ${counted(total, 'en', 'organisation')}, the start date is known for ${begun} and the end date for ${ended}. Those with no known date are not shown.`,
  },
  linksCoverage: {
    fr: (dated: string, total: string) => `Liens dont la date de début est connue : ${dated} sur ${total}.`,
    en: (dated: string, total: string) => `Links with a known start date: ${dated} of ${total}.`,
  },
  before: { fr: (year: number) => `avant ${year}`, en: (year: number) => `before ${year}` },
  none: {
    fr: 'Aucune date n’est connue pour ces organisations ni pour leurs liens.',
    en: 'No dates are known for these organisations or their links.',
  },
} as const;
