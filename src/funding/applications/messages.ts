import { counted } from '#kit/base/grammar.ts';

export const applicationWords = {
  list: { fr: 'Demandes de financement', en: 'Funding applications' },
  listLead: {
    fr: 'L’état de chaque dossier et sa prochaine étape.',
    en: 'The status and next step of each application.',
  },
  none: { fr: 'Aucun dossier pour l’instant', en: 'No applications yet' },
  noneHint: {
    fr: 'Un dossier apparaît ici dès qu’une demande est déposée sur un appel.',
    en: 'An application appears here as soon as it is submitted to a call.',
  },
  seeCalls: { fr: 'Voir les appels', en: 'See the calls' },
  awards: { fr: 'Aides attribuées', en: 'Awards' },
  awardsLead: {
    fr: 'Subventions, prêts et participations, avec les montants engagés et payés.',
    en: 'Grants, loans and equity, with the amounts committed and paid.',
  },
  noAward: { fr: 'Aucune aide pour l’instant', en: 'No awards yet' },
  noAwardHint: {
    fr: 'Un dossier apparaît ici dès que son aide est attribuée.',
    en: 'An application appears here once funding has been awarded.',
  },
  seeApplications: { fr: 'Voir les dossiers', en: 'See the applications' },
  expected: { fr: 'Prochaine étape', en: 'Next step' },
  decidedOn: { fr: 'Décision le', en: 'Decided on' },
  books: { fr: 'Comptes', en: 'Accounts' },
  realBooks: { fr: 'Réels', en: 'Real' },
  rehearsalBooks: { fr: 'D’essai', en: 'Test' },
  notManaged: { fr: 'vous ne gérez pas ce fonds', en: 'you do not manage this fund' },
  late: { fr: 'En retard', en: 'Late' },
  filedAs: { fr: 'Nom dans les documents', en: 'Name in the documents' },
  manager: { fr: 'En attente du gestionnaire', en: 'Waiting for the manager' },
  applicant: { fr: 'En attente du bénéficiaire', en: 'Waiting for the beneficiary' },
  nobody: { fr: 'Terminés', en: 'Finished' },
  request: { fr: 'La demande', en: 'Application' },
  filedOn: { fr: 'Déposée le', en: 'Submitted on' },
  decision: { fr: 'La décision', en: 'Decision' },
  reasons: { fr: 'Motifs', en: 'Reasons' },
  act: { fr: 'Acte', en: 'Decision reference' },
  vote: { fr: 'Vote', en: 'Vote' },
  noVote: { fr: 'Non exigé par l’appel', en: 'Not required by the call' },
  members: { fr: 'Composition du comité', en: 'Members of the committee' },
  minutes: { fr: 'Procès-verbal', en: 'Minutes' },
  committee: { fr: 'Comité d’engagement', en: 'Investment committee' },
  evidence: { fr: 'Preuves', en: 'Evidence' },
  acceptedReports: { fr: 'Rapports acceptés : {text}', en: 'Reports accepted: {text}' },
  imported: { fr: 'Importée', en: 'Imported' },
  source: { fr: 'Source', en: 'Source' },
  importedDeMinimis: { fr: 'Aide de minimis', en: 'De minimis aid' },
  inviteHolder: { fr: 'Inviter le bénéficiaire', en: 'Invite the beneficiary' },
  agreedOn: { fr: 'Acceptée le', en: 'Accepted on' },
  terms: { fr: 'Conditions de l’aide', en: 'Award terms' },
  tranches: { fr: 'Calendrier des tranches', en: 'Instalment schedule' },
  condition: { fr: 'Condition', en: 'Condition' },
  dueOn: { fr: 'Prévue le', en: 'Planned for' },
  plannedAmount: { fr: 'Montant prévu', en: 'Planned amount' },
  paidOn: { fr: 'Montant versé : {amount}, le {day}', en: 'Amount paid: {amount}, on {day}' },
  repaid: { fr: 'Montant remboursé : {amount}', en: 'Amount repaid: {amount}' },
  finalReportOn: { fr: 'Rapport final attendu le', en: 'Final report due on' },
  yearlyReportOn: { fr: 'Premier rapport annuel attendu le', en: 'First yearly report due on' },
  stake: { fr: 'Part du capital', en: 'Stake' },
  partner: { fr: 'Co-investisseur privé', en: 'Private co-investor' },
  leverage: { fr: 'Effet de levier', en: 'Leverage' },
  perEuro: {
    fr: '{amount} d’argent privé pour 1 € public',
    en: '{amount} of private money for every €1 of public money',
  },
  partial: {
    fr: 'calcul partiel : le montant d’un apport n’est pas connu',
    en: 'incomplete: the amount of one contribution is not known',
  },
  yes: { fr: 'Oui', en: 'Yes' },
  no: { fr: 'Non', en: 'No' },
  reports: { fr: 'Les rapports', en: 'Reports' },
  noReport: { fr: 'Aucun rapport accepté pour l’instant.', en: 'No report has been accepted yet.' },
  spent: { fr: 'Dépensé depuis le début', en: 'Spent to date' },
  accepted: { fr: 'Accepté', en: 'Accepted' },
  returned: { fr: 'À corriger', en: 'Returned for changes' },
  waiting: { fr: 'À examiner', en: 'To review' },
  valuations: { fr: 'Valorisations', en: 'Valuations' },
  method: { fr: 'Méthode', en: 'Method' },
  history: { fr: 'Historique du dossier dans le journal', en: 'Application history in the audit log' },
  payments: { fr: 'Voir les paiements', en: 'View payments' },
} as const;

export const countWords = {
  applications: {
    fr: (count: number) => counted(count, 'fr', 'dossier'),
    en: (count: number) => counted(count, 'en', 'application'),
  },
  awards: {
    fr: (count: number) => counted(count, 'fr', 'aide'),
    en: (count: number) => counted(count, 'en', 'award'),
  },
} as const;

export const reportNames = {
  tranche: { fr: 'Demande de la tranche {text}', en: 'Claim for instalment {text}' },
  yearly: { fr: 'Rapport annuel', en: 'Yearly report' },
  progress: { fr: 'Rapport d’étape', en: 'Progress report' },
  final: { fr: 'Rapport final', en: 'Final report' },
} as const;

export const stateNames = {
  filed: { fr: 'Déposé', en: 'Submitted' },
  proposed: { fr: 'Instruit', en: 'Reviewed' },
  refused: { fr: 'Refusé', en: 'Refused' },
  withdrawn: { fr: 'Retiré', en: 'Withdrawn' },
  awarded: { fr: 'Attribué', en: 'Awarded' },
  running: { fr: 'En cours', en: 'In progress' },
  cancelled: { fr: 'Annulé', en: 'Cancelled' },
  closed: { fr: 'Soldé', en: 'Completed' },
} as const;

export const trancheStateNames = {
  proposed: { fr: 'Proposée', en: 'Proposed' },
  waiting: { fr: 'Condition à remplir', en: 'Condition not met yet' },
  reported: { fr: 'Demandée', en: 'Claimed' },
  payable: { fr: 'À payer', en: 'Payable' },
  ordered: { fr: 'Paiement en cours', en: 'Being paid' },
  partly_paid: { fr: 'Payée en partie', en: 'Partly paid' },
  rest: { fr: 'Reste à justifier', en: 'Still to be claimed' },
  paid: { fr: 'Payée', en: 'Paid' },
  partly_repaid: { fr: 'Remboursée en partie', en: 'Partly repaid' },
  repaid: { fr: 'Remboursée', en: 'Repaid' },
  cancelled: { fr: 'Annulée', en: 'Cancelled' },
} as const;

export const expectedWords = {
  close: {
    fr: 'Il ne reste aucun encours : le gestionnaire peut solder l’aide.',
    en: 'Nothing is outstanding: the manager can close the award.',
  },
  correct: {
    fr: 'Le rapport remis a été renvoyé pour correction le {day}.',
    en: 'The submitted report was returned for correction on {day}.',
  },
  answer: {
    fr: 'Le demandeur doit répondre au gestionnaire.',
    en: 'The applicant has to reply to the manager.',
  },
  waiting: { fr: 'La demande est en liste d’attente.', en: 'The application is on the waiting list.' },
  examine: {
    fr: 'Le gestionnaire vérifie l’éligibilité et propose les conditions de l’aide.',
    en: 'The manager checks eligibility and proposes terms.',
  },
  decide: {
    fr: 'Le gestionnaire doit décider de la proposition.',
    en: 'The manager has to decide on the proposal.',
  },
  agree: {
    fr: 'Le bénéficiaire doit accepter l’attribution.',
    en: 'The beneficiary has to accept the award.',
  },
  agreeBy: {
    fr: 'Le bénéficiaire doit accepter l’attribution d’ici le {day}.',
    en: 'The beneficiary has to accept the award by {day}.',
  },
  reviewCopy: {
    fr: 'Le gestionnaire vérifie la convention signée.',
    en: 'The manager is checking the signed agreement.',
  },
  sendCopy: {
    fr: 'La convention signée a été refusée. Le bénéficiaire doit en envoyer un nouvel exemplaire.',
    en: 'The signed agreement was rejected. The beneficiary has to send a new copy.',
  },
  review: { fr: 'Le gestionnaire examine un rapport.', en: 'The manager is reviewing a report.' },
  pay: {
    fr: 'Le financeur doit verser {amount} au bénéficiaire.',
    en: 'The funder has to pay {amount} to the beneficiary.',
  },
  repay: {
    fr: 'Trop-perçu à rembourser : {amount}. Les versements dépassent l’aide due pour les dépenses justifiées.',
    en: 'Overpayment to repay: {amount}. The payments exceed the funding due for the documented costs.',
  },
} as const;

/** By the stage of a debt. The public reads none of these. */
export const debtWords = {
  to_notify: {
    fr: 'Trop-perçu à rembourser : {amount}, sous réserve des observations du bénéficiaire. Le gestionnaire doit ouvrir un recouvrement.',
    en: 'Overpayment to repay: {amount}, subject to the beneficiary’s reply. The manager has to start a recovery.',
  },
  notified: {
    fr: 'Le bénéficiaire peut présenter ses observations jusqu’au {day}.',
    en: 'The beneficiary can reply until {day}.',
  },
  replied: {
    fr: 'Le bénéficiaire a répondu. Le gestionnaire décide du remboursement.',
    en: 'The beneficiary has replied. The manager is deciding on the repayment.',
  },
  unanswered: {
    fr: 'Le délai de réponse est écoulé. Le gestionnaire décide du remboursement.',
    en: 'The time to reply has ended. The manager is deciding on the repayment.',
  },
  claimed: { fr: 'Le bénéficiaire doit rembourser {amount}.', en: 'The beneficiary has to repay {amount}.' },
} as const;

export const stepTitles = {
  reopen: { fr: 'Rouvrir l’aide', en: 'Reopen the award' },
  propose: { fr: 'Proposer des conditions', en: 'Propose terms' },
  award: { fr: 'Attribuer', en: 'Award' },
  refuse: { fr: 'Refuser la demande', en: 'Refuse the application' },
  withdrawRefusal: { fr: 'Retirer le refus', en: 'Withdraw the refusal' },
  withdraw: { fr: 'Retirer la demande', en: 'Withdraw the application' },
  agree: { fr: 'Accepter l’attribution', en: 'Accept the award' },
  decline: { fr: 'Renoncer à l’aide', en: 'Decline the award' },
  recordDecline: { fr: 'Enregistrer une renonciation', en: 'Record that the winner declined' },
  recordCopy: { fr: 'Enregistrer un exemplaire signé reçu', en: 'Record a signed copy you received' },
  sendCopy: { fr: 'Envoyer un nouvel exemplaire signé', en: 'Send a new signed copy' },
  reviewCopy: { fr: 'Vérifier la convention signée', en: 'Check the signed agreement' },
  reopenCopy: { fr: 'Annuler la vérification', en: 'Undo the check' },
  reissue: { fr: 'Rééditer les documents', en: 'Reissue the documents' },
  report: { fr: 'Remettre un rapport', en: 'Submit a report' },
  changeAccount: { fr: 'Changer de compte bancaire', en: 'Change bank account' },
  review: { fr: 'Examiner le rapport', en: 'Review the report' },
  correctCosts: { fr: 'Corriger les dépenses retenues', en: 'Correct the accepted costs' },
  recover: { fr: 'Enregistrer un encaissement ou une perte', en: 'Record money received or a loss' },
  value: { fr: 'Enregistrer une valorisation', en: 'Record a valuation' },
  decommit: { fr: 'Dégager le solde non utilisé', en: 'Release the unused balance' },
  amend: { fr: 'Préparer un avenant', en: 'Prepare an amendment' },
  approveAmendment: { fr: 'Approuver l’avenant', en: 'Approve the amendment' },
  abandonAmendment: { fr: 'Abandonner le projet d’avenant', en: 'Abandon the draft amendment' },
  notifyRecovery: { fr: 'Ouvrir un recouvrement', en: 'Start a recovery' },
  replyToRecovery: { fr: 'Envoyer vos observations', en: 'Send your reply' },
  claim: { fr: 'Enregistrer le titre de recette', en: 'Record the repayment claim' },
  abandonRecovery: { fr: 'Abandonner le recouvrement', en: 'Abandon the recovery' },
  waiveReport: { fr: 'Solder sans rapport final', en: 'Close without a final report' },
  noteInsolvency: { fr: 'Signaler une procédure collective', en: 'Record insolvency proceedings' },
} as const;

/** What the application's page says after these steps. */
export const stepDone = {
  reopen: { fr: 'L’aide est rouverte.', en: 'The award has been reopened.' },
  decline: { fr: 'La renonciation est enregistrée.', en: 'The award has been declined.' },
  withdrawRefusal: {
    fr: 'Le refus est retiré. La demande est de nouveau en instruction.',
    en: 'The refusal has been withdrawn. The application is under review again.',
  },
  reviewCopy: { fr: 'Votre décision est enregistrée.', en: 'Your decision is saved.' },
  amend: {
    fr: 'Le projet d’avenant est enregistré. L’aide ne changera qu’après son approbation.',
    en: 'The draft amendment is saved. The award will change only once it is approved.',
  },
  correctCosts: {
    fr: 'Les dépenses retenues sont corrigées.',
    en: 'The accepted costs have been corrected.',
  },
  approveAmendment: { fr: 'L’avenant est approuvé.', en: 'The amendment has been approved.' },
  abandonAmendment: {
    fr: 'Le projet d’avenant est abandonné.',
    en: 'The draft amendment has been abandoned.',
  },
  notifyRecovery: { fr: 'Le recouvrement est ouvert.', en: 'Recovery of the funds has started.' },
  replyToRecovery: { fr: 'Vos observations sont envoyées.', en: 'Your reply has been sent.' },
  claim: { fr: 'Le titre de recette est enregistré.', en: 'The repayment claim has been saved.' },
  abandonRecovery: { fr: 'Le recouvrement est abandonné.', en: 'Recovery of the funds has been abandoned.' },
} as const;

/** The links to these steps once there is something to edit. */
export const editTitles = {
  waiveReport: { fr: 'Modifier la clôture sans rapport', en: 'Edit the closing without a report' },
  amend: { fr: 'Modifier le projet d’avenant', en: 'Edit the draft amendment' },
  claim: { fr: 'Modifier le titre de recette', en: 'Edit the repayment claim' },
} as const;

export const bulkTitles = {
  award: { fr: 'Attribuer les aides sélectionnées', en: 'Award selected applications' },
  refusal: { fr: 'Refuser les demandes sélectionnées', en: 'Refuse selected applications' },
  refusalWithdrawal: { fr: 'Retirer les refus sélectionnés', en: 'Withdraw selected refusals' },
} as const;

/** What the list of applications says after an action on a selection. */
export const bulkDone = {
  refusalWithdrawal: {
    fr: 'Les refus sont retirés. Les demandes sont de nouveau en instruction.',
    en: 'The refusals have been withdrawn. The applications are under review again.',
  },
} as const;

export const declineWords = {
  declined: { fr: 'Renonciation', en: 'Declined' },
  amount: { fr: 'Montant qui ne sera pas versé : {amount}.', en: 'Amount that will not be paid: {amount}.' },
  reasons: { fr: 'Motif', en: 'Reason' },
  reasonsHint: {
    fr: 'Il est envoyé au gestionnaire et n’est pas publié.',
    en: 'It is sent to the manager and is not published.',
  },
} as const;

export const stepLeads = {
  reopen: {
    fr: 'Pour une aide soldée par erreur, ou un investissement importé encore en cours. Son rapport final devient un rapport d’étape, et les rapports suivants sont de nouveau attendus. Les montants ne changent pas : pour rétablir un solde dégagé, préparez un avenant.',
    en: 'For an award that was closed by mistake, or an imported investment that is still held. Its final report becomes a progress report, and later reports are due again. Amounts do not change: to restore a released balance, prepare an amendment.',
  },
  decline: {
    fr: 'Vous renoncez à toute l’aide et quittez la liste des lauréats. Son montant peut aller à un candidat de la liste d’attente.',
    en: 'You give up the whole award and leave the list of winners. Its amount may go to an applicant on the waiting list.',
  },
  recordDecline: {
    fr: 'Pour un lauréat qui vous a dit renoncer. Toute l’aide revient au fonds, et peut aller à la liste d’attente. Il quitte la liste des lauréats et en est prévenu.',
    en: 'For a winner who told you that they decline. The whole award returns to the fund, and can go to the waiting list. They leave the list of winners and are notified.',
  },
  propose: {
    fr: 'Rien n’est encore engagé. Si vous modifiez des conditions déjà votées, il faudra un nouveau vote.',
    en: 'Nothing is committed yet. If you change terms that were voted on, a new vote is needed.',
  },
  award: {
    fr: 'Toutes les tranches sont engagées sur le fonds. La décision, ses motifs et ses conditions deviennent publics.',
    en: 'The amount of all instalments is committed in the fund. The decision, its reasons and its terms become public.',
  },
  refuse: {
    fr: 'Le demandeur reçoit vos motifs. Un refus n’est pas publié. Vous pourrez le retirer en cas d’erreur.',
    en: 'The applicant receives your reasons. A refusal is not published. You can withdraw it if you make a mistake.',
  },
  withdrawRefusal: {
    fr: 'La demande revient en instruction : vous pourrez accorder l’aide, ou la refuser pour d’autres motifs. Le refus et sa lettre restent dans le dossier.',
    en: 'The application goes back to review. You can then award the funding, or refuse it for other reasons. The refusal and its letter stay on the application’s page.',
  },
  withdraw: {
    fr: 'Vous pourrez déposer une autre demande tant que l’appel est ouvert.',
    en: 'You can submit another application while the call is open.',
  },
  agree: {
    fr: 'Relisez les conditions, puis indiquez le compte à créditer.',
    en: 'Read the terms, then enter the bank account that payments should go to.',
  },
  recordCopy: {
    fr: 'Joignez la convention et ses avenants signés, reçus sur papier ou par courriel. Cet exemplaire remplace tout envoi précédent. Vous le vérifierez ensuite.',
    en: 'Attach the signed agreement and its signed amendments, received on paper or by e-mail. This copy replaces any earlier one. You then check it.',
  },
  sendCopy: {
    fr: 'Joignez la convention et ses avenants signés. Cet exemplaire remplace tout envoi précédent. Le gestionnaire le vérifie avant de préparer un nouveau paiement.',
    en: 'Attach the signed agreement and its signed amendments. This copy replaces any earlier one. The manager checks it before preparing another payment.',
  },
  reviewCopy: {
    fr: 'Vérifiez que la convention est complète et signée. Dès qu’un exemplaire est reçu, aucun nouvel ordre de paiement ne peut être préparé avant son acceptation.',
    en: 'Check that the agreement is complete and signed. Once a copy has been received, no new payment order can be prepared until you accept it.',
  },
  reopenCopy: {
    fr: 'La convention signée devra être vérifiée de nouveau. Vous pouvez annuler la vérification tant que rien n’a été payé.',
    en: 'The signed agreement will need to be checked again. You can only do this if nothing has been paid yet.',
  },
  reissue: {
    fr: 'Une nouvelle lettre est créée, ainsi qu’une nouvelle convention si l’aide reste à accepter. Saisissez de nouveau le signataire et les clauses particulières. Les versions précédentes sont conservées et le demandeur est prévenu.',
    en: 'This creates a new letter, and a new agreement if the award has yet to be accepted. Enter the signatory and any special clauses again. Earlier versions are kept and the applicant is notified.',
  },
  report: {
    fr: 'Une tranche est payée après acceptation du rapport. Les chiffres du rapport seront publiés, mais pas son texte ni ses justificatifs.',
    en: 'An instalment is paid once the report is accepted. The report’s figures will be published, but not its text or receipts.',
  },
  changeAccount: {
    fr: 'Votre équipe et le gestionnaire en seront prévenus.',
    en: 'Your team and the manager will be notified.',
  },
  review: {
    fr: 'Si vous acceptez le rapport, ses chiffres sont publiés et la tranche demandée peut être payée. Un rapport final arrête le montant de l’aide.',
    en: 'If you accept the report, its figures are published and the instalment claimed can be paid. A final report fixes the amount of the award.',
  },
  correctCosts: {
    fr: 'Vous pouvez corriger les dépenses tant que rien n’a été payé ni réclamé sur ce rapport. Le bénéficiaire reçoit un nouveau décompte.',
    en: 'You can correct the costs as long as nothing has been paid or claimed back on this report. The beneficiary gets a new statement.',
  },
  recover: {
    fr: 'Les sommes encaissées sont comptées à part. Elles ne sont pas reversées au fonds.',
    en: 'Amounts received are counted separately. They are not added back to the fund.',
  },
  value: {
    fr: 'Cette estimation n’est pas publiée. Les comptes conservent le coût d’origine.',
    en: 'This estimate is not published. The accounts keep the original cost.',
  },
  decommit: {
    fr: 'Le montant qui n’est pas encore dû est rendu au fonds. Le bénéficiaire est prévenu.',
    en: 'The amount not yet payable is returned to the fund. The beneficiary is notified.',
  },
  amend: {
    fr: 'Modifiez les montants, les dates ou le bénéficiaire. L’aide ne change qu’une fois l’avenant approuvé.',
    en: 'Change the amounts, the dates or the beneficiary. The award changes only once the amendment is approved.',
  },
  approveAmendment: {
    fr: 'Si l’aide augmente, la différence est engagée sur le fonds. Si elle diminue, la différence est rendue au fonds. L’avenant devient public et le bénéficiaire est prévenu.',
    en: 'Any increase is committed from the fund, and any decrease is returned to it. The amendment becomes public and the beneficiary is notified.',
  },
  abandonAmendment: {
    fr: 'L’aide garde ses conditions actuelles.',
    en: 'The award keeps its current terms.',
  },
  notifyRecovery: {
    fr: 'Le bénéficiaire reçoit vos motifs et peut répondre avant toute décision. Ce courrier n’est pas publié.',
    en: 'The beneficiary receives your reasons and can reply before any decision. This notice is not published.',
  },
  replyToRecovery: {
    fr: 'Le gestionnaire lira vos observations avant de décider. Elles ne sont pas publiées.',
    en: 'The manager will read your reply before deciding. It is not published.',
  },
  claim: {
    fr: 'Le bénéficiaire reçoit la décision et le montant à rembourser. S’il s’agit d’un trop-perçu, ce montant devient public. Vous pourrez corriger le titre tant qu’il n’est pas soldé.',
    en: 'The beneficiary receives the decision and the amount to repay. For an overpayment, that amount becomes public. You can correct the claim until it is settled.',
  },
  abandonRecovery: {
    fr: 'Le bénéficiaire est prévenu que ce remboursement ne lui est plus demandé.',
    en: 'The beneficiary is told that this repayment is no longer requested.',
  },
  waiveReport: {
    fr: 'Si le bénéficiaire ne remettra pas son rapport final, cette décision arrête les relances et solde l’aide, une fois terminé tout recouvrement en cours. Elle ne réclame aucun remboursement : ouvrez un recouvrement pour les sommes non justifiées.',
    en: 'If the beneficiary will not submit a final report, this decision stops the reminders and closes the award, once any recovery has ended. It claims nothing back: start a recovery for amounts that are not justified.',
  },
  noteInsolvency: {
    fr: 'En cas de sauvegarde, de redressement ou de liquidation, la créance doit être déclarée dans les deux mois suivant l’annonce au BODACC (code de commerce, art. R622-24).',
    en: 'If the beneficiary is in insolvency proceedings, you must file your claim as a creditor within two months of the notice in BODACC, the official bulletin (Commercial Code, art. R622-24).',
  },
} as const;

export const stepWords = {
  yearlyHint: {
    fr: 'Puis chaque année à cette date, jusqu’au rapport final. Laissez vide pour ne pas en demander.',
    en: 'Then each year on that date, until the final report. Leave blank to require none.',
  },
  yearlyForInvestments: {
    fr: 'Demander un rapport annuel, sauf pour les subventions',
    en: 'Require a yearly report, except for grants',
  },
  noYearly: { fr: 'Aucun', en: 'None' },
  waivedOn: { fr: 'Rapport final non exigé, le {day}', en: 'Final report not required, on {day}' },
  waiverHint: {
    fr: 'Le bénéficiaire les reçoit. Ils ne sont pas publics.',
    en: 'The beneficiary receives them. They are not public.',
  },
  waiverEditHint: {
    fr: 'Videz ce champ pour retirer cette décision : le rapport final sera de nouveau attendu.',
    en: 'Clear this field to withdraw this decision: the final report will be due again.',
  },
  reference: { fr: 'Référence de la décision', en: 'Reference of the decision' },
  checked: { fr: 'Conditions que vous avez vérifiées', en: 'Conditions that you have checked' },
  moreTranches: { fr: 'Ajouter une tranche', en: 'Add an instalment' },
  advanceHint: {
    fr: 'Pour verser une avance, prévoyez au moins deux tranches : la première est alors payée sans justificatifs. Une tranche unique est payée sur présentation des justificatifs. Pour payer l’avance sans rapport, choisissez « À la signature ».',
    en: 'To pay an advance, plan at least two instalments: the first is then paid without receipts. A single instalment is paid only once receipts are provided. To pay the advance with no report, choose “On signature”.',
  },
  withAdvance: {
    fr: 'La première tranche est une avance, payée sans justificatifs.',
    en: 'The first instalment is an advance, paid without receipts.',
  },
  noAdvance: {
    fr: 'Cette aide sera payée sur présentation des justificatifs de dépenses. Pour verser une avance, proposez d’abord des conditions avec au moins deux tranches.',
    en: 'This award will be paid once receipts are provided. To pay an advance, first propose terms with at least two instalments.',
  },
  claimAdvance: {
    fr: 'La première tranche est une avance. Pour la demander, indiquez où en est le projet. Vous pouvez laisser vides les dépenses et les justificatifs.',
    en: 'The first instalment is an advance. To claim it, say how far the project has got. You can leave the spending and the receipts blank.',
  },
  claimOnCosts: {
    fr: 'Cette aide est payée sur justificatifs : indiquez le montant dépensé et joignez les justificatifs de dépenses. Si vous avez besoin d’une avance, demandez au gestionnaire un avenant qui ajoute une seconde tranche.',
    en: 'This award is paid on proof of spending. Enter the amount spent and attach the receipts. If you need an advance, ask the manager for an amendment that adds a second instalment.',
  },
  morePartners: { fr: 'Ajouter un co-investisseur', en: 'Add a co-investor' },
  name: { fr: 'Nom', en: 'Name' },
  brings: { fr: 'Apport, en euros', en: 'Contribution, in euros' },
  seatHint: {
    fr: 'L’instance de gouvernance dans laquelle le fonds aura un siège.',
    en: 'The governing body on which the fund will have a seat.',
  },
  accepts: {
    fr: 'J’accepte ces conditions au nom du bénéficiaire',
    en: 'I accept these terms on behalf of the beneficiary',
  },
  agreement: { fr: 'Convention signée', en: 'Signed agreement' },
  agreementHint: {
    fr: 'Obligatoire si vos subventions de l’année totalisent {text}.',
    en: 'Required if your grants for the year total {text}.',
  },
  fileHint: {
    fr: 'PDF, image, traitement de texte, tableur ou présentation ; 20 fichiers de 20 Mo au plus.',
    en: 'PDF, image, text document, spreadsheet or slides. Up to 20 files of up to 20 MB each.',
  },
  about: { fr: 'Objet', en: 'Subject' },
  said: { fr: 'Actions réalisées', en: 'Work completed' },
  saidHint: {
    fr: 'Condition de la prochaine tranche : {text}',
    en: 'Condition for the next instalment: {text}',
  },
  spentHint: {
    fr: 'En euros. Pour une subvention, ce montant et les justificatifs sont obligatoires, sauf pour l’avance de départ.',
    en: 'In euros. For a grant, this amount and the receipts are required, except for the initial advance.',
  },
  receipts: { fr: 'Justificatifs', en: 'Receipts' },
  results: { fr: 'Résultats depuis le début', en: 'Results to date' },
  resultsHint: {
    fr: 'Laissez vide si vous ne savez pas. Le résultat sera affiché « non connu ».',
    en: 'Leave blank if you do not know. The result will be shown as “not known”.',
  },
  outcome: { fr: 'Décision sur le rapport', en: 'Decision on the report' },
  conclude: { fr: 'Enregistrer la décision', en: 'Save the decision' },
  sale: { fr: 'Cession', en: 'Sale' },
  leftToRecover: { fr: 'Reste à recouvrer : {amount}.', en: 'Left to recover: {amount}.' },
  goToForm: { fr: 'Aller au formulaire', en: 'Go to the form' },
  reportWhenPaid: {
    fr: 'L’aide est entièrement versée. Les chiffres du rapport seront publiés, mais pas son texte ni ses justificatifs.',
    en: 'The award has been paid in full. The report’s figures will be published, but not its text or receipts.',
  },
  outstanding: { fr: 'Encours : {amount}.', en: 'Outstanding: {amount}.' },
  cost: {
    fr: 'Pour une cession, coût d’origine des titres cédés',
    en: 'For a sale, original cost of the shares sold',
  },
  referenceHint: {
    fr: 'Référence indiquée sur le relevé bancaire. Laissez vide si vous enregistrez une perte.',
    en: 'The reference shown on the bank statement. Leave blank if you are recording a loss.',
  },
  all: { fr: 'Toutes les tranches restantes', en: 'All remaining instalments' },
} as const;
