export const decisionLetterWords = {
  title: {
    fr: (number: number) => `Notification de la décision n° ${number}`,
    en: (number: number) => `Notice of decision no. ${number}`,
  },
  download: { fr: 'Lettre de notification (PDF)', en: 'Notice letter (PDF)' },
  hint: {
    fr: 'Un modèle donne le texte du courriel et de la lettre qui notifient la décision ; il ne change pas l’acte. Enregistrez le projet pour en voir l’aperçu.',
    en: 'A template gives the text of the email and the letter that notify the decision. It does not change the act. Save the draft to preview it.',
  },
  preview: {
    fr: (title: string) => `Courriel et lettre au candidat (modèle « ${title} »)`,
    en: (title: string) => `Email and letter to the applicant (template “${title}”)`,
  },
  previewLead: {
    fr: 'Les dates et le signataire seront ceux de la signature. Si le modèle a changé depuis, enregistrez de nouveau le projet pour reprendre son texte.',
    en: 'The dates and the signatory will be those of the signature. If the template has changed since, save the draft again to use its new text.',
  },
} as const;
