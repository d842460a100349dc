import { counted } from '#kit/base/grammar.ts';

export const startupWords = {
  title: { fr: 'Liste des start-up', en: 'List of startups' },
  lead: {
    fr: 'Une ligne de titres, puis une ligne par start-up : son nom et, si possible, son SIREN et sa date d’entrée. Une fois le rapport accepté, celles qui figurent dans un annuaire public apparaissent sur la page de l’accélérateur.',
    en: 'A row of headings, then one row for each startup: its name and, if possible, its SIREN and the date it joined. Once the report is accepted, those in a public directory appear on the accelerator’s page.',
  },
  name: { fr: 'Start-up', en: 'Startup' },
  siren: { fr: 'SIREN', en: 'SIREN' },
  siret: { fr: 'SIRET', en: 'SIRET' },
  since: { fr: 'Date d’entrée', en: 'Joined' },
  edit: { fr: 'Coller ou importer vos start-up', en: 'Paste or upload your startups' },
  editFirst: {
    fr: 'Mettez la liste à jour avant de remplir le rapport.',
    en: 'Update the list before you fill in the report.',
  },
  named: {
    fr: (count: number) => `Start-up nommées (${count})`,
    en: (count: number) => `Startups named (${count})`,
  },
  attach: {
    fr: (count: number) => `Joindre la liste de ${count} start-up`,
    en: (count: number) => `Attach the list of ${counted(count, 'en', 'startup')}`,
  },
  apply: {
    fr: (count: number) => `Enregistrer la liste de ${count} start-up`,
    en: (count: number) => `Save the list of ${counted(count, 'en', 'startup')}`,
  },
  results: { fr: 'Voir ce que sont devenues les start-up', en: 'See how the startups have done' },
  absent: {
    fr: 'Que faire des start-up déjà listées qui ne sont pas dans ce tableau ?',
    en: 'What about the startups already listed that are not in this table?',
  },
  keep: { fr: 'Les garder : ce tableau complète la liste', en: 'Keep them: this table adds to the list' },
  remove: {
    fr: 'Les retirer : ce tableau remplace la liste',
    en: 'Remove them: this table replaces the list',
  },
  removed: {
    fr: (names: string) => `Retirées de la liste : ${names}.`,
    en: (names: string) => `Removed from the list: ${names}.`,
  },
  which: {
    fr: (name: string) => `« ${name} » est-elle déjà dans la liste ?`,
    en: (name: string) => `Is “${name}” already in the list?`,
  },
  whichDate: {
    fr: (name: string) => `« ${name} » a plusieurs dates d’entrée dans ce tableau. Laquelle garder ?`,
    en: (name: string) => `“${name}” has several dates of joining in this table. Which one is right?`,
  },
  another: { fr: 'Non, c’est une autre entreprise', en: 'No, it is another company' },
  badName: {
    fr: 'Saisissez un nom, de 200 caractères au plus.',
    en: 'Enter a name, of up to 200 characters.',
  },
  badSiren: {
    fr: 'Le SIREN ou le SIRET n’est pas valide. Corrigez-le, ou videz la cellule.',
    en: 'The SIREN or SIRET is not valid. Correct it, or clear the cell.',
  },
  badDate: {
    fr: 'La date d’entrée doit être une année ou une date passée.',
    en: 'The date joined must be a year or a date in the past.',
  },
  tooMany: {
    fr: (most: number) => `La liste est limitée à ${most} start-up.`,
    en: (most: number) => `The list is limited to ${most} startups.`,
  },
  unreadRows: {
    fr: 'Corrigez les lignes non lues avant de remplacer la liste.',
    en: 'Correct the rows that were not read before you replace the list.',
  },
} as const;
