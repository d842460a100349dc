import { counted } from '#kit/base/grammar.ts';

export const importWords = {
  title: { fr: 'Importer des labels antérieurs', en: 'Import earlier labels' },
  lead: {
    fr: 'Une ligne par label. Seul le titre est obligatoire. Les autres colonnes possibles sont : date, date de fin, structure porteuse, départements, territoire, appel, source et lien. Vous verrez un aperçu avant l’import.',
    en: 'One row per label. Only the title is required. The other possible columns are: date, end date, lead organisation, departments, territory, call, source and link. You will see a preview before importing.',
  },
  file: { fr: 'Fichier', en: 'File' },
  fileHint: {
    fr: 'Excel, ODS ou CSV. 2 Mo et 1 000 lignes au plus.',
    en: 'Excel, ODS or CSV. At most 2 MB and 1,000 rows.',
  },
  sourceHint: {
    fr: 'Elle est publiée avec chaque label qui n’a pas sa propre source dans le fichier.',
    en: 'It is published with each label that has no source of its own in the file.',
  },
  next: { fr: 'Continuer', en: 'Continue' },
  earlier: { fr: 'Imports précédents', en: 'Earlier imports' },
  state: { fr: 'État', en: 'Status' },
  draft: { fr: 'À terminer', en: 'Not finished' },
  applied: { fr: 'Importé', en: 'Imported' },
  undone: { fr: 'Annulé', en: 'Undone' },
  abandoned: { fr: 'Abandonné', en: 'Discarded' },
  columns: { fr: 'Choisir les colonnes', en: 'Choose the columns' },
  preview: { fr: 'Aperçu de l’import', en: 'Import preview' },
  summary: {
    fr: (added: number, left: number) => `Labels à ajouter : ${added}. Lignes ignorées : ${left}.`,
    en: (added: number, left: number) => `Labels to add: ${added}. Rows skipped: ${left}.`,
  },
  toAdd: { fr: 'Labels à ajouter', en: 'Labels to add' },
  leftOut: { fr: 'Lignes ignorées', en: 'Rows skipped' },
  line: { fr: 'Ligne', en: 'Row' },
  why: { fr: 'Motif', en: 'Reason' },
  until: { fr: 'Date de fin', en: 'End date' },
  apply: {
    fr: (count: number) => `Importer ${counted(count, 'fr', 'label')}`,
    en: (count: number) => `Import ${counted(count, 'en', 'label')}`,
  },
  abandon: { fr: 'Abandonner l’import', en: 'Discard the import' },
  done: {
    fr: (count: number) => `Import terminé : ${counted(count, 'fr', 'label ajouté', 'labels ajoutés')}.`,
    en: (count: number) => `Import finished: ${counted(count, 'en', 'label')} added.`,
  },
  undo: { fr: 'Annuler l’import', en: 'Undo the import' },
  undoHint: {
    fr: 'Annuler l’import retire tous ses labels, même ceux corrigés depuis.',
    en: 'Undoing the import withdraws all its labels, including any corrected since.',
  },
  wasUndone: {
    fr: 'Cet import a été annulé. Ses labels sont retirés.',
    en: 'This import was undone. Its labels are withdrawn.',
  },
  wasAbandoned: {
    fr: 'Cet import a été abandonné. Aucun label n’a été ajouté.',
    en: 'This import was discarded. No labels were added.',
  },
  noTitleColumn: {
    fr: 'Indiquez la colonne qui contient le titre du label.',
    en: 'Choose the column that holds the label’s title.',
  },
} as const;

export const importRefusals = {
  IMPORT_CHANGED: {
    fr: 'Cet import a changé depuis l’affichage de la page. Vérifiez-le, puis recommencez.',
    en: 'This import has changed since the page was shown. Check it and try again.',
  },
  FILE_MISSING: { fr: 'Choisissez un fichier.', en: 'Choose a file.' },
} as const;

export const rowFaults = {
  HIDDEN: { fr: 'La ligne est masquée dans le fichier.', en: 'The row is hidden in the file.' },
  RAGGED: { fr: 'La ligne a plus de cellules que l’en-tête.', en: 'The row has more cells than the header.' },
  NOT_CALCULATED: {
    fr: 'Une formule n’est pas calculée. Ouvrez le fichier et enregistrez-le de nouveau.',
    en: 'A formula has no result. Open the file and save it again.',
  },
  NO_TITLE: { fr: 'Le titre manque.', en: 'The title is missing.' },
  TOO_LONG: {
    fr: 'Un texte est trop long : 150 caractères pour le titre, 256 pour les autres.',
    en: 'A text is too long: 150 characters for the title, 256 for the others.',
  },
  DATE_INVALID: {
    fr: 'Une date est illisible. Écrivez par exemple 31/03/2021, 03/2021 ou 2021.',
    en: 'A date cannot be read. Write, for example, 31/03/2021, 03/2021 or 2021.',
  },
  DAY_TO_COME: { fr: 'La date du label est dans le futur.', en: 'The label’s date is in the future.' },
  ENDS_BEFORE: {
    fr: 'La date de fin précède la date du label.',
    en: 'The end date is before the label’s date.',
  },
  DEPARTMENT_INVALID: {
    fr: 'Un numéro de département n’est pas valide.',
    en: 'A department number is not valid.',
  },
  URL_INVALID: {
    fr: 'Le lien doit commencer par https:// ou http://.',
    en: 'The link must start with https:// or http://.',
  },
  OWN_TERRITORY: {
    fr: 'Vous faites partie de l’équipe de ce territoire. Demandez à un collègue d’enregistrer ce label.',
    en: 'You are on this territory’s team. Ask a colleague to record this label.',
  },
  KNOWN: { fr: 'Ce label est déjà enregistré.', en: 'This label is already recorded.' },
  REPEATED: {
    fr: 'Ce label figure déjà plus haut dans le fichier.',
    en: 'This label appears earlier in the file.',
  },
} as const;
