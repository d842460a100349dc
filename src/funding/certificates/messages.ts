import { type FundingRefusal, fundingRefusals } from '../core/refusals.messages.ts';

export const certificateWords = {
  paidByTransfer: {
    fr: 'Cet ordre se paie par virement.',
    en: 'This payment order is paid by bank transfer.',
  },
  noCertificate: {
    fr: 'Cet ordre n’a pas encore de certificat.',
    en: 'This payment order has no certificate yet.',
  },
  hasMandate: { fr: 'Cet ordre a déjà un mandat.', en: 'This payment order already has a payment warrant.' },
  noMandate: {
    fr: 'Cet ordre n’a pas de mandat à payer.',
    en: 'This payment order has no payment warrant to pay.',
  },
  orders: { fr: 'Ordres de paiement', en: 'Payment orders' },
  certifyLead: {
    fr: 'Chaque ordre de paiement nécessite un certificat. Faites-le signer, puis transmettez-le au comptable public avec les justificatifs.',
    en: 'Each payment order needs a certificate. Have it signed, then send it to the public accountant with the supporting documents.',
  },
  signatory: { fr: 'Nom du signataire', en: 'Signatory’s name' },
  capacity: { fr: 'Qualité du signataire', en: 'Signatory’s position' },
  capacityHint: {
    fr: 'Par exemple : Pour le président et par délégation, la directrice des finances.',
    en: 'For example: Finance director, on behalf of the chair.',
  },
  mandateLead: {
    fr: 'Recopiez le numéro et la date du mandat de paiement émis par le service financier.',
    en: 'Enter the number and date of the payment warrant (the finance department’s instruction to the accountant).',
  },
  recordPaymentLead: {
    fr: 'Indiquez la date à laquelle le comptable public a payé ce mandat.',
    en: 'Enter the date on which the public accountant made the payment.',
  },
  sharedNumberHint: {
    fr: 'Ce numéro s’applique aux ordres de paiement qui n’ont pas leur propre numéro ci-dessous.',
    en: 'Used for any payment order that is not given its own number below.',
  },
  ownNumbers: { fr: 'Un numéro par ordre', en: 'A number for each payment order' },
  paidOn: { fr: 'Date du paiement', en: 'Payment date' },
  paidOnHint: {
    fr: 'Laissez ce champ vide tant que le comptable public n’a pas payé.',
    en: 'Leave this blank until the public accountant has paid.',
  },
  rejectLead: {
    fr: 'Vous pourrez ensuite enregistrer un nouveau mandat ou annuler l’ordre. Un paiement déjà enregistré sera contre-passé.',
    en: 'You can then record a new payment warrant or cancel the payment order. A payment that is already recorded will be reversed.',
  },
  rejectedOn: { fr: 'Date du rejet', en: 'Rejection date' },
  reason: { fr: 'Motif du rejet', en: 'Reason for the rejection' },
  dateCorrected: { fr: 'Correction de la date du paiement', en: 'Correction of the payment date' },
  mandateRejected: { fr: 'Rejet du mandat de paiement', en: 'Rejection of the payment warrant' },
} as const;

export const documentWords = {
  title: { fr: 'Certificat pour paiement', en: 'Payment certificate' },
  first: { fr: 'Premier paiement', en: 'First payment' },
  later: { fr: 'Paiement ultérieur', en: 'Later payment' },
  last: { fr: 'Paiement du solde', en: 'Payment of the balance' },
  numbering: {
    fr: 'Le numéro {text} est celui de l’écriture comptable de l’ordre : les numéros des certificats ne se suivent pas.',
    en: 'The number {text} is that of the order’s ledger entry, so certificate numbers are not consecutive.',
  },
  version: {
    fr: 'Version {text}. Elle annule et remplace la précédente.',
    en: 'Version {text}. It replaces the previous one.',
  },
  funder: { fr: 'Financeur', en: 'Funder' },
  envelope: { fr: 'Enveloppe', en: 'Budget' },
  award: { fr: 'Aide attribuée', en: 'Award' },
  decision: { fr: 'Décision', en: 'Decision' },
  dated: { fr: '{text}, du {day}', en: '{text}, dated {day}' },
  purpose: { fr: 'Objet', en: 'Purpose' },
  acceptedOn: { fr: 'Acceptée le', en: 'Accepted on' },
  condition: { fr: 'Condition de versement', en: 'Condition for payment' },
  reportAcceptedOn: { fr: 'Rapport accepté le', en: 'Report accepted on' },
  spent: { fr: 'Dépenses justifiées', en: 'Documented costs' },
  released: {
    fr: 'Solde dégagé selon le rapport final',
    en: 'Balance released according to the final report',
  },
  statement: { fr: 'Décompte', en: 'Statement of payments' },
  item: { fr: 'Libellé', en: 'Item' },
  awarded: { fr: 'Montant attribué', en: 'Amount awarded' },
  nonePaid: { fr: 'Déjà versé', en: 'Already paid' },
  paid: { fr: 'Tranche {text}, versée le {day}', en: 'Instalment {text}, paid on {day}' },
  pending: { fr: 'Tranche {text}, en cours de paiement', en: 'Instalment {text}, being paid' },
  mandate: { fr: 'mandat n° {text}', en: 'warrant no. {text}' },
  due: {
    fr: 'Tranche {text}, à payer sur ce certificat',
    en: 'Instalment {text}, payable under this certificate',
  },
  balance: { fr: 'Reste à verser après ce paiement', en: 'Left to pay after this payment' },
  documents: { fr: 'Pièces justificatives', en: 'Supporting documents' },
  attachDecision: {
    fr: 'Décision d’attribution ({text}), à joindre par le service',
    en: 'Award decision ({text}), to be attached by the department',
  },
  letter: { fr: 'Lettre d’attribution', en: 'Award letter' },
  amendment: { fr: 'Avenant', en: 'Amendment' },
  agreement: { fr: 'Convention signée', en: 'Signed agreement' },
  signedAmendment: { fr: 'Avenant signé', en: 'Signed amendment' },
  accountChecked: {
    fr: '{text} Il a été vérifié auprès du bénéficiaire, puis confirmé le {day}.',
    en: '{text} It was checked with the beneficiary, then confirmed on {day}.',
  },
  bankDetails: { fr: 'Relevé d’identité bancaire', en: 'Statement of account details' },
  receipt: { fr: 'Justificatif', en: 'Receipt' },
  law: {
    fr: 'Ce certificat ne remplace pas les pièces exigées par le comptable public (pour une collectivité : code général des collectivités territoriales, art. D1617-19 et annexe I, rubrique 72).',
    en: 'This certificate does not replace the documents that the public accountant requires (for a local authority: French local government code, art. D1617-19 and annex I, heading 72).',
  },
  certifies: {
    fr: 'Je certifie que la condition de versement est remplie et que la somme de {amount} peut être payée à {text}. Fait le {day}.',
    en: 'I certify that the condition for payment is met and that {amount} may be paid to {text}. Dated {day}.',
  },
} as const;

/** Why an account was checked. They name no other beneficiary. */
export const accountCauses = {
  changed: {
    fr: 'Ce compte remplace celui donné auparavant pour cette aide.',
    en: 'This account replaces the one given earlier for this award.',
  },
  differs: {
    fr: 'Ce compte diffère de celui donné pour une autre aide.',
    en: 'This account differs from the one given for another award.',
  },
  shared: {
    fr: 'Ce compte sert aussi à un autre bénéficiaire.',
    en: 'This account is also used by another beneficiary.',
  },
  unknown: {
    fr: 'Ce compte a changé, ou sert à un autre bénéficiaire.',
    en: 'This account has changed, or is used by another beneficiary.',
  },
} as const;

export type CertificateRefusal = keyof typeof certificateRefusals | FundingRefusal;

export const certificateRefusals = {
  ...fundingRefusals,
  OPERATOR_REVERSES: {
    fr: 'Le paiement est déjà enregistré. Seul l’opérateur peut changer sa date ou l’annuler.',
    en: 'The payment is already recorded. Only the operator can change its date or cancel it.',
  },
  AFTER_PAYMENT: {
    fr: 'Un de ces ordres a été payé le {day}. Choisissez cette date ou une date antérieure.',
    en: 'One of these payment orders was paid on {day}. Choose that date or an earlier one.',
  },
} as const;
