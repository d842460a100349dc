export const questionWords = {
  title: { fr: 'Questions à l’inscription', en: 'Registration questions' },
  intro: {
    fr: 'Le formulaire demande déjà le nom, l’adresse électronique et l’organisation. Vos modifications s’appliquent tout de suite, et les réponses déjà reçues restent dans la liste des inscriptions.',
    en: 'The form already asks for the name, e-mail address and organisation. Your changes apply at once, and answers already received stay in the list of registrations.',
  },
} as const;
