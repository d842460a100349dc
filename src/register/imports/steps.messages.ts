/** What is said where columns are chosen, where the difference is read, and after it was written. */
export const importStepsWords = {
  columnsTitle: { fr: 'Les colonnes', en: 'Columns' },
  columnsLead: {
    fr: 'Indiquez ce que contient chaque colonne. Les colonnes non importées restent dans le fichier.',
    en: 'Choose what each column contains. Columns that are not imported stay in the file.',
  },
  howRead: { fr: 'Comment le fichier est lu', en: 'How the file is read' },
  sheet: { fr: 'Feuille', en: 'Sheet' },
  hiddenSheet: { fr: (name: string) => `${name} (masquée)`, en: (name: string) => `${name} (hidden)` },
  valuesLegend: { fr: 'Dates et unités', en: 'Dates and units' },
  dateOrder: {
    fr: (name: string) => `Ordre des dates de la colonne ${name}`,
    en: (name: string) => `Date order of column ${name}`,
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
  storedAs: { fr: (value: string) => `, soit ${value}`, en: (value: string) => `, stored as ${value}` },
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
  remembered: {
    fr: (day: string) => `Colonnes reprises du dernier import de cette source, ${day}.`,
    en: (day: string) => `Columns taken from the last import of this source, ${day}.`,
  },
  guessed: {
    fr: 'Colonnes proposées d’après leurs titres : vérifiez-les.',
    en: 'The columns were suggested from their headings. Please check them.',
  },
  tableCaption: { fr: 'Colonnes du fichier', en: 'Columns in the file' },
  column: { fr: 'Colonne', en: 'Column' },
  samples: { fr: 'Premières valeurs', en: 'First values' },
  holds: { fr: 'Contient', en: 'Contains' },
  holdsOf: { fr: (name: string) => `Contenu de ${name}`, en: (name: string) => `Content of ${name}` },
  noHeading: { fr: 'sans titre', en: 'no heading' },
  ignored: { fr: 'non importée', en: 'not imported' },
  noSample: { fr: 'vide', en: 'empty' },
  defaultKind: {
    fr: 'Type d’acteur par défaut',
    en: 'Default organisation type',
  },
  defaultKindHint: {
    fr: 'Utilisé pour les nouvelles fiches sans type reconnu. Sans type par défaut, ces lignes sont refusées.',
    en: 'Used for new profiles with no recognised type. Without a default, these rows are rejected.',
  },
  noKind: { fr: 'Aucun : refuser ces lignes', en: 'None: reject these rows' },
  check: { fr: 'Aperçu', en: 'Preview' },
  NAME_NOT_MAPPED: {
    fr: 'Une colonne doit contenir le nom. C’est celui de l’organisation, pas celui d’un contact.',
    en: 'Choose the column with the organisation’s name (not a contact’s name).',
  },
  figure: { fr: (name: string) => `chiffre : ${name}`, en: (name: string) => `figure: ${name}` },
  FIGURE_WITHOUT_YEAR: {
    fr: 'L’en-tête d’une colonne de chiffres doit indiquer l’année, par exemple « Effectif 2013 ».',
    en: 'The heading of a figure column must include the year, for example "Staff 2013".',
  },
  FIGURE_UNIT: {
    fr: 'L’en-tête indique une autre devise, ou une unité non prise en charge. Convertissez la colonne en euros, milliers, millions ou milliards.',
    en: 'The heading states another currency, or an unsupported unit. Convert the column to euros, thousands, millions or billions.',
  },
  FIGURE_TWICE: {
    fr: 'Deux colonnes contiennent le même chiffre de la même année.',
    en: 'Two columns contain the same figure for the same year.',
  },
  FIELD_TWICE: {
    fr: 'Deux colonnes ont le même contenu',
    en: 'The same content is selected for two columns',
  },
  SHEET_UNKNOWN: { fr: 'Cette feuille n’est pas dans le fichier.', en: 'This sheet is not in the file.' },
  filter: { fr: 'N’importer qu’une partie des lignes', en: 'Import only some of the rows' },
  filterColumn: { fr: 'Colonne à filtrer', en: 'Column to filter on' },
  filterNone: { fr: 'Aucune : toutes les lignes', en: 'None: all rows' },
  filterValues: { fr: 'Valeurs à garder', en: 'Values to keep' },
  filterHint: {
    fr: 'Par exemple votre région dans un fichier national. Séparez plusieurs valeurs par un point-virgule.',
    en: 'For instance your region in a national file. Separate several values with a semicolon.',
  },
  filtered: { fr: 'Lignes retenues', en: 'Rows kept' },
  FILTER_INCOMPLETE: {
    fr: 'Pour filtrer les lignes, indiquez la colonne et les valeurs à garder.',
    en: 'To filter rows, enter both the column and the values to keep.',
  },
  NO_ROW_KEPT: {
    fr: 'Aucune ligne n’a l’une de ces valeurs dans la colonne à filtrer.',
    en: 'No row has one of these values in the column to filter on.',
  },
  NO_ROW_BELOW: { fr: 'Il n’y a aucune ligne sous cet en-tête.', en: 'There is no row below this header.' },
  NO_LONGER_A_DRAFT: { fr: 'Cet import n’est plus un brouillon.', en: 'This import is no longer a draft.' },

  dryRun: { fr: 'Aperçu : rien n’est encore importé', en: 'Preview: nothing has been imported yet' },
  whatHappened: { fr: 'Résultat de l’import', en: 'Import results' },
  whatWould: { fr: 'Résultat prévu', en: 'Expected results' },
  valuesTitle: { fr: 'Valeurs', en: 'Values' },
  changeColumns: { fr: 'Modifier les colonnes', en: 'Edit the columns' },
  confirm: {
    fr: (created: number, updated: number, texts: readonly [string, string]) =>
      `Importer : ${texts[0]} ${created < 2 ? 'fiche créée' : 'fiches créées'}, ${texts[1]} ${updated < 2 ? 'complétée' : 'complétées'}`,
    en: (created: number, _updated: number, texts: readonly [string, string]) =>
      `Import: ${texts[0]} new ${created === 1 ? 'profile' : 'profiles'}, ${texts[1]} updated`,
  },
  confirmTicked: { fr: 'Importer les lignes cochées', en: 'Import the selected rows' },
  confirmHint: {
    fr: 'Les lignes refusées ne sont pas importées. Vous pourrez annuler tout l’import.',
    en: 'Rejected rows are not imported. You can undo the whole import later.',
  },
  nothing: {
    fr: 'Ce fichier ne changerait rien : ses données ont déjà été importées depuis cette source.',
    en: 'This file would change nothing: its data was already imported from this source.',
  },
  nothingGood: {
    fr: 'Aucune ligne ne peut être importée telle quelle.',
    en: 'No row can be imported as it is.',
  },
  acceptTitle: { fr: 'Lignes mises de côté', en: 'Rows set aside' },
  acceptHint: {
    fr: 'Cochez les lignes qui sont bien des organisations. Les autres ne seront pas importées.',
    en: 'Select the rows that really are organisations. The others will not be imported.',
  },
  accept: {
    fr: (line: string, name: string) => `Ligne ${line}, « ${name} »`,
    en: (line: string, name: string) => `Row ${line}, "${name}"`,
  },
  moreAlerts: {
    fr: (count: string) => `Autres lignes à corriger dans le fichier : ${count}.`,
    en: (count: string) => `Other rows to correct in the file: ${count}.`,
  },
  abandon: { fr: 'Abandonner ce brouillon', en: 'Discard this draft' },
  downloadRefused: {
    fr: 'Télécharger les lignes refusées ou mises de côté, avec leur motif (CSV)',
    en: 'Download the rows rejected or set aside, with the reasons (CSV)',
  },
  line: { fr: 'Ligne', en: 'Line' },
  name: { fr: 'Nom', en: 'Name' },
  remarks: { fr: 'Remarques', en: 'Remarks' },
  changes: { fr: 'Ce qui change', en: 'What changes' },
  reason: { fr: 'Motif', en: 'Reason' },
  noChange: { fr: 'rien', en: 'nothing' },
  noRow: { fr: 'Aucune ligne.', en: 'No rows.' },
  readAsText: { fr: (text: string) => ` : « ${text} »`, en: (text: string) => `: "${text}"` },
  atLines: {
    fr: (lines: string) => ` (ligne ${lines})`,
    en: (lines: string) => ` (line ${lines})`,
  },
  becomes: {
    fr: (before: string, after: string) => `${before} → ${after}`,
    en: (before: string, after: string) => `${before} → ${after}`,
  },
  unknown: { fr: 'non connu', en: 'not known' },

  VALUE_CHOSEN: {
    fr: 'l’équipe a choisi d’afficher une de ses valeurs',
    en: 'the team chose to show one of its values',
  },
  archiveFirst: {
    fr: 'si elle a été modifiée à la main, archivez-la d’abord',
    en: 'if it was edited by hand, archive it first',
  },
  LATER_IMPORT: {
    fr: 'une autre source l’a complétée depuis',
    en: 'another source has updated it since',
  },
  MERGED: {
    fr: 'cette fiche a été fusionnée avec une autre depuis ; annulez d’abord la fusion',
    en: 'this profile has been merged with another since; undo the merge first',
  },
  UNIT_LINKED: {
    fr: 'l’équipe l’a liée à une unité légale : annulez d’abord cette décision (Recherche des SIREN)',
    en: 'the team linked it to a legal unit: undo that decision first (SIREN matching)',
  },
  RELATION_ADDED: {
    fr: 'un lien avec un autre acteur en dépend',
    en: 'a link with another organisation depends on it',
  },

  undoTitle: { fr: 'Annuler cet import', en: 'Undo this import' },
  undoLead: {
    fr: 'Les valeurs importées et les fiches créées sont retirées de l’annuaire. La page de ces fiches indique « retirée ». L’historique est conservé.',
    en: 'The imported values and the new profiles are removed from the directory. Their pages show "withdrawn". The history is kept.',
  },
  undo: { fr: 'Annuler tout l’import', en: 'Undo the whole import' },
  appliedNotice: { fr: (day: string) => `Importé le ${day}.`, en: (day: string) => `Imported on ${day}.` },
  undoneNotice: {
    fr: (day: string) => `Annulé le ${day}. Son contenu reste consultable ci-dessous.`,
    en: (day: string) => `Undone on ${day}. You can still see its content below.`,
  },
  seeActors: { fr: 'Voir les acteurs', en: 'Open the directory' },
  working: { fr: 'En cours :', en: 'In progress:' },
  reading: {
    fr: (done: string) => `lecture du fichier, ligne ${done}.`,
    en: (done: string) => `reading the file, row ${done}.`,
  },
  judging: { fr: () => 'comparaison avec le registre.', en: () => 'comparing with the register.' },
  writing: {
    fr: (done: string) => `enregistrement, ligne ${done}. Les données seront visibles à la fin.`,
    en: (done: string) => `saving, row ${done}. The data will be visible when this is finished.`,
  },
  failed: {
    fr: () => 'La dernière tentative a échoué : rien n’a été importé. Vous pouvez recommencer.',
    en: () => 'The last attempt failed and nothing was imported. You can try again.',
  },
  refresh: { fr: 'Actualiser', en: 'Refresh' },
} as const;

export const importRefusals = {
  NOT_A_DRAFT: { fr: 'Cet import n’est plus un brouillon.', en: 'This import is no longer a draft.' },
  NOT_JUDGED: { fr: 'Choisissez d’abord les colonnes.', en: 'Choose the columns first.' },
  REGISTER_MOVED: {
    fr: 'Le registre a changé depuis l’aperçu. Rien n’a été importé : vérifiez ce nouvel aperçu.',
    en: 'The register has changed since the preview. Nothing was imported: check this new preview.',
  },
  NOTHING_TO_IMPORT: { fr: 'Il n’y a rien à importer.', en: 'There is nothing to import.' },
  NOT_APPLIED: {
    fr: 'Cet import n’a pas été validé, ou il est déjà annulé.',
    en: 'This import was not confirmed, or has already been undone.',
  },
  DECISIONS_REST_ON_IT: {
    fr: 'Cet import ne peut pas être annulé : des modifications plus récentes en dépendent. Annulez-les d’abord.',
    en: 'This import cannot be undone because later changes depend on it. Undo them first.',
  },
} as const;
