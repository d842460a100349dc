// The questions and remarks of an import of members.
import type { Lang, Said } from '#kit/base/i18n.ts';
import { type Cents, formatAmount } from '#kit/base/money.ts';
import { balanceText } from './offer.rules.ts';
import type { Balance, Terms } from './rules.ts';

export function termsText(row: Terms & Balance, lang: Lang): string {
  const { category, duesCents, paid } = row;
  if (!paid && row.partPaidCents) return [category, balanceText(row, lang)].filter(Boolean).join(', ');
  const payment = paid ? { fr: 'payée', en: 'paid' } : { fr: 'non payée', en: 'not paid' };
  return [category, duesCents !== null && formatAmount(duesCents, lang), payment[lang]]
    .filter(Boolean)
    .join(', ');
}

export const remarks = {
  notAnAmount: (text: string, column: string): Said => ({
    fr: `« ${text} », dans la colonne ${column}, n’est pas un montant en euros.`,
    en: `“${text}”, in column ${column}, is not an amount in euros.`,
  }),
  conflict: (paid: string, unpaid: string): Said => ({
    fr: `La colonne ${paid} indique un paiement, mais pas la colonne ${unpaid}`,
    en: `Column ${paid} shows a payment, but column ${unpaid} does not`,
  }),
  conflicts: (lines: string): Said => ({
    fr: `Lignes dont les colonnes se contredisent sur le paiement : ${lines}.`,
    en: `Rows whose columns disagree about the payment: ${lines}.`,
  }),
  received: (received: Cents, counted: Cents): Said => ({
    fr: `Reçu d’après le fichier : ${formatAmount(received, 'fr')} ; compté comme payé : ${formatAmount(counted, 'fr')}`,
    en: `Received according to the file: ${formatAmount(received, 'en')}; counted as paid: ${formatAmount(counted, 'en')}`,
  }),
  toRecord: (count: number, amount: string): Said => ({
    fr: `Paiements à enregistrer : ${count} (${amount}).`,
    en: `Payments to record: ${count} (${amount}).`,
  }),
  withoutAmount: (count: number): Said => ({ fr: `${count} sans montant`, en: `${count} without an amount` }),
  known: (count: number): Said => ({
    fr: `Paiements déjà enregistrés, qui ne sont pas ajoutés : ${count}.`,
    en: `Payments already recorded, which are not added: ${count}.`,
  }),
  receivedRows: (lines: string): Said => ({
    fr: `Lignes où les montants diffèrent : ${lines}.`,
    en: `Rows where the amounts differ: ${lines}.`,
  }),
  year: { fr: 'L’année doit avoir quatre chiffres.', en: 'The year must have four digits.' },
  gain: (year: number): Said => ({ fr: `Cotisations payées, ${year}`, en: `Dues paid, ${year}` }),
  notMember: { fr: 'Pas d’adhésion dans cette ligne.', en: 'No membership in this row.' },
  organisationLeftOut: {
    fr: 'Cette organisation n’est pas importée. Son adhésion ne l’est qu’avec elle.',
    en: 'This organisation is not imported. Its membership is only imported with it.',
  },
  noYear: {
    fr: 'Aucune adhésion dans les colonnes des années.',
    en: 'No membership in the columns of the years.',
  },
  cancelled: { fr: 'Commande annulée ou remboursée.', en: 'Order cancelled or refunded.' },
  cancelledButListed: {
    fr: 'Commande annulée ou remboursée. Ce nom figure dans votre liste : retirez-le si nécessaire.',
    en: 'Order cancelled or refunded. This name is on your list: remove it if necessary.',
  },
  refundedOn: (line: number): Said => ({
    fr: `Remboursée à la ligne ${line}.`,
    en: `Refunded on row ${line}.`,
  }),
  repeated: (line: number): Said => ({
    fr: `Même adhésion qu’à la ligne ${line}, qui est retenue.`,
    en: `The same membership as row ${line}, which is used.`,
  }),
  unlisted: { fr: 'absente de l’annuaire', en: 'not in the directory' },
  tooManyRows: (max: number) => ({
    fr: `Plus de ${max} lignes concernent cette adhésion. Vérifiez la colonne des noms.`,
    en: `More than ${max} rows are about this membership. Check the column of names.`,
  }),
  severalMembers: {
    fr: 'Plusieurs adhérents portent presque ce nom. Écrivez-le comme dans la liste des adhérents.',
    en: 'Several members have almost this name. Write it as it is in the list of members.',
  },
  ambiguous: {
    fr: 'Cette organisation reste à choisir dans l’annuaire. Ajoutez son SIREN, ou remplacez son nom par le lien vers sa page.',
    en: 'This organisation was not chosen in the directory. Add its SIREN, or replace its name with the link to its page.',
  },
} as const;

export const questions = {
  dayOrder: { fr: 'Comment lire ces dates de paiement ?', en: 'How should these payment dates be read?' },
  dayFirst: { fr: 'Le jour, puis le mois', en: 'Day, then month' },
  monthFirst: { fr: 'Le mois, puis le jour', en: 'Month, then day' },
  noDay: { fr: 'Ne pas les enregistrer', en: 'Do not record them' },
  year: {
    fr: 'Année des adhésions, si le fichier n’en indique pas',
    en: 'Year of the memberships, where the file gives none',
  },
  paid: {
    fr: 'Le fichier ne dit pas si ces cotisations sont payées. Le sont-elles ?',
    en: 'The file does not say whether these dues are paid. Are they?',
  },
  paidWithoutAmount: {
    fr: 'Ces lignes n’ont pas de montant, contrairement aux autres. Leur cotisation est-elle payée ?',
    en: 'These rows have no amount, unlike the others. Are their dues paid?',
  },
  paidWithoutPayment: {
    fr: 'Ces lignes sont validées, mais n’ont ni date ni moyen de paiement. Leur cotisation est-elle payée ?',
    en: 'These rows are confirmed, but have no payment date or method. Are their dues paid?',
  },
  conflict: (paid: string, blank: string): Said => ({
    fr: `La colonne ${paid} indique un paiement, mais la colonne ${blank} est vide. Ces cotisations sont-elles payées ?`,
    en: `Column ${paid} shows a payment, but column ${blank} is empty. Are these dues paid?`,
  }),
  partPaid: {
    fr: 'Ces cotisations ne sont payées qu’en partie. Comment les enregistrer ?',
    en: 'These dues are only partly paid. How should they be recorded?',
  },
  partKept: { fr: 'Payées en partie : le reste est dû', en: 'Partly paid: the rest is owed' },
  partUnpaid: { fr: 'Non payées, pour leur montant entier', en: 'Not paid, for their full amount' },
  partReceived: {
    fr: 'Payées, pour le montant reçu : le reste n’est plus dû',
    en: 'Paid, for the amount received: the rest is no longer owed',
  },
  duesCell: (text: string): Said => ({
    fr: `Que signifie « ${text} » parmi les montants ?`,
    en: `What does “${text}” mean among the amounts?`,
  }),
  duesOf: (cents: Cents | null, paid: boolean): Said => ({
    fr: `Cotisation ${paid ? 'payée' : 'non payée'}, ${cents === null ? 'montant inconnu' : formatAmount(cents, 'fr')}`,
    en: `Dues ${paid ? 'paid' : 'not paid'}, ${cents === null ? 'amount unknown' : formatAmount(cents, 'en')}`,
  }),
  leaveCellOut: { fr: 'Ne pas importer ces adhésions', en: 'Do not import these memberships' },
  yes: { fr: 'Payées', en: 'Paid' },
  no: { fr: 'Non payées', en: 'Not paid' },
  method: (text: string): Said => ({
    fr: `Que signifie le moyen de paiement « ${text} » ?`,
    en: `What does the payment method “${text}” mean?`,
  }),
  item: (text: string): Said => ({ fr: `Que désigne « ${text} » ?`, en: `What is “${text}”?` }),
  whichAmount: { fr: 'Quelle colonne donne la cotisation ?', en: 'Which column gives the dues?' },
  discounts: {
    fr: 'Faut-il déduire les remises du montant des cotisations ?',
    en: 'Should the discounts be deducted from the dues?',
  },
  deductDiscounts: { fr: 'Oui, les déduire', en: 'Yes, deduct them' },
  keepDues: { fr: 'Non, elles sont déjà déduites', en: 'No, they are already deducted' },
  sumOfColumns: { fr: 'Leur somme', en: 'Their sum' },
  season: (text: string): Said => ({
    fr: `Pour quelle année compter une saison comme « ${text} » ?`,
    en: `Which year does a season such as “${text}” count for?`,
  }),
  firstYear: { fr: 'L’année où elle commence', en: 'The year in which it starts' },
  lastYear: { fr: 'L’année où elle finit', en: 'The year in which it ends' },
  yearOfDates: (column: string, year: number): Said => ({
    fr: `La colonne ${column} a des dates hors de ${year}. Pour quelle année sont ces adhésions ?`,
    en: `Column ${column} has dates outside ${year}. Which year are these memberships for?`,
  }),
  yearOfColumn: (column: string): Said => ({
    fr: `La colonne ${column} porte sur une autre année. Pour quelle année sont ces adhésions ?`,
    en: `Column ${column} is about another year. Which year are these memberships for?`,
  }),
  ownYear: { fr: 'Chacune pour l’année de sa date', en: 'Each for the year of its date' },
  oneYear: (year: number): Said => ({ fr: `Toutes pour ${year}`, en: `All for ${year}` }),
  noInYear: {
    fr: 'Que signifie « non » ou 0 dans la colonne d’une année ?',
    en: 'What does “no” or 0 mean in the column of a year?',
  },
  notMember: { fr: 'Pas d’adhésion cette année-là', en: 'No membership that year' },
  unpaidMember: { fr: 'Une adhésion sans paiement', en: 'A membership without a payment' },
  profile: (name: string): Said => ({
    fr: `Quelle organisation est « ${name} » ?`,
    en: `Which organisation is “${name}”?`,
  }),
  noProfile: {
    fr: 'Aucune : cet adhérent n’est pas dans l’annuaire',
    en: 'None: this member is not in the directory',
  },
  leaveOut: { fr: 'Ne pas importer ces lignes', en: 'Do not import these rows' },
  severalRows: {
    fr: 'Plusieurs lignes portent sur la même adhésion. Comment les compter ?',
    en: 'Several rows are about one membership. How should they count?',
  },
  instalments: {
    fr: 'Ce sont des versements : additionner les montants',
    en: 'They are instalments: add the amounts up',
  },
  namesakes: {
    fr: 'Ce sont des personnes différentes : une adhésion chacune',
    en: 'They are different people: one membership each',
  },
  firstRow: { fr: 'Ne garder que la première ligne', en: 'Keep the first row only' },
  lastRow: { fr: 'Ne garder que la dernière ligne', en: 'Keep the last row only' },
  refund: {
    fr: 'Une ligne est un remboursement. Que devient l’adhésion ?',
    en: 'One row is a refund. What becomes of the membership?',
  },
  refundCancels: { fr: 'Elle est annulée', en: 'It is cancelled' },
  refundDeducted: { fr: 'Elle reste, moins le montant remboursé', en: 'It stays, less the amount refunded' },
  refundIgnored: {
    fr: 'Elle reste : le remboursement porte sur un autre paiement',
    en: 'It stays: the refund is of another payment',
  },
  differs: {
    fr: 'Le fichier diffère de ce qui est enregistré. Que faut-il retenir ?',
    en: 'The file differs from what is recorded. Which is right?',
  },
  difference: (recorded: string, given: string): Said => ({
    fr: `enregistré : ${recorded} ; fichier : ${given}`,
    en: `recorded: ${recorded}; file: ${given}`,
  }),
  isKnown: {
    fr: 'Un paiement de ce montant est déjà enregistré. Est-ce le même ?',
    en: 'A payment of this amount is already recorded. Is it the same one?',
  },
  known: { fr: 'C’est le même paiement : ne rien changer', en: 'It is the same payment: change nothing' },
  isInstalment: {
    fr: 'Ce montant n’est pas celui qui reste à payer. Comment l’enregistrer ?',
    en: 'This amount is not what is left to pay. How should it be recorded?',
  },
  another: {
    fr: 'C’est un nouveau versement : la cotisation ne change pas',
    en: 'It is a new instalment: the dues do not change',
  },
  wholeDues: {
    fr: 'C’est toute la cotisation : elle prend ce montant et elle est payée',
    en: 'It is the whole of the dues: they take this amount and are paid',
  },
  arePayments: {
    fr: 'Que donnent la date et le montant de chaque ligne ?',
    en: 'What are the date and the amount of each row?',
  },
  payments: {
    fr: 'Un paiement reçu : sa date et son montant',
    en: 'A payment received: its date and its amount',
  },
  memberships: { fr: 'Une adhésion : sa date et sa cotisation', en: 'A membership: its date and its dues' },
  each: { fr: 'Cela dépend : répondre pour chaque adhésion', en: 'It depends: answer for each membership' },
  isTotal: {
    fr: 'Ce montant payé comprend-il les paiements déjà enregistrés ?',
    en: 'Does this amount paid include the payments already recorded?',
  },
  total: { fr: 'C’est le total reçu à ce jour', en: 'It is the total received so far' },
  instalment: {
    fr: 'C’est un nouveau versement : additionner les montants',
    en: 'It is a new instalment: add the amounts up',
  },
  cancelled: {
    fr: 'Le fichier annule ou rembourse une adhésion enregistrée comme payée. Que faut-il faire ?',
    en: 'The file cancels or refunds a membership that is recorded as paid. What should be done?',
  },
  markUnpaid: { fr: 'La marquer comme non payée', en: 'Mark it as not paid' },
} as const;
