export const questionnaireWords = {
  editorIntro: {
    fr: 'Ces questions s’ajoutent aux réponses rédigées, aux chiffres et aux pièces de l’appel. Elles sont publiées avec l’appel.',
    en: 'These questions come in addition to the call’s written answers, figures and documents. They are published with the call.',
  },
  lead: {
    fr: 'Vous pouvez enregistrer un questionnaire incomplet. Les réponses obligatoires sont exigées au dépôt.',
    en: 'You can save an incomplete questionnaire. Required answers are needed when you submit.',
  },
  followsErratum: {
    fr: 'Seul le questionnaire suit la dernière version, jusqu’à votre premier dépôt.',
    en: 'Only the questionnaire follows the latest version, until you first submit.',
  },
  saved: { fr: 'Vos réponses sont enregistrées.', en: 'Your answers are saved.' },
  stillToDo: { fr: 'À compléter avant le dépôt', en: 'To complete before you submit' },
} as const;
