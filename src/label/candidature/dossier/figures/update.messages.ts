export const updateWords = {
  use: { fr: 'Utiliser ce chiffre', en: 'Use this figure' },
  changed: {
    fr: 'Le chiffre proposé ou le dossier a changé entre-temps. Vérifiez les chiffres ci-dessous.',
    en: 'The suggested figure or the application has changed in the meantime. Check the figures below.',
  },
} as const;
