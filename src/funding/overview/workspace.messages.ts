export const toolWords = {
  envelopes: { fr: 'Vue d’ensemble', en: 'Overview' },
  applications: { fr: 'Demandes de financement', en: 'Funding applications' },
  payments: { fr: 'Paiements', en: 'Payments' },
  portfolio: { fr: 'Portefeuille', en: 'Portfolio' },
  statements: { fr: 'Relevés bancaires', en: 'Bank statements' },
  inKind: { fr: 'En nature', en: 'In kind' },
  report: { fr: 'Rapport', en: 'Report' },
  verify: { fr: 'Vérification des comptes', en: 'Check the accounts' },
  exports: { fr: 'Exports', en: 'Exports' },
  deMinimis: { fr: 'Aides de minimis', en: 'De minimis aid' },
  facts: { fr: 'Montants annoncés', en: 'Announced amounts' },
  pending: { fr: 'Demandes sans décision', en: 'Applications awaiting a decision' },
  running: { fr: 'Aides en cours', en: 'Active awards' },
  paid: { fr: 'Total versé', en: 'Total paid' },
  rehearsal: { fr: 'Total versé (comptes d’essai)', en: 'Total paid (test)' },
} as const;

export const decisionWords = {
  awarded: { fr: 'Aide attribuée', en: 'Award made' },
  declined: { fr: 'Renonciation à l’aide', en: 'Award declined' },
  cancelled: { fr: 'Aide annulée', en: 'Award cancelled' },
  refused: { fr: 'Demande refusée', en: 'Application refused' },
  refusalWithdrawn: {
    fr: 'Refus retiré, demande de nouveau en instruction',
    en: 'Refusal withdrawn, application back under review',
  },
} as const;

/** For the manager, by the stage of a debt. */
export const debtTaskWords = {
  to_notify: { fr: 'Notifier un trop-perçu', en: 'Send notice of an overpayment' },
  notified: {
    fr: 'Suivre un recouvrement (réponse attendue)',
    en: 'Follow up a recovery (awaiting a reply)',
  },
  replied: {
    fr: 'Décider du recouvrement et du titre de recette (réponse reçue)',
    en: 'Decide on the recovery and its claim (reply received)',
  },
  unanswered: {
    fr: 'Décider du recouvrement et du titre de recette (délai de réponse écoulé)',
    en: 'Decide on the recovery and its claim (time to reply ended)',
  },
  claimed: { fr: 'Suivre un remboursement attendu', en: 'Follow up an expected repayment' },
} as const;

export const taskWords = {
  companyClosed: {
    fr: 'Revoir l’aide d’une entreprise fermée',
    en: 'Review the award of a company that has closed',
  },
  companyArchived: {
    fr: 'Revoir l’aide d’une entreprise retirée de l’annuaire',
    en: 'Review the award of a company that has left the directory',
  },
  credits: { fr: 'Ouvrir des crédits de paiement', en: 'Add payment appropriations' },
  authorisations: { fr: 'Compléter les autorisations d’engagement', en: 'Add commitment authorisations' },
  revise: {
    fr: 'Revoir les conditions ou refuser la demande',
    en: 'Revise the terms or refuse the application',
  },
  late: { fr: 'Suivre un rapport en retard', en: 'Follow up a late report' },
  payClaim: { fr: 'Rembourser la somme demandée', en: 'Repay the amount claimed' },
  voteAmendment: {
    fr: 'Faire voter puis approuver l’avenant',
    en: 'Put the amendment to a vote, then approve it',
  },
  declareClaim: {
    fr: 'Déclarer la créance au mandataire judiciaire',
    en: 'File a claim in the insolvency proceedings',
  },
  unexplained: {
    fr: 'Examiner les lignes de relevé inexpliquées',
    en: 'Review unexplained bank statement lines',
  },
} as const;
