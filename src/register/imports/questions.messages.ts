import type { Said } from '#kit/base/i18n.ts';

export const listQuestionWords = {
  year: (column: string): Said => ({
    fr: `De quelle année sont les chiffres de la colonne ${column} ?`,
    en: `Which year do the figures in column ${column} refer to?`,
  }),
  yearHint: {
    fr: 'Un chiffre daté apparaît sur la fiche publique et compte dans les totaux.',
    en: 'A figure with a year appears on the public profile and counts in the totals.',
  },
  noYear: {
    fr: 'Année inconnue : les garder dans une colonne privée',
    en: 'Year unknown: keep them in a private column',
  },
  company: (name: string): Said => ({
    fr: `Quelle entreprise est « ${name} » ?`,
    en: `Which company is “${name}”?`,
  }),
  noCompany: { fr: 'Aucune : ne pas importer ses lignes', en: 'None: do not import its rows' },
  amounts: { fr: 'Où sont les montants ?', en: 'Where are the amounts?' },
  amountsHint: {
    fr: 'S’ils sont dans une colonne, choisissez-la ci-dessous.',
    en: 'If they are in a column, choose it below.',
  },
  done: { fr: 'Opération réalisée : l’importer', en: 'Completed: import it' },
  notDone: {
    fr: 'Annulée ou pas encore réalisée : ne pas l’importer',
    en: 'Cancelled or not yet completed: do not import it',
  },
} as const;
