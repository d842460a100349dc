import type { Said } from '#kit/base/i18n.ts';
import type { MemberColumn } from './import.rules.ts';

/** The headings of the template: French, as the files of French offices are. */
export const columnNames: Readonly<Record<MemberColumn, string>> = {
  number: 'Numéro de siège',
  name: 'Nom',
  group: 'Groupe',
  starts: 'Début',
  email: 'E-mail',
};

export const columnHints: Readonly<Record<MemberColumn, Said>> = {
  number: { fr: '1, 2, 3…', en: '1, 2, 3…' },
  name: { fr: 'prénom et nom', en: 'first name and surname' },
  group: {
    fr: 'si le groupe n’existe pas, vous pourrez le créer',
    en: 'if the group does not exist, you can create it',
  },
  starts: { fr: '12/04/2026 ou 2026-04-12', en: '12/04/2026 or 2026-04-12' },
  email: { fr: 'vide si l’adresse n’est pas connue', en: 'blank if not known' },
};

/** The import of members from a file. The keys in capitals are the codes of the refusals. */
export const membersImportWords = {
  title: { fr: 'Importer une liste de membres', en: 'Import a list of members' },
  lead: {
    fr: 'Importez un tableau avec une ligne par membre. Un aperçu s’affiche d’abord. Rien n’est enregistré tant qu’une ligne est à corriger.',
    en: 'Upload a table with one row per member. You will see a preview first. Nothing is saved until every row is correct.',
  },
  rehearsalOnly: {
    fr: 'Vous ne pouvez pas importer de membres dans une assemblée de répétition. L’import est réservé aux assemblées réelles.',
    en: 'This is a practice assembly. You can only import members into a real assembly.',
  },
  columnsTitle: { fr: 'Les colonnes', en: 'Columns' },
  columnsHint: {
    fr: 'Toutes les colonnes sont obligatoires, sauf l’e-mail. Leur ordre, les accents et les majuscules des en-têtes sont sans importance. Le prénom peut figurer dans une colonne séparée. Les fichiers du Répertoire national des élus sont acceptés tels quels.',
    en: 'All columns are required except the email. They can be in any order. Accents and capitals in headings do not matter. First names can have their own column. Files from the Répertoire national des élus work as they are.',
  },
  column: { fr: 'Colonne', en: 'Column' },
  template: { fr: 'Télécharger un modèle (CSV)', en: 'Download a template (CSV)' },
  templateName: { fr: 'Membre 1 (exemple à remplacer)', en: 'Membre 1 (exemple à remplacer)' },
  templateGroup: { fr: 'Groupe 1 (exemple à remplacer)', en: 'Groupe 1 (exemple à remplacer)' },
  file: { fr: 'Fichier', en: 'File' },
  fileHint: {
    fr: 'CSV, TSV, XLSX, ODS ou zip. 100 Mo et 1 000 membres au plus.',
    en: 'CSV, TSV, XLSX, ODS or zip. At most 100 MB and 1,000 members.',
  },
  assembly: {
    fr: 'Assemblée à importer du Répertoire national des élus',
    en: 'Assembly to import from the Répertoire national des élus',
  },
  assemblyHint: {
    fr: 'Pour un fichier national ou départemental : le code INSEE de la commune, le SIREN de l’intercommunalité, ou son nom.',
    en: 'For a national or departmental file: the commune’s INSEE code, the intermunicipal body’s SIREN, or its name.',
  },
  ASSEMBLY_TO_CHOOSE: {
    fr: 'Le fichier contient plusieurs assemblées. Indiquez la vôtre, et choisissez de nouveau le fichier.',
    en: 'The file contains several assemblies. Select yours, then choose the file again.',
  },
  ASSEMBLY_NOT_IN_FILE: {
    fr: 'Cette assemblée n’est pas dans le fichier. Vérifiez son nom ou son code, puis choisissez de nouveau le fichier.',
    en: 'This assembly is not in the file. Check its name or code, then choose the file again.',
  },
  rneOf: {
    fr: (name: string) => `Répertoire national des élus : ${name}.`,
    en: (name: string) => `Répertoire national des élus: ${name}.`,
  },
  seatsProposed: {
    fr: 'Ce fichier ne contient pas de numéros de siège : les sièges libres sont proposés dans l’ordre du fichier. S’il n’y a pas assez de sièges libres, les dernières lignes restent sans numéro.',
    en: 'This file has no seat numbers, so free seats are suggested in file order. If there are too few, the last rows get no number.',
  },
  groupProposed: {
    fr: (name: string) =>
      `Ce fichier n’indique pas les groupes : « ${name} » est proposé. Pour les indiquer, téléchargez la liste, complétez-la et importez-la.`,
    en: (name: string) =>
      `This file has no groups, so “${name}” is suggested. To assign members to groups, download the list, add the groups and upload it again.`,
  },
  downloadAll: { fr: 'Télécharger la liste à compléter (CSV)', en: 'Download the list to complete (CSV)' },
  sheetRead: {
    fr: (name: string) => `Seule la feuille « ${name} » est lue.`,
    en: (name: string) => `Only the sheet "${name}" is read.`,
  },
  encodingGuessed: {
    fr: (name: string) =>
      `Encodage reconnu : ${name === 'mixed' ? 'plusieurs' : name}. Vérifiez les accents.`,
    en: (name: string) => `Encoding detected: ${name}. Check the accents.`,
  },
  orderAssumed: {
    fr: 'Les dates sont lues au format jour/mois. Si les vôtres sont au format mois/jour, écrivez-les ainsi : 2026-04-12.',
    en: 'Dates are read as day/month. If yours are month/day, write them like this: 2026-04-12.',
  },
  setAside: {
    fr: (lines: string) => `Totaux, notes ou en-têtes répétés, laissés de côté : ligne ${lines}.`,
    en: (lines: string) => `Totals, notes or repeated headers left out: line ${lines}.`,
  },
  read: { fr: 'Aperçu', en: 'Preview' },
  readAgain: { fr: 'Aperçu d’un autre fichier', en: 'Preview another file' },
  previewTitle: { fr: 'Aperçu de l’import', en: 'Import preview' },
  rowsRead: {
    fr: (rows: number) => (rows === 1 ? '1 ligne lue' : `${rows} lignes lues`),
    en: (rows: number) => (rows === 1 ? '1 row read' : `${rows} rows read`),
  },
  rowsFaulty: {
    fr: (rows: number) => (rows === 0 ? 'aucune à corriger' : `${rows} à corriger`),
    en: (rows: number) => (rows === 0 ? 'none to correct' : `${rows} to correct`),
  },
  ignored: {
    fr: (names: string) => `Colonnes non reprises : ${names}.`,
    en: (names: string) => `Columns ignored: ${names}.`,
  },
  nothingWritten: {
    fr: 'Rien n’a été enregistré. Corrigez le fichier, puis importez-le de nouveau.',
    en: 'Nothing was saved. Correct the file, then upload it again.',
  },
  faultsCaption: { fr: 'Lignes à corriger', en: 'Rows to correct' },
  downloadRefused: {
    fr: 'Télécharger les lignes à corriger (CSV)',
    en: 'Download the rows to correct (CSV)',
  },
  line: { fr: 'Ligne', en: 'Line' },
  reason: { fr: 'Motif', en: 'Reason' },
  notGiven: { fr: 'vide', en: 'blank' },
  goodCaption: { fr: 'Membres à importer', en: 'Members to import' },
  rowsGood: {
    fr: (n: number) => (n === 1 ? '1 membre' : `${n} membres`),
    en: (n: number) => (n === 1 ? '1 member' : `${n} members`),
  },
  newGroupsTitle: { fr: 'Groupes à créer', en: 'Groups to create' },
  newGroupsHint: {
    fr: 'L’assemblée n’a pas ces groupes. Cochez ceux à créer ; si c’est une faute de frappe, corrigez plutôt le fichier.',
    en: 'These groups do not exist yet. Tick the ones to create. If a name is misspelt, correct the file instead.',
  },
  createGroup: { fr: (name: string) => `Créer « ${name} »`, en: (name: string) => `Create "${name}"` },
  groupToCreate: { fr: 'groupe à créer', en: 'group to create' },
  confirm: {
    fr: (rows: number) => (rows === 1 ? 'Installer ce membre' : `Installer ces ${rows} membres`),
    en: (rows: number) => (rows === 1 ? 'Import this member' : `Import these ${rows} members`),
  },
  emailUnknown: { fr: 'non connu', en: 'not known' },
  confirmHint: {
    fr: 'Tous les membres sont importés en une fois. Ceux qui ont une adresse électronique reçoivent un message.',
    en: 'All members are imported at once. Those with an e-mail address receive a message.',
  },
  atLine: { fr: (n: number) => ` (ligne ${n})`, en: (n: number) => ` (line ${n})` },
  FILE_MISSING: { fr: 'Choisissez un fichier.', en: 'Choose a file.' },
  FILE_TOO_LARGE: { fr: 'Ce fichier dépasse 100 Mo.', en: 'This file is over 100 MB.' },
  FILE_TYPE_NOT_ALLOWED: {
    fr: 'Choisissez un fichier .csv, .tsv, .txt, .xlsx, .ods ou .zip. Depuis un tableur : « Enregistrer sous », XLSX.',
    en: 'Choose a .csv, .tsv, .txt, .xlsx, .ods or .zip file. In your spreadsheet software, use “Save as” and choose XLSX.',
  },
  FILE_CONTENT_MISMATCH: {
    fr: 'Le contenu ne correspond pas à l’extension : c’est peut-être un PDF, une image, un classeur renommé ou protégé.',
    en: 'The content does not match the extension. It may be a PDF, an image, or a renamed or protected workbook.',
  },
  FILE_EMPTY: { fr: 'Ce fichier est vide.', en: 'This file is empty.' },
  FILE_NAME_INVALID: { fr: 'Ce nom de fichier n’est pas valide.', en: 'This file name is not valid.' },
  TOO_MANY_FILES: { fr: 'Envoyez un seul fichier à la fois.', en: 'Upload one file at a time.' },
  FORM_UNREADABLE: {
    fr: 'L’envoi s’est interrompu. Recommencez.',
    en: 'The upload was interrupted. Try again.',
  },
  FILE_COLUMN_MISSING: { fr: 'Il manque la colonne', en: 'Missing column' },
  FILE_COLUMN_TWICE: { fr: 'Colonne en double :', en: 'Duplicate column' },
  FILE_NO_ROWS: {
    fr: 'Il n’y a aucune ligne sous les en-têtes.',
    en: 'There are no rows below the headings.',
  },
  FILE_TOO_LONG: {
    fr: 'Le fichier dépasse 1 000 membres ou 250 ko de texte.',
    en: 'The file has more than 1,000 members or 250 kB of text.',
  },
  FILE_HAS_FAULTS: {
    fr: 'Des lignes sont à corriger : rien n’a été enregistré.',
    en: 'Some rows need correcting. Nothing was saved.',
  },
  GROUPS_NOT_ACCEPTED: {
    fr: 'Cochez tous les groupes à créer, ou corrigez le fichier : rien n’a été enregistré.',
    en: 'Tick every group to create, or correct the file: nothing was recorded.',
  },
  SEATS_TAKEN_MEANWHILE: {
    fr: 'Un de ces sièges vient d’être pourvu : rien n’a été enregistré.',
    en: 'One of these seats was just taken: nothing was recorded.',
  },
  PERSON_SITS_MEANWHILE: {
    fr: 'Une de ces personnes occupe déjà un siège : rien n’a été enregistré.',
    en: 'One of these people already holds a seat: nothing was recorded.',
  },
  PERSON_SUBSTITUTES: {
    fr: 'Une de ces personnes est suppléante d’un siège à cette date. Mettez d’abord fin à sa suppléance. Rien n’a été enregistré.',
    en: 'One of these people is a substitute on that date. End that appointment first. Nothing was saved.',
  },
  IMPORT_NOT_IN_REHEARSAL: {
    fr: 'Vous ne pouvez pas importer de membres dans une assemblée de répétition.',
    en: 'You cannot import members into a practice assembly.',
  },
  GARBLED: {
    fr: 'texte abîmé par une conversion (« Ã© » pour « é ») : repartez du fichier d’origine',
    en: 'text damaged by a conversion ("Ã©" for "é"): use the original file',
  },
  CELLS_BEYOND: {
    fr: 'plus de cellules que d’en-têtes : vérifiez s’il y a un séparateur en trop',
    en: 'more cells than headings: check for an extra separator',
  },
  NUMBER_INVALID: { fr: 'numéro de siège absent ou illisible', en: 'seat number missing or unreadable' },
  SEAT_UNKNOWN: { fr: 'l’assemblée n’a pas ce siège', en: 'the assembly has no such seat' },
  SEAT_TWICE: { fr: 'siège indiqué deux fois', en: 'seat listed twice' },
  SEAT_HELD: { fr: 'siège déjà occupé à cette date', en: 'seat already taken on that date' },
  ROLE_TWICE: { fr: 'fonction indiquée deux fois', en: 'role listed twice' },
  NAME_REQUIRED: { fr: 'nom absent', en: 'name missing' },
  NAME_TOO_LONG: { fr: 'nom de plus de 200 caractères', en: 'name over 200 characters' },
  PERSON_TWICE: {
    fr: 'personne en double : même nom ou même adresse électronique',
    en: 'person listed twice: same name or e-mail address',
  },
  PERSON_SITS_ALREADY: { fr: 'cette personne siège déjà', en: 'this person is already a member' },
  GROUP_REQUIRED: { fr: 'groupe absent', en: 'group missing' },
  GROUP_TOO_LONG: { fr: 'nom de groupe de plus de 120 caractères', en: 'group name over 120 characters' },
  START_INVALID: {
    fr: 'date de début absente ou illisible : écrivez 12/04/2026 ou 2026-04-12',
    en: 'start date missing or not valid: use 12/04/2026 or 2026-04-12',
  },
  START_AMBIGUOUS: {
    fr: 'la colonne mélange jour/mois et mois/jour : utilisez le format 2026-04-12',
    en: 'the column mixes day/month and month/day dates: use the format 2026-04-12',
  },
  EMAIL_INVALID: { fr: 'adresse électronique incomplète', en: 'incomplete e-mail address' },
} as const;
