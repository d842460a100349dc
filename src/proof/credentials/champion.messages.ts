export const championWords = {
  open: { fr: 'Badge et attestation', en: 'Badge and credential' },
  badgeOf: { fr: (cohort: string) => `Badge ${cohort}`, en: (cohort: string) => `${cohort} badge` },
  subject: {
    fr: (owner: string, company: string, cohort: string) =>
      `${owner} : ${company} fait partie de « ${cohort} »`,
    en: (owner: string, company: string, cohort: string) => `${owner}: ${company} is in “${cohort}”`,
  },
  selected: {
    fr: (owner: string, company: string, cohort: string) =>
      `Félicitations : ${owner} a retenu ${company} dans « ${cohort} ».`,
    en: (owner: string, company: string, cohort: string) =>
      `Congratulations: ${owner} has selected ${company} for “${cohort}”.`,
  },
  credential: {
    fr: 'Votre attestation, que chacun peut vérifier, et le code pour afficher le badge sur votre site :',
    en: 'Your credential, which anybody can check, and the code that shows the badge on your website:',
  },
  badge: { fr: 'Votre badge :', en: 'Your badge:' },
} as const;
