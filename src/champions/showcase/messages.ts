import { counted } from '#kit/base/grammar.ts';

export const showcaseWords = {
  title: { fr: 'Tech Champions', en: 'Tech Champions' },
  lead: {
    fr: 'Les entreprises technologiques à suivre, choisies selon des règles publiées. Chaque chiffre a sa source et sa date.',
    en: 'The tech companies to watch, selected using published rules. Every figure has its source and its date.',
  },
  winnersLead: {
    fr: 'Les entreprises technologiques à suivre, lauréates d’un appel à candidatures. Chaque chiffre a sa source et sa date.',
    en: 'The tech companies to watch, winners of a call for applications. Every figure has its source and its date.',
  },
  pickedLead: {
    fr: 'Les entreprises technologiques à suivre, choisies par l’équipe. Chaque chiffre a sa source et sa date.',
    en: 'The tech companies to watch, picked by the team. Every figure has its source and its date.',
  },
  picked: { fr: 'choisies par l’équipe', en: 'picked by the team' },
  winners: { fr: 'lauréates de l’appel', en: 'winners of the call' },
  assessed: { fr: (day: string) => `sélection au ${day}`, en: (day: string) => `selected as of ${day}` },
  how: { fr: 'Méthode de sélection', en: 'How they are selected' },
  cohorts: { fr: 'Palmarès', en: 'Cohorts' },
  totals: { fr: 'Le palmarès en chiffres', en: 'The cohort in figures' },
  companies: { fr: 'Entreprises', en: 'Companies' },
  examined: {
    fr: (count: number) => `sur ${counted(count, 'fr', 'examinée')}`,
    en: (count: number) => `of ${counted(count, 'en', 'considered', 'considered')}`,
  },
  undecided: {
    fr: (count: string) => `, dont ${count} sans données suffisantes`,
    en: (count: string) => `, ${count} of them without enough data`,
  },
  missingAmount: { fr: ', parfois en partie', en: ', some of it partial' },
  bracket: { fr: ', dont au moins une tranche', en: ', with at least one range' },
  knownFor: {
    fr: (count: number, all: number) => `chiffre connu pour ${count}\u00a0sur\u00a0${all}`,
    en: (count: number, all: number) => `data for ${count}\u00a0of\u00a0${all}`,
  },
  allSites: { fr: 'tous sites confondus', en: 'all locations included' },
  raisedToDate: { fr: 'Fonds levés à ce jour', en: 'Funds raised to date' },
  yearOnYear: { fr: 'sur un an', en: 'year on year' },
  fictitious: { fr: 'Entreprise fictive', en: 'Fictitious company' },
  someFictitious: {
    fr: 'Les entreprises en italique sont fictives. Leurs chiffres sont inventés et comptent dans les totaux.',
    en: 'Companies in italics are fictitious. Their figures are made up and count in the totals.',
  },
  trends: { fr: 'Croissance et financement', en: 'Growth and funding' },
  coverage: {
    fr: 'Le nombre d’entreprises ayant un chiffre public est indiqué sous chaque année. Comme il varie, une barre plus haute ne signifie pas toujours une hausse. Une année partielle est en pointillés.',
    en: 'The number of companies with a public figure is shown under each year. As it varies, a taller bar does not always mean growth. A partial year is dashed.',
  },
  asTable: { fr: 'Tableau et sources', en: 'Table and sources' },
  year: { fr: 'Année', en: 'Year' },
  total: { fr: 'Total', en: 'Total' },
  list: { fr: 'Les entreprises', en: 'The companies' },
  count: {
    fr: (count: number, all: number) => (count === all ? `${all} au total` : `${count} sur ${all}`),
    en: (count: number, all: number) => (count === all ? `${all} in all` : `${count} of ${all}`),
  },
  filters: { fr: 'Filtrer les entreprises', en: 'Filter the companies' },
  q: { fr: 'Nom, activité, investisseur', en: 'Name, activity, investor' },
  domain: { fr: 'Domaine', en: 'Sector' },
  commune: { fr: 'Commune', en: 'Town' },
  country: { fr: 'Bureau à l’étranger', en: 'Office abroad' },
  any: { fr: 'Indifférent', en: 'Any' },
  sort: { fr: 'Trier par', en: 'Sort by' },
  name: { fr: 'Nom', en: 'Name' },
  growth: { fr: 'Croissance', en: 'Growth' },
  apply: { fr: 'Filtrer', en: 'Filter' },
  clear: { fr: 'Voir tout le palmarès', en: 'See the whole cohort' },
  relevance: { fr: 'Pertinence', en: 'Relevance' },
  noMatch: { fr: 'Aucune entreprise ne répond à ces filtres.', en: 'No company matches these filters.' },
  unnamed: {
    fr: (count: number) =>
      `Entreprises comptées dans les totaux, mais dont le nom n’est plus affiché : ${count}.`,
    en: (count: number) => `Companies included in the totals whose names are no longer shown: ${count}.`,
  },
  notShown: {
    fr: (count: number) =>
      `Entreprises du palmarès qui ne sont plus présentées ici, ni comptées dans les totaux : ${count}.`,
    en: (count: number) =>
      `Companies of the cohort that are no longer shown here or included in the totals: ${count}.`,
  },
  byHand: {
    fr: (picked: number, setAside: number) =>
      `L’équipe a aussi décidé elle-même. Entreprises choisies hors des règles : ${picked}. Entreprises écartées : ${setAside}.`,
    en: (picked: number, setAside: number) =>
      `The team also made its own decisions. Companies picked outside the rules: ${picked}. Companies set aside: ${setAside}.`,
  },
  isNew: { fr: 'Nouvelle entrée', en: 'New entry' },
  founded: { fr: (year: string) => `depuis ${year}`, en: (year: string) => `since ${year}` },
  closed: { fr: (year: string) => `activité terminée en ${year}`, en: (year: string) => `closed in ${year}` },
  abroad: { fr: 'À l’étranger', en: 'Offices abroad' },
  sources: { fr: 'Sources', en: 'Sources' },
  moreSources: {
    fr: 'Toutes les sources, chiffre par chiffre (CSV)',
    en: 'Every source, figure by figure (CSV)',
  },
  sheet: { fr: 'Résumé en PDF', en: 'PDF factsheet' },
  method: {
    fr: (owner: string, day: string, published: string, version: number) =>
      `${owner} a appliqué la version ${version} de ses règles de sélection aux données du ${day} et publié le résultat le ${published}. La liste ne change plus. Les chiffres affichés sont les chiffres actuels.`,
    en: (owner: string, day: string, published: string, version: number) =>
      `${owner} applied version ${version} of its selection rules to the data as of ${day} and published the result on ${published}. The list is final. The figures shown are the current ones.`,
  },
  fullRule: { fr: 'Voir le résultat publié', en: 'See the published result' },
  reading: { fr: 'Comprendre les chiffres', en: 'Understanding the figures' },
  reuse: { fr: 'Pour la presse et les partenaires', en: 'For press and partners' },
  csv: {
    fr: 'Télécharger les chiffres et leurs sources (CSV)',
    en: 'Download the figures and their sources (CSV)',
  },
  whole: {
    fr: 'Voir la sélection, sa méthode et ses sources',
    en: 'See the selection, its method and its sources',
  },
  emptyTitle: { fr: 'Aucun palmarès n’est encore publié', en: 'No cohort has been published yet' },
  emptyWhy: {
    fr: 'Les entreprises paraîtront ici dès qu’une sélection sera publiée. En attendant, l’annuaire présente toutes les organisations du territoire.',
    en: 'Companies will appear here once a selection is published. In the meantime, you can find all the territory’s organisations in the directory.',
  },
  directory: { fr: 'Parcourir l’annuaire', en: 'Browse the directory' },
  manage: { fr: 'Sélectionner et publier un palmarès', en: 'Select and publish a cohort' },
  memberOf: { fr: 'Tech Champion', en: 'Tech Champion' },
  kind: { fr: 'Type', en: 'Type' },
  founders: { fr: 'Fondateurs', en: 'Founders' },
  ownership: { fr: 'Actionnariat', en: 'Ownership' },
  fundingStage: { fr: 'Stade de financement', en: 'Funding stage' },
  needs: { fr: 'Besoins déclarés', en: 'Stated needs' },
  website: { fr: 'Site', en: 'Website' },
  since: { fr: 'Début d’activité', en: 'Founded' },
  until: { fr: 'Fin d’activité', en: 'Closed' },
  rounds: { fr: 'Dernières levées de fonds', en: 'Latest funding rounds' },
  date: { fr: 'Date', en: 'Date' },
  stage: { fr: 'Tour', en: 'Stage' },
  amount: { fr: 'Montant', en: 'Amount' },
  investors: { fr: 'Investisseurs', en: 'Investors' },
  readOn: { fr: (day: string) => `consulté le ${day}`, en: (day: string) => `accessed on ${day}` },
  sheetFooter: {
    fr: (day: string, url: string) =>
      `Chiffres publics au ${day}. Page à jour et toutes les sources :\n${url}`,
    en: (day: string, url: string) => `Public figures as of ${day}. Current page and every source:\n${url}`,
  },
} as const;

export const bookletWords = {
  title: { fr: 'Entreprises à rencontrer', en: 'Company shortlist' },
  subtitle: {
    fr: (count: number, day: string) => `${counted(count, 'fr', 'organisation')}, chiffres publics au ${day}`,
    en: (count: number, day: string) =>
      `${counted(count, 'en', 'organisation')}, public figures as of ${day}`,
  },
  meet: { fr: 'Les rencontrer', en: 'Meet them' },
  online: {
    fr: 'Cette liste en ligne, pour demander des mises en relation',
    en: 'This list online, to request introductions',
  },
  reading: {
    fr: 'Liste choisie dans l’annuaire par un visiteur. Chaque fiche cite ses sources, et omet ce qui est inconnu ou non public. Les fonds levés sont le total des levées publiées, hors subventions et dette ; « ≥ » indique qu’un montant manque.',
    en: 'A visitor chose this list from the directory. Each entry cites its sources, and leaves out what is unknown or not public. Funds raised are the total of published rounds, excluding grants and debt; “≥” means that an amount is missing.',
  },
  file: { fr: 'ma-liste', en: 'shortlist' },
  empty: {
    fr: 'Cette liste ne contient aucune organisation de l’annuaire.',
    en: 'This shortlist has no organisation that is in the directory.',
  },
} as const;
