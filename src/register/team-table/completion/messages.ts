export const completionWords = {
  title: { fr: 'Compléter les entreprises', en: 'Complete the companies' },
  order: {
    fr: 'Les champions d’abord, puis celles qui ont le plus de fonds levés et d’emplois.',
    en: 'Champions come first, then those with the most funds raised and jobs.',
  },
  lead: {
    fr: 'Un champ laissé vide ne change rien. Enregistrer accepte les types de produit affichés.',
    en: 'A field left empty changes nothing. Saving accepts the product types that are shown.',
  },
  back: { fr: 'Retour', en: 'Back' },
  filledMeanwhile: {
    fr: (name: string) =>
      `Quelqu’un a complété la page de ${name} entre-temps. Ses réponses sont conservées. Enregistrez de nouveau s’il reste des champs.`,
    en: (name: string) =>
      `Somebody has completed the page of ${name} in the meantime. Their answers are kept. Save again if any fields remain.`,
  },
  nothingMissing: { fr: 'Il n’y a rien à compléter.', en: 'There is nothing to complete.' },
  organisation: { fr: 'Entreprise', en: 'Company' },
  champion: { fr: 'Champion', en: 'Champion' },
  description: { fr: 'Présentation', en: 'Description' },
  inFrench: { fr: 'En français :', en: 'In French:' },
  inEnglish: { fr: 'En anglais :', en: 'In English:' },
  layer: { fr: 'Type de produit', en: 'Product type' },
  noLayer: { fr: 'Non connu', en: 'Not known' },
  proposed: { fr: 'Proposé', en: 'Proposed' },
  inferred: { fr: (name: string) => `Déduit : ${name}`, en: (name: string) => `Filled in: ${name}` },
  raised: {
    fr: (year: number) => `Fonds levés en ${year} (€)`,
    en: (year: number) => `Funds raised in ${year} (€)`,
  },
  inAll: { fr: (amount: string) => `${amount} au total`, en: (amount: string) => `${amount} in all` },
  table: { fr: 'Modifier d’autres valeurs dans le tableau', en: 'Change other values in the table' },
  logo: { fr: 'Logo', en: 'Logo' },
  french: { fr: 'Présentation en français', en: 'Description in French' },
  headcount: {
    fr: (year: number) => `Effectif fin ${year}`,
    en: (year: number) => `Headcount at the end of ${year}`,
  },
  english: { fr: 'Présentation en anglais', en: 'Description in English' },
  website: { fr: 'Site web', en: 'Website' },
  otherWebsite: { fr: 'Ou une autre adresse, en https://', en: 'Or another address, with https://' },
  tryWebsite: { fr: 'Essayer dans un nouvel onglet', en: 'Try it in a new tab' },
  websiteWorks: { fr: 'Ce site fonctionne, et c’est bien le sien', en: 'This website works, and is theirs' },
  address: { fr: 'E-mail du contact (non publié)', en: 'Contact e-mail (not published)' },
  save: { fr: 'Enregistrer', en: 'Save' },
} as const;

export const completionRefusals = {
  NOTHING_TYPED: { fr: 'Remplissez au moins un champ.', en: 'Fill in at least one field.' },
} as const;
