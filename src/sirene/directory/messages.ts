/** What the search of legal units says. */
export const searchWords = {
  title: { fr: 'Chercher une unité légale', en: 'Search for a legal unit' },
  lead: {
    fr: 'Entreprises, associations et organismes publiés par l’INSEE.',
    en: 'Companies, associations and public bodies published by INSEE.',
  },
  search: { fr: 'Nom, sigle, enseigne, SIREN ou SIRET', en: 'Name, acronym, trading name, SIREN or SIRET' },
  hint: {
    fr: 'Trois lettres suffisent. Les accents et les espaces sont ignorés. Les fautes de frappe ne sont pas corrigées.',
    en: 'Three letters are enough. Accents and spaces make no difference. Typing errors are not corrected.',
  },
  button: { fr: 'Chercher', en: 'Search' },
  filters: { fr: 'Affiner la recherche', en: 'Refine search' },
  state: { fr: 'État', en: 'Status' },
  department: { fr: 'Département du siège', en: 'Head office département' },
  activity: { fr: 'Section d’activité', en: 'Industry (NAF section)' },
  category: { fr: 'Catégorie juridique', en: 'Legal form' },
  unknown: { fr: 'non connu', en: 'not known' },
  remove: { fr: 'Retirer', en: 'Remove' },
  on: { fr: 'Filtres actifs', en: 'Active filters' },
  found: {
    fr: (count: number, said: string) => `${said} unité${count > 1 ? 's' : ''} légale${count > 1 ? 's' : ''}`,
    en: (count: number, said: string) => `${said} legal unit${count === 1 ? '' : 's'}`,
  },
  most: {
    fr: (said: string) => `Plus de ${said} unités légales`,
    en: (said: string) => `More than ${said} legal units`,
  },
  firstNotice: {
    fr: (said: string) =>
      `Seules les ${said} premières unités sont affichées, en commençant par les unités actives et les noms les plus courts. Ajoutez un mot ou un filtre.`,
    en: (said: string) =>
      `Only the first ${said} results are shown, starting with active units and the shortest names. Add a word or a filter to narrow your search.`,
  },
  mostNotice: {
    fr: (said: string) =>
      `Seules les ${said} premières unités sont comptées et affichées, en commençant par les unités actives et les noms les plus courts. Les nombres indiqués dans les filtres sont donc des minimums. Ajoutez un mot ou un filtre.`,
    en: (said: string) =>
      `Only the first ${said} units are counted and shown, starting with active units and the shortest names. The filter counts may therefore be too low. Add a word or a filter.`,
  },
  atLeast: { fr: (said: string) => `au moins ${said}`, en: (said: string) => `at least ${said}` },
  ignored: {
    fr: (list: string) => `Filtres non reconnus, ignorés : ${list}.`,
    en: (list: string) => `Unrecognised filters were ignored: ${list}.`,
  },
  nothingRead: {
    fr: 'Aucune édition du répertoire n’est importée ici. Pour importer un fichier de l’INSEE, lancez sur le serveur :',
    en: 'No edition of the register has been imported. To import an INSEE file, run this on the server:',
  },
  begin: {
    fr: 'Saisissez un nom ou un numéro. Les personnes physiques n’apparaissent que si elles ont été incluses dans l’import.',
    en: 'Enter a name or a number. Sole traders and other individuals appear only if they were included in the import.',
  },
  beginFacets: {
    fr: 'Ou commencez par un filtre, par exemple les unités actives.',
    en: 'Or start with a filter, such as active organisations.',
  },
  example: { fr: 'Unités actives', en: 'Active organisations' },
  nobody: {
    fr: 'Aucun résultat dans les données Sirene importées.',
    en: 'No results in the imported Sirene data.',
  },
  nobodyHere: {
    fr: 'Aucun résultat avec ces filtres : retirez-en un.',
    en: 'No results with these filters. Remove one.',
  },
  nobodyWhy: {
    fr: 'La recherche porte seulement sur les noms du répertoire Sirene. Essayez moins de mots, la dénomination légale ou le SIREN.',
    en: 'The search covers only names in the Sirene register. Try fewer words, the legal name or the SIREN.',
  },
  siren: { fr: 'SIREN', en: 'SIREN' },
  name: { fr: 'Dénomination', en: 'Legal name' },
  place: { fr: 'Siège', en: 'Head office' },
  form: { fr: 'Catégorie juridique', en: 'Legal form' },
  naf: { fr: 'Activité', en: 'Activity' },
  caption: {
    fr: 'Unités actives en premier, puis par longueur du nom',
    en: 'Active organisations first, then shortest names first',
  },
  data: { fr: 'Cette page en JSON', en: 'This page as JSON' },
} as const;
