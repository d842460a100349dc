import { counted } from '#kit/base/grammar.ts';
import { bankRefusals } from '../payments/messages.ts';

export const actLeads = {
  reouverture: {
    fr: 'Ils seront suivis comme un nouvel investissement, jusqu’à leur cession, leur remboursement ou leur perte. Les montants ne changent pas.',
    en: 'They will be followed like a new investment, until they are sold, repaid or written off. Amounts do not change.',
  },
  relance: {
    fr: 'Ce rappel s’adresse à chaque bénéficiaire coché, avec le lien de son dossier.',
    en: 'This reminder is for each ticked beneficiary, with a link to its award.',
  },
  convention: {
    fr: 'Ouvrez chaque exemplaire et vérifiez qu’il est complet et signé. Pour en refuser un, décochez sa ligne et ouvrez son dossier.',
    en: 'Open each copy and check that it is complete and signed. To reject one, untick its row and open its application.',
  },
  rapport: {
    fr: 'Les dépenses déclarées sont retenues en entier. Pour en écarter ou renvoyer un rapport, décochez sa ligne et ouvrez son dossier.',
    en: 'The costs claimed are accepted in full. To reject some, or to return a report, untick its row and open its application.',
  },
  cloture: {
    fr: 'Le rapport final de ces aides est accepté. Ce qui ne sera pas versé retourne au fonds.',
    en: 'The final reports of these awards have been accepted. What will not be paid goes back to the fund.',
  },
  ordre: {
    fr: 'Les crédits de paiement sont réservés. Une autre personne doit approuver les ordres avant leur envoi.',
    en: 'The funds are reserved. Another person must approve the payment orders before they are sent.',
  },
  approbation: {
    fr: 'Comparez chaque compte à son RIB. Votre approbation confirme le compte, et ne vaut que pour ce montant et ce compte.',
    en: 'Compare each account with its statement of details. Your approval confirms the account, and applies only to this amount and this account.',
  },
  confirmation: {
    fr: 'Ne confirmez que les virements que la banque a exécutés. Ils ne seront pas comptés deux fois si vous déposez ensuite un relevé.',
    en: 'Confirm only the transfers that the bank has made. They will not be counted twice if you upload a statement later.',
  },
} as const;

const amount = { fr: 'Montant', en: 'Amount' } as const;
const toPay = { fr: 'Montant à payer', en: 'Amount to pay' } as const;

export const amountHeads = {
  relance: null,
  reouverture: null,
  convention: toPay,
  rapport: toPay,
  cloture: { fr: 'Montant dégagé', en: 'Amount released' },
  ordre: amount,
  approbation: amount,
  confirmation: amount,
} as const;

export const pageWords = {
  rows: {
    fr: (count: number) => `${counted(count, 'fr', 'ligne')} à traiter`,
    en: (count: number) => `${counted(count, 'en', 'row')} to process`,
  },
  rowsNote: {
    fr: 'Seules les lignes cochées sont enregistrées. Celles qui demandent votre attention viennent en premier, non cochées.',
    en: 'Only ticked rows are saved. Those that need your attention come first, unticked.',
  },
  documents: { fr: 'À lire', en: 'To read' },
  readReport: { fr: 'Texte du rapport', en: 'Text of the report' },
  noFile: { fr: 'Aucun fichier joint', en: 'No file attached' },
  effect: { fr: 'Ce qui sera fait', en: 'What will happen' },
  ownReference: { fr: 'Référence propre', en: 'Own reference' },
  referenceHint: {
    fr: 'Vaut pour les lignes sans référence propre, par exemple celle de la remise.',
    en: 'Applies to the rows without their own reference, for example that of the batch.',
  },
  reasonsHint: {
    fr: 'Ce texte est envoyé à chaque bénéficiaire.',
    en: 'This text is sent to each beneficiary.',
  },
  named: {
    fr: (name: string, text: string) => `${name} : ${text}`,
    en: (name: string, text: string) => `${name}: ${text}`,
  },
  partlySaved: {
    fr: (saved: number, failed: number) =>
      `Lignes enregistrées : ${saved}. Lignes non enregistrées : ${failed}.`,
    en: (saved: number, failed: number) => `Rows saved: ${saved}. Rows not saved: ${failed}.`,
  },
} as const;

export const effectWords = {
  reopened: {
    fr: 'L’investissement est rouvert. Encours : {amount}.',
    en: 'The investment is reopened. Outstanding: {amount}.',
  },
  copyAccepted: {
    fr: 'La convention de {amount} est acceptée.',
    en: 'The agreement for {amount} is accepted.',
  },
  advance: { fr: 'L’avance devient payable.', en: 'The advance becomes payable.' },
  amended: {
    fr: 'Cette aide a un avenant. Vérifiez qu’il est signé lui aussi.',
    en: 'This award has an amendment. Check that it is signed too.',
  },
  reportAccepted: { fr: 'Le rapport est accepté.', en: 'The report is accepted.' },
  released: { fr: 'Solde dégagé : {amount}.', en: 'Balance released: {amount}.' },
  ordered: {
    fr: 'L’ordre de la tranche {text} est préparé.',
    en: 'The order for instalment {text} is prepared.',
  },
  approved: {
    fr: 'L’ordre de la tranche {text} est approuvé.',
    en: 'The order for instalment {text} is approved.',
  },
  approvedWithAccount: {
    fr: 'Le compte est confirmé et l’ordre de la tranche {text} est approuvé.',
    en: 'The account is confirmed and the order for instalment {text} is approved.',
  },
  paid: {
    fr: 'Le paiement de la tranche {text} est enregistré.',
    en: 'The payment of instalment {text} is recorded.',
  },
} as const;

export const rowRefusals = {
  ...bankRefusals,
  NOT_YOURS: { fr: 'Vous ne gérez pas ce fonds.', en: 'You do not manage this fund.' },
  NOTHING_TO_REOPEN: {
    fr: 'Ce n’est pas un investissement importé qui reste à rouvrir, ou un paiement ou une dette est en attente.',
    en: 'This is not an imported investment that is still to be reopened, or a payment or a debt is pending.',
  },
  NO_COPY_WAITS: {
    fr: 'Aucune convention signée n’attend de vérification.',
    en: 'No signed agreement is waiting to be checked.',
  },
  NO_REPORT_WAITS: { fr: 'Aucun rapport n’attend d’examen.', en: 'No report is waiting for review.' },
  NOTHING_TO_CLOSE: {
    fr: 'Le rapport final n’est pas accepté, ou il ne reste rien à dégager.',
    en: 'The final report has not been accepted, or nothing is left to release.',
  },
  NOT_ORDERED: {
    fr: 'L’ordre de cette tranche n’est pas encore préparé.',
    en: 'The payment order for this instalment has not been prepared yet.',
  },
  TOO_MANY: {
    fr: 'Une sélection traite {text} lignes au plus. Recommencez ensuite avec les autres.',
    en: 'A selection handles {text} rows at most. Repeat it afterwards with the others.',
  },
} as const;

export const selectionRefusals = {
  NONE_TICKED: { fr: 'Cochez au moins une ligne.', en: 'Tick at least one row.' },
} as const;
