import { counted } from '../base/grammar.ts';
import type { Said } from '../base/i18n.ts';
import type { ImportQuestion } from './questions.ts';

export const separatorWords = {
  used: { fr: (name: string) => `Séparateur : ${name}`, en: (name: string) => `Separator: ${name}` },
  label: { fr: 'Séparateur des colonnes', en: 'Column separator' },
  hint: {
    fr: 'Si vous le changez, le bouton en bas de la page relit le fichier.',
    en: 'If you change it, the button at the bottom of the page reads the file again.',
  },
  detected: { fr: 'automatique', en: 'automatic' },
  ';': { fr: 'point-virgule', en: 'semicolon' },
  ',': { fr: 'virgule', en: 'comma' },
  '|': { fr: 'barre verticale', en: 'vertical bar' },
  tab: { fr: 'tabulation', en: 'tab' },
} as const;

export const choiceWords = {
  title: { fr: 'Les colonnes', en: 'Columns' },
  moreOptions: { fr: 'Unités, filtre et autres options', en: 'Units, filter and other options' },
  questions: { fr: 'À préciser', en: 'Questions' },
  newQuestions: {
    fr: 'Il reste des points à préciser avant l’aperçu. Rien n’est encore importé.',
    en: 'There are more questions before the preview. Nothing has been imported yet.',
  },
  unanswered: {
    fr: (count: number) =>
      `${counted(count, 'fr', 'question est restée', 'questions sont restées')} sans réponse.`,
    en: (count: number) => `${counted(count, 'en', 'question was', 'questions were')} not answered.`,
  },
  otherAnswers: {
    fr: (count: number) => `Totem a répondu aux autres questions (${count}) : voir ou changer ses réponses`,
    en: (count: number) => `Totem has answered the other questions (${count}): see or change its answers`,
  },
  answers: {
    fr: (count: number) => `Vos réponses (${count})`,
    en: (count: number) => `Your answers (${count})`,
  },
  examples: {
    fr: (shown: string, more: number) => (more > 0 ? `${shown} ; et ${more} de plus.` : `${shown}.`),
    en: (shown: string, more: number) => (more > 0 ? `${shown}; and ${more} more.` : `${shown}.`),
  },
  guessed: {
    fr: 'Colonnes proposées d’après leurs titres et leurs valeurs : vérifiez-les.',
    en: 'The columns were matched using their headings and values. Please check them.',
  },
  noHeader: { fr: 'Aucune : la première ligne est à importer', en: 'None: the first row is data' },
  unreadColumns: {
    fr: (names: string) => `Colonnes non importées : ${names}.`,
    en: (names: string) => `Columns not imported: ${names}.`,
  },
  blankValue: {
    fr: (count: number) => `Cellule vide (${counted(count, 'fr', 'ligne')})`,
    en: (count: number) => `Empty cell (${counted(count, 'en', 'row')})`,
  },
  leaveRowsOut: { fr: 'Ne pas importer ces lignes', en: 'Do not import these rows' },
  otherTarget: {
    fr: (name: string) => `Importer plutôt : ${name}`,
    en: (name: string) => `Import instead: ${name}`,
  },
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
  tableCaption: { fr: 'Colonnes du fichier', en: 'Columns in the file' },
  holdsOf: { fr: (name: string) => `Contenu de ${name}`, en: (name: string) => `Content of ${name}` },
  noHeading: { fr: 'sans titre', en: 'no heading' },
  ignored: { fr: 'non importée', en: 'not imported' },
  noSample: { fr: 'vide', en: 'empty' },
  check: { fr: 'Aperçu', en: 'Preview' },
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
  suggested: {
    fr: (field: string, count: number) =>
      `${field} : ${count} ${count < 2 ? 'valeur classée' : 'valeurs classées'} automatiquement`,
    en: (field: string, count: number) =>
      `${field}: ${count} ${count === 1 ? 'value' : 'values'} filed automatically`,
  },
  createdColumns: { fr: 'Nouvelles colonnes', en: 'New columns' },
  suggestedHint: {
    fr: 'Pour classer une valeur autrement, cochez-la puis continuez : la question vous sera posée. Vous pourrez aussi le faire après l’import, dans les réglages.',
    en: 'To file a value differently, tick it and continue: you will be asked about it. You can also do this after the import, in the settings.',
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

type Wording = Pick<ImportQuestion, 'label' | 'options'>;

export const questionWords = {
  unreadColumn: (name: string): Said => ({
    fr: `Que contient la colonne ${name} ?`,
    en: `What does column ${name} contain?`,
  }),
  valuesSeen: (values: readonly string[]): Said => ({
    fr: `Elle pourrait changer le résultat de l’import. On y lit : ${values.map((one) => `« ${one} »`).join(', ')}.`,
    en: `It could change the result of the import. Its values include ${values.map((one) => `“${one}”`).join(', ')}.`,
  }),
  ignoreColumn: { fr: 'Autre chose : ne pas l’importer', en: 'Something else: do not import it' },
  missingColumn: (field: Said): Said => ({
    fr: `Dans quelle colonne se trouve « ${field.fr} » ?`,
    en: `Which column contains “${field.en}”?`,
  }),
  emptyColumn: (name: string): Said => ({
    fr: `La colonne « ${name} » est vide.`,
    en: `The column “${name}” is empty.`,
  }),
  noOtherColumn: { fr: 'Aucune de ces colonnes', en: 'None of these columns' },
  missingColumnHint: {
    fr: 'Cette information est obligatoire. Si le fichier ne la contient pas, ajoutez-lui une colonne.',
    en: 'This information is required. If the file does not have it, add a column to it.',
  },
  missingColumnsHint: (fields: readonly Said[]): Said => ({
    fr: `Si le fichier ne contient pas cette information, ajoutez-lui l’une de ces colonnes, puis envoyez-le de nouveau : ${fields.map((one) => one.fr).join(', ')}.`,
    en: `If the file does not have this information, add one of these columns and upload it again: ${fields.map((one) => one.en).join(', ')}.`,
  }),
  dateOrder: (example: string): Wording => ({
    label: {
      fr: `Comment lire les dates, par exemple ${example.slice(0, 30)} ?`,
      en: `How should the dates be read, for example ${example.slice(0, 30)}?`,
    },
    options: [
      { value: 'day-first', label: choiceWords.dayFirst },
      { value: 'month-first', label: choiceWords.monthFirst },
    ],
  }),
  decimalMark: (example: string): Wording => {
    const [mark, other] = /\d,\d{3}/.test(example) ? [',', '.'] : ['.', ','];
    return {
      label: {
        fr: `Comment lire les nombres, par exemple ${example.slice(0, 30)} ?`,
        en: `How should the numbers be read, for example ${example.slice(0, 30)}?`,
      },
      options: [
        {
          value: other,
          label: { fr: `1${mark}500 vaut mille cinq cents`, en: `1${mark}500 is one thousand five hundred` },
        },
        { value: mark, label: { fr: `1${mark}500 vaut un et demi`, en: `1${mark}500 is one and a half` } },
        { value: 'skip', label: { fr: 'Ne pas importer ces nombres', en: 'Do not import these numbers' } },
      ],
    };
  },
} as const;

export const choiceFaultWords = {
  unanswered: { fr: 'Choisissez une réponse.', en: 'Choose an answer.' },
  twice: (field: Said): Said => ({
    fr: `Deux colonnes sont associées au même champ : ${field.fr}.`,
    en: `Two columns are mapped to the same field: ${field.en}.`,
  }),
  unit: (name: string): Said => ({
    fr: `Choisissez l’unité de la colonne ${name} : le fichier ne l’indique pas clairement.`,
    en: `Choose the unit of column ${name}: the file does not state it clearly.`,
  }),
  implausibleUnit: (name: string): Said => ({
    fr: `Choisissez l’unité de la colonne ${name} : ses montants sont peu vraisemblables dans l’unité prévue.`,
    en: `Choose the unit of column ${name}: its amounts are unlikely in the expected unit.`,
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

export const personWords = {
  erased: {
    fr: 'Cette personne a fait effacer ses données. Si elle est revenue, ou si c’est un homonyme, ajoutez-la par le formulaire.',
    en: 'This person had their data erased. If they have come back, or this is a namesake, add them with the form.',
  },
  noName: { fr: 'Le nom manque.', en: 'The name is missing.' },
  badEmail: { fr: 'L’adresse électronique n’est pas valide.', en: 'The e-mail address is not valid.' },
  tooLong: { fr: 'Une cellule dépasse 256 caractères.', en: 'A cell has more than 256 characters.' },
  whichPerson: (person: string): Said => ({
    fr: `${person} figure-t-il ou elle déjà dans votre liste ?`,
    en: `Is ${person} already on your list?`,
  }),
  samePerson: (person: string): Said => ({ fr: `Oui, c’est ${person}`, en: `Yes, as ${person}` }),
  otherPerson: { fr: 'Non, c’est une autre personne', en: 'No, this is somebody else' },
  valueLeftOut: (text: string, column: string): Said => ({
    fr: `La colonne ${column} ${text === '' ? 'est vide' : `indique « ${text.slice(0, 60).toWellFormed()} »`}.`,
    en: `Column ${column} ${text === '' ? 'is empty' : `says “${text.slice(0, 60).toWellFormed()}”`}.`,
  }),
  sameAsRow: (line: number): Said => ({ fr: `Voir la ligne ${line}.`, en: `See row ${line}.` }),
  editedSince: {
    fr: 'Modifiée depuis le dernier import : votre saisie est conservée.',
    en: 'Edited since the last import: your changes are kept.',
  },
  removedSince: {
    fr: 'Retirée de la liste depuis le dernier import.',
    en: 'Removed from the list since the last import.',
  },
  addAgain: {
    name: 'add-again',
    label: {
      fr: 'Ces lignes ont été retirées de votre liste. Faut-il les ajouter de nouveau ?',
      en: 'These rows were removed from your list. Should they be added again?',
    },
    options: [
      { value: 'no', label: { fr: 'Non, ne pas les importer', en: 'No, do not import them' } },
      { value: 'yes', label: { fr: 'Oui, les ajouter de nouveau', en: 'Yes, add them again' } },
    ],
  },
  keepRecorded: { fr: 'Garder ce qui est enregistré', en: 'Keep what is recorded' },
  takeFile: { fr: 'Prendre ce que dit le fichier', en: 'Use what the file says' },
} as const;

export const unreadRowWords = {
  HIDDEN: { fr: 'La ligne est masquée dans le tableur.', en: 'The row is hidden in the spreadsheet.' },
  RAGGED: { fr: 'La ligne a plus de cellules que l’en-tête.', en: 'The row has more cells than the header.' },
  HEADER: { fr: 'La ligne répète l’en-tête.', en: 'The row repeats the header.' },
  TITLE: { fr: 'La ligne est le titre d’une section.', en: 'The row is the title of a section.' },
  SUMMARY: { fr: 'La ligne est un total ou une note.', en: 'The row is a total or a note.' },
  NOTHING: { fr: 'La ligne ne contient rien à importer.', en: 'The row has nothing to import.' },
  NOT_CALCULATED: {
    fr: 'Une formule n’a pas de résultat. Ouvrez le fichier et enregistrez-le de nouveau.',
    en: 'A formula has no result. Open the file and save it again.',
  },
} as const;

export const uploadWords = {
  paste: { fr: 'Ou collez les lignes de votre tableur', en: 'Or paste the rows from your spreadsheet' },
  pasted: { fr: 'Lignes collées', en: 'Pasted rows' },
  notBoth: {
    fr: 'Choisissez un fichier ou collez des lignes, pas les deux.',
    en: 'Choose a file or paste rows, not both.',
  },
  file: { fr: 'Fichier', en: 'File' },
  notKept: {
    fr: 'Excel, ODS ou CSV, tel que votre logiciel l’exporte. Le fichier n’est pas conservé.',
    en: 'Excel, ODS or CSV, as your software exports it. The file is not kept.',
  },
  next: { fr: 'Continuer', en: 'Continue' },
  tooLarge: {
    fr: 'Ce fichier est trop lourd. Enregistrez-le en CSV, ou importez-le en plusieurs parties.',
    en: 'This file is too large. Save it as CSV, or import it in several parts.',
  },
} as const;

export const previewWords = {
  title: { fr: 'Aperçu de l’import', en: 'Import preview' },
  notYet: { fr: 'Rien n’est encore importé.', en: 'Nothing has been imported yet.' },
  changed: {
    fr: 'L’aperçu a changé. Rien n’est encore importé : vérifiez-le, puis confirmez.',
    en: 'The preview has changed. Nothing has been imported yet: check it, then confirm.',
  },
  update: { fr: 'Actualiser l’aperçu', en: 'Update the preview' },
  nothing: { fr: 'Ce fichier n’apporte aucun changement.', en: 'This file contains no changes to import.' },
  line: { fr: 'Ligne', en: 'Row' },
  name: { fr: 'Nom', en: 'Name' },
  detail: { fr: 'Détail', en: 'Details' },
  rowCount: {
    fr: (count: number) => `${counted(count, 'fr', 'ligne lue', 'lignes lues')}`,
    en: (count: number) => `${counted(count, 'en', 'row')} read`,
  },
  outcomes: {
    fr: {
      skipped: 'Non importées',
      added: 'À ajouter',
      updated: 'À mettre à jour',
      merged: 'Regroupées avec une autre ligne',
      unchanged: 'Déjà enregistrées',
      empty: 'Rien à enregistrer',
    },
    en: {
      skipped: 'Not imported',
      added: 'To add',
      updated: 'To update',
      merged: 'Combined with another row',
      unchanged: 'Already recorded',
      empty: 'Nothing to record',
    },
  },
  otherSkipped: {
    fr: (count: number) => `Autres lignes non importées (${count})`,
    en: (count: number) => `Other rows not imported (${count})`,
  },
  firstRows: {
    fr: (count: number) => `Seules les ${count} premières lignes sont affichées.`,
    en: (count: number) => `Only the first ${count} rows are shown.`,
  },
  titleRow: {
    fr: (line: number, text: string) =>
      `La ligne ${line}, au-dessus de l’en-tête, n’est pas importée : ${text}`,
    en: (line: number, text: string) => `Row ${line}, above the header, is not imported: ${text}`,
  },
  unitRow: {
    fr: (line: number, text: string) => `La ligne ${line} donne les unités : ${text}`,
    en: (line: number, text: string) => `Row ${line} gives the units: ${text}`,
  },
  filteredOut: {
    fr: (count: number) => `Lignes écartées par le filtre : ${count}.`,
    en: (count: number) => `Rows left out by the filter: ${count}.`,
  },
} as const;

export const storedImportWords = {
  fileHint: {
    fr: 'Excel, ODS ou CSV, de 10 Mo au plus.',
    en: 'Excel, ODS or CSV, up to 10 MB.',
  },
  earlier: { fr: 'Imports précédents', en: 'Earlier imports' },
  date: { fr: 'Date', en: 'Date' },
  state: { fr: 'État', en: 'Status' },
  draft: { fr: 'À terminer', en: 'Not finished' },
  applied: { fr: 'Importé', en: 'Imported' },
  undone: { fr: 'Annulé', en: 'Undone' },
  abandoned: { fr: 'Abandonné', en: 'Discarded' },
  abandon: { fr: 'Abandonner l’import', en: 'Discard the import' },
  done: {
    fr: (count: number) => `Import terminé : ${counted(count, 'fr', 'ligne importée', 'lignes importées')}.`,
    en: (count: number) => `Import finished: ${counted(count, 'en', 'row')} imported.`,
  },
  undoTitle: { fr: 'Annuler cet import', en: 'Undo this import' },
  undo: { fr: 'Annuler tout l’import', en: 'Undo the whole import' },
  wasUndone: { fr: 'Cet import a été annulé.', en: 'This import was undone.' },
  wasAbandoned: {
    fr: 'Cet import a été abandonné. Rien n’a été ajouté.',
    en: 'This import was discarded. Nothing was added.',
  },
} as const;

export const importRefusals = {
  CHOICES_CHANGED: {
    fr: 'D’autres choix ont été enregistrés pour ce fichier depuis l’ouverture de cette page. Envoyez de nouveau les vôtres pour les remplacer.',
    en: 'Other choices were saved for this file since you opened this page. Send yours again to replace them.',
  },
  IMPORT_CHANGED: {
    fr: 'Cet import a changé depuis l’affichage de la page. Vérifiez-le, puis recommencez.',
    en: 'This import has changed since the page was shown. Check it and try again.',
  },
  FILE_TYPE_NOT_ALLOWED: {
    fr: 'Le nom doit finir par .csv, .tsv, .txt, .xlsx, .ods ou .zip. Pour un ancien classeur .xls, ouvrez-le dans votre tableur, puis choisissez « Enregistrer sous » et le format .xlsx.',
    en: 'The name must end in .csv, .tsv, .txt, .xlsx, .ods or .zip. For an old .xls workbook, open it in your spreadsheet, then choose “Save as” and the .xlsx format.',
  },
  FILE_MISSING: { fr: 'Choisissez un fichier.', en: 'Choose a file.' },
} as const;
