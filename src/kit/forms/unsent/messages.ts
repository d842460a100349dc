export const unsentWords = {
  title: { fr: 'Saisie non enregistrée', en: 'Unsaved entry' },
  resume: {
    fr: (time: string) => `Reprendre la saisie du ${time}`,
    en: (time: string) => `Continue what you typed on ${time}`,
  },
  discard: { fr: 'Abandonner cette saisie', en: 'Discard what you typed' },
  copied: {
    fr: (time: string) => `Ce navigateur a conservé votre saisie du ${time}.`,
    en: (time: string) => `This browser kept what you typed on ${time}.`,
  },
  maybeStored: {
    fr: 'Son envoi n’a pas été confirmé : vérifiez qu’il n’a pas abouti avant de recommencer.',
    en: 'Its submission was not confirmed. Check that it did not go through before sending it again.',
  },
  show: { fr: 'Voir la saisie', en: 'Show what you typed' },
  restore: { fr: 'Reprendre cette saisie', en: 'Restore what you typed' },
  changed: {
    fr: 'Le formulaire a été modifié depuis. Comparez les deux versions avant de choisir.',
    en: 'The form has changed since. Compare both versions before you choose.',
  },
  current: { fr: 'Version actuelle', en: 'Current version' },
  replace: { fr: 'Remplacer par cette saisie', en: 'Replace with what you typed' },
  noField: {
    fr: 'Ces champs ne sont plus sur cette page. Copiez votre texte si vous en avez besoin.',
    en: 'These fields are no longer on this page. Copy your text if you need it.',
  },
  restored: { fr: 'Votre saisie est dans le formulaire.', en: 'What you typed is back in the form.' },
  ticked: { fr: 'Coché', en: 'Ticked' },
  unticked: { fr: 'Non coché', en: 'Not ticked' },
} as const;
