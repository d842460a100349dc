export const fromTableWords = {
  title: { fr: 'Ajouter à une mission', en: 'Add to a mission' },
  lead: {
    fr: 'Ces organisations paraîtront sur la page publique de la mission et dans son livret.',
    en: 'These organisations will appear on the mission’s public page and in its booklet.',
  },
  table: { fr: 'Organisations', en: 'Organisations' },
  delegation: { fr: 'Délégation', en: 'Delegation' },
  mission: { fr: 'Mission', en: 'Mission' },
  newMission: { fr: 'Une nouvelle mission', en: 'A new mission' },
  missionName: { fr: 'Nom de la mission', en: 'Name of the mission' },
  add: { fr: 'Ajouter à la mission', en: 'Add to the mission' },
  teamOnly: {
    fr: (names: string) => `Ne peuvent pas être ajoutées, car seule l’équipe les voit : ${names}.`,
    en: (names: string) => `These cannot be added, because only the team can see them: ${names}.`,
  },
  tickSome: {
    fr: (most: number) => `Cochez de 1 à ${most} organisations publiques dans le tableau.`,
    en: (most: number) => `Tick between 1 and ${most} public organisations in the table.`,
  },
} as const;

export const fromTableRefusals = {
  ALL_IN_DELEGATION: {
    fr: 'Ces organisations font déjà toutes partie de cette délégation.',
    en: 'All these organisations are already in this delegation.',
  },
} as const;
