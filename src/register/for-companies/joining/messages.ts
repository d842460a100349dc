export const joiningWords = {
  title: { fr: 'Adhésion', en: 'Membership' },
  lead: {
    fr: (year: number) =>
      `Demandez l’adhésion de votre entreprise pour ${year}. Vous paierez après la réponse de l’équipe.`,
    en: (year: number) =>
      `Apply for your company to be a member in ${year}. You pay after the team has replied.`,
  },
  signIn: {
    fr: 'Vous avez déjà accès à l’espace de votre entreprise ? Adhérez depuis « Mon entreprise ».',
    en: 'Do you already have access to your company’s pages? Join from “My company”.',
  },
  wish: { fr: 'Que souhaitez-vous faire ?', en: 'What would you like to do?' },
  company: { fr: 'Nom de l’entreprise', en: 'Company name' },
  rate: { fr: 'Tarif', en: 'Rate' },
  author: { fr: 'Votre nom', en: 'Your name' },
  email: { fr: 'Votre adresse électronique', en: 'Your e-mail address' },
  privacy: {
    fr: 'Si l’équipe accepte, votre entreprise figure dans l’annuaire. Vos coordonnées ne sont pas publiées : l’équipe les garde pour vous écrire.',
    en: 'If the team accepts, your company is listed in the directory. Your details are not published: the team keeps them to write to you.',
  },
  send: { fr: 'Envoyer ma demande', en: 'Send my request' },
  join: { fr: 'Adhérer', en: 'Join' },
  renew: { fr: 'Renouveler', en: 'Renew' },
  membership: { fr: (year: number) => `Adhésion ${year}`, en: (year: number) => `Membership for ${year}` },
  dues: { fr: (year: number) => `Cotisation ${year}`, en: (year: number) => `Dues for ${year}` },
  toPay: {
    fr: (amount: string, team: string) => `${amount} à régler à ${team}`,
    en: (amount: string, team: string) => `${amount} to pay to ${team}`,
  },
  paid: { fr: 'Cotisation payée', en: 'Dues paid' },
  unpaid: { fr: 'Paiement non enregistré', en: 'No payment recorded' },
  pay: { fr: 'Payer', en: 'Pay' },
  receipt: { fr: 'Reçu (PDF)', en: 'Receipt (PDF)' },
  getReceipt: { fr: 'Obtenir le reçu', en: 'Get the receipt' },
  cancel: { fr: 'Annuler l’adhésion', en: 'Cancel the membership' },
  held: { fr: 'Vos adhésions', en: 'Your memberships' },
  none: { fr: 'Votre entreprise n’a pas encore adhéré.', en: 'Your company has not been a member yet.' },
  askTeam: {
    fr: (team: string) => `Pour adhérer ou renouveler, adressez-vous à ${team}.`,
    en: (team: string) => `To join or renew, contact ${team}.`,
  },
  askManager: {
    fr: 'Seul un responsable de l’entreprise peut adhérer ou renouveler.',
    en: 'Only one of the company’s managers can join or renew.',
  },
  receiptLater: {
    fr: 'Le reçu sera disponible ici dès que l’équipe aura enregistré votre paiement.',
    en: 'The receipt will be here once the team has recorded your payment.',
  },
} as const;

export const wishWords = {
  membership: {
    label: { fr: 'Devenir adhérent', en: 'Become a member' },
    hint: {
      fr: 'Votre entreprise adhère et figure dans l’annuaire. Vous paierez après notre réponse.',
      en: 'Your company joins and is listed in the directory. You pay after we reply.',
    },
  },
  listing: {
    label: { fr: 'Ajouter mon entreprise', en: 'Add my company' },
    hint: {
      fr: 'Elle figure dans l’annuaire, sans adhérer.',
      en: 'It is listed in the directory, without membership.',
    },
  },
  news: {
    label: { fr: 'Recevoir les nouvelles', en: 'Get the news' },
    hint: { fr: 'Par courriel, en votre nom.', en: 'By email, in your own name.' },
  },
} as const;

export const joiningRefusals = {
  OFFER_CHANGED: {
    fr: 'L’année ou le tarif a changé depuis l’ouverture de la page. Vérifiez-les, puis recommencez.',
    en: 'The year or the rate has changed since you opened the page. Check them, then try again.',
  },
  NOT_CANCELLABLE: {
    fr: 'L’équipe a modifié cette adhésion. Adressez-vous à elle pour l’annuler.',
    en: 'The team has changed this membership. Ask them to cancel it.',
  },
  NOT_PAID: {
    fr: 'L’équipe n’a pas enregistré ce paiement, ou son montant.',
    en: 'The team has not recorded this payment, or its amount.',
  },
} as const;
