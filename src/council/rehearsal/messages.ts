/** The form that creates an assembly to rehearse in. */
export const rehearsalWords = {
  title: { fr: 'Créer une assemblée d’essai', en: 'Create a test assembly' },
  lead: {
    fr: 'Entraînez-vous dans une assemblée fictive qui a les mêmes règles que la vôtre. Elle est publique et signalée comme fictive. Vous y êtes secrétaire et président, sans délai de convocation.',
    en: 'Practise in a fictitious assembly with the same rules as yours. It is public and marked as fictitious. You act as clerk and chair, with no notice period.',
  },
  item: { fr: 'Point', en: 'Item' },
  speech: { fr: 'Intervention', en: 'Speech' },
  addSpeech: { fr: 'Ajouter une intervention', en: 'Add a speech' },
  itemNumber: { fr: 'Numéro du point', en: 'Item number' },
  speaker: { fr: 'Orateur fictif', en: 'Fictitious speaker' },
  groupNumber: { fr: 'Numéro du groupe', en: 'Group number' },
  groupHint: {
    fr: 'Laissez vide pour la présentation du rapporteur.',
    en: 'Leave blank for the rapporteur’s presentation.',
  },
  minutes: { fr: 'Temps de parole, en minutes', en: 'Speaking time, in minutes' },
  ROW_EMPTY: {
    fr: 'Ce numéro ne correspond à aucune ligne saisie plus haut.',
    en: 'This number does not match any row above.',
  },
  REHEARSAL_EXISTS: {
    fr: 'Une assemblée d’essai a déjà été créée pour cette assemblée.',
    en: 'A test version of this assembly already exists.',
  },
  TOO_MANY_SEATS: {
    fr: 'Une assemblée compte {text} sièges au plus.',
    en: 'An assembly has at most {text} seats.',
  },
} as const;
