import { counted } from '../base/grammar.ts';

export const listWords = {
  filters: { fr: (list: string) => `Filtres : ${list}`, en: (list: string) => `Filters: ${list}` },
  search: { fr: 'Rechercher dans la liste', en: 'Search this list' },
  any: { fr: 'Tout afficher', en: 'Show all' },
  filter: { fr: 'Filtrer', en: 'Filter' },
  moreFilters: { fr: 'Plus de filtres', en: 'More filters' },
  columns: { fr: 'Colonnes', en: 'Columns' },
  showColumns: { fr: 'Afficher ces colonnes', en: 'Show these columns' },
  clear: { fr: 'Effacer les filtres', en: 'Clear filters' },
  min: { fr: (head: string) => `${head}, au moins`, en: (head: string) => `${head}, at least` },
  max: { fr: (head: string) => `${head}, au plus`, en: (head: string) => `${head}, at most` },
  from: { fr: (head: string) => `${head}, au plus tôt`, en: (head: string) => `${head}, earliest` },
  to: { fr: (head: string) => `${head}, au plus tard`, en: (head: string) => `${head}, latest` },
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
  exportXlsx: { fr: 'Exporter (Excel)', en: 'Export (Excel)' },
  exportCsv: { fr: 'Exporter (CSV)', en: 'Export (CSV)' },
  exportSelection: { fr: 'Exporter la sélection', en: 'Export selection' },
  sheet: { fr: 'Liste', en: 'List' },
  selection: { fr: 'Sélection', en: 'Selection' },
  select: { fr: (name: string) => `Sélectionner ${name}`, en: (name: string) => `Select ${name}` },
  ticked: { fr: 'Les lignes cochées', en: 'Ticked rows' },
  thisPage: { fr: (count: string) => `Cette page (${count})`, en: (count: string) => `This page (${count})` },
  allRows: {
    fr: (count: string) => `Tous les résultats (${count})`,
    en: (count: string) => `All results (${count})`,
  },
  noneSelected: {
    fr: 'Aucune ligne n’est sélectionnée. Revenez à la liste, puis cochez des lignes ou choisissez tous les résultats.',
    en: 'No row is selected. Go back to the list, then tick some rows or choose all results.',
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
  write: { fr: 'Écrire à la sélection', en: 'Email selection' },
  queued: {
    fr: (count: number) =>
      count > 1 ? `${count} courriels sont en cours d’envoi.` : 'Le courriel est en cours d’envoi.',
    en: (count: number) => (count > 1 ? `${count} emails are being sent.` : 'The email is being sent.'),
  },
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
