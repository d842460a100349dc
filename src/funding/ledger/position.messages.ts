export const lookWords = {
  method: { fr: 'Définitions et source', en: 'Definitions and source' },
  left: { fr: 'Reste à attribuer', en: 'Left to award' },
  fund: { fr: 'Fonds', en: 'Fund' },
  byEnvelope: { fr: 'Par fonds', en: 'By fund' },
  lead: {
    fr: 'Les montants engagés et payés, leurs bénéficiaires et les décisions correspondantes.',
    en: 'Amounts committed and paid, with their beneficiaries and decisions.',
  },
  open: { fr: 'Créer un fonds', en: 'Create a fund' },
  emptyTitle: { fr: 'Aucun fonds à afficher', en: 'No funds to show' },
  emptyHint: {
    fr: 'Un fonds est un budget autorisé par un acte. L’opérateur le crée et le confie à un gestionnaire, qui publie un appel. Les aides attribuées et les paiements s’affichent ensuite ici.',
    en: 'The operator creates a fund and assigns it to a manager, who publishes a call. Awards and payments then appear here.',
  },
  asOf: { fr: 'Situation au', en: 'As of' },
  show: { fr: 'Afficher', en: 'Show' },
  real: { fr: 'Voir les comptes réels', en: 'See the real accounts' },
  rehearsal: { fr: 'Voir les comptes d’essai', en: 'See the test accounts' },
  BAD_DAY: {
    fr: 'Saisissez une date valide, au plus tard aujourd’hui, par exemple 31/12/2025.',
    en: 'Enter a valid date no later than today, for example 31/12/2025.',
  },
  BAD_GROUPING: {
    fr: 'Regroupez par axe, label, territoire, annee, beneficiaire ou gestionnaire.',
    en: 'Group by axe, label, territoire, annee, beneficiaire or gestionnaire.',
  },
  source: {
    fr: (day: string) => `Source : le grand livre de Totem, cumuls au soir du ${day}, par date d’effet.`,
    en: (day: string) =>
      `Source: Totem’s ledger. Totals up to and including ${day}, based on each entry’s effective date.`,
  },
  ofWhich: {
    fr: (committed: string, paid: string) => `${committed} engagés, ${paid} payés`,
    en: (committed: string, paid: string) => `${committed} committed, ${paid} paid`,
  },
  unpaid: { fr: 'Reste à payer', en: 'Left to pay' },
  where: { fr: 'Répartition des aides', en: 'Breakdown of awards' },
  groupBy: { fr: 'Regrouper par', en: 'Group by' },
  by: {
    fr: (what: string) => `Aides par ${what.toLowerCase()}`,
    en: (what: string) => `Awards by ${what.toLowerCase()}`,
  },
  awards: { fr: 'Aides', en: 'Awards' },
  noAward: { fr: 'Aucune aide attribuée à cette date.', en: 'Nothing had been awarded by that day.' },
  file: {
    fr: (format: string) => `Télécharger ce tableau en ${format}`,
    en: (format: string) => `Download this table as ${format}`,
  },
  promise: { fr: 'Paiements prévus et réalisés', en: 'Planned and actual payments' },
  promiseNote: {
    fr: 'La colonne « Échu » totalise les tranches dont la date prévue est atteinte, hors annulations et garanties non appelées.',
    en: '“Due” is the total of instalments whose planned date has been reached, excluding cancellations and guarantees that have not been called on.',
  },
  promised: { fr: 'Annoncé', en: 'Announced' },
  promisedFor: { fr: 'Premier paiement annoncé', en: 'Announced date of first payment' },
  firstPaid: { fr: 'Premier paiement effectué', en: 'First payment made' },
  notYet: { fr: 'pas encore', en: 'not yet' },
  daysLate: {
    fr: (days: number) => `${days} jour${days > 1 ? 's' : ''} de retard`,
    en: (days: number) => `${days} day${days > 1 ? 's' : ''} late`,
  },
  due: { fr: 'Échu', en: 'Due' },
  duePaid: { fr: 'Dont payé', en: 'Of which paid' },
} as const;

export const groupingNames = {
  axe: { fr: 'Axe', en: 'Priority area' },
  label: { fr: 'Territoire labellisé', en: 'Labelled territory' },
  territoire: { fr: 'Lieu déclaré', en: 'Place given' },
  annee: { fr: 'Année de décision', en: 'Year of decision' },
  beneficiaire: { fr: 'Bénéficiaire', en: 'Beneficiary' },
  gestionnaire: { fr: 'Gestionnaire', en: 'Manager' },
} as const;

export const envelopePageWords = {
  dotation: { fr: 'Ajouter ou transférer des fonds', en: 'Add or transfer funds' },
  cloture: { fr: 'Clore une période', en: 'Close a period' },
  correction: { fr: 'Modifier le fonds', en: 'Edit the fund' },
  gestion: { fr: 'Changer de gestionnaire', en: 'Change the manager' },
  paiement: { fr: 'Changer le mode de paiement', en: 'Change the payment method' },
  appel: { fr: 'Publier un appel', en: 'Publish a call' },
  imports: { fr: 'Importer des aides antérieures', en: 'Import earlier awards' },
  comite: { fr: 'Comité d’engagement', en: 'Investment committee' },
  years: { fr: 'pluriannuel', en: 'multi-year' },
  funder: { fr: 'Financeur', en: 'Funder' },
  managerSince: {
    fr: (day: string) => `Gestionnaire à partir du ${day}`,
    en: (day: string) => `Manager from ${day}`,
  },
  closed: { fr: 'Comptes clos jusqu’au', en: 'Accounts closed up to' },
  neverClosed: { fr: 'Aucune période close', en: 'No period closed' },
  noCall: { fr: 'Aucun appel publié', en: 'No call published' },
  balance: { fr: 'Balance des comptes', en: 'Trial balance' },
  authorised: { fr: 'Autorisations d’engagement (AE)', en: 'Commitment authorisations (AE)' },
  funded: { fr: 'Crédits de paiement (CP)', en: 'Payment appropriations (CP)' },
  returns: { fr: 'Retours', en: 'Returns' },
  ledger: { fr: 'Grand livre, toutes dates', en: 'Ledger, all dates' },
  newest: { fr: 'Les plus récentes', en: 'Newest' },
  older: { fr: 'Écritures plus anciennes', en: 'Older entries' },
} as const;

export const portfolioWords = {
  totalOfAll: {
    fr: (count: string) => `Total des ${count} lignes`,
    en: (count: string) => `Total of all ${count} rows`,
  },
  title: { fr: 'Le portefeuille', en: 'Portfolio' },
  lead: {
    fr: 'Participations, prêts, avances et garanties : montants à récupérer et résultats.',
    en: 'Equity, loans, advances and guarantees: amounts to recover and results.',
  },
  none: {
    fr: 'Le portefeuille est vide à cette date. Les aides autres que les subventions y figurent dès leur attribution.',
    en: 'The portfolio is empty on this date. Awards other than grants appear here as soon as they are made.',
  },
  holdings: { fr: 'Lignes du portefeuille', en: 'Portfolio holdings' },
  note: {
    fr: 'Encours : montant versé, moins les remboursements, les cessions et les pertes. Plus-value : prix de cession moins coût des titres cédés.',
    en: 'Outstanding: amount paid, less repayments, sales and write-offs. Gain: sale price less the cost of the shares sold.',
  },
  writtenOff: { fr: 'Passé en perte', en: 'Written off' },
  gain: { fr: 'Plus-value', en: 'Gain on sales' },
  stake: { fr: 'Part du capital à l’entrée', en: 'Initial stake' },
  seat: { fr: 'Siège', en: 'Seat on a governing body' },
  leverage: { fr: 'Effet de levier', en: 'Leverage' },
  perEuro: {
    fr: (sum: string) => `${sum} d’argent privé pour 1 € public`,
    en: (sum: string) => `${sum} of private money for every €1 of public money`,
  },
  partial: {
    fr: '(partiel : certains apports ne sont pas connus)',
    en: '(partial: some contributions are not known)',
  },
  valuation: { fr: 'Valorisation (non publique)', en: 'Valuation (not public)' },
  reported: { fr: (day: string) => `rapport du ${day}`, en: (day: string) => `report dated ${day}` },
  declared: {
    fr: 'Les résultats sont cumulés depuis le début du projet. Le bénéficiaire les déclare dans un rapport accepté par le gestionnaire.',
    en: 'Results are totals since the project began. The beneficiary declares them in a report accepted by the manager.',
  },
  definitions: { fr: 'Définitions', en: 'Definitions' },
} as const;
