/** The steps that a selection of candidatures can take, by their word in the address. */
export const selectionStepNames = {
  presentation: { fr: 'Envoyer aux experts', en: 'Send to the experts' },
  avis: { fr: 'Enregistrer les avis', en: 'Record the opinions' },
  decision: { fr: 'Rédiger les décisions', en: 'Write the decisions' },
  signature: { fr: 'Approuver ou signer', en: 'Approve or sign' },
} as const;

export type SelectionStep = keyof typeof selectionStepNames;

export const selectionLinkWords = {
  placeAll: { fr: 'Ajouter toutes ces candidatures', en: 'Add all these applications' },
} as const;
