export const homeWords = {
  todo: { fr: 'À faire', en: 'To do' },
  ongoing: { fr: 'En cours', en: 'In progress' },
  open: { fr: 'Pour vous', en: 'For you' },
  missing: { fr: 'Ce qui manque à votre page', en: 'What your page lacks' },
  nothingToDo: { fr: 'Rien ne vous attend.', en: 'Nothing needs your attention.' },
  nothingOpen: {
    fr: 'Les prochains appels et événements s’afficheront ici.',
    en: 'New calls and events will appear here.',
  },
  due: { fr: (day: string) => `Jusqu’au ${day}`, en: (day: string) => `Until ${day}` },
  late: { fr: (day: string) => `En retard depuis le ${day}`, en: (day: string) => `Overdue since ${day}` },
  noCompany: {
    fr: 'Votre compte n’est rattaché à aucune entreprise de l’annuaire.',
    en: 'Your account is not linked to any company in the directory.',
  },
  howToJoin: {
    fr: 'Demandez à un collègue qui a déjà accès de vous ajouter, ou cherchez votre entreprise dans l’annuaire et indiquez sur sa page que vous la représentez.',
    en: 'Ask a colleague who already has access to add you, or find your company in the directory and say on its page that you represent it.',
  },
  search: { fr: 'Chercher mon entreprise', en: 'Find my company' },
  noHistory: {
    fr: 'Vos candidatures, vos réponses et vos participations s’afficheront ici.',
    en: 'Your applications, answers and events will appear here.',
  },
  older: { fr: 'Afficher la suite', en: 'Show more' },
} as const;

export const homeRefusals = {
  SURVEY_CLOSED: {
    fr: 'Cette enquête est close, ou un collègue y a déjà répondu.',
    en: 'This survey is closed, or a colleague has already answered it.',
  },
} as const;
