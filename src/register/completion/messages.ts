export const completionWords = {
  title: { fr: 'Compléter leurs pages', en: 'Complete their pages' },
  lead: {
    fr: 'Remplissez ce que vous avez. Un champ laissé vide ne change rien.',
    en: 'Fill in what you have. A field left empty changes nothing.',
  },
  back: { fr: 'Retour', en: 'Back' },
  filledMeanwhile: {
    fr: (name: string) =>
      `Quelqu’un a complété la page de ${name} entre-temps. Ses réponses sont conservées. Enregistrez de nouveau s’il reste des champs.`,
    en: (name: string) =>
      `Somebody has completed the page of ${name} in the meantime. Their answers are kept. Save again if any fields remain.`,
  },
  nothingMissing: { fr: 'Il n’y a rien à compléter.', en: 'There is nothing to complete.' },
  logo: { fr: 'Logo', en: 'Logo' },
  french: { fr: 'Présentation en français', en: 'Description in French' },
  headcount: {
    fr: (year: number) => `Effectif fin ${year}`,
    en: (year: number) => `Headcount at the end of ${year}`,
  },
  english: { fr: 'Présentation en anglais', en: 'Description in English' },
  website: { fr: 'Site web', en: 'Website' },
  otherWebsite: { fr: 'Ou une autre adresse, en https://', en: 'Or another address, with https://' },
  tryWebsite: { fr: 'Essayer dans un nouvel onglet : ', en: 'Try it in a new tab: ' },
  websiteWorks: { fr: 'Ce site fonctionne, et c’est bien le sien', en: 'This website works, and is theirs' },
  address: { fr: 'E-mail du contact (non publié)', en: 'Contact e-mail (not published)' },
  save: { fr: 'Enregistrer', en: 'Save' },
} as const;

export const completionRefusals = {
  NOTHING_TYPED: { fr: 'Remplissez au moins un champ.', en: 'Fill in at least one field.' },
} as const;
