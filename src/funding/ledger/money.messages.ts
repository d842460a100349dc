export const moneyWords = {
  paid: { fr: 'Payé', en: 'Paid' },
  due: { fr: 'Dû', en: 'Due' },
  promised: { fr: 'Attribué, pas encore dû', en: 'Awarded, not yet due' },
  available: { fr: 'Disponible', en: 'Available' },
  leftOf: {
    fr: (whole: string) => `restent à attribuer, sur ${whole}`,
    en: (whole: string) => `left to award, out of ${whole}`,
  },
  paidOf: { fr: (whole: string) => `payés, sur ${whole}`, en: (whole: string) => `paid, out of ${whole}` },
  repaid: {
    fr: (sum: string) => `Sur le montant payé, ${sum} ont été remboursés.`,
    en: (sum: string) => `Of the amount paid, ${sum} has been repaid.`,
  },
  seeAccounts: { fr: 'Voir les comptes', en: 'See the accounts' },
  seeTable: { fr: 'Voir le tableau', en: 'See the table' },
  byQuarter: { fr: 'Paiements par trimestre', en: 'Payments by quarter' },
  byYear: { fr: 'Paiements par année', en: 'Payments by year' },
  quarter: { fr: (rank: number) => `T${rank}`, en: (rank: number) => `Q${rank}` },
  earlier: { fr: 'et avant', en: 'or earlier' },
  later: { fr: 'et après', en: 'or later' },
  period: { fr: 'Période', en: 'Period' },
  undated: { fr: 'Sans date prévue', en: 'No planned date' },
  notDrawn: {
    fr: (sum: string) => `${sum} sont attribués sans date de paiement prévue.`,
    en: (sum: string) => `${sum} is awarded with no planned payment date.`,
  },
  late: {
    fr: (sum: string) => `La période en cours comprend ${sum} dont la date prévue est passée.`,
    en: (sum: string) => `The current period includes ${sum} whose planned date has passed.`,
  },
  scheduleNote: {
    fr: 'Ce qui est dû ou en retard compte dans la période en cours. Un paiement contre-passé n’est pas compté. Les garanties et les aides importées n’ont pas de date prévue.',
    en: 'What is due or late counts in the current period. A reversed payment is not counted. Guarantees and imported awards have no planned date.',
  },
  noPayment: { fr: 'Aucun paiement fait ou prévu.', en: 'No payment has been made or planned.' },
} as const;
