export const paymentWords = {
  title: { fr: 'Paiements reçus', en: 'Payments received' },
  none: { fr: 'Aucun paiement n’est enregistré.', en: 'No payment is recorded.' },
  add: { fr: 'Ajouter un paiement', en: 'Add a payment' },
  edit: { fr: 'Corriger le paiement', en: 'Correct the payment' },
  remove: { fr: 'Supprimer ce paiement', en: 'Delete this payment' },
  unknown: { fr: 'Montant non connu', en: 'Amount not known' },
  follows: {
    fr: 'Ce paiement a été enregistré en marquant la cotisation comme payée. Tant que vous ne changez pas son montant ici, corriger la cotisation le corrige aussi.',
    en: 'This payment was recorded by marking the dues as paid. Unless you change its amount here, correcting the dues corrects it too.',
  },
  excess: {
    fr: (amount: string) => `Les paiements dépassent la cotisation de ${amount}.`,
    en: (amount: string) => `The payments exceed the dues by ${amount}.`,
  },
} as const;

export const paymentRefusals = {
  AMOUNT_NEEDED: { fr: 'Saisissez un montant supérieur à zéro.', en: 'Enter an amount above zero.' },
} as const;
