export const closureAdvice = {
  fr: 'Vérifiez sa situation avant tout paiement. Selon le cas, dégagez le solde, transférez l’aide par avenant, demandez un remboursement ou enregistrez la procédure collective.',
  en: 'Check its situation before any payment. Depending on the case, release the balance, transfer the award by an amendment, ask for repayment or record the insolvency.',
} as const;
