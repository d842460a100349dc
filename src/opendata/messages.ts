/** What the page of open data says. */
export const opendataWords = {
  title: { fr: 'Données ouvertes', en: 'Open data' },
  lead: {
    fr: 'Chaque fichier contient les mêmes données que la page correspondante. Les données exclues sont indiquées. Un champ vide signifie « non connu », jamais zéro.',
    en: 'Each file has the same data as the matching page. Any data left out is listed. An empty field means “not known”, never zero.',
  },
  description: {
    fr: 'Tous les fichiers de données ouvertes : adresse, format, standard, licence, dernier changement, et ce qu’ils ne contiennent pas.',
    en: 'All open data files: link, format, standard, licence, last update and what each leaves out.',
  },
  api: {
    fr: 'Utiliser ces données dans un logiciel ou dans OpenRefine : l’API publique',
    en: 'Use this data in software or in OpenRefine: the public API',
  },
  address: { fr: 'Adresse', en: 'Link' },
  format: { fr: 'Format', en: 'Format' },
  standard: { fr: 'Standard', en: 'Standard' },
  ownColumns: { fr: 'aucun : colonnes propres à Totem', en: 'none: Totem’s own columns' },
  licence: { fr: 'Licence', en: 'Licence' },
  lastChange: { fr: 'Dernière mise à jour', en: 'Last updated' },
  noChange: { fr: 'rien n’a encore été enregistré', en: 'nothing has been recorded yet' },
  versions: { fr: 'Versions datées', en: 'Dated versions' },
  versionsLink: { fr: 'voir et télécharger', en: 'view and download' },
  others: { fr: 'Même fichier pour', en: 'Also available for' },
  lacks: { fr: 'Données non incluses', en: 'Not included' },
  leftOut: {
    fr: 'Données absentes à ce jour, et motifs',
    en: 'Data currently missing, and why',
  },
  nothingLeftOut: { fr: 'Aucune donnée ne manque à ce jour.', en: 'No data is currently missing.' },
  exportTitle: { fr: 'Tout exporter', en: 'Export everything' },
  exportHint: {
    fr: 'Sur le serveur, cette commande enregistre une copie exacte de tous ces fichiers dans un dossier :',
    en: 'On the server, this command saves an exact copy of all these files to a folder:',
  },
} as const;

/** What the page of the API says. */
export const apiWords = {
  title: { fr: 'L’API publique', en: 'The public API' },
  lead: {
    fr: 'Tout ce que ce site publie est accessible par API, sans compte ni clé. Une valeur non connue vaut null, jamais zéro ; chaque ligne a sa source.',
    en: 'Everything this site publishes is available through the API, with no account or key. An unknown value is null, never zero; each row has its source.',
  },
  description: {
    fr: 'Adresses, paramètres et réponses de l’API publique ; réconciliation pour OpenRefine ; description OpenAPI 3.1.',
    en: 'Endpoints, parameters and responses of the public API; reconciliation for OpenRefine; OpenAPI 3.1 description.',
  },
  machine: { fr: 'Version lisible par un logiciel :', en: 'Machine-readable version:' },
  openApi: { fr: 'description OpenAPI 3.1', en: 'OpenAPI 3.1 description' },
  rules: {
    fr: [
      'L’adresse en anglais commence par /en : mêmes données, phrases en anglais.',
      'Hors de /api/v1, un refus est un JSON avec un code (error) et une phrase (message).',
      'Les réponses se lisent depuis les pages d’un autre site (CORS) ; aucun cookie n’est lu.',
    ],
    en: [
      'The English address starts with /en: same data, sentences in English.',
      'Outside /api/v1, a refusal is a JSON with a code (error) and a sentence (message).',
      'Answers can be read from the pages of another site (CORS); no cookie is read.',
    ],
  },
  v1: {
    fr: [
      'Sans jeton, /api/v1 donne ce qui est public. Créez un jeton dans « Mon compte », puis envoyez-le dans l’en-tête Authorization: Bearer.',
      'Une liste donne items, total et next. Suivez l’adresse next jusqu’à ce qu’elle vaille null.',
      'Les écritures suivent les mêmes règles que les formulaires et sont notées au journal. Les décisions, les votes et les paiements ne se modifient pas par l’API.',
      'Une erreur est au format application/problem+json, dans la langue de l’en-tête Accept-Language.',
    ],
    en: [
      'Without a token, /api/v1 gives what is public. Create a token in “My account”, then send it in the Authorization: Bearer header.',
      'A list gives items, total and next. Follow the next address until it is null.',
      'Writes follow the same rules as the forms and are recorded in the audit log. Decisions, votes and payments cannot be changed through the API.',
      'An error is sent as application/problem+json, in the language of the Accept-Language header.',
    ],
  },
  token: {
    fr: { optional: 'Jeton facultatif.', required: 'Jeton obligatoire.' },
    en: { optional: 'A token is optional.', required: 'A token is required.' },
  },
  body: { fr: 'Corps de la requête, en JSON', en: 'Request body, as JSON' },
  contents: { fr: 'Sommaire', en: 'Contents' },
  parameters: { fr: 'Paramètres', en: 'Parameters' },
  fields: { fr: 'Champs du formulaire, en JSON', en: 'Form fields, as JSON' },
  example: { fr: 'exemple', en: 'example' },
  answer: { fr: 'Réponse', en: 'Response' },
  refineTitle: { fr: 'Dans OpenRefine', en: 'In OpenRefine' },
  refine: {
    fr: [
      'Sur une colonne de noms : « Réconcilier », « Démarrer la réconciliation », « Ajouter un service standard ».',
      'Collez l’adresse d’un des deux services ci-dessous.',
      'Donnez les colonnes commune, code postal ou site web comme propriétés : un nom avec sa commune vaut plus qu’un nom seul.',
      'Ce qui est clairement le même est apparié ; le reste se choisit à la main. Un identifiant (SIREN, SIRET) suffit.',
      'Puis « Ajouter des colonnes à partir des valeurs réconciliées ».',
    ],
    en: [
      'On a column of names: "Reconcile", "Start reconciling", "Add standard service".',
      'Paste the address of one of the two services below.',
      'Give the town, postcode or website columns as properties: a name with its town is worth more than a name alone.',
      'What is clearly the same is matched; the rest is chosen by hand. An identifier (SIREN, SIRET) is enough.',
      'Then "Add columns from reconciled values".',
    ],
  },
  features: { fr: 'Critères de comparaison', en: 'Matching criteria' },
  featuresHint: {
    fr: 'Le score va de 0 à 100. Un seul résultat peut être marqué « match » : il doit obtenir au moins 80 et devancer nettement le suivant.',
    en: 'Scores range from 0 to 100. Only one result can be marked as a “match”: it must score at least 80 and be clearly ahead of the next.',
  },
} as const;
