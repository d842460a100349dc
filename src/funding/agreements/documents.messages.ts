// The wording of letters, agreements and amendments. An issued document stores its text, so a change here affects only new ones.

export const documentNames = {
  award_letter: { fr: 'Lettre d’attribution', en: 'Award letter' },
  refusal_letter: { fr: 'Lettre de refus', en: 'Refusal letter' },
  agreement: { fr: 'Convention', en: 'Agreement' },
  amendment: { fr: 'Avenant n° {text}', en: 'Amendment no. {text}' },
  cost_statement: { fr: 'Décompte des dépenses', en: 'Statement of costs' },
} as const;

export const agreementTitles = {
  grant: { fr: 'Convention de subvention', en: 'Grant agreement' },
  loan: { fr: 'Convention de prêt', en: 'Loan agreement' },
  equity: { fr: 'Convention de prise de participation', en: 'Equity investment agreement' },
  recoverable_advance: { fr: 'Convention d’avance récupérable', en: 'Recoverable advance agreement' },
  guarantee: { fr: 'Convention de garantie', en: 'Guarantee agreement' },
} as const;

export const documentWords = {
  contractChecksum: { fr: 'Empreinte du contrat (SHA-256)', en: 'Checksum of the contract (SHA-256)' },
  breach: { fr: 'Non-respect des conditions', en: 'Breach of the conditions' },
  funder: { fr: 'Financeur', en: 'Funder' },
  recipient: { fr: 'Destinataire', en: 'To' },
  decision: { fr: 'Décision', en: 'Decision' },
  vote: { fr: 'Avis du comité', en: 'Committee’s vote' },
  forFunder: { fr: 'Pour le financeur', en: 'For the funder' },
  forBeneficiary: { fr: 'Pour le bénéficiaire', en: 'For the beneficiary' },
  signedOn: {
    fr: 'Fait en deux exemplaires. Chaque signataire indique son nom, sa qualité et la date.',
    en: 'Signed in duplicate. Each signatory must give their name, position and the date.',
  },
  parties: { fr: 'Parties', en: 'Parties' },
  address: { fr: 'Adresse', en: 'Address' },
  representedBy: { fr: 'Représenté par', en: 'Represented by' },
  purpose: { fr: 'Objet', en: 'Purpose' },
  payment: { fr: 'Modalités de versement', en: 'Payment terms' },
  use: { fr: 'Conditions d’utilisation', en: 'Conditions of use' },
  control: { fr: 'Contrôle et évaluation', en: 'Monitoring and evaluation' },
  unspent: { fr: 'Sommes non utilisées et reversement', en: 'Unspent money and repayment' },
  deMinimis: { fr: 'Aide de minimis', en: 'De minimis aid' },
  duration: { fr: 'Durée et modification', en: 'Term and amendments' },
  acceptance: { fr: 'Acceptation', en: 'Acceptance' },
  appeal: { fr: 'Voies et délais de recours', en: 'How to appeal' },
  changes: { fr: 'Modifications', en: 'Changes' },
  changed: { fr: 'Élément modifié', en: 'Item' },
  before: { fr: 'Avant', en: 'Before' },
  after: { fr: 'Après', en: 'After' },
  budgetAnnex: { fr: 'Annexe : budget prévisionnel', en: 'Annex: planned budget' },
  otherClauses: { fr: 'Autres clauses', en: 'Other clauses' },
} as const;

export const clauses = {
  yearlyReport: {
    fr: 'Le bénéficiaire remet un rapport annuel au plus tard le {day}, puis chaque année à la même date jusqu’au rapport final. Ce rapport donne ses résultats cumulés depuis le début du projet.',
    en: 'The beneficiary submits a yearly report by {day}, then each year by the same date until the final report. That report gives its total results since the project began.',
  },
  namedStartups: {
    fr: 'Ce rapport nomme les start-up accompagnées.',
    en: 'That report names the startups supported.',
  },
  project: {
    fr: 'Le financeur soutient le projet « {text} », que le bénéficiaire a conçu et réalise sous sa responsabilité.',
    en: 'The funder supports the project “{text}”, which the beneficiary designed and is responsible for carrying out.',
  },
  grant: {
    fr: 'La subvention est une contribution facultative, justifiée par l’intérêt général. Elle ne rémunère aucune prestation (loi n° 2000-321 du 12 avril 2000, art. 9-1).',
    en: 'The grant is a discretionary contribution made in the public interest. It is not payment for a service (French law 2000-321 of 12 April 2000, art. 9-1).',
  },
  required: {
    fr: 'Une convention est obligatoire lorsque les subventions dépassent {limit} par an (loi n° 2000-321, art. 10 ; décret n° 2001-495, art. 1).',
    en: 'An agreement is compulsory when grants exceed {limit} a year (law 2000-321, art. 10; decree 2001-495, art. 1).',
  },
  amount: {
    fr: 'L’aide ({text}) s’élève à {amount}, pour un projet dont le coût prévu est de {limit}.',
    en: 'The award ({text}) amounts to {amount}, for a project with a planned cost of {limit}.',
  },
  amountWithoutCost: {
    fr: 'L’aide ({text}) s’élève à {amount}.',
    en: 'The award ({text}) amounts to {amount}.',
  },
  costShare: {
    fr: 'Elle ne peut pas dépasser {share} des dépenses justifiées.',
    en: 'It may not exceed {share} of the documented costs.',
  },
  ownRate: {
    fr: 'Elle est versée à son propre taux : dépenses retenues × {amount} ÷ {limit} (environ {share}), sans dépasser son montant.',
    en: 'It is paid at its own rate: accepted costs × {amount} ÷ {limit} (about {share}), up to its amount.',
  },
  budgetAnnexed: {
    fr: 'Le budget prévisionnel du projet figure en annexe et fait partie de la convention.',
    en: 'The project’s planned budget is in the annex, which is part of this agreement.',
  },
  budgetAsFiled: {
    fr: 'Ce budget est celui de la demande du bénéficiaire.',
    en: 'This is the budget in the beneficiary’s application.',
  },
  budgetOtherAmount: {
    fr: 'Ce budget est celui de la demande du bénéficiaire, qui portait sur {limit}. L’aide attribuée est de {amount}.',
    en: 'This is the budget in the beneficiary’s application, which asked for {limit}. The amount awarded is {amount}.',
  },
  inKind: {
    fr: 'Aides en nature et leur valeur : {text}',
    en: 'Contributions in kind and their value: {text}',
  },
  payment: {
    fr: 'Chaque tranche est versée sur le compte du bénéficiaire, après acceptation du rapport qui établit que sa condition est remplie.',
    en: 'Each instalment is paid into the beneficiary’s account once the report showing that its condition is met has been accepted.',
  },
  paymentWithAdvance: {
    fr: 'La première tranche est une avance, versée sur le compte du bénéficiaire à la signature, sans rapport. Toute autre tranche est versée après acceptation du rapport qui établit que sa condition est remplie.',
    en: 'The first instalment is an advance, paid into the beneficiary’s account on signature, with no report. Any other instalment is paid once the report showing that its condition is met has been accepted.',
  },
  paymentOfBalance: {
    fr: 'Le solde est arrêté et versé après acceptation du rapport final.',
    en: 'The balance is calculated and paid once the final report has been accepted.',
  },
  paymentDelay: {
    fr: 'Ce calendrier remplace le délai de paiement de soixante jours à compter de la notification (loi n° 2000-321, art. 10).',
    en: 'This schedule replaces the payment period of sixty days from notification (law 2000-321, art. 10).',
  },
  use: {
    fr: 'Le bénéficiaire utilise l’aide pour ce seul projet et respecte le règlement de l’appel.',
    en: 'The beneficiary uses the award for this project only and follows the rules of the call.',
  },
  noPassingOn: {
    fr: 'Il ne peut pas reverser la subvention à une association, une œuvre ou une entreprise (pour une collectivité : code général des collectivités territoriales, art. L1611-4).',
    en: 'The beneficiary may not pass the grant on to an association, a charity or a company (for a local authority: French local authorities code, art. L1611-4).',
  },
  passingOn: {
    fr: 'Il est expressément autorisé à reverser la subvention (code général des collectivités territoriales, art. L1611-4) dans les conditions suivantes : {text}',
    en: 'The beneficiary is expressly allowed to pass the grant on (French local authorities code, art. L1611-4) on these terms: {text}',
  },
  passingOnFunds: {
    fr: 'Il est autorisé à reverser ces fonds à des tiers dans les conditions suivantes : {text}',
    en: 'The beneficiary may pass this money on to others on these terms: {text}',
  },
  repaid: {
    fr: 'Le bénéficiaire rembourse au financeur les sommes versées, aux conditions suivantes.',
    en: 'The beneficiary repays the funder the money that it received, on the following terms.',
  },
  repaymentNotSet: {
    fr: 'Les sommes versées sont remboursables. La décision ne fixe ni le taux, ni les échéances : ils feront l’objet d’un avenant.',
    en: 'The money paid is repayable. The decision sets neither the rate nor the repayment dates, which an amendment will set.',
  },
  contract: {
    fr: 'Les parties appliquent le contrat « {text} », joint au dossier, qui fait partie de la convention.',
    en: 'The parties are bound by the contract “{text}”, which is on the application’s page and forms part of the agreement.',
  },
  republicanContract: {
    fr: 'S’il est une association ou une fondation, le bénéficiaire déclare, en acceptant la subvention, avoir souscrit le contrat d’engagement républicain (loi n° 2000-321, art. 10-1).',
    en: 'By accepting the grant, a beneficiary that is an association or a foundation declares that it has signed up to the “contrat d’engagement républicain” (law 2000-321, art. 10-1).',
  },
  control: {
    fr: 'Le bénéficiaire remet un rapport final au plus tard le {day}. Il conserve les justificatifs de ses dépenses et les présente au financeur sur demande.',
    en: 'The beneficiary submits a final report by {day}. It keeps the receipts for its costs and shows them to the funder on request.',
  },
  financialReport: {
    fr: 'Il remet un compte rendu financier dans les six mois qui suivent la fin de l’exercice pour lequel la subvention est attribuée (loi n° 2000-321, art. 10).',
    en: 'The beneficiary submits a financial report within six months of the end of the financial year for which the grant is awarded (law 2000-321, art. 10).',
  },
  measures: {
    fr: 'Le projet est évalué sur les résultats suivants :',
    en: 'The project is evaluated on these results:',
  },
  evaluation: {
    fr: 'Le financeur évalue le projet sur le rapport final, au regard de l’objet décrit à l’article 1.',
    en: 'The funder evaluates the project on the final report, against the purpose described in article 1.',
  },
  disclosure: {
    fr: 'Le budget et les comptes du bénéficiaire, cette convention et le compte rendu financier sont communiqués à toute personne qui les demande (loi n° 2000-321, art. 10).',
    en: 'The beneficiary’s budget and accounts, this agreement and the financial report are disclosed to anyone who asks for them (law 2000-321, art. 10).',
  },
  aidNumber: {
    fr: 'Son numéro dans le registre des aides de minimis est {text} (décret n° 2025-1361, art. 4).',
    en: 'Its number in the de minimis register is {text} (French decree 2025-1361, art. 4).',
  },
  nothingKept: {
    fr: 'La part de la subvention qui n’est pas dépensée pour le projet est reversée au financeur.',
    en: 'Any part of the grant that is not spent on the project is repaid to the funder.',
  },
  partKept: {
    fr: 'Un organisme à but non lucratif peut conserver {share} de la part non dépensée de la subvention (loi n° 2000-321, art. 10). Le reste est reversé au financeur.',
    en: 'A non-profit organisation may keep {share} of the unspent part of the grant (law 2000-321, art. 10). The rest is repaid to the funder.',
  },
  recovery: {
    fr: 'Si les conditions de l’aide ne sont pas respectées, le financeur peut en demander le remboursement par une décision motivée, après avoir invité le bénéficiaire à présenter ses observations.',
    en: 'If the conditions of the award are not met, the funder may ask for repayment. It first invites the beneficiary to comment, and gives its reasons.',
  },
  deMinimis: {
    fr: 'Cette aide de {amount} est une aide de minimis, au sens du {text}. Une entreprise unique ne peut pas recevoir plus de {limit} d’aides de minimis sur trois ans. Déclarez cette aide lors de vos prochaines demandes.',
    en: 'This award of {amount} is de minimis aid under {text}. A single undertaking may not receive more than {limit} of de minimis aid over three years. Declare this award in your future applications.',
  },
  grantEquivalent: {
    fr: 'Son équivalent-subvention brut est de {amount}. C’est ce montant qui compte dans le plafond (art. 3 et 4 du règlement).',
    en: 'Its gross grant equivalent is {amount}. This is the amount that counts towards the ceiling (art. 3 and 4 of the regulation).',
  },
  faceValue: {
    fr: 'L’aide est comptée pour son montant nominal. Son équivalent-subvention brut n’est pas calculé ici.',
    en: 'The award is counted at face value. Its gross grant equivalent is not calculated here.',
  },
  duration: {
    fr: 'La convention prend effet à sa signature. Elle prend fin lorsque le rapport final est accepté et que toutes les sommes dues sont réglées. Toute modification fait l’objet d’un avenant numéroté.',
    en: 'The agreement takes effect when it is signed. It ends when the final report is accepted and all sums due are settled. Any change requires a numbered amendment.',
  },
  durationOfStake: {
    fr: 'La convention prend effet à sa signature. Elle prend fin lorsque le rapport final est accepté, que le financeur ne détient plus de participation et que toutes les sommes dues sont réglées. Toute modification fait l’objet d’un avenant numéroté.',
    en: 'The agreement takes effect when it is signed. It ends when the final report is accepted, the funder no longer holds a stake and all sums due are settled. Any change requires a numbered amendment.',
  },
  signAlways: {
    fr: 'Joignez la convention signée à votre acceptation, ou envoyez-la depuis la même page avant le premier versement.',
    en: 'Attach the signed agreement to your acceptance, or send it from the same page before the first payment.',
  },
  accept: {
    fr: 'Acceptez l’attribution sur la page de votre dossier et indiquez votre compte bancaire. Les conditions de l’aide figurent dans la convention, disponible sur la même page.',
    en: 'Accept the award on your application’s page and enter your bank account. The conditions of the award are in the agreement, available on the same page.',
  },
  acceptBy: {
    fr: 'Sans acceptation au plus tard le {day}, l’attribution sera caduque.',
    en: 'The award will lapse if it is not accepted by {day}.',
  },
  signAbove: {
    fr: 'Joignez la convention signée si vos subventions de l’année totalisent {text} (loi n° 2000-321, art. 10).',
    en: 'Attach the signed agreement if your grants for the year total {text} (law 2000-321, art. 10).',
  },
  appeal: {
    fr: 'Une décision administrative peut faire l’objet d’un recours gracieux auprès de son auteur, ou d’un recours devant le tribunal administratif, dans les deux mois qui suivent sa notification (code de justice administrative, art. R421-1).',
    en: 'You may ask the authority that made an administrative decision to reconsider it, or appeal to the administrative court, within two months of being notified (French code of administrative justice, art. R421-1).',
  },
  amended: {
    fr: 'Ce document tient compte de chaque avenant cité ci-dessus. La décision initiale attribuait {amount} au bénéficiaire suivant : {text}.',
    en: 'This document includes the changes made by each amendment listed above. The original decision awarded {amount} to {text}.',
  },
  amends: {
    fr: 'Cet avenant modifie les conditions de l’aide attribuée par la décision « {text} » du {day}.',
    en: 'This amendment changes the terms of the award made by the decision “{text}” of {day}.',
  },
  amendmentReasons: { fr: 'Motifs : {text}', en: 'Reasons: {text}' },
  unchanged: {
    fr: 'L’objet de l’aide et les autres clauses restent inchangés.',
    en: 'The purpose of the award and the other clauses are unchanged.',
  },
} as const;

/** With the title and the reference in the Official Journal. */
export const deMinimisRegulations = {
  '2023/2831': {
    fr: 'règlement (UE) 2023/2831 de la Commission du 13 décembre 2023 relatif à l’application des articles 107 et 108 du traité sur le fonctionnement de l’Union européenne aux aides de minimis (JO L, 2023/2831, 15.12.2023)',
    en: 'Commission Regulation (EU) 2023/2831 of 13 December 2023 on the application of Articles 107 and 108 of the Treaty on the Functioning of the European Union to de minimis aid (OJ L, 2023/2831, 15.12.2023)',
  },
  '1408/2013': {
    fr: 'règlement (UE) n° 1408/2013 de la Commission du 18 décembre 2013 relatif à l’application des articles 107 et 108 du traité sur le fonctionnement de l’Union européenne aux aides de minimis dans le secteur de l’agriculture (JO L 352 du 24.12.2013, p. 9)',
    en: 'Commission Regulation (EU) No 1408/2013 of 18 December 2013 on the application of Articles 107 and 108 of the Treaty on the Functioning of the European Union to de minimis aid in the agriculture sector (OJ L 352, 24.12.2013, p. 9)',
  },
  '717/2014': {
    fr: 'règlement (UE) n° 717/2014 de la Commission du 27 juin 2014 concernant l’application des articles 107 et 108 du traité sur le fonctionnement de l’Union européenne aux aides de minimis dans le secteur de la pêche et de l’aquaculture (JO L 190 du 28.6.2014, p. 45)',
    en: 'Commission Regulation (EU) No 717/2014 of 27 June 2014 on the application of Articles 107 and 108 of the Treaty on the Functioning of the European Union to de minimis aid in the fishery and aquaculture sector (OJ L 190, 28.6.2014, p. 45)',
  },
  '1407/2013': {
    fr: 'règlement (UE) n° 1407/2013 de la Commission du 18 décembre 2013 relatif à l’application des articles 107 et 108 du traité sur le fonctionnement de l’Union européenne aux aides de minimis (JO L 352 du 24.12.2013, p. 1)',
    en: 'Commission Regulation (EU) No 1407/2013 of 18 December 2013 on the application of Articles 107 and 108 of the Treaty on the Functioning of the European Union to de minimis aid (OJ L 352, 24.12.2013, p. 1)',
  },
} as const;
