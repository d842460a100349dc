export const requestWords = {
  title: { fr: 'Demander l’accès', en: 'Ask for access' },
  lead: {
    fr: (team: string, email: string) =>
      `${team} ou un responsable de l’entreprise examinera votre demande. L’invitation sera envoyée à ${email}.`,
    en: (team: string, email: string) =>
      `${team} or one of the company’s managers will review your request. The invitation will be sent to ${email}.`,
  },
  name: { fr: 'Vos prénom et nom', en: 'Your full name' },
  reviewed: {
    fr: 'L’équipe du territoire ou un responsable de l’entreprise examinera votre demande.',
    en: 'The territory’s team or one of the company’s managers will review your request.',
  },
  saved: {
    fr: 'Votre demande est enregistrée. Contactez l’équipe du territoire pour connaître sa réponse.',
    en: 'Your request is saved. Contact the territory’s team for its answer.',
  },
  sent: {
    fr: 'Votre demande est envoyée. Si elle est acceptée, vous recevrez une invitation par courriel.',
    en: 'Your request has been sent. If it is accepted, you will get an invitation by e-mail.',
  },
  hasAccess: { fr: 'Vous avez déjà accès.', en: 'You already have access.' },
  open: { fr: 'Ouvrir l’espace de l’entreprise', en: 'Open the company’s pages' },
  unknown: {
    fr: 'Ce lien a expiré, ou n’a été envoyé à personne en particulier. Demandez-en un depuis la page de votre entreprise dans l’annuaire.',
    en: 'This link has expired, or was not sent to anybody in particular. Ask for one from your company’s page in the directory.',
  },
} as const;
