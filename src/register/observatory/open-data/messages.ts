/** What the pages of the register’s dated versions say. */
export const versionWords = {
  title: { fr: 'L’annuaire en données ouvertes', en: 'The directory as open data' },
  lead: {
    fr: 'Les données de l’annuaire en CSV, JSON, GeoJSON et Parquet, avec la source de chaque ligne. Les versions publiées sont datées et restent téléchargeables.',
    en: 'The directory’s data as CSV, JSON, GeoJSON and Parquet, with the source of each row. Published versions are dated and remain available to download.',
  },
  description: {
    fr: 'Organisations et relations en données ouvertes : fichiers du jour et versions datées.',
    en: 'Organisations and their links as open data: current files and dated versions.',
  },
  now: { fr: 'Aujourd’hui', en: 'Today' },
  nowHint: {
    fr: 'Ces fichiers contiennent les données actuelles et changent avec l’annuaire. Pour citer les données, utilisez une version datée.',
    en: 'These files hold the current data and are updated with the directory. To cite the data, use a dated version.',
  },
  versions: { fr: 'Versions datées', en: 'Dated versions' },
  versionTable: {
    fr: 'Versions publiées, la dernière d’abord',
    en: 'Published versions, latest first',
  },
  noVersion: {
    fr: 'Aucune version n’a encore été publiée. L’équipe du territoire en publiera une quand les données seront prêtes.',
    en: 'No version has been published yet. The team will publish one when the data is ready.',
  },
  version: { fr: (number: number) => `Version ${number}`, en: (number: number) => `Version ${number}` },
  withdrawnVersion: {
    fr: (number: number) => `Version ${number} (retirée)`,
    en: (number: number) => `Version ${number} (withdrawn)`,
  },
  withdrawn: {
    fr: 'Cette version a été retirée. Ses fichiers ne peuvent plus être téléchargés.',
    en: 'This version has been withdrawn. Its files cannot be downloaded.',
  },
  withdrawLead: {
    fr: 'Ses fichiers ne pourront plus être téléchargés. Son numéro, sa date et ses codes de contrôle restent affichés. Les copies déjà téléchargées ne sont pas rappelées.',
    en: 'Its files will stop being available. Its number, date and check codes stay on the site. Copies that people have downloaded are not recalled.',
  },
  publishedOn: { fr: (day: string) => `publiée le ${day}`, en: (day: string) => `published on ${day}` },
  versionColumn: { fr: 'Version', en: 'Version' },
  dateColumn: { fr: 'Publiée le', en: 'Published on' },
  actorsColumn: { fr: 'Organisations', en: 'Organisations' },
  relationsColumn: { fr: 'Relations', en: 'Links' },
  files: { fr: 'Fichiers de cette version', en: 'Files in this version' },
  file: { fr: 'Fichier', en: 'File' },
  size: { fr: 'Taille', en: 'Size' },
  bytes: { fr: (count: string) => `${count} octets`, en: (count: string) => `${count} bytes` },
  print: { fr: 'Code de contrôle (SHA-256)', en: 'Check code (SHA-256)' },
  printHint: {
    fr: 'Le code de contrôle de chaque fichier figure aussi dans le journal. Il permet de vérifier qu’un fichier est bien celui qui a été publié.',
    en: 'Each file’s check code is also in the audit log. Use it to check that a file is the one that was published.',
  },
  licence: { fr: 'Licence', en: 'Licence' },
  licenceHint: {
    fr: 'Licence Ouverte 2.0 (Etalab) : réutilisation libre, en citant la source. Reprenez les attributions indiquées dans le lisez-moi et dans datapackage.json.',
    en: 'Open Licence 2.0 (Etalab): free to reuse if you cite the source. Include the attributions listed in the readme and in datapackage.json.',
  },
  publishTitle: { fr: 'Publier une version', en: 'Publish a version' },
  publishHint: {
    fr: 'Les fichiers actuels sont publiés avec un numéro et une date. Une version publiée ne change pas : pour la corriger, retirez-la et publiez-en une nouvelle.',
    en: 'The current files are published with a number and a date. A published version does not change: to correct it, withdraw it and publish a new one.',
  },
  publish: { fr: 'Publier la version du jour', en: 'Publish today’s version' },
  command: { fr: 'Sur le serveur', en: 'On the server' },
  NOT_ALLOWED: {
    fr: 'Seule l’équipe du territoire peut publier une version de l’annuaire.',
    en: 'Only the territory’s team can publish a version of the directory.',
  },
  REGISTER_CHANGING: {
    fr: 'L’annuaire a été modifié pendant la préparation des fichiers. Rien n’a été publié. Réessayez quand les modifications seront terminées.',
    en: 'The directory was edited while the files were being prepared. Nothing was published. Try again when the edits are finished.',
  },
  NOTHING_NEW: {
    fr: 'Rien n’a changé depuis la dernière version : il n’y a rien de nouveau à publier.',
    en: 'Nothing has changed since the last version, so there is nothing new to publish.',
  },
  EMPTY_REGISTER: {
    fr: 'L’annuaire est vide : il n’y a rien à publier.',
    en: 'The directory is empty: there is nothing to publish.',
  },
  datasetTitle: {
    fr: 'Registre des acteurs et de leurs relations',
    en: 'Register of organisations and their links',
  },
} as const;

/** The text that stands beside the files of the register. */
export const readmeWords = {
  title: {
    fr: 'Registre des acteurs : lisez-moi des fichiers acteurs et relations',
    en: 'Register of organisations: readme for the “acteurs” and “relations” files',
  },
  format: {
    fr: 'CSV en UTF-8, virgule, guillemets doubles, fins de ligne CRLF. Une cellule vide veut dire « non connu ». Une cellule qu’un tableur prendrait pour une formule est précédée d’une apostrophe. Les dates ont la précision de la source : AAAA, AAAA-MM ou AAAA-MM-JJ. Les adresses acceptent les filtres de la page : q, kind, layer, domain, commune, sort.',
    en: 'UTF-8 CSV with comma separators, double quotes and CRLF line endings. An empty cell means “not known”. Cells that a spreadsheet would treat as a formula start with an apostrophe. Dates are as precise as their source: YYYY, YYYY-MM or YYYY-MM-DD. The URLs accept the same filters as the page: q, kind, layer, domain, commune, sort.',
  },
  json: {
    fr: 'about, filters, ignored (valeurs non comprises), match (exact ou near : approché), total, attributions, sources (par slug), actors (mêmes faits que le CSV, null pour non connu), relations (from et to par slug).',
    en: 'about, filters, ignored (values not understood), match (exact or near), total, attributions, sources (by slug), actors (same facts as the CSV, null for not known), relations (from and to by slug).',
  },
  geojson: {
    fr: 'Les mêmes lignes (RFC 7946), une entité par acteur. Sa géométrie est le point de sa commune quand il est connu, null sinon : aucun point n’est deviné.',
    en: 'The same rows (RFC 7946), with one feature per organisation. The geometry is the location of its town if known, otherwise null. Locations are never estimated.',
  },
  parquet: {
    fr: 'Les mêmes colonnes que le CSV, en texte, sans apostrophe devant les formules ; null pour non connu.',
    en: 'The same columns as the CSV, as text, without an apostrophe before formulas; null for not known.',
  },
  schema: {
    fr: 'Ce que chaque colonne du CSV contient et promet (Table Schema, Frictionless).',
    en: 'The content and constraints of each CSV column (Table Schema, Frictionless).',
  },
  attributions: {
    fr: 'Attributions à répéter en reprenant ces données :',
    en: 'Include these attributions when you reuse this data:',
  },
  sources: { fr: 'Toutes les sources, par clé :', en: 'All sources, by key:' },
} as const;

export const releasedAbout = {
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
} as const;
