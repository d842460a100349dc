import type { Said } from '#kit/base/i18n.ts';
import type { DoubtKind } from './doubts.rules.ts';

type Sentence = (...texts: string[]) => string;

export const doubtWords: Readonly<Record<DoubtKind, Said<Sentence>>> = {
  table: {
    fr: (head) => `Que contient le tableau « ${head} » ?`,
    en: (head) => `What does the table “${head}” hold?`,
  },
  column: {
    fr: (head) => `Que contient la colonne ${head ? `« ${head} »` : 'sans titre'} ?`,
    en: (head) => `What does the column ${head ? `“${head}”` : 'without a heading'} hold?`,
  },
  firstYear: {
    fr: () => 'Quelle est la première année du plan ?',
    en: () => 'What is the plan’s first year?',
  },
  unit: {
    fr: (start) => `En quelle unité sont les montants du tableau « ${start}… » ?`,
    en: (start) => `What unit are the amounts of the table “${start}…” in?`,
  },
  mark: { fr: (cell) => `Comment lire « ${cell} » ?`, en: (cell) => `How should “${cell}” be read?` },
  order: {
    fr: () => 'Dans quel ordre les dates sont-elles écrites ?',
    en: () => 'In what order are the dates written?',
  },
  amount: {
    fr: (line, cell) =>
      `${line} : « ${cell} » n’est pas un montant. Saisissez-le en euros, ou « à préciser ».`,
    en: (line, cell) => `${line}: “${cell}” is not an amount. Enter it in euros, or “unknown”.`,
  },
  date: {
    fr: (line, cell) =>
      `${line} : « ${cell} » n’est pas une date. Saisissez par exemple juin 2028, ou « à préciser ».`,
    en: (line, cell) => `${line}: “${cell}” is not a date. Enter June 2028, for example, or “unknown”.`,
  },
  number: {
    fr: (line, cell) =>
      `${line} : Totem ne sait pas lire « ${cell} ». Saisissez un nombre, ou « à préciser ».`,
    en: (line, cell) => `${line}: Totem cannot read “${cell}”. Enter a number, or “unknown”.`,
  },
  word: {
    fr: (head, cell) => `Que veut dire « ${cell} » dans la colonne « ${head} » ?`,
    en: (head, cell) => `What does “${cell}” mean in the column “${head}”?`,
  },
  blank: {
    fr: () => 'Que veut dire une année sans montant ?',
    en: () => 'What does a year without an amount mean?',
  },
  soleFunder: {
    fr: () => 'Quand une action nomme un seul financeur, sans montant, que paie-t-il ?',
    en: () => 'When an action names one funder, without an amount, what does it pay?',
  },
  bare: {
    fr: () => 'Que sont les lignes qui n’ont qu’un intitulé ?',
    en: () => 'What are the rows that have only a title?',
  },
  wordy: {
    fr: (line) => `« ${line} » n’a que des mots à la place des montants. Qu’est-ce ?`,
    en: (line) => `“${line}” has only words in place of amounts. What is it?`,
  },
  side: {
    fr: (line) => `Dépense ou financement : « ${line} » ?`,
    en: (line) => `Cost or funding: “${line}”?`,
  },
  wrongTotal: {
    fr: (line, total, sum) =>
      `${line ? `« ${line} »` : 'Une ligne sans intitulé'} vaut ${total}, et ${total === sum ? 'ses années diffèrent de celles des lignes' : `les lignes font ${sum}`}. Qu’est-ce ?`,
    en: (line, total, sum) =>
      `${line ? `“${line}”` : 'A row without a title'} is ${total}, and ${total === sum ? 'its years differ from those of the lines' : `the lines come to ${sum}`}. What is it?`,
  },
  maybeTotal: {
    fr: (line, total) => `« ${line} » vaut ${total}, comme les lignes voisines réunies. Qu’est-ce ?`,
    en: (line, total) => `“${line}” is ${total}, like the neighbouring lines together. What is it?`,
  },
  rowTotal: {
    fr: (line, total, sum) => `${line} : le total est de ${total}, et les années font ${sum}. Que garder ?`,
    en: (line, total, sum) =>
      `${line}: the total is ${total}, and the years come to ${sum}. Which should be kept?`,
  },
  action: { fr: (name) => `Quelle action est « ${name} » ?`, en: (name) => `Which action is “${name}”?` },
  endBeforeStart: {
    fr: (line, start, end) => `${line} : la fin (${end}) précède le début (${start}). Que faire ?`,
    en: (line, start, end) =>
      `${line}: the end (${end}) is before the start (${start}). What should be done?`,
  },
  outsideDates: {
    fr: (line, start, end, years) => `${line} va de ${start} à ${end}, et a un coût en ${years}. Que faire ?`,
    en: (line, start, end, years) =>
      `${line} runs from ${start} to ${end}, and has a cost in ${years}. What should be done?`,
  },
  tooLong: {
    fr: (head, max) =>
      `Des textes de la colonne « ${head} » dépassent ${max} caractères. Raccourcissez-les dans le fichier, ou acceptez de les couper.`,
    en: (head, max) =>
      `Some texts in the column “${head}” have over ${max} characters. Shorten them in the file, or agree to cut them.`,
  },
  missing: {
    fr: () => 'Que faire des lignes du plan que le fichier n’a pas ?',
    en: () => 'What should be done with the plan’s lines that the file lacks?',
  },
};

/** The workbook's headings, which are also what a column may hold. */
export const columnNames = {
  title: { fr: 'Intitulé', en: 'Title' },
  total: { fr: 'Total', en: 'Total' },
  withoutYear: { fr: 'Sans année', en: 'No year' },
  year: { fr: 'Année', en: 'Year' },
  side: { fr: 'Dépense ou recette', en: 'Cost or income' },
  description: { fr: 'Description', en: 'Description' },
  priority: { fr: 'Priorité', en: 'Priority' },
  lead: { fr: 'Pilote', en: 'Lead' },
  start: { fr: 'Début', en: 'Start' },
  end: { fr: 'Fin', en: 'End' },
  isRunningCosts: { fr: 'Frais de l’équipe', en: 'Running costs' },
  target: { fr: 'Cible', en: 'Target' },
  startValue: { fr: 'Valeur de départ', en: 'Starting value' },
  value: { fr: 'Valeur visée', en: 'Target value' },
  funder: { fr: 'Financeur', en: 'Funder' },
  funderKind: { fr: 'Type de financeur', en: 'Funder type' },
  wording: { fr: 'Objet', en: 'Purpose' },
  kind: { fr: 'Nature', en: 'Kind' },
  action: { fr: 'Pour l’action', en: 'For action' },
  state: { fr: 'État', en: 'Status' },
  statedDay: { fr: 'Date de l’état', en: 'Status date' },
  mayBeNamed: { fr: 'Nommer en public', en: 'Name in public' },
  id: { fr: 'Identifiant Totem', en: 'Totem ID' },
} as const;

/** The words of the workbook's cells. */
export const cellWords = {
  yes: { fr: 'oui', en: 'yes' },
  no: { fr: 'non', en: 'no' },
  cash: { fr: 'numéraire', en: 'cash' },
  in_kind: { fr: 'en nature', en: 'in kind' },
  council: { fr: 'collectivité qui vote', en: 'voting council' },
  public: { fr: 'public', en: 'public' },
  private: { fr: 'privé', en: 'private' },
  own: { fr: 'recettes propres', en: 'own income' },
} as const;

export const answerWords: Readonly<Record<string, Said>> = {
  ...columnNames,
  ...cellWords,
  total: { fr: 'Montant total', en: 'Total amount' },
  funder: { fr: 'Un financeur de l’action', en: 'A funder of the action' },
  funderAmount: { fr: 'Ce que ce financeur apporte à l’action', en: 'What this funder gives to the action' },
  ignored: { fr: 'Ne pas l’importer', en: 'Do not import it' },
  skipped: { fr: 'Ne pas l’importer', en: 'Do not import it' },
  none: { fr: 'Ne pas en tenir compte', en: 'Ignore it' },
  asWritten: { fr: 'Ce que disent ses titres', en: 'What its headings say' },
  mixed: { fr: 'Les deux, à trier ligne par ligne', en: 'Both, to be sorted row by row' },
  cost: { fr: 'Des actions ou des dépenses', en: 'Actions or costs' },
  income: { fr: 'Des financements', en: 'Funding' },
  0: { fr: 'En euros', en: 'Euros' },
  3: { fr: 'En milliers d’euros', en: 'Thousands of euros' },
  6: { fr: 'En millions d’euros', en: 'Millions of euros' },
  thousands: { fr: 'Le signe sépare les milliers', en: 'The mark separates thousands' },
  decimals: { fr: 'Le signe précède des décimales', en: 'The mark comes before decimals' },
  'day-first': { fr: 'Le jour, puis le mois', en: 'Day, then month' },
  'month-first': { fr: 'Le mois, puis le jour', en: 'Month, then day' },
  nothing: { fr: 'Il n’y a rien cette année-là', en: 'There is nothing that year' },
  wholeCost: { fr: 'Tout le coût de l’action', en: 'The whole cost of the action' },
  notKnown: { fr: 'Le montant n’est pas encore connu', en: 'The amount is not known yet' },
  areLines: { fr: 'Des lignes dont le montant n’est pas connu', en: 'Lines whose amount is not known' },
  areTitles: {
    fr: 'Des titres ou des notes, à ne pas importer',
    en: 'Headings or notes, not to be imported',
  },
  isTitle: { fr: 'Un titre ou une note, à ne pas importer', en: 'A heading or a note, not to be imported' },
  isTotal: {
    fr: 'Un total ou un solde : Totem le recalcule',
    en: 'A total or a balance: Totem works it out again',
  },
  isLine: { fr: 'Une ligne à importer', en: 'A line to import' },
  years: { fr: 'Les montants des années', en: 'The years’ amounts' },
  restWithoutYear: {
    fr: 'Le total : la différence reste sans année',
    en: 'The total: the difference has no year',
  },
  totalOnly: { fr: 'Le total seul, sans ses années', en: 'The total alone, without its years' },
  wholePlan: { fr: 'Aucune : c’est pour tout le plan', en: 'None: it is for the whole plan' },
  swap: { fr: 'Échanger les deux dates', en: 'Swap the two dates' },
  extend: { fr: 'Étendre ses dates à ces années', en: 'Extend its dates to these years' },
  noDates: { fr: 'L’importer sans ses dates', en: 'Import it without its dates' },
  cut: { fr: 'Les couper', en: 'Cut them' },
  keep: { fr: 'Les garder', en: 'Keep them' },
  remove: { fr: 'Les retirer du plan', en: 'Remove them from the plan' },
};
