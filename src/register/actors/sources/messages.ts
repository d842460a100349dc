import { importRefusals } from '#kit/imports/messages.ts';
/** What the pages of imports say. */
export const importWords = {
  title: { fr: 'Imports', en: 'Imports' },
  lead: {
    fr: 'Les listes importées par l’équipe, avec leur source et le résultat de chaque ligne. Un import peut être annulé.',
    en: 'The lists imported by the team, with their source and the result for each row. An import can be undone.',
  },
  new: { fr: 'Nouvel import', en: 'New import' },
  emptyTitle: { fr: 'Aucune liste importée', en: 'No list imported' },
  emptyWhy: {
    fr: 'Importez un annuaire, une liste d’adhérents ou de lauréats, au format CSV ou Excel. Vous vérifiez les colonnes et un aperçu avant de valider. Vous pouvez ensuite annuler tout l’import.',
    en: 'Import a directory or a list of members or winners, as a CSV or Excel file. You check the columns and a preview before confirming. You can undo the whole import later.',
  },
  emptySteps: { fr: 'Pour commencer, il faut :', en: 'To begin, you need:' },
  emptyFile: {
    fr: 'un fichier .csv, .txt ou .xlsx avec une ligne d’en-tête et une colonne de noms ;',
    en: 'a .csv, .txt or .xlsx file with a header row and a column of names;',
  },
  emptySource: {
    fr: 'son titre et son éditeur, s’il ne vient pas de votre équipe.',
    en: 'its title and publisher, if it does not come from your team.',
  },
  number: { fr: (n: string) => `Import n° ${n}`, en: (n: string) => `Import no. ${n}` },
  colNumber: { fr: 'Import', en: 'Import' },
  colSource: { fr: 'Source', en: 'Source' },
  colFile: { fr: 'Fichier', en: 'File' },
  colState: { fr: 'État', en: 'Status' },
  colRows: { fr: 'Lignes', en: 'Rows' },
  draft: { fr: 'Brouillon', en: 'Draft' },
  applied: { fr: 'Importé', en: 'Imported' },
  undone: { fr: 'Annulé', en: 'Undone' },
  abandoned: { fr: 'Abandonné', en: 'Discarded' },
  on: { fr: (day: string) => `le ${day}`, en: (day: string) => `on ${day}` },
  caption: { fr: 'Imports, du plus récent au plus ancien', en: 'Imports, newest first' },
  notJudged: { fr: 'colonnes à choisir', en: 'columns not yet chosen' },

  fileTitle: { fr: 'Nouvel import : le fichier', en: 'New import: the file' },
  fileLead: {
    fr: 'Une liste d’organisations, ou des levées de fonds et des chiffres. Rien n’est ajouté avant votre confirmation.',
    en: 'A list of organisations, or funding and figures. Nothing is added until you confirm.',
  },
  file: { fr: 'Fichier', en: 'File' },
  fileHint: {
    fr: 'CSV, TSV, classeur XLSX ou ODS, ou archive zip de ces fichiers. 100 Mo, 100 000 lignes et 1 000 colonnes au plus ; 250 Mo une fois décompressé.',
    en: 'CSV, TSV, XLSX or ODS, or a zip archive of these files. Limits: 100 MB (250 MB unzipped), 100,000 rows and 1,000 columns.',
  },
  origin: { fr: 'Source des données', en: 'Source of the data' },
  originOwn: { fr: 'Ces données viennent de l’équipe', en: 'This is the team’s own data' },
  originOwnHint: {
    fr: 'Les pages citeront la liste de votre organisation et la date du jour.',
    en: 'Pages will cite your team’s list and today’s date.',
  },
  originCited: { fr: 'Je veux citer une autre source', en: 'I want to cite another source' },
  originCitedHint: {
    fr: 'Pour une liste publique. Avec son adresse ou sa licence, vous pourrez publier ses mots-clés et ses comparaisons.',
    en: 'For a public list. With its address or its licence, you can publish its tags and its comparisons.',
  },
  readFile: { fr: 'Envoyer le fichier', en: 'Upload the file' },
  sourceTitle: { fr: 'Nouvel import : la source', en: 'New import: the source' },
  sourceLead: {
    fr: 'Si c’est un fichier de l’équipe, laissez le titre et l’éditeur vides : les pages citeront la liste de votre organisation.',
    en: 'If it is the team’s own file, leave the title and publisher blank: pages will cite your team’s list.',
  },
  fileRead: {
    fr: (name: string, rows: string) =>
      `Le fichier « ${name} » a bien été lu : ${rows}. Rien n’est encore importé.`,
    en: (name: string, rows: string) =>
      `“${name}” was read successfully: ${rows}. Nothing has been imported yet.`,
  },
  rowsCount: {
    fr: (count: number, text: string) => (count < 2 ? `${text} ligne` : `${text} lignes, en-tête compris`),
    en: (count: number, text: string) => (count === 1 ? `${text} row` : `${text} rows, including the header`),
  },
  sheetRows: {
    fr: (name: string, rows: string) => (name === '' ? rows : `feuille « ${name} », ${rows}`),
    en: (name: string, rows: string) => (name === '' ? rows : `sheet "${name}", ${rows}`),
  },
  readAs: { fr: 'Lu comme', en: 'Read as' },
  mixed: { fr: 'deux encodages différents', en: 'two different encodings' },
  separatedBy: {
    fr: (sign: string) => `séparé par ${sign}`,
    en: (sign: string) => `separated by ${sign}`,
  },
  tab: { fr: 'des tabulations', en: 'tabs' },
  like: { fr: 'Source déjà importée', en: 'Previously imported source' },
  likeHint: {
    fr: 'Les informations de cette source complètent les champs laissés vides, et son choix de colonnes est repris.',
    en: 'Its details are used for any fields you leave blank, and its column choices are reused.',
  },
  likeNone: { fr: 'Non, nouvelle source', en: 'None (new source)' },
  sTitle: { fr: 'Titre de la liste', en: 'List title' },
  sTitleHint: {
    fr: 'Précisez l’édition, par exemple « Annuaire des adhérents 2025 ».',
    en: 'Include the edition, for example "Member directory 2025".',
  },
  sPublisher: { fr: 'Éditeur', en: 'Publisher' },
  sUrl: { fr: 'Adresse web', en: 'Web address' },
  sUrlHint: { fr: 'Laissez vide pour un document interne.', en: 'Leave blank for an internal document.' },
  sPublished: { fr: 'Date de la liste', en: 'Date of the list' },
  sPublishedHint: {
    fr: 'Jour, mois ou année : 14/02/2025, 02/2025 ou 2025.',
    en: 'Day, month or year: 14/02/2025, 02/2025 or 2025.',
  },
  sReadOn: { fr: 'Date de consultation', en: 'Date accessed' },
  sReadOnHint: { fr: 'Le jour où vous avez obtenu le fichier.', en: 'The day you obtained the file.' },
  sLicence: {
    fr: 'Licence et mention obligatoire',
    en: 'Licence and required attribution',
  },
  sMark: { fr: 'Fiabilité des données', en: 'Reliability of the data' },
  markS: { fr: 'Lues dans la source elle-même', en: 'Taken directly from the source' },
  markP: { fr: 'Lues dans la presse ou chez un tiers', en: 'Taken from the press or a third party' },
  markI: { fr: 'Déduites ou estimées', en: 'Inferred or estimated' },
  markUnknown: { fr: 'Non vérifiées', en: 'Not verified' },
  optional: { fr: '(facultatif)', en: '(optional)' },
  goOn: { fr: 'Choisir les colonnes', en: 'Choose the columns' },
  otherFile: { fr: 'Choisir un autre fichier', en: 'Choose another file' },
  sameFile: {
    fr: (number: string, day: string) =>
      `Ce fichier a déjà été importé : import n° ${number}, ${day}. Un nouvel import n’est utile que si vous changez les colonnes.`,
    en: (number: string, day: string) =>
      `This file has already been imported: import no. ${number}, ${day}. Importing it again is only useful if you change the columns.`,
  },
} as const;

export const sourceFaultWords = {
  TITLE_REQUIRED: { fr: 'Saisissez le titre de la source.', en: 'Enter the title of the source.' },
  PUBLISHER_REQUIRED: { fr: 'Saisissez l’éditeur de la source.', en: 'Enter the publisher of the source.' },
  URL_INVALID: {
    fr: 'Saisissez l’adresse entière de la source, avec https://.',
    en: 'Enter the full link to the source, starting with https://.',
  },
  PUBLISHED_INVALID: {
    fr: 'Saisissez une date, par exemple 14/02/2025, 02/2025 ou 2025.',
    en: 'Enter a date, for example 14/02/2025, 02/2025 or 2025.',
  },
  READ_ON_INVALID: {
    fr: 'Saisissez la date de consultation, par exemple 14/02/2025.',
    en: 'Enter the date accessed, for example 14/02/2025.',
  },
  READ_ON_TO_COME: {
    fr: 'Cette date ne peut pas être dans le futur.',
    en: 'This date cannot be in the future.',
  },
  MARK_INVALID: { fr: 'Choisissez la fiabilité des données.', en: 'Choose the reliability of the data.' },
  TEXT_TOO_LONG: { fr: 'Ce texte est trop long.', en: 'This text is too long.' },
} as const;

/** Why a file or a source is refused: sentences at their field. */
export const importFaultWords = {
  FILE_MISSING: { fr: 'Choisissez un fichier.', en: 'Choose a file.' },
  FILE_EMPTY: { fr: 'Ce fichier est vide.', en: 'This file is empty.' },
  FILE_TOO_LARGE: { fr: 'Ce fichier dépasse 100 Mo.', en: 'This file is over 100 MB.' },
  FILE_TYPE_NOT_ALLOWED: importRefusals.FILE_TYPE_NOT_ALLOWED,
  FILE_CONTENT_MISMATCH: {
    fr: 'Le contenu ne correspond pas à l’extension : c’est peut-être un PDF, une image, un classeur renommé ou protégé. Enregistrez la liste en .csv ou .xlsx.',
    en: 'The content does not match the file extension: it may be a PDF, an image, or a renamed or protected workbook. Save the list as .csv or .xlsx.',
  },
  FILE_NAME_INVALID: {
    fr: 'Donnez à ce fichier un nom plus simple.',
    en: 'Give this file a simpler name.',
  },
  TOO_MANY_FILES: { fr: 'Un seul fichier à la fois.', en: 'One file at a time.' },
  FORM_UNREADABLE: {
    fr: 'L’envoi est incomplet : recommencez.',
    en: 'The upload was incomplete. Try again.',
  },
  ...sourceFaultWords,
} as const;
