import { formatNumber } from '#kit/base/numbers.ts';

export const applicationWords = {
  list: { fr: 'Dossiers de financement', en: 'Funding applications' },
  listLead: {
    fr: 'Où en est chaque dossier, et ce qui est attendu de qui.',
    en: 'Where each application stands, and what is expected of whom.',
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
    en: 'An application appears here once it is granted.',
  },
  seeApplications: { fr: 'Voir les dossiers', en: 'See the applications' },
  expected: { fr: 'Prochaine étape', en: 'Next step' },
  decidedOn: { fr: 'Décision le', en: 'Decided on' },
  books: { fr: 'Comptes', en: 'Books' },
  realBooks: { fr: 'Réels', en: 'Real' },
  rehearsalBooks: { fr: 'Répétition', en: 'Rehearsal' },
  notManaged: { fr: 'vous ne gérez pas cette enveloppe', en: 'you do not manage this envelope' },
  late: { fr: 'En retard', en: 'Late' },
  manager: { fr: 'Au tour du gestionnaire', en: 'The manager’s turn' },
  applicant: { fr: 'Au tour du bénéficiaire', en: 'The beneficiary’s turn' },
  nobody: { fr: 'Terminés', en: 'Ended' },
  request: { fr: 'La demande', en: 'The application' },
  filedOn: { fr: 'Déposée le', en: 'Filed on' },
  decision: { fr: 'La décision', en: 'The decision' },
  reasons: { fr: 'Motifs', en: 'Reasons' },
  act: { fr: 'Acte', en: 'Act' },
  vote: { fr: 'Vote', en: 'Vote' },
  noVote: { fr: 'L’appel n’en demande pas', en: 'The call asks for none' },
  members: { fr: 'Composition du comité', en: 'Members of the committee' },
  minutes: { fr: 'Procès-verbal', en: 'Minutes' },
  committee: { fr: 'Comité d’engagement', en: 'Investment committee' },
  evidence: { fr: 'Preuves', en: 'Evidence' },
  acceptedReports: { fr: 'Rapports acceptés : {text}', en: 'Reports accepted: {text}' },
  agreedOn: { fr: 'Acceptée le', en: 'Accepted on' },
  terms: { fr: 'Les termes', en: 'The terms' },
  tranches: { fr: 'Calendrier des tranches', en: 'Calendar of tranches' },
  condition: { fr: 'Condition', en: 'Condition' },
  dueOn: { fr: 'Prévue le', en: 'Planned for' },
  paidOn: { fr: '{amount}, le {day}', en: '{amount}, on {day}' },
  finalReportOn: { fr: 'Rapport final attendu le', en: 'Final report due on' },
  stake: { fr: 'Part du capital', en: 'Stake' },
  partner: { fr: 'Co-investisseur privé', en: 'Private co-investor' },
  leverage: { fr: 'Effet de levier', en: 'Leverage' },
  perEuro: {
    fr: '{amount} d’argent privé pour 1 € public',
    en: '{amount} of private money for each public euro',
  },
  partial: { fr: 'partiel : un apport n’est pas connu', en: 'partial: a contribution is not known' },
  yes: { fr: 'Oui', en: 'Yes' },
  no: { fr: 'Non', en: 'No' },
  reports: { fr: 'Les rapports', en: 'The reports' },
  noReport: { fr: 'Aucun rapport accepté pour l’instant.', en: 'No report has been accepted yet.' },
  spent: { fr: 'Dépensé depuis le début', en: 'Spent since the beginning' },
  accepted: { fr: 'Accepté', en: 'Accepted' },
  returned: { fr: 'À reprendre', en: 'Returned' },
  waiting: { fr: 'À examiner', en: 'To review' },
  valuations: { fr: 'Valorisations', en: 'Valuations' },
  method: { fr: 'Méthode', en: 'Method' },
  history: { fr: 'Les actes de ce dossier, au journal', en: 'The acts of this application, in the journal' },
  payments: { fr: 'Aller aux paiements', en: 'Go to the payments' },
} as const;

export const countWords = {
  applications: {
    fr: (count: number) => `${formatNumber(count, 'fr')} ${count > 1 ? 'dossiers' : 'dossier'}`,
    en: (count: number) => `${formatNumber(count, 'en')} ${count === 1 ? 'application' : 'applications'}`,
  },
  awards: {
    fr: (count: number) => `${formatNumber(count, 'fr')} ${count > 1 ? 'aides' : 'aide'}`,
    en: (count: number) => `${formatNumber(count, 'en')} ${count === 1 ? 'award' : 'awards'}`,
  },
} as const;

export const reportNames = {
  tranche: { fr: 'Demande de la tranche {text}', en: 'Claim for tranche {text}' },
  progress: { fr: 'Rapport d’étape', en: 'Progress report' },
  final: { fr: 'Rapport final', en: 'Final report' },
} as const;

export const stateNames = {
  filed: { fr: 'Déposé', en: 'Filed' },
  proposed: { fr: 'Instruit', en: 'Examined' },
  refused: { fr: 'Refusé', en: 'Refused' },
  withdrawn: { fr: 'Retiré', en: 'Withdrawn' },
  awarded: { fr: 'Attribué', en: 'Awarded' },
  running: { fr: 'En cours', en: 'Running' },
  cancelled: { fr: 'Annulé', en: 'Cancelled' },
  closed: { fr: 'Soldé', en: 'Completed' },
} as const;

export const trancheStateNames = {
  proposed: { fr: 'Proposée', en: 'Proposed' },
  waiting: { fr: 'Attend sa condition', en: 'Awaits its condition' },
  reported: { fr: 'Demandée', en: 'Claimed' },
  payable: { fr: 'À payer', en: 'Payable' },
  ordered: { fr: 'Paiement en cours', en: 'Being paid' },
  paid: { fr: 'Payée', en: 'Paid' },
  cancelled: { fr: 'Annulée', en: 'Cancelled' },
} as const;

export const expectedWords = {
  examine: {
    fr: 'Le gestionnaire vérifie l’éligibilité et propose des termes.',
    en: 'The manager checks eligibility and proposes terms.',
  },
  decide: { fr: 'Les termes attendent une décision.', en: 'The terms wait for a decision.' },
  agree: {
    fr: 'Le bénéficiaire doit accepter l’attribution.',
    en: 'The beneficiary has to accept the award.',
  },
  review: { fr: 'Le gestionnaire examine un rapport.', en: 'The manager is reviewing a report.' },
  pay: { fr: '{amount} sont à payer.', en: '{amount} is to be paid.' },
  repay: {
    fr: '{amount} versés au-delà de la part des dépenses justifiées sont à rembourser.',
    en: '{amount} paid beyond the share of justified costs is to be repaid.',
  },
} as const;

export const stepTitles = {
  propose: { fr: 'Proposer des termes', en: 'Propose terms' },
  award: { fr: 'Attribuer', en: 'Award' },
  refuse: { fr: 'Refuser la demande', en: 'Refuse the application' },
  withdraw: { fr: 'Retirer la demande', en: 'Withdraw the application' },
  agree: { fr: 'Accepter l’attribution', en: 'Accept the award' },
  report: { fr: 'Remettre un rapport', en: 'File a report' },
  changeAccount: { fr: 'Changer de compte', en: 'Change the account' },
  review: { fr: 'Examiner le rapport', en: 'Review the report' },
  recover: { fr: 'Noter un retour ou une perte', en: 'Record a return or a loss' },
  value: { fr: 'Valoriser', en: 'Value' },
  decommit: { fr: 'Dégager le reste', en: 'Decommit the rest' },
} as const;

export const stepLeads = {
  propose: {
    fr: 'Rien n’est encore engagé. Si vous modifiez des termes déjà votés, il faudra un nouveau vote.',
    en: 'Nothing is committed yet. If you change terms that were voted on, a new vote is needed.',
  },
  award: {
    fr: 'Toutes les tranches sont engagées sur l’enveloppe. La décision, ses motifs et ses termes deviennent publics.',
    en: 'Every tranche is committed on the envelope. The decision, its reasons and its terms become public.',
  },
  refuse: {
    fr: 'Le demandeur reçoit vos motifs. Un refus est définitif et n’est pas publié.',
    en: 'The applicant receives your reasons. A refusal is final and is not published.',
  },
  withdraw: {
    fr: 'Vous pourrez en déposer une autre tant que l’appel est ouvert.',
    en: 'You may file another one while the call is open.',
  },
  agree: {
    fr: 'Relisez les termes, puis indiquez le compte à créditer.',
    en: 'Read the terms, then give the account to be credited.',
  },
  report: {
    fr: 'Une tranche se paie sur un rapport accepté. Ses chiffres seront publiés ; son texte et ses justificatifs, non.',
    en: 'A tranche is paid on an accepted report. Its figures will be published; its text and its receipts will not.',
  },
  changeAccount: {
    fr: 'Votre équipe et le gestionnaire en seront prévenus.',
    en: 'Your team and the manager will be told.',
  },
  review: {
    fr: 'Accepter un rapport publie ses chiffres et rend payable la tranche qu’il demande.',
    en: 'Accepting a report publishes its figures and makes the tranche that it claims payable.',
  },
  recover: {
    fr: 'Ce qui revient est compté à part et ne rouvre pas l’enveloppe.',
    en: 'What comes back is counted apart and does not reopen the envelope.',
  },
  value: {
    fr: 'Une estimation datée, qui n’est pas publiée. Les comptes restent au coût d’origine.',
    en: 'A dated estimate, which is not published. The books stay at cost.',
  },
  decommit: {
    fr: 'Ce qui n’est pas encore liquidé retourne à l’enveloppe. Le bénéficiaire en est prévenu.',
    en: 'What is not yet payable goes back to the envelope. The beneficiary is told.',
  },
} as const;

export const stepWords = {
  reference: { fr: 'Référence de la décision', en: 'Reference of the decision' },
  checked: { fr: 'Conditions que vous avez vérifiées', en: 'Conditions that you have checked' },
  moreTranches: { fr: 'Ajouter une tranche', en: 'Add a tranche' },
  morePartners: { fr: 'Ajouter un co-investisseur', en: 'Add a co-investor' },
  name: { fr: 'Nom', en: 'Name' },
  brings: { fr: 'Apport, en euros', en: 'Contribution, in euros' },
  seatHint: { fr: 'L’organe où le fonds siégera.', en: 'The body in which the fund will sit.' },
  accepts: {
    fr: 'J’accepte ces termes au nom du bénéficiaire',
    en: 'I accept these terms on behalf of the beneficiary',
  },
  agreement: { fr: 'Convention signée', en: 'Signed agreement' },
  agreementHint: {
    fr: 'Obligatoire si vos subventions de l’année franchissent {limit}.',
    en: 'Required if your grants of the year reach {limit}.',
  },
  fileHint: {
    fr: 'PDF, image ou tableur ; 20 fichiers de 20 Mo au plus.',
    en: 'PDF, image or spreadsheet; at most 20 files of 20 MB.',
  },
  about: { fr: 'Objet', en: 'Subject' },
  said: { fr: 'Ce qui a été fait', en: 'What was done' },
  saidHint: { fr: 'Condition de la prochaine tranche : {text}', en: 'Condition of the next tranche: {text}' },
  spentHint: {
    fr: 'En euros. Pour une subvention, à donner avec les justificatifs, sauf pour l’avance de départ.',
    en: 'In euros. For a grant, to be given with the receipts, except for the initial advance.',
  },
  receipts: { fr: 'Justificatifs', en: 'Receipts' },
  results: { fr: 'Résultats depuis le début', en: 'Results since the beginning' },
  resultsHint: {
    fr: 'Laissez vide ce que vous ne savez pas : ce sera « non connu », pas zéro.',
    en: 'Leave blank what you do not know: it will read “not known”, not zero.',
  },
  outcome: { fr: 'Le rapport est', en: 'The report is' },
  payableHint: {
    fr: 'À payer si le rapport est accepté : {limit} au plus. Le reste de la tranche demeure engagé.',
    en: 'To be paid if the report is accepted: {limit} at most. The rest of the tranche stays committed.',
  },
  conclude: { fr: 'Conclure', en: 'Conclude' },
  sale: { fr: 'Cession', en: 'Sale' },
  outstanding: { fr: 'Encours : {amount}.', en: 'Outstanding: {amount}.' },
  cost: {
    fr: 'Pour une cession, coût d’origine des titres cédés',
    en: 'For a sale, what the shares sold had cost',
  },
  referenceHint: {
    fr: 'Celle du relevé. Inutile pour une perte.',
    en: 'As on the statement. Not needed for a loss.',
  },
  all: { fr: 'Toutes celles qui restent', en: 'All that are left' },
} as const;
