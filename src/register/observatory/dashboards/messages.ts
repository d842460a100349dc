import { counted } from '#kit/base/grammar.ts';

/** What the dashboard says. */
export const dashboardWords = {
  perimeter: { fr: 'Périmètre', en: 'Area' },
  year: { fr: 'Année', en: 'Year' },
  apply: { fr: 'Afficher', en: 'Show' },
  groups: { fr: 'Intercommunalités', en: 'Groups of towns' },
  towns: { fr: 'Communes', en: 'Towns' },
  views: { fr: 'Vues enregistrées :', en: 'Saved views:' },
  definitions: { fr: 'Définitions des chiffres', en: 'Definitions of figures' },
  files: { fr: 'Tous les chiffres (CSV)', en: 'All figures (CSV)' },
  option: {
    fr: (name: string, count: string) => `${name} (${count})`,
    en: (name: string, count: string) => `${name} (${count})`,
  },
  inPerimeter: {
    fr: (count: number, text: string, name: string) =>
      count < 2 ? `${text} organisation : ${name}` : `${text} organisations : ${name}`,
    en: (count: number, text: string, name: string) =>
      count === 1 ? `${text} organisation: ${name}` : `${text} organisations: ${name}`,
  },
  yearTitle: { fr: (year: number) => `En ${year}`, en: (year: number) => `In ${year}` },
  download: { fr: 'Télécharger :', en: 'Download:' },
  notKnownYet: { fr: 'Non connu :', en: 'Not known:' },
  listed: { fr: 'Organisations listées', en: 'Organisations listed' },
  listedDefinition: {
    fr: 'Organisations inscrites aujourd’hui à l’annuaire dans ce périmètre. L’annuaire n’est pas exhaustif.',
    en: 'Organisations currently listed in this area. The directory is not exhaustive.',
  },
  organisations: { fr: 'organisations', en: 'organisations' },
  active: { fr: 'Organisations en activité', en: 'Active organisations' },
  countUnknown: { fr: 'non connu', en: 'not known' },
  activeDefinition: {
    fr: 'Organisations créées cette année-là ou avant, sauf celles dont on sait qu’elles ont fermé avant cette année-là.',
    en: 'Organisations that started in or before that year and are not known to have closed before it.',
  },
  activeCoverage: {
    fr: (known: string, total: string) => `organisations dont les dates sont connues : ${known} sur ${total}`,
    en: (known: string, total: string) =>
      `dates known for ${known} of ${counted(total, 'en', 'organisation')}`,
  },
  created: { fr: 'Organisations créées', en: 'Organisations created' },
  createdDefinition: {
    fr: 'Organisations dont l’activité a commencé cette année-là.',
    en: 'Organisations that started in that year.',
  },
  coverage: {
    fr: (count: number, known: string, total: string) =>
      `connu pour ${known} ${count < 2 ? 'organisation' : 'organisations'} sur ${total}`,
    en: (count: number, known: string, total: string) =>
      `known for ${known} ${count === 1 ? 'organisation' : 'organisations'} out of ${total}`,
  },
  inBrackets: {
    fr: (count: string) => `dont ${count} au minimum de la tranche d’effectif`,
    en: (count: string) => `${count} of them at the lower end of a bracket`,
  },
  otherGroups: {
    fr: (count: number) => counted(count, 'fr', 'autre', 'autres'),
    en: (count: number) => counted(count, 'en', 'other'),
  },
  allLines: {
    fr: (title: string, count: string) => `${title} : voir les ${count} lignes`,
    en: (title: string, count: string) => `${title}: show all ${count} rows`,
  },
  inWords: {
    fr: (count: number, text: string) =>
      count === 1
        ? '1 autre organisation, sans chiffre exact, n’est pas comptée dans le total'
        : `${text} autres organisations, sans chiffre exact, ne sont pas comptées dans le total`,
    en: (count: number, text: string) =>
      count === 1
        ? '1 other organisation has no exact figure and is not counted'
        : `${text} other organisations have no exact figure and are not counted`,
  },
  foreign: {
    fr: (count: number) => `${counted(count, 'fr', 'montant')} dans une autre devise, hors du total`,
    en: (count: number) => `${counted(count, 'en', 'amount')} in another currency, not counted`,
  },
  undisclosed: {
    fr: (count: number) => `${counted(count, 'fr', 'levée')} sans montant communiqué`,
    en: (count: number) => `${counted(count, 'en', 'round')} with an undisclosed amount`,
  },
  contested: {
    fr: (count: number, text: string) =>
      count === 1
        ? '1 organisation a des valeurs différentes selon les sources'
        : `${text} organisations ont des valeurs différentes selon les sources`,
    en: (count: number, text: string) =>
      count === 1 ? 'sources disagree for 1 organisation' : `sources disagree for ${text} organisations`,
  },
  proof: { fr: 'Définition, périmètre, source', en: 'Definition, scope, source' },
  definition: { fr: 'Définition', en: 'Definition' },
  counted: { fr: 'Ce qui est compté', en: 'What is counted' },
  within: { fr: 'Périmètre', en: 'Scope' },
  sources: { fr: 'Sources', en: 'Sources' },
  noSource: { fr: 'aucune pour l’instant', en: 'none yet' },
  ownSource: { fr: 'les organisations de l’annuaire', en: 'the directory’s organisations' },
  readOn: { fr: 'Dernière mise à jour', en: 'Last updated' },
  registerOn: { fr: 'Données à jour au', en: 'Data as of' },
  byYear: { fr: 'Année par année', en: 'Year by year' },
  byYearNote: {
    fr: 'Chaque total additionne les valeurs connues et indique le nombre d’organisations couvertes. « – » signifie non connu, et non zéro.',
    en: 'Each total adds up the known values and shows how many organisations it covers. "–" means not known, not zero.',
  },
  creationsColumn: { fr: 'Créées', en: 'Created' },
  activesColumn: { fr: 'En activité', en: 'Active' },
  byKind: { fr: 'Par type', en: 'By type' },
  byLayer: { fr: 'Par type de produit', en: 'By product type' },
  byDomain: { fr: 'Par domaine', en: 'By sector' },
  byEpci: { fr: 'Par intercommunalité', en: 'By group of towns' },
  byCommune: { fr: 'Par commune', en: 'By town' },
  several: {
    fr: 'une organisation est comptée dans chacun de ses domaines',
    en: 'an organisation is counted in each of its sectors',
  },
  others: {
    fr: (count: string) => counted(count, 'fr', 'autre commune', 'autres communes'),
    en: (count: string) => counted(count, 'en', 'other town'),
  },
  total: { fr: 'Total', en: 'Total' },
  count: { fr: 'Organisations', en: 'Organisations' },
  share: { fr: 'Part', en: 'Share' },
  creations: { fr: 'Créations par année', en: 'New organisations by year' },
  undated: { fr: 'Année non connue', en: 'Year not known' },
  beforeYear: { fr: (year: number) => `Avant ${year}`, en: (year: number) => `Before ${year}` },
  incompleteYear: { fr: 'année incomplète', en: 'incomplete year' },
  columnNote: {
    fr: 'Les nombres sous chaque année indiquent pour combien d’organisations le chiffre est connu, et sur combien.',
    en: 'The numbers below each year show how many organisations the figure covers, and out of how many.',
  },
  bar: {
    fr: (label: string, count: string) => `${label} : ${count}`,
    en: (label: string, count: string) => `${label}: ${count}`,
  },
  caption: { fr: 'Graphique des chiffres du périmètre', en: 'Chart of the area’s figures' },
  keyBar: { fr: 'valeurs connues', en: 'known values' },
  keyYear: { fr: 'l’année choisie', en: 'selected year' },
  keyUnknown: { fr: 'non connu ou incomplet', en: 'not known or incomplete' },
  published: {
    fr: 'Chiffres publiés par d’autres sources',
    en: 'Figures published by other sources',
  },
  publishedNote: {
    fr: 'Ces chiffres ne viennent pas de l’annuaire. Chacun a son périmètre, sa source et sa date. Ils ne sont jamais additionnés, ni entre eux ni avec ceux de l’annuaire.',
    en: 'These figures do not come from the directory. Each has its own scope, source and date. They are never added to each other or to the directory’s totals.',
  },
  ours: {
    fr: (name: string, said: string) => `Chiffre de l’annuaire (${name}) : ${said}.`,
    en: (name: string, said: string) => `Directory figure (${name}): ${said}.`,
  },
  placesFact: {
    fr: (count: number, text: string) =>
      count === 1
        ? '1 organisation n’a pas de commune connue : elle n’est dans aucun périmètre géographique.'
        : `${text} organisations n’ont pas de commune connue : elles ne sont dans aucun périmètre géographique.`,
    en: (count: number, text: string) =>
      count === 1
        ? '1 organisation has no known town: it is not counted in any area.'
        : `${text} organisations have no known town: they are not counted in any area.`,
  },
  noFigure: {
    fr: 'Aucun chiffre n’a encore été saisi. Seul le nombre d’organisations est affiché.',
    en: 'No figures have been entered yet. Only the number of organisations is shown.',
  },
  PERIMETER_UNKNOWN: {
    fr: (text: string) =>
      `Le périmètre « ${text} » n’existe pas ou ne contient aucune organisation : tout l’annuaire est affiché.`,
    en: (text: string) =>
      `The area "${text}" does not exist or has no organisations: the whole directory is shown.`,
  },
  PERIMETER_APART: {
    fr: (name: string) => `Aucune des communes filtrées n’est dans « ${name} » : le périmètre a été ignoré.`,
    en: (name: string) => `None of the selected towns is in "${name}": the area was ignored.`,
  },
  DEFINITIONS_DIFFER: {
    fr: () =>
      'Les emplois et les montants des deux côtés ne se comparent pas : seul « Le territoire » laisse à part les écoles et l’effectif mondial des groupes.',
    en: () =>
      'Jobs and amounts on the two sides are not comparable: only “The territory” leaves out schools and the worldwide staff of groups.',
  },
  YEAR_INVALID: {
    fr: (text: string) => `« ${text} » n’est pas une année : elle a été ignorée.`,
    en: (text: string) => `"${text}" is not a year: it was ignored.`,
  },
} as const;

/** What is said of who stands behind a number. */
export const behindWords = {
  kicker: { fr: 'Détail du chiffre', en: 'Figure details' },
  title: {
    fr: (name: string, period: string) => `${name}, ${period}`,
    en: (name: string, period: string) => `${name}, ${period}`,
  },
  organisation: { fr: 'Organisation', en: 'Organisation' },
  value: { fr: 'Valeur comptée', en: 'Value counted' },
  source: { fr: 'Source', en: 'Source' },
  from: { fr: 'Début', en: 'Start' },
  until: { fr: 'Fin', en: 'End' },
  notKnown: { fr: 'non connu', en: 'not known' },
  caption: { fr: 'Détail par organisation', en: 'Breakdown by organisation' },
  cut: {
    fr: (shown: string, all: string) => `Seules les ${shown} premières lignes sur ${all} sont affichées.`,
    en: (shown: string, all: string) => `Only the first ${shown} of ${all} rows are shown.`,
  },
  rounded: {
    fr: (amount: string) => `Total arrondi : ${amount}.`,
    en: (amount: string) => `Rounded total: ${amount}.`,
  },
  back: { fr: 'Revenir au tableau de bord', en: 'Back to the dashboard' },
  silent: {
    fr: (count: number, text: string) =>
      count === 1 ? 'Non connu pour 1 organisation' : `Non connu pour ${text} organisations`,
    en: (count: number, text: string) =>
      count === 1 ? 'Not known for 1 organisation' : `Not known for ${text} organisations`,
  },
  nothing: {
    fr: 'Ce chiffre n’est pas connu pour cette année et ce périmètre. Cela ne signifie pas qu’il est nul.',
    en: 'This figure is not known for this year and area. This does not mean zero.',
  },
  nobody: {
    fr: 'Aucune organisation, d’après les dates connues.',
    en: 'No organisations, according to the known dates.',
  },
  maybe: {
    fr: (count: number, text: string) =>
      count === 1
        ? '1 organisation sans date de début connue n’est pas comptée.'
        : `${text} organisations sans date de début connue ne sont pas comptées.`,
    en: (count: number, text: string) =>
      count === 1
        ? '1 organisation with no known start date is not counted.'
        : `${text} organisations with no known start date are not counted.`,
  },
} as const;
