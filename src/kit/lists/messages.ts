import { counted } from '../base/grammar.ts';

export const listWords = {
  filters: { fr: (list: string) => `Filtres : ${list}`, en: (list: string) => `Filters: ${list}` },
  search: { fr: 'Rechercher dans la liste', en: 'Search this list' },
  searchHint: { fr: 'Rechercher…', en: 'Search…' },
  startSearch: { fr: 'Lancer la recherche', en: 'Run the search' },
  all: { fr: 'Tout', en: 'All' },
  saveView: { fr: 'Enregistrer la vue', en: 'Save view' },
  updateView: { fr: 'Mettre à jour la vue', en: 'Update view' },
  editView: { fr: 'Renommer ou supprimer la vue', en: 'Rename or delete view' },
  changedView: { fr: (name: string) => `${name} (modifiée)`, en: (name: string) => `${name} (edited)` },
  addFilter: { fr: 'Filtre', en: 'Filter' },
  findColumn: { fr: 'Chercher une colonne', en: 'Find a column' },
  group: { fr: 'Grouper', en: 'Group' },
  groupedBy: { fr: (head: string) => `Groupé par ${head}`, en: (head: string) => `Grouped by ${head}` },
  noGroup: { fr: 'Ne pas grouper', en: 'Remove grouping' },
  byYear: { fr: (head: string) => `${head} (année)`, en: (head: string) => `${head} (year)` },
  sum: { fr: 'Somme', en: 'Sum' },
  partialSum: { fr: (rows: string) => `Somme (${rows})`, en: (rows: string) => `Sum (${rows})` },
  moreTools: { fr: 'Exports et vue', en: 'Exports and view' },
  close: { fr: 'Fermer', en: 'Close' },
  preview: { fr: (name: string) => `Aperçu : ${name}`, en: (name: string) => `Preview: ${name}` },
  prev: { fr: 'Ligne précédente', en: 'Previous row' },
  next: { fr: 'Ligne suivante', en: 'Next row' },
  columns: { fr: 'Colonnes', en: 'Columns' },
  showColumns: { fr: 'Afficher ces colonnes', en: 'Show these columns' },
  clearShort: { fr: 'Effacer', en: 'Clear' },
  clear: { fr: 'Effacer les filtres', en: 'Clear filters' },
  unknownGroup: { fr: 'Non renseigné', en: 'Not provided' },
  covers: {
    fr: (known: string, all: string) => `${known} sur ${all}`,
    en: (known: string, all: string) => `${known} of ${all}`,
  },
  noMatch: { fr: 'Aucun résultat', en: 'No results' },
  noMatchHint: {
    fr: 'Essayez un autre mot, ou retirez un filtre.',
    en: 'Try another word, or remove a filter.',
  },
  blocked: {
    fr: 'Aucune ligne n’est affichée, car un filtre ne peut pas être appliqué.',
    en: 'No rows are shown because a filter cannot be applied.',
  },
  blockedTitle: { fr: 'Filtre impossible à appliquer', en: 'Filter cannot be applied' },
  noneSelectedTitle: { fr: 'Sélection vide', en: 'Empty selection' },
  returnToList: { fr: 'Revenir à la liste', en: 'Back to the list' },
  blockedAction: {
    fr: 'Ce filtre ne peut pas être appliqué. Revenez à la liste pour le corriger ou le retirer.',
    en: 'This filter cannot be applied. Go back to the list to change or remove it.',
  },
  exportXlsx: { fr: 'Exporter (Excel)', en: 'Export (Excel)' },
  exportCsv: { fr: 'Exporter (CSV)', en: 'Export (CSV)' },
  otherActions: { fr: 'Autres actions…', en: 'More actions…' },
  exportSelection: { fr: 'Exporter la sélection', en: 'Export selection' },
  selection: { fr: 'Sélection', en: 'Selection' },
  select: { fr: (name: string) => `Sélectionner ${name}`, en: (name: string) => `Select ${name}` },
  selectPage: { fr: 'Sélectionner les lignes de cette page', en: 'Select the rows of this page' },
  selected: { fr: 'Sélection :', en: 'Selected:' },
  selectAll: {
    fr: (count: string) => `Tout sélectionner (${count})`,
    en: (count: string) => `Select all ${count}`,
  },
  clearSelection: { fr: 'Annuler la sélection', en: 'Clear selection' },
  noneSelected: {
    fr: 'Aucune ligne n’est sélectionnée. Revenez à la liste, puis cochez des lignes.',
    en: 'No row is selected. Go back to the list, then tick some rows.',
  },
  noneApplies: {
    fr: 'Cette action ne s’applique à aucune des lignes sélectionnées.',
    en: 'This action does not apply to any of the selected rows.',
  },
  named: {
    fr: (what: string, names: readonly string[]) => `${what} : ${names.join(' ; ')}`,
    en: (what: string, names: readonly string[]) => `${what}: ${names.join('; ')}`,
  },
  leftOut: { fr: 'L’action ne s’applique pas à ces lignes', en: 'The action does not apply to these rows' },
  selectionChanged: {
    fr: 'La sélection a changé. Vérifiez-la, puis confirmez de nouveau.',
    en: 'The selection has changed. Check it, then confirm again.',
  },
  changed: {
    fr: (count: number) => `${counted(count, 'fr', 'ligne modifiée', 'lignes modifiées')}.`,
    en: (count: number) => `${counted(count, 'en', 'row')} updated.`,
  },
  invite: { fr: 'Inviter à un événement', en: 'Invite to an event' },
  writeNews: { fr: 'Écrire les nouvelles du mois', en: 'Write this month’s news' },
  write: { fr: 'Écrire à la sélection', en: 'Email selection' },
  followMailing: { fr: 'Suivre ou arrêter l’envoi', en: 'Follow or stop the mailing' },
  queued: {
    fr: (count: number) =>
      count > 1 ? `${count} courriels sont en cours d’envoi.` : 'Le courriel est en cours d’envoi.',
    en: (count: number) => (count > 1 ? `${count} emails are being sent.` : 'The email is being sent.'),
  },
} as const;

/** Said by a script each time the selection changes. */
export const selectedCount = {
  fr: (count: number) =>
    count === 0
      ? 'Aucune ligne sélectionnée.'
      : `${counted(count, 'fr', 'ligne sélectionnée', 'lignes sélectionnées')}.`,
  en: (count: number) => (count === 0 ? 'No rows selected.' : `${counted(count, 'en', 'row')} selected.`),
} as const;

/** A filter's chip and its editor. */
export const chipWords = {
  label: { fr: (head: string) => `${head} :`, en: (head: string) => `${head}:` },
  remove: {
    fr: (head: string) => `Retirer le filtre ${head}`,
    en: (head: string) => `Remove the ${head} filter`,
  },
  and: { fr: 'et', en: 'and' },
  or: { fr: 'ou', en: 'or' },
  toAny: {
    fr: 'Garder les lignes qui répondent à au moins un filtre',
    en: 'Keep rows that match any filter',
  },
  toAll: { fr: 'Garder les lignes qui répondent à tous les filtres', en: 'Keep rows that match all filters' },
  empty: { fr: 'vide', en: 'empty' },
  notEmpty: { fr: 'non vide', en: 'not empty' },
  orEmpty: { fr: (text: string) => `${text} ou vide`, en: (text: string) => `${text} or empty` },
  except: { fr: (text: string) => `sauf ${text}`, en: (text: string) => `not ${text}` },
  contains: { fr: (text: string) => `contient « ${text} »`, en: (text: string) => `contains "${text}"` },
  between: {
    fr: (min: string, max: string) => `${min} à ${max}`,
    en: (min: string, max: string) => `${min} to ${max}`,
  },
  atLeast: { fr: (min: string) => `au moins ${min}`, en: (min: string) => `at least ${min}` },
  atMost: { fr: (max: string) => `au plus ${max}`, en: (max: string) => `at most ${max}` },
  since: { fr: (day: string) => `${day} ou après`, en: (day: string) => `${day} or later` },
  until: { fr: (day: string) => `${day} ou avant`, en: (day: string) => `${day} or earlier` },
  keep: { fr: 'Condition', en: 'Condition' },
  isOneOf: { fr: 'Est', en: 'Is' },
  isNoneOf: { fr: 'N’est pas', en: 'Is not' },
  findValue: { fr: 'Chercher une valeur', en: 'Find a value' },
  containsLabel: { fr: 'Contient', en: 'Contains' },
  minLabel: { fr: 'Au moins', en: 'At least' },
  maxLabel: { fr: 'Au plus', en: 'At most' },
  fromLabel: { fr: 'Du', en: 'From' },
  toLabel: { fr: 'Au', en: 'To' },
  dateHint: { fr: 'jj/mm/aaaa', en: 'dd/mm/yyyy' },
  anyCell: { fr: 'Indifférent', en: 'Any' },
  isEmpty: { fr: 'Vide', en: 'Empty' },
  isNotEmpty: { fr: 'Non vide', en: 'Not empty' },
  apply: { fr: 'Appliquer', en: 'Apply' },
} as const;

/** What is wrong with the bound of a filter, by the type of its column. */
export const boundFaults = {
  number: { fr: 'Saisissez un nombre, par exemple 12.', en: 'Enter a number, for example 12.' },
  money: {
    fr: 'Saisissez un montant en euros, par exemple 12 000,50.',
    en: 'Enter an amount in euros, for example 12,000.50.',
  },
  date: { fr: 'Saisissez une date, par exemple 31/12/2026.', en: 'Enter a date, for example 31/12/2026.' },
} as const;

/** Why a filter cannot be applied, from its column and the part at fault. */
export const unappliedWords = {
  column: {
    fr: (head: string, _text: string) => `La colonne « ${head} » n’existe pas ou plus dans cette liste.`,
    en: (head: string, _text: string) => `The column “${head}” is not, or no longer, in this list.`,
  },
  choice: {
    fr: (head: string, text: string) => `Le choix « ${text} » n’existe pas ou plus dans « ${head} ».`,
    en: (head: string, text: string) => `“${text}” is not, or no longer, a choice in “${head}”.`,
  },
  absent: {
    fr: (head: string, text: string) => `Aucune ligne n’a la valeur « ${text} » dans « ${head} ».`,
    en: (head: string, text: string) => `No row has the value “${text}” in “${head}”.`,
  },
  operator: {
    fr: (head: string, text: string) => `La condition « ${text} » ne s’applique pas à « ${head} ».`,
    en: (head: string, text: string) => `The condition “${text}” does not apply to “${head}”.`,
  },
  value: {
    fr: (head: string, text: string) => `La valeur « ${text} » n’est pas reconnue pour « ${head} ».`,
    en: (head: string, text: string) => `The value “${text}” is not recognised for “${head}”.`,
  },
} as const;
