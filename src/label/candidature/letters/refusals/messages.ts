export const refusalWords = {
  ask: { fr: 'Vous ne souhaitez pas donner de lettre ?', en: 'Prefer not to give a letter?' },
  means: {
    fr: 'Seule l’équipe verra votre réponse, et elle ne vous relancera plus.',
    en: 'Only the team will see your answer, and you will get no more reminders.',
  },
  decline: { fr: 'Décliner la demande', en: 'Decline the request' },
  declined: {
    fr: (organisation: string) => `La demande faite à ${organisation} est déclinée. Merci d’avoir répondu.`,
    en: (organisation: string) => `The request to ${organisation} is declined. Thank you for answering.`,
  },
  takeBack: { fr: 'Changer d’avis et écrire une lettre', en: 'Change my mind and write a letter' },
  record: {
    fr: 'Noter un refus reçu par téléphone ou par e-mail',
    en: 'Record a refusal received by phone or email',
  },
  who: { fr: 'Organisations qui ont décliné', en: 'Organisations that declined' },
  whoHint: {
    fr: 'Elles ne sont plus relancées. Décochez pour corriger.',
    en: 'They are no longer reminded. Untick one to correct it.',
  },
  save: { fr: 'Enregistrer les refus', en: 'Save the refusals' },
  recipient: { fr: 'Réponse donnée par son lien', en: 'Answered by their link' },
  team: { fr: 'Refus noté par l’équipe', en: 'Refusal recorded by the team' },
} as const;

export const refusalFaults = {
  ALREADY_SIGNED: {
    fr: 'La lettre est déjà signée. Pour la retirer, écrivez à l’équipe.',
    en: 'The letter is already signed. To withdraw it, write to the team.',
  },
} as const;
