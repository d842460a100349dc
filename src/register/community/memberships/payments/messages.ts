export const paymentWords = {
  title: { fr: 'Paiements', en: 'Payments' },
  none: { fr: 'Aucun paiement n’est enregistré.', en: 'No payment is recorded.' },
  add: { fr: 'Ajouter un paiement', en: 'Add a payment' },
  edit: { fr: 'Corriger le paiement', en: 'Correct the payment' },
  remove: { fr: 'Supprimer ce paiement', en: 'Delete this payment' },
  addRefund: { fr: 'Enregistrer un remboursement', en: 'Record a refund' },
  editRefund: { fr: 'Corriger le remboursement', en: 'Correct the refund' },
  removeRefund: { fr: 'Supprimer ce remboursement', en: 'Delete this refund' },
  refund: { fr: 'Remboursement', en: 'Refund' },
  amount: { fr: 'Montant', en: 'Amount' },
  day: { fr: 'Date', en: 'Date' },
  method: { fr: 'Moyen', en: 'Method' },
  reference: { fr: 'Référence', en: 'Reference' },
  change: { fr: 'Corriger ou supprimer', en: 'Correct or delete' },
  action: { fr: 'Action', en: 'Action' },
  unknown: { fr: 'Montant non connu', en: 'Amount not known' },
  removed: { fr: 'Paiements supprimés', en: 'Deleted payments' },
  restore: { fr: 'Rétablir', en: 'Restore' },
  saved: { fr: (line: string) => `Enregistré : ${line}.`, en: (line: string) => `Recorded: ${line}.` },
  deleted: { fr: (line: string) => `Supprimé : ${line}.`, en: (line: string) => `Deleted: ${line}.` },
  isRight: { fr: 'Ce montant est exact', en: 'This amount is correct' },
  follows: {
    fr: 'Ce paiement a été enregistré en marquant la cotisation comme payée. Tant que vous ne changez pas son montant ici, corriger la cotisation le corrige aussi.',
    en: 'This payment was recorded by marking the dues as paid. Unless you change its amount here, correcting the dues corrects it too.',
  },
  passedOn: {
    fr: 'Depuis une fusion, cette adhésion fait doublon. Ses paiements comptent pour l’autre.',
    en: 'Since a merge, this membership is a duplicate. Its payments count towards the other one.',
  },
  openOther: { fr: 'Ouvrir l’autre adhésion', en: 'Open the other membership' },
  usePage: {
    fr: (line: string) => `${line} : pour le supprimer ou le rembourser, ouvrez l’adhésion.`,
    en: (line: string) => `${line}: to delete or refund it, open the membership.`,
  },
} as const;

export const receiptWords = {
  title: { fr: 'Reçus', en: 'Receipts' },
  number: { fr: (number: number) => `Reçu n° ${number}`, en: (number: number) => `Receipt no. ${number}` },
  receipt: { fr: 'Reçu', en: 'Receipt' },
  issuedOn: { fr: 'Établi le', en: 'Issued on' },
  state: { fr: 'État', en: 'Status' },
  valid: { fr: 'Valable', en: 'Valid' },
  cancellation: { fr: 'Avis d’annulation', en: 'Cancellation notice' },
  outdated: { fr: 'Plus valable', en: 'No longer valid' },
  replaced: {
    fr: (number: number) => `Annulé par le n° ${number}`,
    en: (number: number) => `Cancelled by no. ${number}`,
  },
  cancel: { fr: 'Établir l’avis d’annulation', en: 'Issue the cancellation notice' },
  wouldEnd: {
    fr: (number: number) => `Le reçu n° ${number} ne sera plus valable, et le prochain l’annulera.`,
    en: (number: number) => `Receipt no. ${number} will no longer be valid, and the next one will cancel it.`,
  },
} as const;

export const paymentRefusals = {
  AMOUNT_NEEDED: { fr: 'Saisissez un montant supérieur à zéro.', en: 'Enter an amount above zero.' },
  AMOUNT_UNUSUAL: {
    fr: 'Le total reçu serait de {amount}, bien plus que la cotisation. Corrigez le montant, ou cochez « Ce montant est exact ».',
    en: 'The total received would be {amount}, far more than the dues. Correct the amount, or tick “This amount is correct”.',
  },
} as const;
