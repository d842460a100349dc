export const differenceWords = {
  where: { fr: 'Champ', en: 'Field' },
  was: { fr: 'Avant', en: 'Before' },
  now: { fr: 'Après', en: 'After' },
  absent: { fr: 'absent', en: 'not present' },
  gone: { fr: 'supprimé', en: 'deleted' },
  ticked: { fr: 'oui', en: 'yes' },
} as const;
