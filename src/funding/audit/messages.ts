import type { Lang, Said } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { worded } from '#kit/http/objection.ts';
import type { BooksFault } from './faults.rules.ts';

export const auditWords = {
  inPages: {
    fr: 'Les aides sont réparties sur plusieurs pages. Les totaux, les constats et le PDF portent sur l’ensemble des aides.',
    en: 'The awards are listed over several pages. The totals, findings and PDF cover all awards.',
  },
  title: { fr: 'Rapport d’audit', en: 'Audit report' },
  subtitle: { fr: (day: string) => `Situation au ${day}`, en: (day: string) => `As of ${day}` },
  pdf: { fr: 'Télécharger le PDF', en: 'Download the PDF' },
  verify: { fr: 'Vérifier les comptes', en: 'Verify the accounts' },
  drawn: { fr: 'Établi le', en: 'Generated on' },
  sums: { fr: 'Montants engagés et payés', en: 'Amounts committed and paid' },
  funded: { fr: 'Ouverts', en: 'Granted' },
  credits: { fr: 'Disponibles', en: 'Available' },
  whom: { fr: 'Bénéficiaires, décisions et résultats', en: 'Beneficiaries, decisions and results' },
  decision: { fr: 'Décision', en: 'Decision' },
  vote: { fr: 'Vote', en: 'Vote' },
  noVote: { fr: 'L’appel ne demandait pas de comité.', en: 'The call did not require a committee.' },
  noPayment: { fr: 'Aucun paiement.', en: 'No payment.' },
  late: { fr: 'Retards', en: 'Overdue items' },
  noLate: { fr: 'Aucun retard à cette date.', en: 'Nothing was overdue on that date.' },
  agreement: { fr: 'convention à accepter', en: 'agreement awaiting acceptance' },
  tranche: { fr: 'rapport de la tranche', en: 'report for instalment' },
  yearly: { fr: 'rapport annuel', en: 'yearly report' },
  final: { fr: 'rapport final', en: 'final report' },
  dueOn: { fr: (day: string) => `échéance du ${day}`, en: (day: string) => `due on ${day}` },
  reversals: { fr: 'Contre-passations', en: 'Reversals' },
  noReversal: { fr: 'Aucune écriture contre-passée.', en: 'No entry was reversed.' },
  closings: { fr: 'Clôtures', en: 'Closed periods' },
  noClosing: { fr: 'Aucune période close.', en: 'No period was closed.' },
  through: {
    fr: (day: string) => `comptes clos jusqu’au ${day}`,
    en: (day: string) => `accounts closed up to ${day}`,
  },
  stillOpen: {
    fr: 'Des écritures peuvent être ajoutées à une période tant qu’elle n’est pas close.',
    en: 'Entries can be added to a period until it is closed.',
  },
  proof: { fr: 'Preuve', en: 'Proof' },
  head: {
    fr: 'Code de contrôle du journal lors de la création du rapport',
    en: 'Check code of the audit log when the report was generated',
  },
  moved: {
    fr: 'Des opérations ont été enregistrées pendant la création de ce rapport. Générez-le de nouveau avant de le citer.',
    en: 'Changes were recorded while this report was being generated. Generate it again before citing it.',
  },
  check: {
    fr: (url: string) => `Pour refaire les calculs depuis la première écriture : ${url}`,
    en: (url: string) => `To recalculate from the first entry: ${url}`,
  },
} as const;

export const proofWords = {
  title: { fr: 'Vérifier les comptes', en: 'Verify the accounts' },
  lead: {
    fr: 'La vérification recalcule tous les fonds, réels ou d’essai, depuis la première écriture.',
    en: 'The check recalculates all real and test funds from the first entry.',
  },
  intact: {
    fr: (count: number) => `Comptes intacts : ${formatNumber(count, 'fr')} écriture${count > 1 ? 's' : ''}.`,
    en: (count: number) =>
      `Accounts intact: ${formatNumber(count, 'en')} ${count === 1 ? 'entry' : 'entries'}.`,
  },
  broken: { fr: 'Les comptes présentent une anomalie.', en: 'The accounts contain an error.' },
  advice: {
    fr: 'Suspendez les paiements et faites comparer la base de données à sa dernière sauvegarde.',
    en: 'Suspend payments and have the database compared with its last backup.',
  },
  checked: { fr: 'Contrôles effectués', en: 'Checks performed' },
  journal: {
    fr: 'Vérifier aussi le journal, qui contient les codes de contrôle',
    en: 'Also verify the audit log, which holds the check codes',
  },
} as const;

export const checkWords: readonly Said[] = [
  {
    fr: 'Chaque type d’écriture débite et crédite les comptes prévus.',
    en: 'Each type of entry debits and credits the correct accounts.',
  },
  {
    fr: 'Chaque écriture correspond à son code de contrôle dans le journal, et aucune ne manque.',
    en: 'Each entry matches its check code in the audit log, and none is missing.',
  },
  {
    fr: 'Aucun compte n’est à découvert en fin de journée.',
    en: 'No account is overdrawn at the end of any day.',
  },
  {
    fr: 'Les soldes enregistrés correspondent aux écritures.',
    en: 'The stored balances match the entries.',
  },
  {
    fr: 'Chaque paiement a été approuvé par une seconde personne et n’a été effectué qu’une fois.',
    en: 'Each payment was approved by a second person, and made only once.',
  },
  {
    fr: 'Les soldes des périodes closes n’ont pas changé.',
    en: 'The balances of closed periods have not changed.',
  },
  {
    fr: 'Les fonds, les appels, les demandes, les conditions, les décisions, les comptes bancaires, les approbations, les fichiers de virements, les relevés et les clôtures correspondent à leurs codes de contrôle, et aucun ne manque.',
    en: 'Funds, calls, applications, terms, decisions, bank accounts, approvals, transfer files, statements and closings match their check codes, and none is missing.',
  },
  {
    fr: 'Les apports en nature correspondent à leurs codes de contrôle, et aucun ne manque. Chacun a un justificatif et, s’il a une valeur, une méthode d’estimation.',
    en: 'In-kind contributions match their check codes, and none is missing. Each has supporting evidence and, if it has a value, a valuation method.',
  },
];

const faultWords: Record<BooksFault['fault'], Said> = {
  MOVES_DIFFER: {
    fr: 'Les écritures « {text} » n’utilisent plus les comptes prévus.',
    en: 'Entries of type “{text}” no longer use the correct accounts.',
  },
  ENTRY_UNSEALED: {
    fr: 'L’écriture {text} n’a pas de code de contrôle dans le journal.',
    en: 'Entry {text} has no check code in the audit log.',
  },
  ENTRY_ALTERED: { fr: 'L’écriture {text} a été modifiée.', en: 'Entry {text} was altered.' },
  ENTRY_MISSING: { fr: 'L’écriture {text} a disparu.', en: 'Entry {text} has disappeared.' },
  OVERDRAWN: {
    fr: 'Le compte {text} est à découvert le {day}.',
    en: 'Account {text} is overdrawn on {day}.',
  },
  BALANCE_DIFFERS: {
    fr: 'Le solde du compte {text} ne correspond pas à ses écritures.',
    en: 'The balance of account {text} does not match its entries.',
  },
  TURNOVER_DIFFERS: {
    fr: 'Les mouvements du compte {text} ne correspondent pas à ses écritures à partir du {day}.',
    en: 'The movements on account {text} do not match its entries from {day}.',
  },
  NOT_APPROVED: {
    fr: 'Le paiement {text} n’a pas été approuvé par une seconde personne.',
    en: 'Payment {text} was not approved by a second person.',
  },
  SETTLED_TWICE: {
    fr: 'L’ordre de paiement {text} a été soldé deux fois.',
    en: 'Payment order {text} was settled twice.',
  },
  CLOSING_DIFFERS: {
    fr: 'La clôture du fonds {text} au {day} ne correspond pas au journal.',
    en: 'The closing of fund {text} on {day} does not match the audit log.',
  },
  IN_KIND_UNSOUND: {
    fr: 'L’apport en nature {text} est incomplet ou lié à la mauvaise aide.',
    en: 'In-kind contribution {text} is incomplete or linked to the wrong award.',
  },
  ROW_UNSEALED: {
    fr: '{text} n’a pas de code de contrôle dans le journal.',
    en: '{text} has no check code in the audit log.',
  },
  ROW_ALTERED: {
    fr: '{text} ne correspond plus à son code de contrôle.',
    en: '{text} no longer matches its check code.',
  },
  ROW_MISSING: { fr: '{text} a disparu.', en: '{text} has disappeared.' },
  SENDING_DIFFERS: {
    fr: 'L’envoi de l’ordre {text} à la banque ne correspond pas au journal.',
    en: 'Payment order {text}: the record of its transmission to the bank does not match the audit log.',
  },
  PIECES_DIFFER: {
    fr: 'Les justificatifs de l’apport en nature {text} ne sont plus ceux qui ont été déposés.',
    en: 'The supporting files for in-kind contribution {text} differ from those originally attached.',
  },
};

const rowWords: Readonly<Record<string, Said>> = {
  envelope: { fr: 'Le fonds', en: 'Fund' },
  application: { fr: 'La demande', en: 'Application' },
  bank_account: { fr: 'Le compte bancaire', en: 'Bank account' },
  approval: { fr: 'L’approbation de l’ordre', en: 'The approval of payment order' },
  payment_file: { fr: 'Le fichier de virements', en: 'Transfer file' },
  closing: { fr: 'La clôture', en: 'Closing' },
  in_kind: { fr: 'L’apport en nature', en: 'Contribution in kind' },
  in_kind_reversal: { fr: 'La contre-passation de l’apport', en: 'The reversal of contribution' },
};

export function sayFault(found: BooksFault, lang: Lang): string {
  const { table, subject } = found;
  const row = rowWords[table ?? ''] ?? {
    fr: `La donnée comptable (table ${table})`,
    en: `Accounting record (table ${table})`,
  };
  const text = table ? `${row[lang]} ${subject}` : subject;
  return `${proofWords.broken[lang]} ${worded(faultWords[found.fault], { ...found, text }, lang)}`;
}
