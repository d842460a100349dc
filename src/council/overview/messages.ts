export const overviewWords = {
  latest: { fr: 'Dernières décisions', en: 'Latest decisions' },
  groups: { fr: 'Les groupes politiques', en: 'Political groups' },
  identifier: { fr: 'Identifiant de l’assemblée', en: 'The council’s identifier' },
} as const;

export const sittingPageWords = {
  convened: { fr: 'Convocation', en: 'Notice' },
  held: { fr: 'Séance', en: 'Meeting' },
  minutes: { fr: 'Procès-verbal', en: 'Minutes' },
  published: { fr: 'publié', en: 'published' },
  notPublished: { fr: 'pas encore publié', en: 'not published yet' },
  itemsDone: {
    fr: (done: number, all: number) => `points traités : ${done} sur ${all}`,
    en: (done: number, all: number) => `items dealt with: ${done} of ${all}`,
  },
  quorum: { fr: 'Quorum', en: 'Quorum' },
  presentsNeeded: {
    fr: (required: number, all: number) => `Il faudra ${required} présents sur ${all} pour délibérer.`,
    en: (required: number, all: number) => `${required} of the ${all} members must be present.`,
  },
  followReplies: { fr: 'Suivre les réponses', en: 'Follow the replies' },
  reply: { fr: 'Dire si je viens', en: 'Say if I am coming' },
  chair: { fr: 'Présider la séance', en: 'Chair the meeting' },
  record: { fr: 'Tenir la séance', en: 'Hold the meeting' },
  takePart: { fr: 'Participer à la séance', en: 'Take part in the meeting' },
  write: { fr: 'Rédiger le procès-verbal', en: 'Write the minutes' },
} as const;
