// Programs read these headings and values: add to them, and never reword one.
export const answerExportWords = {
  totalOf: {
    fr: { costs: 'Total des dépenses', resources: 'Total des ressources' },
    en: { costs: 'Total costs', resources: 'Total resources' },
  },
  rowNumber: { fr: 'Ligne', en: 'Row' },
  side: { fr: 'Nature', en: 'Type' },
  line: { fr: 'Poste', en: 'Item' },
  amount: { fr: 'Montant', en: 'Amount' },
  costs: { fr: 'Dépenses', en: 'Costs' },
  resources: { fr: 'Ressources', en: 'Resources' },
} as const;
