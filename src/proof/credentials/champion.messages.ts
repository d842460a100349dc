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
  picture: { fr: 'Votre image, à partager sur les réseaux :', en: 'Your picture, to share on social media:' },
  download: { fr: 'Télécharger l’image', en: 'Download the picture' },
  seeCohort: { fr: 'Voir tout le palmarès', en: 'See the whole cohort' },
  proof: { fr: 'Attestation valide : voir la preuve', en: 'Valid credential: see the proof' },
  announcement: { fr: 'Images et badges', en: 'Pictures and badges' },
  announcementLead: {
    fr: 'Chaque entreprise a sa page, avec son image à partager et le badge pour son site.',
    en: 'Each company has its own page, with a picture to share and a badge for its website.',
  },
  ownPage: { fr: 'Page de son badge', en: 'Its badge page' },
  toComplete: { fr: 'Leurs pages', en: 'Their pages' },
  send: { fr: 'Envoyer le badge', en: 'Send the badge' },
  recipients: { fr: 'Envoyer ou renvoyer le badge à', en: 'Send or resend the badge to' },
  recipientsHint: {
    fr: 'Inutile pour les entreprises qui avaient déjà un contact à la publication.',
    en: 'Not needed for the companies that already had a contact when you published.',
  },
  tickedCompanies: { fr: 'chaque entreprise cochée', en: 'each ticked company' },
  noContact: {
    fr: 'Aucune de ces entreprises n’a d’e-mail de contact. Ajoutez-en un, ou transmettez-leur vous-même la page de leur badge.',
    en: 'None of these companies has a contact e-mail. Add one, or give them their badge page yourself.',
  },
  noMailServer: {
    fr: 'Ce site n’envoie pas de courriel. Transmettez vous-même à chaque entreprise la page de son badge.',
    en: 'This site does not send email. Give each company its badge page yourself.',
  },
  badge: { fr: 'Votre badge :', en: 'Your badge:' },
} as const;
