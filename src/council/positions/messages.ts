export const debateRecordWords = {
  edit: { fr: 'Saisir les positions des groupes', en: 'Enter the groups’ positions' },
  lead: {
    fr: 'Indiquez ce que chaque groupe a dit pendant le débat. Ces positions sont publiques, et ne changent ni le vote ni l’extrait.',
    en: 'Enter what each group said during the debate. These positions are public, and change neither the vote nor the extract.',
  },
  none: { fr: 'Non relevée', en: 'Not recorded' },
  speeches: { fr: 'Prises de parole', en: 'Speeches' },
  speechesCaption: { fr: 'Prises de parole chronométrées', en: 'Timed speeches' },
  speaker: { fr: 'Nom', en: 'Name' },
  capacity: { fr: 'Groupe ou objet', en: 'Group or purpose' },
  start: { fr: 'Début', en: 'Start' },
  duration: { fr: 'Durée', en: 'Length' },
} as const;

export const positionRefusals = {
  POSITION_MISSING: {
    fr: 'Choisissez la position de ce groupe, ou décochez son objection.',
    en: 'Choose this group’s position, or untick its objection.',
  },
} as const;
