export const timelineWords = {
  title: { fr: 'Calendrier', en: 'Timeline' },
  awarded: { fr: 'Attribution', en: 'Awarded' },
  accepted: { fr: 'Acceptation', en: 'Accepted' },
  awaitsHolder: { fr: 'Attendue', en: 'Awaited' },
  finalReport: { fr: 'Rapport final', en: 'Final report' },
  waived: { fr: 'Non exigé', en: 'Not required' },
  plannedFor: { fr: (day: string) => `Prévue le ${day}`, en: (day: string) => `Planned for ${day}` },
  paidOn: { fr: (day: string) => `Payée le ${day}`, en: (day: string) => `Paid on ${day}` },
  released: { fr: (sum: string) => `${sum} dégagés`, en: (sum: string) => `${sum} released` },
  part: {
    fr: (state: string, sum: string) => `${state} : ${sum}`,
    en: (state: string, sum: string) => `${state}: ${sum}`,
  },
  dueBy: { fr: (day: string) => `Attendu le ${day}`, en: (day: string) => `Due by ${day}` },
  next: {
    fr: (rank: number, sum: string) => `Prochain versement : ${sum} (tranche ${rank})`,
    en: (rank: number, sum: string) => `Next payment: ${sum} (instalment ${rank})`,
  },
  releasedBy: { fr: 'Pour le débloquer', en: 'To release it' },
  reasons: { fr: 'Motifs du gestionnaire', en: 'Manager’s reasons' },
} as const;

/** What releases a tranche. */
export const releaseWords = {
  acceptance: {
    fr: 'Le bénéficiaire accepte d’abord l’aide.',
    en: 'The beneficiary first accepts the award.',
  },
  signature: {
    fr: 'Le gestionnaire accepte la convention signée.',
    en: 'The manager accepts the signed agreement.',
  },
  report: {
    fr: 'Le bénéficiaire remet un rapport qui établit la condition, puis le gestionnaire l’accepte.',
    en: 'The beneficiary submits a report showing that the condition is met, and the manager accepts it.',
  },
  final: {
    fr: 'Le bénéficiaire remet le rapport final, puis le gestionnaire l’accepte.',
    en: 'The beneficiary submits the final report, and the manager accepts it.',
  },
  guarantee: {
    fr: 'Rien n’est versé tant que la garantie n’est pas mise en jeu.',
    en: 'Nothing is paid unless the guarantee is called.',
  },
  reported: {
    fr: 'Le rapport est remis : le gestionnaire doit l’accepter.',
    en: 'The report has been submitted, and the manager must accept it.',
  },
  payable: {
    fr: 'Ce montant est accordé : le gestionnaire prépare le paiement.',
    en: 'This amount is granted, and the manager prepares the payment.',
  },
  newCopy: {
    fr: 'Le bénéficiaire envoie un nouvel exemplaire de la convention signée.',
    en: 'The beneficiary sends a new copy of the signed agreement.',
  },
  newAccount: {
    fr: 'Le bénéficiaire indique son compte bancaire.',
    en: 'The beneficiary gives their bank details.',
  },
  prepared: {
    fr: 'L’ordre de paiement est préparé : l’opérateur ou un second gestionnaire doit l’approuver.',
    en: 'The payment order has been prepared. The operator or a second manager must approve it.',
  },
  approved: {
    fr: 'L’ordre de paiement est approuvé : l’opérateur ou le gestionnaire doit le mettre en paiement.',
    en: 'The payment order has been approved. The operator or the manager must send it for payment.',
  },
  blocked: {
    fr: 'Le compte a changé depuis l’approbation : le gestionnaire doit annuler l’ordre, puis en préparer un autre.',
    en: 'The account has changed since the approval. The manager must cancel the order and prepare another.',
  },
  sent: {
    fr: 'L’ordre est dans un fichier de virements. L’opérateur ou le gestionnaire le remet à la banque, puis enregistre le paiement.',
    en: 'The order is in a transfer file. The operator or the manager gives it to the bank, then records the payment.',
  },
  certified: {
    fr: 'Le certificat de paiement est établi : l’opérateur ou le gestionnaire doit enregistrer le mandat.',
    en: 'The payment certificate has been issued. The operator or the manager must record the payment warrant.',
  },
  mandated: {
    fr: 'Le mandat est émis : le comptable public doit le payer.',
    en: 'The payment warrant has been issued. The public accountant must pay it.',
  },
  rejected: {
    fr: 'Le paiement a été rejeté : l’opérateur ou le gestionnaire doit enregistrer un nouveau mandat, ou annuler l’ordre.',
    en: 'The payment was rejected. The operator or the manager must record a new warrant, or cancel the order.',
  },
} as const;

/** The same, said to the beneficiary, where the next step is theirs. */
export const holderReleaseWords = {
  acceptance: { fr: 'Acceptez d’abord l’aide.', en: 'Accept the award first.' },
  report: {
    fr: 'Remettez un rapport qui établit cette condition. Vous serez payé après son acceptation.',
    en: 'Submit a report showing that this condition is met. You will be paid once it is accepted.',
  },
  final: {
    fr: 'Remettez votre rapport final. Vous serez payé après son acceptation.',
    en: 'Submit your final report. You will be paid once it is accepted.',
  },
} as const;
