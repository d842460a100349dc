/** What the list of actors says. Non-breaking spaces before « : ; ! ? » are in the texts. */
export const listWords = {
  title: { fr: 'Les acteurs', en: 'The actors' },
  lead: {
    fr: 'Les organisations du territoire, chacune avec la source qui la nomme.',
    en: 'The organisations of the territory, each with the source that names it.',
  },
  description: {
    fr: 'Organisations du territoire : recherche, filtres, sources, CSV et JSON.',
    en: 'Organisations of the territory: search, filters, sources, CSV and JSON.',
  },
  search: { fr: 'Nom, activité, commune ou SIREN', en: 'Name, activity, town or SIREN' },
  searchHint: {
    fr: 'Sans accents ni majuscules si vous voulez : « energie », « sante », un nom, une commune.',
    en: 'Accents and capitals do not matter: "energie", "sante", a name, a town.',
  },
  searchButton: { fr: 'Chercher', en: 'Search' },
  filterButton: { fr: 'Filtrer', en: 'Filter' },
  filters: { fr: 'Chercher et filtrer', en: 'Search and filter' },
  kind: { fr: 'Type d’acteur', en: 'Kind of actor' },
  layer: { fr: 'Couche', en: 'Layer' },
  domain: { fr: 'Domaine', en: 'Field' },
  commune: { fr: 'Commune', en: 'Town' },
  inclusion: { fr: 'Raison d’être dans la liste', en: 'Reason for being listed' },
  chosen: {
    fr: (count: number) => (count === 1 ? '1\u00a0choisi' : `${count}\u00a0choisis`),
    en: (count: number) => `${count}\u00a0chosen`,
  },
  unknown: { fr: 'non connu', en: 'not known' },
  unknownPlace: { fr: 'non connue', en: 'not known' },
  countLabel: {
    fr: (count: number, text: string) => (count < 2 ? `${text} organisation` : `${text} organisations`),
    en: (count: number, text: string) => (count === 1 ? `${text} organisation` : `${text} organisations`),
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
      `Aucune organisation ne contient « ${q} ». Voici celles dont le nom ou la commune s’en approche.`,
    en: (q: string) => `No organisation contains "${q}". Here are those whose name or town comes close.`,
  },
  nearTitle: { fr: 'Résultats approchés :', en: 'Close results:' },
  noticeTitle: { fr: 'À savoir :', en: 'Note:' },
  VALUE_UNKNOWN: {
    fr: (value: string, facet: string) =>
      `« ${value} » n’existe pas dans « ${facet} » : ce filtre a été ignoré.`,
    en: (value: string, facet: string) => `"${value}" does not exist in "${facet}": this filter was ignored.`,
  },
  SORT_UNKNOWN: {
    fr: (value: string) => `L’ordre « ${value} » n’existe pas : l’ordre habituel est gardé.`,
    en: (value: string) => `There is no order "${value}": the usual one is kept.`,
  },
  PAGE_INVALID: {
    fr: (value: string) => `« ${value} » n’est pas un numéro de page : voici la première.`,
    en: (value: string) => `"${value}" is not a page number: here is the first one.`,
  },
  QUERY_CUT: {
    fr: () => 'La recherche était trop longue : seuls ses 100 premiers caractères ont été cherchés.',
    en: () => 'The search was too long: only its first 100 characters were used.',
  },
  sortLabel: { fr: 'Trier par', en: 'Sort by' },
  relevance: { fr: 'pertinence', en: 'relevance' },
  name: { fr: 'nom', en: 'name' },
  oldest: { fr: 'ancienneté', en: 'age' },
  linked: { fr: 'nombre de liens', en: 'number of links' },
  landscape: {
    fr: 'Répartition par couche',
    en: 'Breakdown by layer',
  },
  landscapeSmall: {
    fr: 'Chaque nombre compte des organisations listées ici, non la taille de l’écosystème. Suivez-le pour les voir.',
    en: 'Each number counts organisations listed here, not the size of the ecosystem. Follow it to see them.',
  },
  landscapeFolded: {
    fr: 'Le tableau par couche et par type, pour cette recherche',
    en: 'The table by layer and kind, for this search',
  },
  total: { fr: 'Total', en: 'Total' },
  cell: {
    fr: (count: string, kind: string, layer: string) => `${count} : ${kind}, ${layer}`,
    en: (count: string, kind: string, layer: string) => `${count}: ${kind}, ${layer}`,
  },
  toResults: {
    fr: (count: string) => `Aller aux résultats (${count})`,
    en: (count: string) => `Go to the results (${count})`,
  },
  someone: { fr: 'une autre personne', en: 'somebody else' },
  links: {
    fr: (count: number) => (count === 1 ? '1 lien' : `${count} liens`),
    en: (count: number) => (count === 1 ? '1 link' : `${count} links`),
  },
} as const;

/** What an empty list teaches, and what the register is and is not. */
export const aboutWords = {
  around: { fr: 'Autour de cette liste', en: 'Around this list' },
  perimeter: {
    fr: 'Pourquoi ces organisations : le périmètre',
    en: 'Why these organisations: the perimeter',
  },
  taxonomy: { fr: 'Les couches et les domaines', en: 'The layers and the fields' },
  compare: { fr: 'Comparer deux années ou deux territoires', en: 'Compare two years or two territories' },
  activities: { fr: 'Les activités, par section de la NAF', en: 'The activities, by section of the NAF' },
  reference: { fr: 'Chercher dans le répertoire Sirene', en: 'Search the Sirene business register' },
  emptyTitle: { fr: 'Aucune organisation ne répond à tout cela', en: 'No organisation answers all of this' },
  emptyWhy: {
    fr: 'Ne pas être listé ici ne veut pas dire ne pas exister : le registre ne garde que des organisations dont le lien avec le territoire a été lu dans une source.',
    en: 'Not being listed here does not mean not existing: the register keeps only organisations whose link with the territory was read in a source.',
  },
  emptyFilters: {
    fr: 'Les valeurs d’un même filtre s’ajoutent ; deux filtres différents se croisent. Retirez-en un :',
    en: 'Values of one filter add up; two different filters narrow each other. Remove one:',
  },
  emptyWithout: {
    fr: (facet: string, count: string) => `sans le filtre « ${facet} » : ${count}`,
    en: (facet: string, count: string) => `without the filter "${facet}": ${count}`,
  },
  emptySearch: {
    fr: 'Essayez un seul mot, un domaine (énergie, santé…) ou une commune : la recherche lit aussi les résumés et les autres noms.',
    en: 'Try a single word, a field (energy, health…) or a town: the search also reads summaries and other names.',
  },
  emptyAll: { fr: 'Voir toutes les organisations', en: 'See all organisations' },
  noActor: { fr: 'Le registre est vide', en: 'The register is empty' },
  noActorHint: {
    fr: 'Il dira qui existe sur le territoire, où, et lié à qui : entreprises, laboratoires, écoles, pôles, lieux. L’équipe du territoire le remplit en important un tableur, ou fiche par fiche.',
    en: 'It will say who exists on the territory, where, and linked to whom: companies, laboratories, schools, clusters, places. The territory’s team fills it by importing a spreadsheet, or one profile at a time.',
  },
  dataTitle: { fr: 'Reprendre ces données', en: 'Reuse these data' },
  dataLead: {
    fr: 'La même liste, avec les mêmes filtres, calculée par la même règle que cette page :',
    en: 'The same list, with the same filters, computed by the same rule as this page:',
  },
  dataRelations: { fr: 'toutes les relations (CSV)', en: 'all relations (CSV)' },
  dataReadme: {
    fr: 'lisez-moi : colonnes, sources, attributions',
    en: 'read me: columns, sources, attributions',
  },
  aboutTitle: { fr: 'Ce que cette liste est, et n’est pas', en: 'What this list is, and is not' },
  about: {
    fr: [
      'Des organisations recensées par l’équipe du territoire, chacune avec sa source.',
      'La liste n’est pas exhaustive. Les totaux comptent ses fiches ; ils ne mesurent pas tout l’écosystème.',
      'Un même SIREN peut porter plusieurs fiches ; un laboratoire ou un lieu n’en a pas toujours.',
      '« Non connu » veut dire qu’aucune source ne le dit.',
    ],
    en: [
      'Organisations listed by the territory’s team, each with its source.',
      'The list is not exhaustive. Totals count its profiles; they do not measure the whole ecosystem.',
      'Several profiles may share one SIREN; a laboratory or a place may have none.',
      '"Not known" means that no source says.',
    ],
  },
} as const;

/** The name of the territory's page, for breadcrumbs. */
export const territoryWords = {
  title: { fr: 'Le territoire', en: 'The territory' },
} as const;
