import { counted } from '#kit/base/grammar.ts';

/** The names that every page of the module shares. */
export const fundingWords = {
  funding: { fr: 'Les financements', en: 'Funding' },
  rehearsal: {
    fr: 'Essai : ces comptes, leurs bénéficiaires et leurs montants sont fictifs.',
    en: 'Test: these accounts, their beneficiaries and their amounts are fictitious.',
  },
  rehearsalMark: { fr: 'Essai : comptes fictifs', en: 'Test: fictitious accounts' },
  rehearsalInDocument: {
    fr: 'Répétition : ces comptes, leurs bénéficiaires et leurs montants sont fictifs.',
    en: 'Practice run: these accounts, their beneficiaries and their amounts are fictitious.',
  },
  unknown: { fr: 'non connu', en: 'not known' },
  envelope: { fr: 'Fonds', en: 'Fund' },
  axis: { fr: 'Axe', en: 'Priority area' },
  year: { fr: 'Année', en: 'Year' },
  manager: { fr: 'Gestionnaire', en: 'Manager' },
  call: { fr: 'Appel', en: 'Call' },
  calls: { fr: 'Appels à projets', en: 'Calls for projects' },
  project: { fr: 'Projet', en: 'Project' },
  beneficiary: { fr: 'Bénéficiaire', en: 'Beneficiary' },
  territory: { fr: 'Territoire', en: 'Territory' },
  instrument: { fr: 'Instrument', en: 'Instrument' },
  tranche: { fr: 'Tranche', en: 'Instalment' },
  state: { fr: 'État', en: 'Status' },
  amount: { fr: 'Montant', en: 'Amount' },
  euros: { fr: 'Montant, en euros', en: 'Amount, in euros' },
  day: { fr: 'Date', en: 'Date' },
  act: { fr: 'Acte ou motif', en: 'Decision or reason' },
  actHint: {
    fr: 'La référence de la décision ou de la convention. Ce texte est public.',
    en: 'The reference of the decision or agreement. This text is public.',
  },
  bankReference: { fr: 'Référence bancaire', en: 'Bank reference' },
  holder: { fr: 'Titulaire du compte', en: 'Account holder' },
  country: { fr: 'Pays', en: 'Country' },
  registration: { fr: 'Numéro d’immatriculation', en: 'Registration number' },
  total: { fr: 'Total', en: 'Total' },
} as const;

/** The steps that work on a selection, by `act`. */
export const actTitles = {
  reouverture: { fr: 'Rouvrir les investissements importés', en: 'Reopen imported investments' },
  relance: { fr: 'Relancer les bénéficiaires', en: 'Send reminders' },
  convention: { fr: 'Accepter les conventions signées', en: 'Accept the signed agreements' },
  rapport: { fr: 'Accepter les rapports', en: 'Accept the reports' },
  cloture: { fr: 'Solder les aides', en: 'Close the awards' },
  ordre: { fr: 'Préparer les ordres', en: 'Prepare the orders' },
  approbation: { fr: 'Approuver les ordres', en: 'Approve the orders' },
  confirmation: { fr: 'Confirmer les paiements', en: 'Confirm the payments' },
} as const;

export const actsDone = {
  reouverture: {
    fr: 'Les investissements sont rouverts. Invitez chaque bénéficiaire depuis son dossier.',
    en: 'The investments have been reopened. Invite each beneficiary from its award’s page.',
  },
  relance: { fr: 'Les relances sont enregistrées.', en: 'The reminders have been recorded.' },
  convention: {
    fr: 'Conventions acceptées. Ce qui peut être payé est dans les paiements.',
    en: 'Agreements accepted. What can be paid is listed under payments.',
  },
  rapport: {
    fr: 'Rapports acceptés. Ce qui peut être payé est dans les paiements.',
    en: 'Reports accepted. What can be paid is listed under payments.',
  },
  cloture: { fr: 'Les soldes sont dégagés.', en: 'The balances are released.' },
  ordre: {
    fr: 'Ordres préparés. Une autre personne doit les approuver.',
    en: 'Payment orders prepared. Another person must approve them.',
  },
  approbation: { fr: 'Ordres approuvés.', en: 'Payment orders approved.' },
  confirmation: { fr: 'Paiements enregistrés.', en: 'Payments recorded.' },
} as const;

export const awaitedNames = {
  convention: { fr: 'Convention à vérifier', en: 'Agreement to check' },
  rapport: { fr: 'Rapport à examiner', en: 'Report to review' },
  cloture: { fr: 'Solde à dégager', en: 'Balance to release' },
} as const;

export const selectionWords = {
  awaited: { fr: 'Étape attendue', en: 'Step awaited' },
  notYours: {
    fr: 'Vous ne gérez pas ce fonds, ou vous avez un intérêt dans ce dossier.',
    en: 'You do not manage this fund, or you have an interest in this application.',
  },
  saveAndNext: { fr: 'Enregistrer et passer au suivant', en: 'Save and go to the next' },
  seeLeftOut: { fr: 'Voir ces lignes et leur cause', en: 'See these rows and why' },
  others: {
    fr: (count: number) => `Autres lignes : ${count}.`,
    en: (count: number) => `Other rows: ${count}.`,
  },
  total: {
    fr: (count: number, amount: string) => `Total (${counted(count, 'fr', 'ligne')}) : ${amount}`,
    en: (count: number, amount: string) => `Total (${counted(count, 'en', 'row')}): ${amount}`,
  },
  save: { fr: 'Enregistrer', en: 'Save' },
  noneApplies: {
    fr: 'Cette action ne s’applique à aucune des lignes sélectionnées.',
    en: 'This action does not apply to any of the selected rows.',
  },
  leftOut: {
    fr: (count: number) => `Lignes ignorées, car cette action ne s’y applique pas : ${count}.`,
    en: (count: number) => `Rows left out because this action does not apply to them: ${count}.`,
  },
} as const;

export const totalNames = {
  authorised: { fr: 'Autorisé', en: 'Authorised' },
  committed: { fr: 'Engagé', en: 'Committed' },
  payable: { fr: 'Liquidé', en: 'Payable' },
  paid: { fr: 'Payé', en: 'Paid' },
  available: { fr: 'Reste à engager', en: 'Left to commit' },
  funded: { fr: 'Crédits de paiement ouverts', en: 'Payment appropriations granted' },
  credits: { fr: 'Crédits de paiement restants', en: 'Payment appropriations left' },
  outstanding: { fr: 'Encours', en: 'Outstanding' },
  returned: { fr: 'Retours encaissés', en: 'Returns received' },
  repaid: { fr: 'Remboursé', en: 'Repaid' },
  finalAid: { fr: 'Aide définitive', en: 'Final amount of the award' },
} as const;

export const totalMeanings = {
  available: {
    fr: 'Le montant autorisé, moins le montant engagé.',
    en: 'The amount authorised, less the amount committed.',
  },
  authorised: {
    fr: 'Montant qui peut être engagé, d’après les décisions officielles.',
    en: 'Amount that may be committed under official decisions.',
  },
  committed: {
    fr: 'Attribué par décision, annulations déduites.',
    en: 'Awarded by decision, less cancellations.',
  },
  payable: {
    fr: 'Dû sur un rapport accepté, déjà payé ou non.',
    en: 'Amount owed once a report is accepted, whether or not it has been paid.',
  },
  paid: {
    fr: 'Sorti du compte, référence bancaire à l’appui.',
    en: 'Gone from the account, with a bank reference.',
  },
  repaid: {
    fr: 'Rendu par le bénéficiaire, hors intérêts.',
    en: 'Paid back by the beneficiary, without interest.',
  },
  finalAid: { fr: 'Montant payé, remboursements déduits.', en: 'Amount paid, less repayments.' },
} as const;

export const axisNames = {
  acceleration: { fr: 'Accélération', en: 'Acceleration' },
  attractiveness: { fr: 'Attractivité', en: 'Attractiveness' },
  communities: { fr: 'Communautés', en: 'Communities' },
  other: { fr: 'Autres actions', en: 'Other activities' },
} as const;

export const instrumentNames = {
  grant: { fr: 'Subvention', en: 'Grant' },
  equity: { fr: 'Prise de participation', en: 'Equity' },
  loan: { fr: 'Prêt', en: 'Loan' },
  recoverable_advance: { fr: 'Avance récupérable', en: 'Recoverable advance' },
  guarantee: { fr: 'Garantie', en: 'Guarantee' },
} as const;

export const kindNames = {
  authorisation: { fr: 'Autorisations d’engagement', en: 'Commitment authorisations' },
  appropriation: { fr: 'Crédits de paiement', en: 'Payment appropriations' },
  authorisation_transfer: { fr: 'Transfert d’autorisations', en: 'Transfer of authorisations' },
  appropriation_transfer: { fr: 'Transfert de crédits', en: 'Transfer of appropriations' },
  commitment: { fr: 'Engagement', en: 'Commitment' },
  decommitment: { fr: 'Dégagement', en: 'Commitment released' },
  validation: { fr: 'Liquidation', en: 'Approval for payment' },
  order: { fr: 'Ordre de paiement', en: 'Payment order' },
  void: { fr: 'Annulation d’un ordre', en: 'Payment order cancelled' },
  payment: { fr: 'Paiement', en: 'Payment' },
  past_payment: { fr: 'Paiement antérieur à l’import', en: 'Payment made before the import' },
  repayment: { fr: 'Remboursement', en: 'Repayment' },
  interest: { fr: 'Intérêts ou dividendes', en: 'Interest or dividends' },
  disposal: { fr: 'Titres cédés, à leur coût', en: 'Shares sold, at cost' },
  proceeds: { fr: 'Produit de cession', en: 'Proceeds of a sale' },
  write_off: { fr: 'Passage en perte', en: 'Write-off' },
} as const;

export const accountNames = {
  authorised: { fr: 'Autorisations ouvertes', en: 'Authorisations granted' },
  available: { fr: 'Autorisations disponibles', en: 'Authorisations available' },
  committed: { fr: 'Engagé, à liquider', en: 'Committed, not yet payable' },
  payable: { fr: 'Liquidé, à ordonnancer', en: 'Payable, awaiting a payment order' },
  ordered: { fr: 'Ordonnancé, à payer', en: 'Payment order issued, not yet paid' },
  outstanding: { fr: 'Versé aux bénéficiaires', en: 'Paid out to beneficiaries' },
  repaid: { fr: 'Versé puis remboursé', en: 'Paid out, then repaid' },
  disposed: { fr: 'Versé puis cédé', en: 'Paid out, then sold' },
  written_off: { fr: 'Versé puis perdu', en: 'Paid out, then written off' },
  funded: { fr: 'Crédits ouverts', en: 'Appropriations granted' },
  credits: { fr: 'Crédits disponibles', en: 'Appropriations available' },
  held: { fr: 'Crédits réservés', en: 'Appropriations reserved' },
  spent: { fr: 'Crédits consommés', en: 'Appropriations spent' },
  returns: { fr: 'Retours constatés', en: 'Returns recognised' },
  returned: { fr: 'Retours encaissés', en: 'Returns received' },
} as const;
