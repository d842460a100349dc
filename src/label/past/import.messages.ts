import { counted } from '#kit/base/grammar.ts';
import { unreadRowWords } from '#kit/imports/messages.ts';

export const importWords = {
  title: { fr: 'Importer des labels antérieurs', en: 'Import earlier labels' },
  lead: {
    fr: 'Une ligne par label. Seul le titre est obligatoire. Les autres colonnes possibles sont : date, date de fin, structure porteuse, départements, territoire, appel, source et lien. Vous verrez un aperçu avant l’import.',
    en: 'One row per label. Only the title is required. The other possible columns are: date, end date, lead organisation, departments, territory, call, source and link. You will see a preview before importing.',
  },
  sourceHint: {
    fr: 'Cette source est publiée avec chaque label qui n’a pas sa propre source dans le fichier.',
    en: 'This source is published with each label that has no source of its own in the file.',
  },
  toAdd: { fr: 'Labels à ajouter', en: 'Labels to add' },
  until: { fr: 'Date de fin', en: 'End date' },
  apply: {
    fr: (count: number) => `Importer ${counted(count, 'fr', 'label')}`,
    en: (count: number) => `Import ${counted(count, 'en', 'label')}`,
  },
  undoHint: {
    fr: 'Annuler l’import retire tous ses labels, même ceux corrigés depuis.',
    en: 'Undoing the import withdraws all its labels, including any corrected since.',
  },
} as const;

export const rowFaults = {
  ...unreadRowWords,
  NO_TITLE: { fr: 'Le titre manque.', en: 'The title is missing.' },
  TOO_LONG: {
    fr: 'Une valeur est trop longue. La limite est de 150 caractères pour le titre et de 256 pour les autres colonnes.',
    en: 'One of the values is too long. The limit is 150 characters for the title and 256 for other columns.',
  },
  DATE_INVALID: {
    fr: 'Une date n’est pas valide. Écrivez par exemple 31/03/2021, 03/2021 ou 2021.',
    en: 'One of the dates is not valid. Use a format such as 31/03/2021, 03/2021 or 2021.',
  },
  DAY_TO_COME: { fr: 'La date du label est dans le futur.', en: 'The award date is in the future.' },
  ENDS_BEFORE: {
    fr: 'La date de fin précède la date du label.',
    en: 'The end date is before the award date.',
  },
  DEPARTMENT_INVALID: {
    fr: 'Un numéro de département n’est pas valide.',
    en: 'A French département code is not valid.',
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
