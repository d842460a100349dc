export const leadWords = {
  ask: { fr: 'Demander au pilote', en: 'Ask the lead' },
  asked: { fr: 'Demande envoyée', en: 'Request sent' },
  review: { fr: 'Réponse du pilote à valider', en: 'Lead’s answer to review' },
  lead: {
    fr: 'Le pilote reçoit un lien personnel et ne voit que cette action. Sa réponse ne compte qu’une fois acceptée par votre équipe.',
    en: 'The lead gets a personal link and sees only this action. Their answer counts only once your team accepts it.',
  },
  known: { fr: 'Adresse connue', en: 'Known address' },
  email: { fr: 'Adresse e-mail du pilote', en: 'Lead’s email address' },
  send: { fr: 'Envoyer la demande', en: 'Send the request' },
  sentTo: {
    fr: (email: string, day: string) => `Demande adressée à ${email}. Fin de validité du lien : ${day}.`,
    en: (email: string, day: string) => `Request sent to ${email}. Expiry of the link: ${day}.`,
  },
  linkOnce: { fr: 'Lien personnel, affiché une seule fois', en: 'Personal link, shown only once' },
  erased: { fr: 'une adresse effacée', en: 'an erased address' },
  withdraw: { fr: 'Retirer la demande', en: 'Withdraw the request' },
  accept: { fr: 'Accepter la réponse', en: 'Accept the answer' },
  refuse: { fr: 'Refuser la réponse', en: 'Refuse the answer' },
  answer: { fr: 'Envoyer ma réponse', en: 'Send my answer' },
  received: {
    fr: 'Votre réponse est transmise. Vous pouvez la corriger tant que l’équipe ne l’a pas traitée.',
    en: 'Your answer has been sent. You can correct it until the team has dealt with it.',
  },
  closed: { fr: 'Cette demande est close', en: 'This request is closed' },
  closedText: {
    fr: 'L’équipe l’a traitée ou retirée, ou le lien a expiré. Elle peut vous en envoyer un autre.',
    en: 'The team has dealt with it or withdrawn it, or the link has expired. They can send you another.',
  },
  question: {
    fr: (action: string) => `Où en est « ${action} » ?`,
    en: (action: string) => `How is “${action}” going?`,
  },
  request: {
    fr: (team: string, day: string) =>
      `L’équipe de ${team} vous demande des nouvelles de cette action. Répondez sans compte, avant le ${day}, par ce lien personnel :`,
    en: (team: string, day: string) =>
      `The team of ${team} asks you for news of this action. Answer without an account, before ${day}, through this personal link:`,
  },
  addresses: { fr: 'Adresses des pilotes d’actions', en: 'Addresses of actions’ leads' },
  reminder: {
    fr: (title: string) => `${title} : actions et financeurs à relancer`,
    en: (title: string) => `${title}: actions and funders to follow up`,
  },
  teamOnly: {
    fr: 'Ce rappel n’est envoyé qu’une fois, et à votre équipe seulement.',
    en: 'This reminder is sent once, and only to your team.',
  },
} as const;

export const leadRefusals = {
  ANSWER_WAITING: {
    fr: 'Acceptez ou refusez d’abord la réponse reçue.',
    en: 'Accept or refuse the answer first.',
  },
  REQUEST_CLOSED: {
    fr: 'Cette demande a déjà été traitée ou retirée.',
    en: 'This request has already been dealt with or withdrawn.',
  },
} as const;
