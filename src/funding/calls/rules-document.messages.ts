export const rulesDocumentWords = {
  rulesFile: { fr: 'Règlement', en: 'Rules document' },
  opensOn: { fr: 'Ouverture', en: 'Opens' },
  closesOn: { fr: 'Dernier jour', en: 'Last day' },
  contact: { fr: 'Contact', en: 'Contact' },
  closingRule: {
    fr: 'Les demandes sont acceptées jusqu’à 23 h 59 min 59 s le dernier jour, dans le fuseau horaire du site. L’heure de réception fait foi.',
    en: 'Applications must be received by 23:59:59 on the last day, in this site’s time zone.',
  },
  closingHourRule: {
    fr: (hour: string): string =>
      `Les demandes doivent être reçues avant ${hour} le dernier jour, dans le fuseau horaire du site. L’heure de réception fait foi.`,
    en: (hour: string): string =>
      `Applications must be received before ${hour} on the last day, in this site’s time zone.`,
  },
  tracks: { fr: 'Volets', en: 'Tracks' },
  track: { fr: 'Volet', en: 'Track' },
  min: { fr: 'Plancher', en: 'Minimum' },
  max: { fr: 'Plafond', en: 'Maximum' },
  rules: { fr: 'Règles', en: 'Rules' },
  prepare: { fr: 'Ce qu’il faut préparer', en: 'What to prepare' },
  rehearsal: {
    fr: 'Répétition : ces comptes, leurs bénéficiaires et leurs montants sont fictifs.',
    en: 'Practice run: these accounts, their beneficiaries and their amounts are fictitious.',
  },
  version: {
    fr: (number: number): string => `version ${number}`,
    en: (number: number): string => `version ${number}`,
  },
};

/** The call's page has its own texts under the same keys. */
export const documentRuleTexts = {
  terms: {
    untilSpent: { fr: 'au fil de l’eau, jusqu’à épuisement des fonds', en: 'rolling, until funds run out' },
    unset: { fr: 'non fixé par l’appel', en: 'not set by the call' },
    instruments: { fr: 'Instruments', en: 'Instruments' },
    checklist: { fr: 'Conditions d’éligibilité', en: 'Eligibility conditions' },
    ineligibility: { fr: 'Cas d’inéligibilité', en: 'Who cannot apply' },
    demands: { fr: 'Exigences', en: 'Requirements' },
    costShareMax: { fr: 'Part maximale du coût', en: 'Maximum share of the cost' },
    stakeBelow: { fr: 'Part du capital : strictement inférieure à', en: 'Stake must be below' },
    privateShareMin: {
      fr: 'Part privée minimale du tour de table',
      en: 'Minimum private share of the funding round',
    },
    acceptMonths: { fr: 'Délai pour accepter, en mois', en: 'Time allowed to accept, in months' },
    threshold: { fr: 'Seuil imposant une convention signée', en: 'Threshold for a signed agreement' },
    operator: { fr: 'La convention est exigée', en: 'The agreement is required' },
    above: { fr: 'au-delà de ce seuil', en: 'above this threshold' },
    from: { fr: 'dès ce seuil', en: 'at or above this threshold' },
    thresholdLaw: {
      fr: 'Total des subventions d’une année à un même bénéficiaire (loi 2000-321, art. 10 ; décret 2001-495, art. 1).',
      en: 'Total grants to one beneficiary in one year (law 2000-321, art. 10; decree 2001-495, art. 1).',
    },
    prepareBasics: {
      fr: 'Votre SIRET, une description du projet, son coût total et le montant demandé',
      en: 'Your SIRET, a description of the project, its total cost and the amount requested',
    },
    prepareFounder: {
      fr: 'Une description du projet, son coût total et le montant demandé. Si l’entreprise n’est pas encore créée, son SIRET sera demandé avant l’attribution',
      en: 'A description of the project, its total cost and the amount requested. If the company does not exist yet, its SIRET is asked for before the award',
    },
    prepareChecks: {
      fr: 'Une explication pour chaque condition d’éligibilité',
      en: 'An explanation for each eligibility condition',
    },
    prepareDeMinimis: {
      fr: 'Le total des aides de minimis reçues en trois ans',
      en: 'The total de minimis aid received over three years',
    },
    prepareAnswer: { fr: 'Une réponse à la question : {text}', en: 'An answer to the question: {text}' },
    prepareDocument: { fr: 'Un document : {text}', en: 'A document: {text}' },
    prepareTable: { fr: 'Un tableau à remplir : {text}', en: 'A table to fill in: {text}' },
    prepareUnlessFounder: {
      fr: '(sauf si l’entreprise n’existe pas encore)',
      en: '(unless the company does not exist yet)',
    },
    prepareIfNeeded: { fr: '(selon vos réponses)', en: '(depending on your answers)' },
    optional: { fr: '(facultatif)', en: '(optional)' },
    schedule: { fr: 'Échéancier des versements', en: 'Payment schedule' },
    budgetRules: { fr: 'Règles du budget', en: 'Budget rules' },
    rate: { fr: 'Taux appliqué aux dépenses retenues', en: 'Rate paid on the accepted costs' },
    ownRate: {
      fr: 'Le taux propre à chaque aide : le montant attribué divisé par le coût prévu du projet.',
      en: 'Each award’s own rate: the amount awarded divided by the project’s planned cost.',
    },
  },
  instruments: {
    grant: { fr: 'Subvention', en: 'Grant' },
    equity: { fr: 'Prise de participation', en: 'Equity' },
    loan: { fr: 'Prêt', en: 'Loan' },
    recoverable_advance: { fr: 'Avance récupérable', en: 'Recoverable advance' },
    guarantee: { fr: 'Garantie', en: 'Guarantee' },
  },
  demands: {
    committee: { fr: 'Vote du comité d’engagement', en: 'Vote of the investment committee' },
    seat: { fr: 'Siège dans la gouvernance', en: 'Seat on a governing body' },
    pari_passu: {
      fr: 'Mêmes conditions que les investisseurs privés',
      en: 'Same terms as the private investors',
    },
    de_minimis: { fr: 'Déclaration de minimis', en: 'De minimis declaration' },
  },
  payments: {
    signature: { fr: '{share} à la signature, sans rapport', en: '{share} on signature, with no report' },
    report: {
      fr: '{share} sur un rapport intermédiaire, attendu {text} mois après l’attribution',
      en: '{share} on an interim report, due in month {text} after the award',
    },
    final: {
      fr: 'le solde ({share} au plus) sur le rapport final, attendu {text} mois après l’attribution',
      en: 'the balance (up to {share}) on the final report, due in month {text} after the award',
    },
  },
};

export type RuleTexts = typeof documentRuleTexts;
