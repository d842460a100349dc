export const methodWords = {
  method: { fr: 'Mode de paiement', en: 'Payment method' },
  hint: {
    fr: 'Pour une collectivité ou l’État, le comptable public effectue le paiement. Il lui faut un certificat.',
    en: 'A local authority or the State pays through its public accountant, who needs a certificate.',
  },
  transfer: { fr: 'Virement bancaire (fichier SEPA)', en: 'Bank transfer (SEPA file)' },
  certificate: { fr: 'Certificat pour le comptable public', en: 'Certificate for the public accountant' },
  lead: {
    fr: 'Les ordres déjà placés dans un fichier de virements ou sur un certificat ne changent pas de mode de paiement.',
    en: 'Payment orders that are already in a transfer file or on a certificate keep their payment method.',
  },
  save: { fr: 'Enregistrer', en: 'Save' },
} as const;
