import { counted } from '#kit/base/grammar.ts';
import { planActionsMax, planFundersMax, planYearsMax } from '../../../model/plan.rules.ts';

export const spreadsheetWords = {
  title: { fr: 'Importer un tableur', en: 'Import a spreadsheet' },
  download: { fr: 'Télécharger pour Excel', en: 'Download for Excel' },
  plan: { fr: 'Plan', en: 'Plan' },
  lead: {
    fr: 'Envoyez votre budget ou votre plan d’actions tel qu’il est. Vous verrez le résultat avant d’importer.',
    en: 'Send your budget or your action plan as it is. You will see the result before importing.',
  },
  confirm: { fr: 'Importer dans le plan', en: 'Import into the plan' },
  reading: { fr: 'Comment Totem lit le fichier', en: 'How Totem reads the file' },
  retype: { fr: 'Totem ne sait pas lire cette réponse.', en: 'Totem cannot read this answer.' },
  place: {
    fr: (sheet: string, line: number, column: string) =>
      [sheet, `ligne ${line}`, column && `colonne ${column}`].filter(Boolean).join(', '),
    en: (sheet: string, line: number, column: string) =>
      [sheet, `row ${line}`, column && `column ${column}`].filter(Boolean).join(', '),
  },
  changes: { fr: 'Ce qui change', en: 'What changes' },
  change: { fr: 'Changement', en: 'Change' },
  counts: {
    fr: (added: number, updated: number, removed: number) =>
      `${counted(added, 'fr', 'ligne ajoutée', 'lignes ajoutées')}, ${counted(updated, 'fr', 'modifiée')}, ${counted(removed, 'fr', 'retirée')}.`,
    en: (added: number, updated: number, removed: number) =>
      `${counted(added, 'en', 'line')} added, ${updated} changed, ${removed} removed.`,
  },
  added: { fr: 'Ajoutée', en: 'Added' },
  updated: { fr: 'Modifiée', en: 'Changed' },
  removed: { fr: 'Retirée', en: 'Removed' },
  head: { fr: 'Ambition, années et priorités', en: 'Ambition, years and priorities' },
  leftOut: {
    fr: (count: number) => `Ce qui n’est pas importé (${count})`,
    en: (count: number) => `What is not imported (${count})`,
  },
  where: { fr: 'Où', en: 'Where' },
  why: { fr: 'Pourquoi', en: 'Why' },
  undoMeans: {
    fr: 'Un import s’annule pendant 30 jours. Ce qui a été modifié depuis reste tel quel.',
    en: 'An import can be undone for 30 days. Whatever was edited since stays as it is.',
  },
} as const;

export const leftOutWords = {
  total: { fr: 'Un total, que Totem recalcule', en: 'A total, which Totem works out again' },
  balance: { fr: 'Un solde, que Totem recalcule', en: 'A balance, which Totem works out again' },
  detail: { fr: 'Le détail d’une autre ligne', en: 'A detail of another line' },
  title: { fr: 'Un titre ou une note', en: 'A heading or a note' },
  table: { fr: 'Pas un tableau du plan', en: 'Not a table of the plan' },
  column: { fr: 'Une colonne sans place dans le plan', en: 'A column that has no place in the plan' },
  cell: {
    fr: 'Une case sans place sur cette ligne du plan',
    en: 'A cell that has no place on this line of the plan',
  },
  share: {
    fr: 'Des pourcentages d’un coût inconnu, ou qui dépassent 100 %. Les financeurs sont importés sans montant',
    en: 'Percentages of an unknown cost, or that exceed 100%. The funders are imported without an amount',
  },
  hidden: { fr: 'Une feuille masquée', en: 'A hidden sheet' },
  inKind: { fr: 'L’emploi d’un apport en nature', en: 'The use of a contribution in kind' },
} as const;

export const fileRefusals = {
  NO_TABLE: {
    fr: 'Totem ne trouve pas de tableau. Mettez une action ou un financeur par ligne, sous des titres comme « Action » et « Montant ».',
    en: 'Totem cannot find a table. Put one action or funder in each row, under headings such as “Action” and “Amount”.',
  },
  TOO_LARGE: {
    fr: `Ce fichier est trop grand pour un plan : ${planActionsMax} actions, ${planFundersMax} financements et ${planYearsMax} années au plus. Gardez-en les feuilles et les lignes utiles.`,
    en: `This file is too large for a plan: at most ${planActionsMax} actions, ${planFundersMax} funding lines and ${planYearsMax} years. Keep the sheets and rows that you need.`,
  },
  NOT_EUROS: {
    fr: 'Les montants sont dans une autre monnaie. Convertissez-les en euros dans le fichier.',
    en: 'The amounts are in another currency. Convert them to euros in the file.',
  },
} as const;

export const workbookWords = {
  plan: { fr: 'Plan', en: 'Plan' },
  actions: { fr: 'Actions', en: 'Actions' },
  funding: { fr: 'Financements', en: 'Funding' },
  targets: { fr: 'Cibles', en: 'Targets' },
  ambition: { fr: 'Ambition', en: 'Ambition' },
  priorities: { fr: 'Priorités', en: 'Priorities' },
  action: { fr: 'Action', en: 'Action' },
  due: { fr: 'Échéance', en: 'Due' },
  unknown: { fr: 'à préciser', en: 'unknown' },
  atLeast: { fr: 'au moins', en: 'at least' },
  totalInKind: { fr: 'Total en nature', en: 'Total in kind' },
  inKind: { fr: 'En nature, à part', en: 'In kind, counted apart' },
  gap: { fr: 'Reste à trouver (négatif : excédent)', en: 'Still to find (negative: surplus)' },
  knownOnly: { fr: 'sur les seuls montants connus', en: 'from the known amounts only' },
  evidence: { fr: 'pièce dans Totem', en: 'evidence in Totem' },
  cerfaHint: {
    fr: 'Remplissez les cases jaunes : ce qui est « à répartir » diminue d’autant, et les totaux ne changent pas.',
    en: 'Fill in the yellow cells: what is “to be assigned” goes down by as much, and the totals do not change.',
  },
  cerfaGaps: {
    fr: 'Attention : les montants du plan qui sont inconnus ou sans année manquent ici.',
    en: 'Warning: the plan’s amounts that are unknown or have no year are missing here.',
  },
  toAssign: { fr: 'À répartir par l’équipe', en: 'To be assigned by the team' },
  reminder: { fr: 'Pour mémoire, ce qui est à répartir', en: 'For reference, what is to be assigned' },
} as const;

/** The form exists only in French. */
export const cerfaLines = {
  costs: [
    '60 - Achats',
    '61 - Services extérieurs',
    '62 - Autres services extérieurs',
    '63 - Impôts et taxes',
    '64 - Charges de personnel',
    '65 - Autres charges de gestion courante',
    '66 - Charges financières',
    '67 - Charges exceptionnelles',
    '68 - Dotations aux amortissements et provisions',
  ],
  sales: ['70 - Vente de produits finis, de marchandises, prestations de services'],
  subsidies: '74 - Subventions d’exploitation',
  otherIncome: [
    '74 - Aides privées et autres subventions',
    '75 - Autres produits de gestion courante (cotisations, dons, mécénat)',
    '76 - Produits financiers',
    '77 - Produits exceptionnels',
    '78 - Reprises sur amortissements et provisions',
  ],
  uses: [
    '860 - Secours en nature',
    '861 - Mise à disposition gratuite de biens et services',
    '862 - Prestations',
    '864 - Personnel bénévole',
  ],
  contributions: ['870 - Bénévolat', '871 - Prestations en nature', '875 - Dons en nature'],
} as const;
