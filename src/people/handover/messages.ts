export const handoverWords = {
  title: { fr: 'Transmettre des dossiers', en: 'Hand over applications' },
  about: {
    fr: 'Confier à un collègue les dossiers d’une personne qui part.',
    en: 'Reassign applications to a colleague when someone leaves.',
  },
  people: { fr: 'Choisissez la personne qui part', en: 'Choose the person who is leaving' },
  nobody: {
    fr: 'Personne n’a de rôle dans la direction du programme ni chez un gestionnaire de fonds.',
    en: 'Nobody has a role in the programme office or with a fund manager.',
  },
  files: { fr: 'Dossiers suivis', en: 'Applications handled' },
  file: { fr: 'Dossier', en: 'Application' },
  noFile: {
    fr: 'Cette personne ne suit aucun dossier.',
    en: 'This person is not handling any applications.',
  },
  successor: { fr: 'Collègue qui reprend les dossiers', en: 'Colleague taking over' },
  successorHint: {
    fr: 'Un dossier n’est pas transmis en cas de conflit d’intérêts. Les signatures et les approbations déjà données restent au nom de leur auteur.',
    en: 'An application is not handed over if there is a conflict of interest. Existing signatures and approvals stay in the name of the person who gave them.',
  },
  end: {
    fr: 'Mettre fin aujourd’hui au rôle de la personne qui part',
    en: 'End the departing person’s role today',
  },
  send: { fr: 'Transmettre', en: 'Hand over' },
  alone: {
    fr: 'Personne d’autre n’a ce rôle. L’administrateur doit d’abord inviter un collègue.',
    en: 'Nobody else has this role. The administrator must first invite a colleague.',
  },
  done: { fr: 'Les dossiers sont transmis.', en: 'The applications have been handed over.' },
  partly: {
    fr: 'Certains dossiers n’ont pas été transmis, à cause d’un conflit d’intérêts. Un autre collègue doit les reprendre.',
    en: 'Some applications were not handed over because of a conflict of interest. Another colleague must take them over.',
  },
  mailSubject: { fr: 'Des dossiers vous sont transmis', en: 'Applications have been handed over to you' },
  mailBody: { fr: 'Vous reprenez les dossiers suivis par {text}.', en: 'You are taking over from {text}.' },
} as const;

export const handoverRefusals = {
  NOT_A_COLLEAGUE: {
    fr: 'Choisissez une personne qui a aujourd’hui le même rôle dans cette organisation.',
    en: 'Choose someone who has the same role in this organisation today.',
  },
} as const;
