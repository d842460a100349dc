import { counted } from '#kit/base/grammar.ts';

export const fundTabNames = {
  apercu: { fr: 'Vue d’ensemble', en: 'Overview' },
  aides: { fr: 'Aides', en: 'Awards' },
  paiements: { fr: 'Paiements', en: 'Payments' },
  comptes: { fr: 'Comptes', en: 'Accounts' },
} as const;

export const fundWords = {
  funds: { fr: 'Les fonds', en: 'Funds' },
  byFund: { fr: 'Fonds par fonds', en: 'Fund by fund' },
  accounts: { fr: 'Les comptes', en: 'Accounts' },
  asOf: { fr: (day: string) => `Au ${day}`, en: (day: string) => `As of ${day}` },
  running: { fr: 'Aides en cours', en: 'Current awards' },
  largest: { fr: 'Principales aides', en: 'Largest awards' },
  allAwards: {
    fr: (count: number) => `Voir ${count > 1 ? 'les ' : ''}${counted(count, 'fr', 'aide')}`,
    en: (count: number) => `See ${counted(count, 'en', 'award')}`,
  },
  sharePaid: { fr: (share: string) => `${share} payés`, en: (share: string) => `${share} paid` },
  lateReport: { fr: 'Rapport en retard', en: 'Report overdue' },
  paidInFull: { fr: 'Versée', en: 'Paid in full' },
  toPay: { fr: (rank: number) => `Tranche ${rank} à payer`, en: (rank: number) => `Instalment ${rank} due` },
  plannedFor: {
    fr: (rank: number, month: string) => `Tranche ${rank} en ${month}`,
    en: (rank: number, month: string) => `Instalment ${rank} in ${month}`,
  },
  waiting: { fr: 'À traiter', en: 'Waiting' },
  madePossible: { fr: 'Ce que le fonds a permis', en: 'What the fund made possible' },
  allMadePossible: { fr: 'Ce que les fonds ont permis', en: 'What the funds made possible' },
  beneficiary: { fr: 'Bénéficiaire', en: 'Beneficiary' },
  beneficiaries: { fr: 'Bénéficiaires', en: 'Beneficiaries' },
  privateMoney: { fr: 'Apports privés connus', en: 'Known private money' },
  knownFor: {
    fr: (known: number, of: number) => `d’après ${counted(known, 'fr', 'aide')} sur ${of}`,
    en: (known: number, of: number) => `from ${known} of ${of} awards`,
  },
  noResult: {
    fr: 'Aucun rapport accepté ne donne encore de résultat.',
    en: 'No accepted report gives a result yet.',
  },
  resultSources: { fr: 'Détail et sources', en: 'Details and sources' },
} as const;

const counting = (fr: [string, string], en: [string, string]) => ({
  fr: (count: number): string => counted(count, 'fr', ...fr),
  en: (count: number): string => counted(count, 'en', ...en),
});

export const waitingWords = {
  approve: counting(
    ['paiement à approuver', 'paiements à approuver'],
    ['payment to approve', 'payments to approve'],
  ),
  prepare: counting(
    ['paiement à préparer', 'paiements à préparer'],
    ['payment to prepare', 'payments to prepare'],
  ),
  decide: counting(
    ['demande à instruire', 'demandes à instruire'],
    ['application to decide', 'applications to decide'],
  ),
  convention: counting(
    ['convention à vérifier', 'conventions à vérifier'],
    ['agreement to check', 'agreements to check'],
  ),
  rapport: counting(['rapport à examiner', 'rapports à examiner'], ['report to review', 'reports to review']),
  late: counting(['rapport en retard', 'rapports en retard'], ['overdue report', 'overdue reports']),
} as const;
