export const autosaveWords = {
  automatic: {
    fr: 'Votre brouillon est enregistré automatiquement.',
    en: 'Your draft is saved automatically.',
  },
  savedAt: {
    fr: (hour: string) => `Enregistré à ${hour}`,
    en: (hour: string) => `Saved at ${hour}`,
  },
  pending: { fr: 'Modifications pas encore enregistrées', en: 'Changes not saved yet' },
  notSaved: { fr: 'Non enregistré.', en: 'Not saved.' },
  useButton: {
    fr: 'Vérifiez votre saisie, puis enregistrez-la avec le bouton du formulaire.',
    en: 'Check what you typed, then save it with the form’s button.',
  },
  willRetry: {
    fr: 'Gardez cette page ouverte : l’enregistrement sera relancé.',
    en: 'Keep this page open and Totem will try again.',
  },
  conflict: {
    fr: 'Une autre version a été enregistrée, dans un autre onglet ou par un collègue. Votre texte reste affiché. Enregistrez avec le bouton du formulaire pour choisir laquelle garder.',
    en: 'Another version was saved, in another tab or by a colleague. Your text is still here. Save with the form’s button to choose which one to keep.',
  },
  merged: {
    fr: 'Les modifications faites entre-temps par un collègue, ou dans un autre onglet, ont été ajoutées à votre texte.',
    en: 'Changes made meanwhile by a colleague, or in another tab, were added to your text.',
  },
  othersKept: {
    fr: 'D’autres réponses ont été modifiées, dans un autre onglet ou par un collègue. Rechargez la page pour les voir.',
    en: 'Other answers were changed, in another tab or by a colleague. Reload the page to see them.',
  },
  noLongerDraft: {
    fr: 'Ce formulaire a été validé entre-temps. Votre texte reste affiché : copiez-le, puis rechargez la page.',
    en: 'This form was submitted in the meantime. Your text is still here: copy it, then reload the page.',
  },
  leave: {
    fr: 'Votre saisie n’est pas enregistrée et risque d’être perdue. Continuer quand même ?',
    en: 'What you typed is not saved and may be lost. Continue anyway?',
  },
} as const;

/** Why a request of a script failed, when the server gave no sentence. */
export const backgroundWords = {
  offline: { fr: 'La connexion est perdue.', en: 'The connection is lost.' },
  noAnswer: {
    fr: 'Le site n’a pas répondu. Vérifiez votre connexion et réessayez dans un instant.',
    en: 'The site did not answer. Check your connection and try again in a moment.',
  },
  signedOut: { fr: 'Votre session a expiré.', en: 'You were signed out.' },
  signIn: { fr: 'Se reconnecter dans un nouvel onglet', en: 'Sign in again in a new tab' },
  gone: {
    fr: 'Vous n’avez plus accès à cette page. Copiez votre texte si vous en avez besoin.',
    en: 'You no longer have access to this page. Copy your text if you need it.',
  },
  tooLarge: { fr: 'L’envoi est trop volumineux.', en: 'There is too much to send.' },
} as const;
