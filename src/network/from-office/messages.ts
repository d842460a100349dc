export const fromOfficeWords = {
  award: { fr: 'Aide nationale attribuée', en: 'National award' },
  cancelled: { fr: 'Aide nationale annulée', en: 'National award cancelled' },
  paid: {
    fr: (paid: string, committed: string) => `${paid} payés sur ${committed}`,
    en: (paid: string, committed: string) => `${paid} paid of ${committed}`,
  },
  recovered: { fr: (amount: string) => `${amount} remboursés`, en: (amount: string) => `${amount} repaid` },
  rehearsal: { fr: 'comptes d’essai', en: 'test accounts' },
  accelerator: { fr: 'Accélérateur', en: 'Accelerator' },
} as const;
