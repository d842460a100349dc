import { counted } from '#kit/base/grammar.ts';
import { instrumentNames } from '../core/messages.ts';
import { envelopePageWords } from '../ledger/position.messages.ts';

export const pastWords = {
  title: envelopePageWords.imports,
  lead: {
    fr: 'Une ligne par aide ou par versement, avec le bénéficiaire, l’objet, le montant attribué et sa date. Sans « Montant versé » et « Date du versement », une aide reste à payer. Pour un investissement, ajoutez « Part du capital », « Noms des co-investisseurs » et « Apport des co-investisseurs ». Un fichier SCDL ou 360Giving convient. Sans colonne d’instrument, les aides sont des subventions, sauf si le fichier laisse penser le contraire : la question est alors posée. Les aides et le nom du fichier seront publics. Vous verrez un aperçu avant l’import.',
    en: 'One row per award or per payment, with the beneficiary, the purpose, the amount awarded and its date. Without “Amount paid” and “Payment date”, an award is still to be paid. For an investment, add “Stake”, “Names of the co-investors” and “Amount from co-investors”. An SCDL or 360Giving file will do. Without an instrument column, the awards are grants; you are asked if the file suggests otherwise. The awards and the file’s name will be public. You will see a preview before importing.',
  },
  yearlyHint: {
    fr: 'Pour les prêts, avances, garanties et participations en cours. Laissez vide pour ne pas en demander. L’import n’envoie aucun e-mail.',
    en: 'For the loans, advances, guarantees and stakes still held. Leave it blank to ask for none. The import sends no email.',
  },
  territoriesNext: {
    fr: 'La direction du programme confirme le territoire de ces aides dans « Aides par territoire ».',
    en: 'The programme’s office confirms the territory of these awards under “Awards by territory”.',
  },
  checkTerritories: { fr: 'Vérifier les territoires', en: 'Check the territories' },
  target: { fr: 'Des aides antérieures', en: 'Earlier awards' },
  awards: { fr: 'Aides antérieures', en: 'Earlier awards' },
  totals: { fr: 'Ce que l’import ajoute aux comptes', en: 'What the import adds to the accounts' },
  group: { fr: 'Année et instrument', en: 'Year and instrument' },
  count: { fr: 'Aides', en: 'Awards' },
  total: { fr: 'Total', en: 'Total' },
  apply: {
    fr: (count: number) => `Importer ${counted(count, 'fr', 'aide')}`,
    en: (count: number) => `Import ${counted(count, 'en', 'award')}`,
  },
  undoHint: {
    fr: 'Annuler l’import contre-passe toutes ses écritures. Les aides qu’il a ajoutées restent visibles, avec la mention « Annulé ».',
    en: 'Undoing the import reverses all its entries. The awards that it added stay visible, marked as cancelled.',
  },
  inviteLead: {
    fr: 'Cette personne pourra remettre les rapports et, s’il reste un solde à payer, indiquer le compte bancaire.',
    en: 'This person will be able to submit the reports and, if a balance is still to be paid, enter the bank details.',
  },
} as const;

export const columnNames = {
  beneficiary: { fr: 'Bénéficiaire', en: 'Beneficiary' },
  siret: { fr: 'SIRET', en: 'SIRET' },
  purpose: { fr: 'Objet', en: 'Purpose' },
  amount: { fr: 'Montant attribué', en: 'Amount awarded' },
  day: { fr: 'Date d’attribution', en: 'Award date' },
  paid: { fr: 'Montant versé', en: 'Amount paid' },
  paidOn: { fr: 'Date du versement', en: 'Payment date' },
  instrument: { fr: 'Instrument', en: 'Instrument' },
  deMinimis: { fr: 'De minimis', en: 'De minimis' },
  reference: { fr: 'Référence', en: 'Reference' },
  territory: { fr: 'Territoire', en: 'Territory' },
  status: { fr: 'Statut ou décision', en: 'Status or decision' },
  isPaid: { fr: 'Versée ou non, état du versement', en: 'Paid or not, status of the payment' },
  currency: { fr: 'Devise', en: 'Currency' },
  share: { fr: 'Part du bénéficiaire', en: 'Beneficiary’s share' },
  funder: { fr: 'Financeur', en: 'Funder' },
  books: { fr: 'Comptes réels ou d’essai', en: 'Real or practice accounts' },
  stake: { fr: 'Part du capital', en: 'Stake' },
  privateMoney: { fr: 'Apport des co-investisseurs', en: 'Amount from co-investors' },
  partners: { fr: 'Noms des co-investisseurs', en: 'Names of the co-investors' },
} as const;

const notMade = {
  fr: 'Versement non effectué (rejeté, bloqué) : importer l’aide sans lui',
  en: 'Payment not made (bounced, frozen): import the award without it',
} as const;

/** What an unknown value may stand for. */
export const valueNames = {
  status: {
    granted: { fr: 'Attribuée', en: 'Granted' },
    paid: { fr: 'Attribuée et versée', en: 'Granted and paid' },
    not_made: notMade,
    refused: { fr: 'Refusée ou annulée : ne pas importer', en: 'Refused or cancelled: do not import' },
    pending: { fr: 'Pas encore décidée : ne pas importer', en: 'Not decided yet: do not import' },
  },
  isPaid: {
    paid: {
      fr: 'Versement effectué (le montant versé, sinon la totalité)',
      en: 'Payment made (the amount paid, or else in full)',
    },
    not_made: notMade,
    unpaid: { fr: 'Non versée, ou selon le montant versé', en: 'Not paid, or as the amount paid says' },
  },
  instrument: {
    ...instrumentNames,
    in_kind: { fr: 'Aide en nature : ne pas importer', en: 'Aid in kind: do not import' },
  },
  currency: {
    euro: { fr: 'Euros', en: 'Euros' },
    other: { fr: 'Autre devise : ne pas importer', en: 'Another currency: do not import' },
  },
  wholeShare: { fr: 'La totalité du montant', en: 'The whole amount' },
} as const;

export const moveWords = {
  commitment: { fr: '{amount} engagés le {day}.', en: '{amount} committed on {day}.' },
  decommitment: { fr: '{amount} dégagés le {day}.', en: '{amount} released on {day}.' },
  past_payment: { fr: '{amount} versés le {day}.', en: '{amount} paid on {day}.' },
  undated: {
    fr: '{amount} versés à une date inconnue, datés du {day}.',
    en: '{amount} paid on an unknown date, dated {day}.',
  },
  repayment: { fr: '{amount} remboursés le {day}.', en: '{amount} repaid on {day}.' },
} as const;

/** Why a payment is left out while its award stands. */
export const paymentNotes = {
  undated: {
    fr: 'Le versement de {amount} n’a pas de date : il n’est pas importé, et reste dû.',
    en: 'The payment of {amount} has no date: it is not imported, and stays due.',
  },
  notMade: {
    fr: 'Le versement de {amount} n’a pas été effectué : il n’est pas importé. L’aide est conservée.',
    en: 'The payment of {amount} was not made: it is not imported. The award stands.',
  },
  notMadeButRecorded: {
    fr: 'Le versement de {amount} n’a pas été effectué, mais il est déjà enregistré. Demandez à l’opérateur de le contre-passer.',
    en: 'The payment of {amount} was not made, but it is already recorded. Ask the operator to reverse it.',
  },
} as const;

export const rowFaults = {
  REFUSED: {
    fr: 'La demande a été refusée, retirée ou annulée.',
    en: 'The request was refused, withdrawn or cancelled.',
  },
  PENDING: { fr: 'La demande n’est pas encore décidée.', en: 'The request has not been decided yet.' },
  IN_KIND: {
    fr: 'L’aide est en nature, en tout ou en partie. Saisissez-la dans les apports en nature, et n’importez que sa part en numéraire.',
    en: 'The aid is wholly or partly in kind. Record it under contributions in kind, and import only its cash part.',
  },
  NOT_EUROS: {
    fr: 'Le montant est en {text}. Convertissez-le en euros dans le fichier.',
    en: 'The amount is in {text}. Convert it to euros in the file.',
  },
  LEFT_OUT: {
    fr: 'Vous avez choisi de ne pas importer cette ligne.',
    en: 'You chose not to import this row.',
  },
  REHEARSAL: {
    fr: 'Cette aide vient des comptes d’essai.',
    en: 'This award comes from the test accounts.',
  },
  RESEMBLES: {
    fr: 'La ligne ressemble à une autre aide, mais en diffère.',
    en: 'The row resembles another award, but differs from it.',
  },
  DIFFERS: {
    fr: 'La ligne diffère de l’aide enregistrée, qui reste inchangée. Corrigez l’aide sur sa page.',
    en: 'The row differs from the recorded award, which stays as it is. Correct the award on its page.',
  },
  AMENDED_TWICE: {
    fr: 'Une autre ligne change déjà le montant de cette aide. Importez de nouveau le fichier ensuite.',
    en: 'Another row already changes this award’s amount. Import the file again afterwards.',
  },
  BELOW_PAID: {
    fr: 'L’aide ne peut baisser que de {limit} : le reste est déjà versé ou à payer.',
    en: 'The award can be reduced by {limit} at most: the rest is already paid or payable.',
  },
  NOTHING_TO_REDUCE: {
    fr: 'Le montant est négatif, et aucune aide antérieure de ce bénéficiaire ne peut baisser d’autant.',
    en: 'The amount is negative, and no earlier award of this beneficiary can be reduced by that much.',
  },
  KNOWN_OTHER_AMOUNT: {
    fr: 'Cette aide est enregistrée pour {amount}, et garde ce montant.',
    en: 'This award is recorded at {amount}, and keeps that amount.',
  },
  NO_BENEFICIARY: { fr: 'Le bénéficiaire manque.', en: 'The beneficiary is missing.' },
  NO_PURPOSE: { fr: 'L’objet manque.', en: 'The purpose is missing.' },
  TOO_LONG: {
    fr: 'Une cellule est trop longue. La limite est de 5 000 caractères pour l’objet, de 256 pour les partenaires et de 140 pour les autres colonnes.',
    en: 'A cell is too long. The limit is 5,000 characters for the purpose, 256 for the partners and 140 for other columns.',
  },
  SIRET_INVALID: {
    fr: 'Le SIRET n’est pas valide. Saisissez ses 14 chiffres ou les 9 du SIREN, ou laissez la cellule vide.',
    en: 'The SIRET is not valid. Enter its 14 digits or the SIREN’s 9, or leave the cell blank.',
  },
  AMOUNT_INVALID: {
    fr: 'Le montant attribué manque ou est illisible. Il doit être en euros et supérieur à zéro.',
    en: 'The amount awarded is missing or cannot be read. It must be in euros and above zero.',
  },
  PAID_INVALID: {
    fr: 'Le montant versé manque ou est illisible. Il doit être en euros.',
    en: 'The amount paid is missing or cannot be read. It must be in euros.',
  },
  PAID_ABOVE: {
    fr: 'Le montant versé dépasse le montant attribué.',
    en: 'The amount paid is more than the amount awarded.',
  },
  DAY_INVALID: {
    fr: 'La date d’attribution manque ou est illisible. Écrivez par exemple 31/03/2021.',
    en: 'The award date is missing or cannot be read. Enter a date such as 2021-03-31.',
  },
  PAID_DAY_INVALID: {
    fr: 'La date du versement manque ou est illisible. Écrivez par exemple 31/03/2021.',
    en: 'The payment date is missing or cannot be read. Enter a date such as 2021-03-31.',
  },
  PAID_BEFORE: { fr: 'Le versement précède l’attribution.', en: 'The payment is dated before the award.' },
  DAY_TO_COME: { fr: 'Une date est dans le futur.', en: 'A date is in the future.' },
  STAKE_INVALID: {
    fr: 'La part du capital doit être un pourcentage, par exemple 20 %.',
    en: 'The stake must be a percentage, such as 20%.',
  },
  PRIVATE_MONEY_INVALID: {
    fr: 'L’apport des co-investisseurs doit être un montant en euros.',
    en: 'The amount from co-investors must be in euros.',
  },
  DE_MINIMIS_INVALID: {
    fr: 'Dans la colonne de minimis, écrivez oui ou non.',
    en: 'In the de minimis column, write yes or no.',
  },
  PERIOD_CLOSED: {
    fr: 'Les comptes du fonds sont clos jusqu’au {day}.',
    en: 'The fund’s accounts are closed up to {day}.',
  },
  OVER_ENVELOPE: {
    fr: '{amount} dépasse les {limit} disponibles dans le fonds au {day}. L’opérateur peut ajouter une dotation à cette date.',
    en: '{amount} is more than the {limit} available in the fund on {day}. The operator can add funds with that effective date.',
  },
  OVER_CREDITS: {
    fr: 'Le versement de {amount} dépasse les {limit} de crédits de paiement disponibles au {day}. L’opérateur peut en ajouter à cette date.',
    en: 'The payment of {amount} is more than the {limit} of payment appropriations available on {day}. The operator can add appropriations with that effective date.',
  },
  OWN_ORGANISATION: {
    fr: 'Vous avez un rôle dans l’organisation bénéficiaire. Demandez à un collègue d’importer cette ligne.',
    en: 'You have a role in the beneficiary’s organisation. Ask a colleague to import this row.',
  },
  KNOWN: { fr: 'Cette aide est déjà enregistrée.', en: 'This award is already recorded.' },
  REPEATED: {
    fr: 'Cette aide figure déjà plus haut dans le fichier.',
    en: 'This award appears earlier in the file.',
  },
} as const;

export const undoRefusals = {
  HAS_LATER_IMPORT: {
    fr: 'Un import plus récent a modifié l’aide « {text} ». Annulez-le d’abord.',
    en: 'A later import changed the award “{text}”. Undo that one first.',
  },
  HAS_AMENDMENT: {
    fr: 'L’import ne peut pas être annulé : l’aide « {text} » a un avenant.',
    en: 'The import cannot be undone: the award “{text}” has an amendment.',
  },
  HAS_RECOVERY: {
    fr: 'L’import ne peut pas être annulé : l’aide « {text} » fait l’objet d’un recouvrement.',
    en: 'The import cannot be undone: a recovery has been started for the award “{text}”.',
  },
  HAS_ENTRY: {
    fr: 'L’import ne peut pas être annulé : l’aide « {text} » a de nouvelles écritures.',
    en: 'The import cannot be undone: the award “{text}” has new ledger entries.',
  },
  HAS_REPORT: {
    fr: 'L’import ne peut pas être annulé : l’aide « {text} » a un rapport ou une valorisation.',
    en: 'The import cannot be undone: the award “{text}” has a report or a valuation.',
  },
};
