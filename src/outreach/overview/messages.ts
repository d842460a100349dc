export const overviewWords = {
  details: { fr: 'Appels, aides et coût par résultat', en: 'Calls, awards and cost per result' },
  openCall: { fr: 'Appel ouvert', en: 'Open call' },
  method: { fr: 'Définitions et détail des chiffres', en: 'Definitions and detailed figures' },
  committed: {
    fr: (amount: string) => `sur ${amount} engagés`,
    en: (amount: string) => `of ${amount} committed`,
  },
  coverage: {
    fr: (known: number, all: number) => `pour ${known} ${known > 1 ? 'aides' : 'aide'} sur ${all}`,
    en: (known: number, all: number) => `for ${known} of ${all} ${all > 1 ? 'awards' : 'award'}`,
  },
} as const;
