/** What the list of actors says. Non-breaking spaces before « : ; ! ? » are in the texts. */
export const listWords = {
  title: { fr: 'Annuaire', en: 'Directory' },
  lead: {
    fr: 'Les entreprises du territoire et ceux qui les accompagnent.',
    en: 'Our companies, and the organisations that support them.',
  },
  description: {
    fr: 'Organisations du territoire : recherche, filtres, sources, CSV et JSON.',
    en: 'Organisations of the territory: search, filters, sources, CSV and JSON.',
  },
  facetTitle: { fr: (name: string) => `Annuaire : ${name}`, en: (name: string) => `Directory: ${name}` },
  domainDescription: {
    fr: (name: string, count: string) =>
      `${count} du domaine « ${name} » : activité, chiffres et mise en relation.`,
    en: (name: string, count: string) =>
      `${count} in the “${name}” sector, with activities, figures and introductions.`,
  },
  communeDescription: {
    fr: (name: string, count: string) =>
      `${name} compte ${count} dans l’annuaire : activité, chiffres et mise en relation.`,
    en: (name: string, count: string) =>
      `${count} based in ${name}, with activities, figures and introductions.`,
  },
  search: { fr: 'Nom, activité, commune ou SIREN', en: 'Name, activity, town or SIREN' },
  searchButton: { fr: 'Chercher', en: 'Search' },
  filterButton: { fr: 'Filtrer', en: 'Filter' },
  filters: { fr: 'Chercher et filtrer', en: 'Search and filter' },
  kind: { fr: 'Type d’organisation', en: 'Type of organisation' },
  layer: { fr: 'Type de produit', en: 'Product type' },
  domain: { fr: 'Domaine', en: 'Sector' },
  commune: { fr: 'Commune', en: 'Town' },
  inclusion: { fr: 'Motif d’inclusion', en: 'Reason for inclusion' },
  kindMenu: { fr: 'Type', en: 'Type' },
  sizeMenu: { fr: 'Taille', en: 'Size' },
  moreMenu: { fr: 'Plus', en: 'More' },
  unknown: { fr: 'non connu', en: 'not known' },
  countLabel: {
    fr: (count: number, text: string) => (count < 2 ? `${text} organisation` : `${text} organisations`),
    en: (count: number, text: string) => (count === 1 ? `${text} organisation` : `${text} organisations`),
  },
  inYear: {
    fr: (count: string, year: number): string =>
      `En activité en ${year}, ${count} de ces organisations : les autres avaient fermé ou n’existaient pas encore.`,
    en: (count: string, year: number): string =>
      `Active in ${year}, ${count} of these organisations: the others had closed or did not exist yet.`,
  },
  onPage: {
    fr: (first: string, last: string) => `${first} à ${last}`,
    en: (first: string, last: string) => `${first} to ${last}`,
  },
  active: { fr: 'Filtres actifs', en: 'Active filters' },
  remove: { fr: 'Retirer le filtre', en: 'Remove the filter' },
  removeAll: { fr: 'Tout retirer', en: 'Remove all' },
  searched: { fr: (q: string) => `« ${q} »`, en: (q: string) => `"${q}"` },
  near: {
    fr: (q: string) =>
      `Aucun résultat pour « ${q} ». Voici les organisations dont le nom ou la commune est proche.`,
    en: (q: string) => `No results for "${q}". These organisations have a similar name or town.`,
  },
  nearTitle: { fr: 'Résultats proches :', en: 'Similar results:' },
  noticeTitle: { fr: 'À savoir :', en: 'Note:' },
  VALUE_UNKNOWN: {
    fr: (value: string, facet: string) =>
      `« ${value} » n’existe pas dans « ${facet} » : ce filtre a été ignoré.`,
    en: (value: string, facet: string) =>
      `“${value}” is not an option for “${facet}”, so this filter was ignored.`,
  },
  SORT_UNKNOWN: {
    fr: (value: string) => `Le tri « ${value} » n’existe pas : le tri par défaut est utilisé.`,
    en: (value: string) => `The sort order "${value}" does not exist: the default order is used.`,
  },
  LIMIT_INVALID: {
    fr: (value: string) => `« ${value} » n’est pas un nombre entier : ce filtre a été ignoré.`,
    en: (value: string) => `"${value}" is not a whole number: this filter was ignored.`,
  },
  PAGE_INVALID: {
    fr: (value: string) => `« ${value} » n’est pas un numéro de page. La première page est affichée.`,
    en: (value: string) => `"${value}" is not a page number: the first page is shown.`,
  },
  QUERY_CUT: {
    fr: () => 'La recherche était trop longue : seuls les 100 premiers caractères ont été utilisés.',
    en: () => 'The search was too long: only its first 100 characters were used.',
  },
  sortLabel: { fr: 'Trier par', en: 'Sort by' },
  leading: { fr: 'importance', en: 'prominence' },
  relevance: { fr: 'pertinence', en: 'relevance' },
  name: { fr: 'nom', en: 'name' },
  oldest: { fr: 'ancienneté', en: 'age' },
  linked: { fr: 'nombre de liens', en: 'number of links' },
  headcount: { fr: 'effectif', en: 'headcount' },
  raised: { fr: 'fonds levés', en: 'funds raised' },
  byDomain: { fr: 'domaine', en: 'sector' },
  byCommune: { fr: 'commune', en: 'town' },
  raisedAfter: { fr: 'levés', en: 'raised' },
  peopleIn: {
    fr: (count: number, year: string): string => `${count < 2 ? 'salarié' : 'salariés'} en ${year}`,
    en: (count: number, year: string): string => `${count === 1 ? 'employee' : 'employees'} in ${year}`,
  },
  otherSectors: {
    fr: (count: number) => `Autres domaines (${count})`,
    en: (count: number) => `Other sectors (${count})`,
  },
  showMap: { fr: 'Carte', en: 'Map' },
  showList: { fr: 'Liste', en: 'List' },
  liveMap: { fr: 'Carte interactive', en: 'Interactive map' },
  profile: { fr: 'Sa page', en: 'Its page' },
  introduction: { fr: 'Mise en relation', en: 'Request an introduction' },
  whole: { fr: 'Ouvrir l’annuaire complet', en: 'Open the full directory' },
  figures: { fr: 'Effectif et fonds levés', en: 'Headcount and funds raised' },
  figuresHint: {
    fr: 'Dernier effectif connu et total des levées en euros. Les organisations sans chiffre public sont exclues.',
    en: 'Latest known headcount and total funds raised in euros. Organisations without a published figure are left out.',
  },
  landscape: {
    fr: 'Répartition par type de produit',
    en: 'Breakdown by product type',
  },
  someone: { fr: 'une autre personne', en: 'somebody else' },
} as const;

/** What an empty list teaches, and what the register is and is not. */
export const aboutWords = {
  around: { fr: 'Voir aussi', en: 'See also' },
  perimeter: {
    fr: 'Périmètre de l’annuaire',
    en: 'Scope of the directory',
  },
  taxonomy: {
    fr: 'Domaines, types d’organisation et de produit',
    en: 'Sectors, organisation and product types',
  },
  activities: {
    fr: 'Les activités, par section de la NAF',
    en: 'Activities by NAF section (French classification)',
  },
  reference: { fr: 'Chercher dans le répertoire Sirene', en: 'Search the Sirene business register' },
  emptyTitle: {
    fr: 'Aucune organisation ne correspond à ces critères',
    en: 'No organisations match these filters',
  },
  emptyWhy: {
    fr: 'L’annuaire n’est pas exhaustif. Il contient les organisations dont une source établit le lien avec le territoire.',
    en: 'The directory is not exhaustive. It lists organisations whose connection to the territory is confirmed by a source.',
  },
  emptyFilters: {
    fr: 'Les résultats doivent correspondre à tous les filtres. Essayez d’en retirer un :',
    en: 'Results must match every filter. Try removing one:',
  },
  emptyWithout: {
    fr: (facet: string, count: string) => `sans le filtre « ${facet} » : ${count}`,
    en: (facet: string, count: string) => `without the filter "${facet}": ${count}`,
  },
  emptySearch: {
    fr: 'Essayez un seul mot, un domaine (énergie, santé…) ou une commune. La recherche porte aussi sur les résumés et les autres noms.',
    en: 'Try a single word, a sector (energy, health…) or a town. The search also covers summaries and other names.',
  },
  emptyAll: { fr: 'Voir toutes les organisations', en: 'See all organisations' },
  noActor: { fr: 'L’annuaire est vide', en: 'The directory is empty' },
  noActorHint: {
    fr: 'Il présentera les entreprises, laboratoires, écoles, pôles et lieux du territoire. L’équipe du territoire le remplit en important un tableur, ou une organisation à la fois.',
    en: 'It will list the territory’s companies, laboratories, schools, clusters and places. The territory’s team fills it by importing a spreadsheet, or one organisation at a time.',
  },
  dataTitle: { fr: 'Réutiliser ces données', en: 'Reuse this data' },
  dataLead: {
    fr: 'Téléchargez cette liste, avec les filtres actifs :',
    en: 'Download this list, with the current filters:',
  },
  dataRelations: { fr: 'toutes les relations (CSV)', en: 'all links between organisations (CSV)' },
  dataReadme: {
    fr: 'lisez-moi : colonnes, sources, attributions',
    en: 'readme: columns, sources, attributions',
  },
  aboutTitle: { fr: 'À propos de cette liste', en: 'About this list' },
  about: {
    fr: [
      'Des organisations recensées par l’équipe du territoire, chacune avec sa source.',
      'La liste n’est pas exhaustive. Les totaux comptent ses organisations ; ils ne mesurent pas tout l’écosystème.',
      'Un même SIREN peut couvrir plusieurs organisations ; un laboratoire ou un lieu n’en a pas toujours.',
      '« Non connu » veut dire qu’aucune source ne le dit.',
    ],
    en: [
      'Organisations listed by the territory’s team, each with its source.',
      'The list is not exhaustive. Totals count its organisations; they do not measure the whole ecosystem.',
      'Several organisations may share one SIREN; a laboratory or a place may have none.',
      '"Not known" means that no source says.',
    ],
  },
} as const;

/** The name of the territory's page, for breadcrumbs. */
export const territoryWords = {
  title: { fr: 'Le territoire', en: 'The territory' },
} as const;
