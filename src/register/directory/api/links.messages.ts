export const linkResourceWords = {
  title: { fr: 'Liens', en: 'Links' },
  description: {
    fr: 'Les liens entre organisations, pour l’équipe. Un lien modifié est remplacé par un autre, avec un nouvel identifiant.',
    en: 'Links between organisations, for the team. An edited link is replaced by another, with a new id.',
  },
  type: { fr: 'Type de lien', en: 'Type of link' },
  removal: {
    fr: 'Retire le lien, qui reste dans l’historique.',
    en: 'Removes the link, which stays in the history.',
  },
} as const;
