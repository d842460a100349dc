import { counted } from '../base/grammar.ts';
import type { Said } from '../base/i18n.ts';

export const choiceWords = {
  title: { fr: 'Les colonnes', en: 'Columns' },
  lead: {
    fr: 'Indiquez ce que contient chaque colonne. Les colonnes non importées restent dans le fichier.',
    en: 'Choose what each column contains. Columns that are not imported stay in the file.',
  },
  howRead: { fr: 'Options de lecture du fichier', en: 'File reading options' },
  guessed: {
    fr: 'Colonnes proposées d’après leurs titres : vérifiez-les.',
    en: 'The columns were matched using their headings. Please check them.',
  },
  target: { fr: 'Contenu du fichier', en: 'What the file contains' },
  sheet: { fr: 'Feuille', en: 'Sheet' },
  hiddenSheet: { fr: (name: string) => `${name} (masquée)`, en: (name: string) => `${name} (hidden)` },
  headerLine: { fr: 'Ligne de l’en-tête', en: 'Header row' },
  headerLineHint: {
    fr: 'Les lignes au-dessus ne sont pas importées.',
    en: 'The rows above it are not imported.',
  },
  headerChoice: {
    fr: (line: string, cells: string) => `${line} : ${cells}`,
    en: (line: string, cells: string) => `${line}: ${cells}`,
  },
  readSo: { fr: 'Actualiser les colonnes', en: 'Update the columns' },
  tableCaption: { fr: 'Colonnes du fichier', en: 'Columns in the file' },
  column: { fr: 'Colonne', en: 'Column' },
  samples: { fr: 'Premières valeurs', en: 'First values' },
  holds: { fr: 'Contient', en: 'Contains' },
  holdsOf: { fr: (name: string) => `Contenu de ${name}`, en: (name: string) => `Content of ${name}` },
  noHeading: { fr: 'sans titre', en: 'no heading' },
  ignored: { fr: 'non importée', en: 'not imported' },
  noSample: { fr: 'vide', en: 'empty' },
  check: { fr: 'Aperçu', en: 'Preview' },
  dateOrder: {
    fr: (name: string) => `Format des dates de la colonne ${name}`,
    en: (name: string) => `Date format in column ${name}`,
  },
  orderFromColumn: {
    fr: 'Automatique (par défaut, jour puis mois)',
    en: 'Detect automatically (day then month by default)',
  },
  dayFirst: { fr: 'Jour puis mois : 03/04 est le 3 avril', en: 'Day then month: 03/04 is 3 April' },
  monthFirst: { fr: 'Mois puis jour : 03/04 est le 4 mars', en: 'Month then day: 03/04 is 4 March' },
  unit: {
    fr: (name: string) => `Unité de la colonne ${name}`,
    en: (name: string) => `Unit of column ${name}`,
  },
  unitNames: {
    fr: { 0: 'Unités (euros, emplois…)', 3: 'Milliers', 6: 'Millions', 9: 'Milliards' },
    en: { 0: 'Units (euros, jobs…)', 3: 'Thousands', 6: 'Millions', 9: 'Billions' },
  },
  filter: { fr: 'N’importer qu’une partie des lignes', en: 'Import only some of the rows' },
  filterColumn: { fr: 'Colonne à filtrer', en: 'Column to filter on' },
  filterNone: { fr: 'Aucune : toutes les lignes', en: 'None: all rows' },
  filterValues: { fr: 'Valeurs à garder', en: 'Values to keep' },
  filterHint: {
    fr: 'Par exemple votre région dans un fichier national. Séparez plusieurs valeurs par un point-virgule.',
    en: 'For instance your region in a national file. Separate several values with a semicolon.',
  },
  valuesLegend: { fr: 'Dates, unités et devises', en: 'Dates, units and currencies' },
  currency: {
    fr: (name: string) => `Devise de la colonne ${name}`,
    en: (name: string) => `Currency of column ${name}`,
  },
  unitHint: {
    fr: 'Si une cellule précise une unité ou une devise, celle-ci est utilisée.',
    en: 'If a cell gives its own unit or currency, that one is used.',
  },
  choose: { fr: 'À choisir', en: 'Choose' },
  unknownValues: {
    fr: (name: string) => `Valeurs non reconnues de la colonne ${name}`,
    en: (name: string) => `Unrecognised values in column ${name}`,
  },
  unknownValuesHint: {
    fr: 'Indiquez à quoi correspond chaque valeur. Vos choix seront repris au prochain import.',
    en: 'Choose what each value stands for. Your choices will be reused for the next import.',
  },
  value: {
    fr: (text: string, count: number) => `« ${text} » (${count} ${count < 2 ? 'ligne' : 'lignes'})`,
    en: (text: string, count: number) => `"${text}" (${count} ${count === 1 ? 'row' : 'rows'})`,
  },
  leaveOut: { fr: 'Ne pas importer cette valeur', en: 'Do not import this value' },
} as const;

export const choiceFaultWords = {
  twice: (field: Said): Said => ({
    fr: `Deux colonnes sont associées au même champ : ${field.fr}.`,
    en: `Two columns are mapped to the same field: ${field.en}.`,
  }),
  unit: (name: string): Said => ({
    fr: `Choisissez l’unité de la colonne ${name} : le fichier ne l’indique pas clairement.`,
    en: `Choose the unit of column ${name}: the file does not state it clearly.`,
  }),
  currency: (name: string): Said => ({
    fr: `Choisissez la devise de la colonne ${name} : le fichier ne l’indique pas clairement.`,
    en: `Choose the currency of column ${name}: the file does not state it clearly.`,
  }),
  newValues: {
    fr: 'Les colonnes choisies contiennent des valeurs non reconnues. Vérifiez-les, puis demandez à nouveau l’aperçu.',
    en: 'The selected columns contain unrecognised values. Check them, then preview the import again.',
  },
  FILTER_INCOMPLETE: {
    fr: 'Pour filtrer les lignes, indiquez la colonne et les valeurs à garder.',
    en: 'To filter rows, enter both the column and the values to keep.',
  },
  NO_ROW_KEPT: {
    fr: 'Aucune ligne n’a l’une de ces valeurs dans la colonne à filtrer.',
    en: 'No rows match these values in the selected column.',
  },
  NO_ROW_BELOW: { fr: 'Il n’y a aucune ligne sous cet en-tête.', en: 'There are no rows below this header.' },
} as const;

export const shortImportWords = {
  file: { fr: 'Fichier', en: 'File' },
  fileHint: {
    fr: 'Un tableur (CSV, XLSX, ODS) ou un export HelloAsso. Le fichier n’est pas conservé.',
    en: 'A spreadsheet (CSV, XLSX, ODS) or a HelloAsso export. The file is not kept.',
  },
  notYet: { fr: 'Rien n’est encore importé.', en: 'Nothing has been imported yet.' },
  update: { fr: 'Actualiser l’aperçu', en: 'Update the preview' },
  import: { fr: 'Importer', en: 'Import' },
  line: { fr: 'Ligne', en: 'Row' },
  name: { fr: 'Nom', en: 'Name' },
  detail: { fr: 'Détail', en: 'Details' },
  outcomes: {
    fr: {
      skipped: 'Non importées',
      added: 'À ajouter',
      updated: 'À mettre à jour',
      unchanged: 'Déjà enregistrées',
    },
    en: { skipped: 'Not imported', added: 'To add', updated: 'To update', unchanged: 'Already recorded' },
  },
  firstRows: {
    fr: (count: number) => `Seules les ${count} premières lignes sont affichées.`,
    en: (count: number) => `Only the first ${count} rows are shown.`,
  },
  nothing: { fr: 'Ce fichier n’apporte aucun changement.', en: 'This file contains no changes to import.' },
  tooLong: { fr: 'Une cellule dépasse 256 caractères.', en: 'A cell has more than 256 characters.' },
  tooLarge: {
    fr: 'Ce fichier est trop lourd. Enregistrez-le en CSV, ou importez-le en plusieurs parties.',
    en: 'This file is too large. Save it as CSV, or import it in several parts.',
  },
  cancelled: { fr: 'Commande annulée ou remboursée.', en: 'Order cancelled or refunded.' },
  cancelledButListed: {
    fr: 'Commande annulée ou remboursée. Ce nom figure dans votre liste : retirez-le si nécessaire.',
    en: 'Order cancelled or refunded. This name is on your list: remove it if necessary.',
  },
  noName: { fr: 'Le nom manque.', en: 'The name is missing.' },
  badEmail: { fr: 'L’adresse électronique n’est pas valide.', en: 'The e-mail address is not valid.' },
  repeated: {
    fr: 'Ce nom figure déjà plus haut dans le fichier.',
    en: 'This name appears earlier in the file.',
  },
} as const;

export const unreadRowWords = {
  HIDDEN: { fr: 'La ligne est masquée dans le tableur.', en: 'The row is hidden in the spreadsheet.' },
  RAGGED: { fr: 'La ligne a plus de cellules que l’en-tête.', en: 'The row has more cells than the header.' },
  NOT_CALCULATED: {
    fr: 'Une formule n’a pas de résultat. Ouvrez le fichier et enregistrez-le de nouveau.',
    en: 'A formula has no result. Open the file and save it again.',
  },
} as const;

export const storedImportWords = {
  file: shortImportWords.file,
  fileHint: {
    fr: 'Excel, ODS ou CSV. 2 Mo et 1 000 lignes au plus.',
    en: 'Excel, ODS or CSV. At most 2 MB and 1,000 rows.',
  },
  next: { fr: 'Continuer', en: 'Continue' },
  earlier: { fr: 'Imports précédents', en: 'Earlier imports' },
  date: { fr: 'Date', en: 'Date' },
  state: { fr: 'État', en: 'Status' },
  draft: { fr: 'À terminer', en: 'Not finished' },
  applied: { fr: 'Importé', en: 'Imported' },
  undone: { fr: 'Annulé', en: 'Undone' },
  abandoned: { fr: 'Abandonné', en: 'Discarded' },
  columns: { fr: 'Choisir les colonnes', en: 'Choose the columns' },
  noColumn: {
    fr: (name: string) => `Indiquez la colonne « ${name} ».`,
    en: (name: string) => `Choose the column for “${name}”.`,
  },
  preview: { fr: 'Aperçu de l’import', en: 'Import preview' },
  summary: {
    fr: (added: number, left: number) => `Lignes à importer : ${added}. Lignes ignorées : ${left}.`,
    en: (added: number, left: number) => `Rows to import: ${added}. Rows skipped: ${left}.`,
  },
  abandon: { fr: 'Abandonner l’import', en: 'Discard the import' },
  done: {
    fr: (count: number) => `Import terminé : ${counted(count, 'fr', 'ligne importée', 'lignes importées')}.`,
    en: (count: number) => `Import finished: ${counted(count, 'en', 'row')} imported.`,
  },
  undo: { fr: 'Annuler l’import', en: 'Undo the import' },
  wasUndone: { fr: 'Cet import a été annulé.', en: 'This import was undone.' },
  wasAbandoned: {
    fr: 'Cet import a été abandonné. Rien n’a été ajouté.',
    en: 'This import was discarded. Nothing was added.',
  },
} as const;

export const importRefusals = {
  IMPORT_CHANGED: {
    fr: 'Cet import a changé depuis l’affichage de la page. Vérifiez-le, puis recommencez.',
    en: 'This import has changed since the page was shown. Check it and try again.',
  },
  FILE_MISSING: { fr: 'Choisissez un fichier.', en: 'Choose a file.' },
} as const;
