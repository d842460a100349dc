/** What the ways of looking at the actors say, whatever the picture. */
export const lookingWords = {
  tabs: { fr: 'Façons de voir ces acteurs', en: 'Ways of looking at these actors' },
  list: { fr: 'Liste', en: 'List' },
  map: { fr: 'Carte', en: 'Map' },
  landscape: { fr: 'Paysage', en: 'Landscape' },
  graph: { fr: 'Graphe', en: 'Graph' },
  timeline: { fr: 'Chronologie', en: 'Timeline' },
  dashboard: { fr: 'Tableau de bord', en: 'Dashboard' },
  mapTitle: { fr: 'La carte des acteurs', en: 'The map of the actors' },
  landscapeTitle: { fr: 'Le paysage des acteurs', en: 'The landscape of the actors' },
  graphTitle: { fr: 'Qui est lié à qui', en: 'Who is linked to whom' },
  timelineTitle: { fr: 'Les acteurs au fil des ans', en: 'The actors over the years' },
  dashboardTitle: { fr: 'Le tableau de bord', en: 'The dashboard' },
  dashboardLead: {
    fr: 'Combien, où et quand, d’après ce qui est connu : chaque nombre dit sa définition, pour combien d’organisations il est connu, et ouvre la liste derrière lui.',
    en: 'How many, where and when, from what is known: each number tells its definition, for how many organisations it is known, and opens the list behind it.',
  },
  mapLead: {
    fr: 'Où sont les organisations listées : un disque par commune, son nombre écrit dedans.',
    en: 'Where the listed organisations are: one disc for each town, its number written inside.',
  },
  landscapeLead: {
    fr: (heading: string) => `${heading} : qui est listé à chaque croisement.`,
    en: (heading: string) => `${heading}: who is listed at each crossing.`,
  },
  graphLead: {
    fr: 'Les liens typés et datés que les sources disent. Deux points proches ont des liens en commun ; la distance ne mesure rien d’autre.',
    en: 'The typed and dated links that sources tell. Two points that are near share links; distance measures nothing else.',
  },
  timelineLead: {
    fr: 'Les années où des organisations ont commencé ou fini, et celles où leurs liens ont commencé ou fini.',
    en: 'The years in which organisations began or ended, and those in which their links began or ended.',
  },
  openFilters: { fr: 'Chercher et filtrer', en: 'Search and filter' },
  shown: {
    fr: (count: number, text: string) =>
      count < 2 ? `${text} organisation répond aux filtres` : `${text} organisations répondent aux filtres`,
    en: (count: number, text: string) =>
      count === 1 ? `${text} organisation answers the filters` : `${text} organisations answer the filters`,
  },
  all: {
    fr: (_count: number, text: string) => `${text} organisations, sans filtre`,
    en: (_count: number, text: string) => `${text} organisations, no filter`,
  },
  keep: { fr: 'Garder cette image', en: 'Keep this picture' },
  svg: { fr: 'Image vectorielle (SVG)', en: 'Vector picture (SVG)' },
  png: { fr: 'Image (PNG)', en: 'Picture (PNG)' },
  csv: { fr: 'Le tableau (CSV)', en: 'The table (CSV)' },
  geojson: { fr: 'Contours et nombres (GeoJSON)', en: 'Contours and numbers (GeoJSON)' },
  embed: { fr: 'Intégrer à une autre page', en: 'Put in another page' },
  embedHint: {
    fr: 'Copiez ce code. Le cadre garde les filtres de cette page, dit la licence et la date des données, et suit le registre.',
    en: 'Copy this code. The frame keeps the filters of this page, says the licence and the date of the data, and follows the register.',
  },
  embedCode: { fr: 'Code à copier', en: 'Code to copy' },
  save: { fr: 'Garder cette vue sous un nom', en: 'Keep this view under a name' },
  savedViews: { fr: 'Vues gardées', en: 'Saved views' },
  filtersSaid: { fr: (text: string) => `Filtres : ${text}`, en: (text: string) => `Filters: ${text}` },
  noFilter: { fr: 'aucun', en: 'none' },
  licence: {
    fr: (date: string) => `Données du registre au ${date}, Licence Ouverte 2.0.`,
    en: (date: string) => `Data of the register on ${date}, Open Licence 2.0.`,
  },
  undatedLicence: {
    fr: 'Données du registre, Licence Ouverte 2.0.',
    en: 'Data of the register, Open Licence 2.0.',
  },
  sources: { fr: 'Sources et attributions', en: 'Sources and attributions' },
  table: { fr: 'La même chose en tableau', en: 'The same as a table' },
  whole: { fr: 'Voir la page entière', en: 'See the whole page' },
  pngFailed: { fr: 'L’image n’a pas pu être faite ici.', en: 'The picture could not be made here.' },
  scroll: { fr: 'Image à faire défiler', en: 'Picture to scroll' },
  nothing: { fr: 'Rien à dessiner', en: 'Nothing to draw' },
} as const;

/** What the map says. */
export const mapWords = {
  caption: { fr: 'Organisations listées, par commune', en: 'Listed organisations, by town' },
  commune: { fr: 'Commune', en: 'Town' },
  insee: { fr: 'Code INSEE', en: 'INSEE code' },
  epci: { fr: 'Intercommunalité (EPCI)', en: 'Group of towns (EPCI)' },
  epciCaption: { fr: 'Par intercommunalité (EPCI)', en: 'By group of towns (EPCI)' },
  epciCommunes: { fr: 'Communes', en: 'Towns' },
  epciHeld: { fr: 'Avec une organisation', en: 'With an organisation' },
  noEpci: { fr: 'hors intercommunalité', en: 'in no group' },
  count: { fr: 'Organisations', en: 'Organisations' },
  unplaced: { fr: 'Commune non connue', en: 'Town not known' },
  notDrawn: { fr: 'sans place sur la carte', en: 'not placed on the map' },
  total: { fr: 'Total', en: 'Total' },
  mark: {
    fr: (name: string, count: string) => `${name} : ${count}`,
    en: (name: string, count: string) => `${name}: ${count}`,
  },
  coverage: {
    fr: (placed: string, total: string) =>
      `${placed} sur ${total} ont une commune connue : les autres ne sont pas comptées sur la carte.`,
    en: (placed: string, total: string) =>
      `${placed} of ${total} have a known town: the others are not counted on the map.`,
  },
  ground: {
    fr: (drawn: number) => (drawn === 1 ? '1 commune dessinée' : `${drawn} communes dessinées`),
    en: (drawn: number) => (drawn === 1 ? '1 town drawn' : `${drawn} towns drawn`),
  },
  keySymbol: {
    fr: 'une commune et son nombre ; « +2 » : avec deux voisines',
    en: 'a town and its number; “+2”: with two neighbours',
  },
  keyHeld: { fr: 'commune avec une organisation', en: 'town with an organisation' },
  keyLand: { fr: 'commune sans organisation listée', en: 'town without a listed organisation' },
  keyBorder: { fr: 'limite d’intercommunalité', en: 'border of a group of towns' },
  // Filled in by the page's own behaviour, which counts as one comes nearer.
  cluster: {
    fr: '{towns} communes, {count} organisations\u00a0: rapprocher',
    en: '{towns} towns, {count} organisations: come nearer',
  },
  liveMap: { fr: 'Carte à déplacer et à rapprocher', en: 'Map to move and to zoom' },
  zoomIn: { fr: 'Rapprocher', en: 'Zoom in' },
  zoomOut: { fr: 'Éloigner', en: 'Zoom out' },
  gesture: {
    fr: '{key} et la molette rapprochent la carte',
    en: '{key} and the wheel zoom the map',
  },
  fingers: { fr: 'Deux doigts déplacent la carte', en: 'Two fingers move the map' },
  liveHint: {
    fr: 'Au clavier : flèches pour se déplacer, + et − pour rapprocher et éloigner, Tabulation pour aller d’une commune à l’autre. Le tableau dit la même chose.',
    en: 'By keyboard: arrows to move, + and − to zoom, Tab to go from one town to the next. The table says the same.',
  },
  approximate: { fr: 'position approchée', en: 'approximate position' },
  approximateCount: {
    fr: (count: number) =>
      count === 1
        ? 'Une petite commune est placée près de ses voisines, à quelques kilomètres près : le tableau la signale.'
        : `${count} petites communes sont placées près de leurs voisines, à quelques kilomètres près : le tableau les signale.`,
    en: (count: number) =>
      count === 1
        ? 'One small town is placed near its neighbours, to within several kilometres: the table marks it.'
        : `${count} small towns are placed near their neighbours, to within several kilometres: the table marks them.`,
  },
  actorCount: {
    fr: (count: number, text: string) =>
      count === 1 ? '1 organisation a son propre point.' : `${text} organisations ont leur propre point.`,
    en: (count: number, text: string) =>
      count === 1 ? '1 organisation has its own point.' : `${text} organisations have their own point.`,
  },
  noPlace: {
    fr: 'Aucune commune n’est placée : voici la liste.',
    en: 'No town is placed: here is the list.',
  },
  keyExtent: { fr: 'étendue approchée du territoire', en: 'approximate extent of the territory' },
  keyDepartment: { fr: 'limite de département', en: 'border of a department' },
  keyActor: { fr: 'une organisation, à son adresse', en: 'an organisation, at its address' },
  group: {
    fr: (name: string, others: number, count: string) =>
      `${name} et ${others} ${others === 1 ? 'autre commune' : 'autres communes'} : ${count}`,
    en: (name: string, others: number, count: string) =>
      `${name} and ${others} other ${others === 1 ? 'town' : 'towns'}: ${count}`,
  },
  mainland: { fr: 'France métropolitaine', en: 'Metropolitan France' },
  views: { fr: 'Cadrer la carte sur', en: 'Frame the map on' },
  tilesFailed: {
    fr: 'Le fond de carte ne répond pas. La carte reste lisible sans lui.',
    en: 'The base map is not responding. The map can be read without it.',
  },
  gazetteer: {
    fr: (towns: string, outlines: string) => `Lieux : ${towns}. Côtes et limites, simplifiées : ${outlines}`,
    en: (towns: string, outlines: string) => `Places: ${towns}. Coasts and borders, simplified: ${outlines}`,
  },
  geocoded: {
    fr: 'Adresses : Base Adresse Nationale, par l’IGN, Licence Ouverte',
    en: 'Addresses: Base Adresse Nationale, through IGN, Open Licence',
  },
  improve: { fr: 'Dessiner les limites des communes', en: 'Draw the borders of the towns' },
  basemap: {
    fr: (credit: string) => `Fond de carte : ${credit}.`,
    en: (credit: string) => `Base map: ${credit}.`,
  },
  contours: { fr: (text: string) => `Contours : ${text}`, en: (text: string) => `Contours: ${text}` },
} as const;

/** What the landscape says. */
export const landscapeWords = {
  caption: {
    fr: 'Organisations listées, par domaine et par couche',
    en: 'Listed organisations, by field and layer',
  },
  several: {
    fr: 'Une organisation de plusieurs domaines est à plusieurs croisements : les totaux la comptent une fois.',
    en: 'An organisation of several fields stands at several crossings: totals count it once.',
  },
  order: { fr: 'Noms par ordre alphabétique.', en: 'Names in alphabetical order.' },
  domain: { fr: 'Domaine', en: 'Field' },
  total: { fr: 'Total', en: 'Total' },
  others: {
    fr: (count: string) => `et ${count} autres`,
    en: (count: string) => `and ${count} more`,
  },
  other: { fr: 'et 1 autre', en: 'and 1 more' },
  cell: {
    fr: (count: string, layer: string, domain: string) => `${count} : ${layer}, ${domain}`,
    en: (count: string, layer: string, domain: string) => `${count}: ${layer}, ${domain}`,
  },
} as const;

/** What the graph says. */
export const graphWords = {
  caption: { fr: 'Les liens dessinés', en: 'The links drawn' },
  from: { fr: 'De', en: 'From' },
  type: { fr: 'Lien', en: 'Link' },
  to: { fr: 'Vers', en: 'To' },
  when: { fr: 'Quand', en: 'When' },
  source: { fr: 'Source', en: 'Source' },
  typeLegend: { fr: 'Types de liens', en: 'Types of links' },
  year: { fr: 'À quel moment', en: 'At which moment' },
  today: { fr: 'aujourd’hui', en: 'today' },
  always: { fr: 'toutes les dates', en: 'all dates' },
  inYear: { fr: (year: number) => `en ${year}`, en: (year: number) => `in ${year}` },
  apply: { fr: 'Dessiner', en: 'Draw' },
  around: { fr: (name: string) => `Autour de ${name}`, en: (name: string) => `Around ${name}` },
  centre: { fr: 'Autour de', en: 'Around' },
  wholeGraph: { fr: 'Revenir à tout le graphe', en: 'Back to the whole graph' },
  nobody: { fr: 'personne en particulier', en: 'nobody in particular' },
  count: {
    fr: (count: number, links: string, actors: string) =>
      `${links} ${count === 1 ? 'lien' : 'liens'} entre ${actors} organisations`,
    en: (count: number, links: string, actors: string) =>
      `${links} ${count === 1 ? 'link' : 'links'} between ${actors} organisations`,
  },
  hidden: {
    fr: (count: number, text: string) =>
      count === 1
        ? '1 lien ne tient pas à ce moment d’après ses dates\u00a0: il n’est pas dessiné.'
        : `${text} liens ne tiennent pas à ce moment d’après leurs dates : ils ne sont pas dessinés.`,
    en: (count: number, text: string) =>
      count === 1
        ? '1 link does not hold at this moment by its dates: it is not drawn.'
        : `${text} links do not hold at this moment by their dates: they are not drawn.`,
  },
  undated: {
    fr: (count: number, text: string) =>
      count === 1
        ? '1 lien sans date de début connue, en pointillé\u00a0: on ne sait pas s’il tenait déjà.'
        : `${text} liens sans date de début connue, en pointillé : on ne sait pas s’ils tenaient déjà.`,
    en: (count: number, text: string) =>
      count === 1
        ? '1 link without a known beginning, dashed: whether it already held is not known.'
        : `${text} links without a known beginning, dashed: whether they already held is not known.`,
  },
  beside: {
    fr: (count: number, text: string) =>
      count === 1
        ? '1 organisation hors des filtres est en clair\u00a0: un lien y mène.'
        : `${text} organisations hors des filtres sont en clair : un lien y mène.`,
    en: (count: number, text: string) =>
      count === 1
        ? '1 organisation outside the filters is hollow: a link leads there.'
        : `${text} organisations outside the filters are hollow: a link leads there.`,
  },
  alone: {
    fr: (count: number, text: string) =>
      count === 1
        ? '1 organisation des filtres n’a aucun lien dessiné.'
        : `${text} organisations des filtres n’ont aucun lien dessiné.`,
    en: (count: number, text: string) =>
      count === 1
        ? '1 organisation of the filters has no link drawn.'
        : `${text} organisations of the filters have no link drawn.`,
  },
  cut: {
    fr: (shown: string, all: string) =>
      `Le dessin montre les ${shown} organisations les plus liées sur ${all}, et le tableau leurs liens ; le CSV a tous les liens. Filtrez pour voir les autres.`,
    en: (shown: string, all: string) =>
      `The drawing shows the ${shown} most linked organisations of ${all}, and the table their links; the CSV has every link. Filter to see the others.`,
  },
  rowsCut: {
    fr: (shown: string) => `Les ${shown} premiers ; le CSV les a tous.`,
    en: (shown: string) => `The first ${shown}; the CSV has them all.`,
  },
  node: {
    fr: (name: string, count: string) => `${name}, liens : ${count}`,
    en: (name: string, count: string) => `${name}, links: ${count}`,
  },
  keyNode: {
    fr: 'organisation des filtres, plus grande quand elle a plus de liens',
    en: 'organisation of the filters, larger when it has more links',
  },
  keyBeside: { fr: 'organisation hors des filtres', en: 'organisation outside the filters' },
  keyCentre: { fr: 'organisation au centre', en: 'organisation at the centre' },
  keyUndated: { fr: 'lien sans date de début connue', en: 'link without a known beginning' },
  none: {
    fr: 'Aucun lien ne répond à tout cela. Essayez « toutes les dates », un autre type de lien, ou retirez un filtre.',
    en: 'No link answers all of this. Try "all dates", another type of link, or remove a filter.',
  },
  seeAround: { fr: 'Ses liens, dessinés', en: 'Its links, drawn' },
  TYPE_UNKNOWN: {
    fr: (value: string) => `Le type de lien « ${value} » n’existe pas : il a été ignoré.`,
    en: (value: string) => `There is no type of link "${value}": it was ignored.`,
  },
  YEAR_INVALID: {
    fr: (value: string) => `« ${value} » n’est pas une année : voici aujourd’hui.`,
    en: (value: string) => `"${value}" is not a year: here is today.`,
  },
  AROUND_UNKNOWN: {
    fr: (value: string) => `« ${value} » n’a pas de lien ici : voici tout le graphe.`,
    en: (value: string) => `"${value}" has no link here: here is the whole graph.`,
  },
} as const;

/** What the timeline says. */
export const timelineWords = {
  caption: { fr: 'Année par année', en: 'Year by year' },
  year: { fr: 'Année', en: 'Year' },
  begun: { fr: 'Début d’activité', en: 'Began' },
  ended: { fr: 'Fin d’activité', en: 'Ended' },
  linksBegun: { fr: 'Liens commencés', en: 'Links begun' },
  linksEnded: { fr: 'Liens finis', en: 'Links ended' },
  actorsPanel: { fr: 'Organisations', en: 'Organisations' },
  linksPanel: { fr: 'Liens', en: 'Links' },
  coverage: {
    fr: (begun: string, ended: string, total: string) =>
      `Sur ${total} organisations, le début est connu pour ${begun} et une fin est dite pour ${ended}. Celles dont aucune date n’est connue ne sont pas ici.`,
    en: (begun: string, ended: string, total: string) =>
      `Of ${total} organisations, the beginning is known for ${begun} and an end is told for ${ended}. Those without a known date are not here.`,
  },
  linksCoverage: {
    fr: (dated: string, total: string) => `${dated} liens sur ${total} ont un début daté.`,
    en: (dated: string, total: string) => `${dated} links of ${total} have a dated beginning.`,
  },
  before: { fr: (year: number) => `avant ${year}`, en: (year: number) => `before ${year}` },
  keyBegun: { fr: 'commencés cette année-là', en: 'begun that year' },
  keyEnded: { fr: 'finis cette année-là', en: 'ended that year' },
  bar: {
    fr: (year: string, begun: string, ended: string) => `${year} : ${begun} commencés, ${ended} finis`,
    en: (year: string, begun: string, ended: string) => `${year}: ${begun} begun, ${ended} ended`,
  },
  none: {
    fr: 'Aucune date n’est connue pour ces organisations ni pour leurs liens.',
    en: 'No date is known for these organisations nor for their links.',
  },
} as const;
