export const overviewWords = {
  procedure: { fr: 'L’acte, les présences et la procédure', en: 'The record, attendance and procedure' },
  sources: { fr: 'Sources et fichiers', en: 'Sources and files' },
  latest: { fr: 'Dernières décisions', en: 'Latest decisions' },
  groups: { fr: 'Les groupes politiques', en: 'Political groups' },
  identifier: { fr: 'Identifiant de l’assemblée', en: 'The council’s identifier' },
} as const;
