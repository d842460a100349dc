// Words that the modules' actions and messages also use.
export const letterWords = {
  templates: { fr: 'Modèles de lettres', en: 'Letter templates' },
  awardTemplate: { fr: 'Message aux lauréats', en: 'Message to the winners' },
  refusalTemplate: { fr: 'Message de refus', en: 'Refusal message' },
  standard: { fr: 'Message standard', en: 'Standard message' },
  signatory: { fr: 'Signataire (nom et qualité)', en: 'Signatory (name and position)' },
  signatoryHint: { fr: 'Par défaut, vous.', en: 'By default, you.' },
  signedBy: { fr: 'Signataire : {text}', en: 'Signatory: {text}' },
  preview: { fr: 'Aperçu', en: 'Preview' },
  previewLead: {
    fr: 'Avec un dossier fictif. L’aperçu d’une décision montre le texte d’un vrai dossier.',
    en: 'With a fictitious application. The preview of a decision shows the text for a real one.',
  },
} as const;
