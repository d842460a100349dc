export const outsideVoteWords = {
  title: { fr: 'Enregistrer une délibération signée', en: 'Record a signed resolution' },
  lead: {
    fr: 'Pour une assemblée qui n’utilise pas Totem. La délibération et son PDF sont visibles par toute personne qui a accès à votre candidature. Ils deviennent publics en même temps qu’elle.',
    en: 'Use this form for a council that does not use Totem. Anyone who can see your application can see the resolution and its PDF. They become public when the application does.',
  },
  editTitle: { fr: 'Modifier la délibération', en: 'Edit the resolution' },
  file: { fr: 'Délibération signée (PDF)', en: 'Signed resolution (PDF)' },
  fileHint: {
    fr: 'Un PDF de 20 Mo au plus, ou une photo de chaque page (10 au plus). Le fichier est aussi ajouté aux pièces du dossier, si le dossier est encore modifiable.',
    en: 'A PDF of up to 20 MB, or a photo of each page (up to 10). The file is also added to the application’s documents if the application can still be edited.',
  },
  keptHint: {
    fr: 'Laissez vide pour garder le fichier actuel.',
    en: 'Leave empty to keep the current file.',
  },
  save: { fr: 'Enregistrer', en: 'Save' },
  recorded: { fr: 'Délibérations enregistrées', en: 'Recorded resolutions' },
  edit: { fr: 'Modifier', en: 'Edit' },
  withdraw: { fr: 'Retirer', en: 'Withdraw' },
  undo: { fr: 'Annuler le retrait', en: 'Undo the withdrawal' },
  saved: { fr: 'Délibération enregistrée.', en: 'Resolution saved.' },
  withdrawn: { fr: 'Délibération retirée.', en: 'Resolution withdrawn.' },
} as const;
