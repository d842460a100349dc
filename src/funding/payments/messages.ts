import { formatNumber } from '#kit/base/numbers.ts';
import { type FundingRefusal, fundingRefusals } from '../core/refusals.messages.ts';

export const paymentWords = {
  payments: { fr: 'Les paiements', en: 'Payments' },
  lead: {
    fr: 'Une personne prépare, une autre approuve, la banque confirme. D’après le grand livre au {day}, pour les enveloppes que vous suivez.',
    en: 'One person prepares, another approves, the bank confirms. From the ledger on {day}, for the envelopes that you oversee.',
  },
  real: { fr: 'Voir les comptes réels', en: 'See the real books' },
  rehearsal: { fr: 'Voir la répétition', en: 'See the rehearsal' },
  payable: { fr: 'Tranches à payer', en: 'Tranches to pay' },
  none: { fr: 'Aucun paiement pour l’instant', en: 'No payments yet' },
  noneHint: {
    fr: 'Une tranche apparaît ici dès que sa condition de versement est remplie.',
    en: 'A tranche appears here as soon as its condition for payment is met.',
  },
  count: {
    fr: (count: number) => `${formatNumber(count, 'fr')} ${count > 1 ? 'paiements' : 'paiement'}`,
    en: (count: number) => `${formatNumber(count, 'en')} ${count === 1 ? 'payment' : 'payments'}`,
  },
  since: { fr: 'Depuis le', en: 'Since' },
  toApprove: { fr: 'Ordres à approuver', en: 'Orders to approve' },
  toSend: { fr: 'Ordres à envoyer', en: 'Orders to send' },
  atBank: { fr: 'En attente de la banque', en: 'Waiting for the bank' },
  atBankNote: {
    fr: 'Remettez chaque fichier à la banque une seule fois.',
    en: 'Hand each file to the bank once only.',
  },
  settled: { fr: 'Ordres payés ou annulés', en: 'Orders paid or voided' },
  next: { fr: 'Suite', en: 'Next' },
  account: { fr: 'Compte à créditer', en: 'Account to credit' },
  preparedBy: { fr: 'Préparé par', en: 'Prepared by' },
  approvedBy: { fr: 'Approuvé par', en: 'Approved by' },
  endToEnd: { fr: 'Référence de bout en bout', en: 'End-to-end reference' },
  prepare: { fr: 'Préparer l’ordre', en: 'Prepare the order' },
  prepareLead: {
    fr: 'Les crédits de paiement sont réservés. Rien ne part avant qu’une autre personne approuve.',
    en: 'The payment appropriations are held. Nothing leaves until somebody else approves.',
  },
  approve: { fr: 'Approuver l’ordre', en: 'Approve the order' },
  approveLead: {
    fr: 'Vous approuvez ce montant, pour ce compte et aucun autre.',
    en: 'You approve this amount, for this account and no other.',
  },
  changed: {
    fr: 'Le compte du bénéficiaire a changé le {day}. Le précédent était {text}.',
    en: 'The beneficiary’s account changed on {day}. The previous one was {text}.',
  },
  checked: {
    fr: 'J’ai vérifié ce compte auprès du bénéficiaire, à un numéro que je connaissais déjà',
    en: 'I checked this account with the beneficiary, on a number that I already knew',
  },
  confirm: { fr: 'Confirmer le paiement', en: 'Confirm the payment' },
  confirmLead: {
    fr: 'La banque a exécuté ce virement : recopiez sa référence. Un relevé déposé ensuite ne le comptera pas deux fois.',
    en: 'The bank has made this transfer: copy its reference. A statement uploaded later will not count it twice.',
  },
  void: { fr: 'Annuler l’ordre', en: 'Void the order' },
  voidLead: {
    fr: 'La tranche redevient à payer. Annuler ici n’arrête rien à la banque.',
    en: 'The tranche is payable again. Voiding here stops nothing at the bank.',
  },
  reason: { fr: 'Motif', en: 'Reason' },
  reasonHint: {
    fr: 'Tout le monde le lira : n’y mettez aucun numéro de compte.',
    en: 'Everybody will read it: put no account number in it.',
  },
  notExecuted: {
    fr: 'J’atteste que la banque n’a pas exécuté ce virement et ne l’exécutera pas, ou qu’il est revenu',
    en: 'I attest that the bank has not made this transfer and will not, or that it came back',
  },
  send: { fr: 'Créer le fichier de virements', en: 'Create the transfer file' },
  sendLead: {
    fr: 'Un fichier SEPA (pain.001.001.09) de {amount}, à débiter du compte {text}. Vous le remettrez vous-même à la banque.',
    en: 'A SEPA file (pain.001.001.09) for {amount}, to be debited from account {text}. You will hand it to the bank yourself.',
  },
  download: { fr: 'Télécharger le fichier', en: 'Download the file' },
  archive: { fr: 'Pour mémoire, le fichier', en: 'For the record, the file' },
  stale: {
    fr: 'Ce fichier contient un ordre payé, annulé ou dont le compte a changé : ne le remettez plus à la banque.',
    en: 'This file holds an order that is paid, voided or whose account has changed: do not hand it to the bank now.',
  },
  byHand: {
    fr: 'Ce compte ou ce montant ne passe pas par fichier : faites le virement à la banque.',
    en: 'This account or amount cannot go by file: make the transfer at the bank.',
  },
  news: {
    fr: '{amount} vous ont été virés, sur le compte qui finit par {text}.',
    en: '{amount} was transferred to you, to the account that ends in {text}.',
  },
} as const;

export const paymentStateNames = {
  payable: { fr: 'À payer', en: 'To pay' },
  prepared: { fr: 'À approuver', en: 'To approve' },
  approved: { fr: 'À envoyer', en: 'To send' },
  blocked: { fr: 'Bloqué', en: 'Blocked' },
  sent: { fr: 'Envoyé à la banque', en: 'Sent to the bank' },
  paid: { fr: 'Payé', en: 'Paid' },
  voided: { fr: 'Annulé', en: 'Voided' },
} as const;

export const orderStateWords = {
  prepared: { fr: 'Préparé le {day}', en: 'Prepared on {day}' },
  approved: { fr: 'Approuvé le {day}', en: 'Approved on {day}' },
  blocked: {
    fr: 'Bloqué : le compte a changé depuis l’approbation. Annulez l’ordre, puis préparez-le de nouveau.',
    en: 'Blocked: the account has changed since the approval. Void the order, then prepare it again.',
  },
  sent: { fr: 'Dans un fichier de virements', en: 'In a transfer file' },
  paid: { fr: 'Payé le {day}, référence {text}', en: 'Paid on {day}, reference {text}' },
  voided: { fr: 'Annulé le {day} : {text}', en: 'Voided on {day}: {text}' },
} as const;

const askTheBank = {
  fr: 'Demandez à la banque le relevé de compte au format camt.053 (XML ISO 20022) ou CFONB 120.',
  en: 'Ask the bank for the account statement in camt.053 (ISO 20022 XML) or CFONB 120 format.',
} as const;

export type BankRefusal = keyof typeof bankRefusals | FundingRefusal;

export const bankRefusals = {
  ...fundingRefusals,
  ALREADY_ORDERED: {
    fr: 'Cette tranche a déjà son ordre de paiement.',
    en: 'This tranche already has its payment order.',
  },
  ALREADY_APPROVED: { fr: 'Cet ordre est déjà approuvé.', en: 'This order is already approved.' },
  NOT_APPROVED: {
    fr: 'Une seconde personne doit d’abord approuver cet ordre.',
    en: 'A second person must approve this order first.',
  },
  MAY_BE_EXECUTED: {
    fr: 'Cet ordre est dans un fichier de virements. Sans cette assurance, la tranche pourrait être payée deux fois.',
    en: 'This order is in a transfer file. Without this assurance, the tranche could be paid twice.',
  },
  WAS_DEBITED: {
    fr: 'Un relevé montre cet ordre débité le {day}. L’opérateur doit d’abord expliquer ce débit.',
    en: 'A statement shows this order debited on {day}. The operator must explain that debit first.',
  },
  NOTHING_TO_SEND: { fr: 'Aucun ordre n’est prêt à partir.', en: 'No order is ready to go.' },
  ORDERS_CHANGED: {
    fr: 'La liste des ordres a changé. Relisez-la, puis renvoyez.',
    en: 'The list of orders has changed. Read it again, then send.',
  },
  NOT_XML: {
    fr: 'Ce fichier est abîmé, ou n’est pas du XML. Téléchargez-le de nouveau à la banque.',
    en: 'This file is damaged, or is not XML. Download it from the bank again.',
  },
  HAS_DOCTYPE: {
    fr: 'Ce fichier déclare un DOCTYPE, ce qu’aucun relevé ne fait.',
    en: 'This file declares a DOCTYPE, which no statement does.',
  },
  NOT_CAMT: {
    fr: `Ce n’est pas un relevé camt.053, de version 02 ou suivante. ${askTheBank.fr}`,
    en: `This is not a camt.053 statement, of version 02 or later. ${askTheBank.en}`,
  },
  EXPORT_NOT_READ: {
    fr: `Un export {text} ne permet pas ce rapprochement. ${askTheBank.fr}`,
    en: `{text} exports cannot be reconciled here. ${askTheBank.en}`,
  },
  NOT_A_STATEMENT: {
    fr: `Ce fichier n’est pas un relevé que Totem sait lire. ${askTheBank.fr}`,
    en: `This file is not a statement that Totem can read. ${askTheBank.en}`,
  },
  RECORD_UNREADABLE: {
    fr: 'L’enregistrement {text}, ne suit pas le format CFONB 120. Téléchargez de nouveau le fichier à la banque.',
    en: 'Record {text}, does not follow the CFONB 120 format. Download the file from the bank again.',
  },
  RECORD_MISPLACED: {
    fr: 'L’enregistrement {text} n’est pas à sa place : un relevé CFONB 120 donne, pour un seul compte, l’ancien solde, les mouvements, puis le nouveau solde.',
    en: 'Record {text} is out of place: a CFONB 120 statement gives, for one account, the old balance, the movements, then the new balance.',
  },
  STATEMENT_UNFINISHED: {
    fr: 'Le fichier s’arrête avant le solde de clôture. Téléchargez-le de nouveau à la banque.',
    en: 'The file ends before the closing balance. Download it from the bank again.',
  },
  ZIP_DAMAGED: {
    fr: 'Cette archive zip est abîmée. Téléchargez-la de nouveau à la banque.',
    en: 'This zip archive is damaged. Download it from the bank again.',
  },
  ZIP_ENCRYPTED: {
    fr: 'Cette archive est protégée par un mot de passe. Ouvrez-la, puis déposez ses relevés.',
    en: 'This archive is protected by a password. Open it, then upload its statements.',
  },
  ZIP_TOO_LARGE: {
    fr: 'Cette archive dépasse 1 000 fichiers ou 10 Mo une fois ouverte. Déposez ses relevés en plusieurs fois.',
    en: 'This archive exceeds 1,000 files or 10 MB once unpacked. Upload its statements in several parts.',
  },
  ZIP_NESTED: {
    fr: 'Cette archive en contient une autre. Ouvrez-la, puis déposez ce qu’elle contient.',
    en: 'This archive holds another one. Open it, then upload what it holds.',
  },
  ZIP_WITHOUT_STATEMENT: {
    fr: `Cette archive ne contient aucun relevé que Totem sait lire. ${askTheBank.fr}`,
    en: `This archive holds no statement that Totem can read. ${askTheBank.en}`,
  },
  ZIP_FILE_REFUSED: {
    fr: 'Le fichier en cause est « {text} ». Aucun relevé de l’archive n’a été enregistré.',
    en: 'The file at fault is “{text}”. No statement of the archive was recorded.',
  },
  UNREADABLE: {
    fr: 'L’élément {text} manque ou ne se lit pas.',
    en: 'The element {text} is missing or cannot be read.',
  },
  OUT_OF_BALANCE: {
    fr: 'Relevé {text} : le solde d’ouverture et les lignes font {amount}, mais le solde de clôture est de {limit}.',
    en: 'Statement {text}: the opening balance and the lines make {amount}, but the closing balance is {limit}.',
  },
  ACCOUNT_UNKNOWN: {
    fr: 'Le compte {text} n’est celui d’aucune enveloppe de ces comptes.',
    en: 'The account {text} belongs to no envelope of these books.',
  },
  BOOKED_AHEAD: {
    fr: 'Une ligne est datée du {day} : déposez ce relevé à partir de ce jour.',
    en: 'A line is dated {day}: upload this statement from that day on.',
  },
  STATEMENT_KNOWN: {
    fr: 'Ce relevé est déjà enregistré. Rien n’a été compté deux fois.',
    en: 'This statement is already recorded. Nothing was counted twice.',
  },
  STATEMENT_DIFFERS: {
    fr: 'Un relevé de même numéro et de même date est enregistré avec un autre contenu. Interrogez la banque.',
    en: 'A statement with the same number and date is recorded with other content. Ask the bank.',
  },
  NOTHING_TO_EXPLAIN: {
    fr: 'Cette ligne est déjà rapprochée ou expliquée.',
    en: 'This line is already matched or explained.',
  },
} as const;

export const statementWords = {
  statements: { fr: 'Les relevés bancaires', en: 'Bank statements' },
  lead: {
    fr: 'Ce que dit la banque, rapproché du grand livre d’aujourd’hui. Une ligne sans écriture reste ici jusqu’à ce qu’elle soit expliquée.',
    en: 'What the bank says, matched with today’s ledger. A line without an entry stays here until it is explained.',
  },
  upload: { fr: 'Déposer un relevé', en: 'Upload a statement' },
  uploadLead: {
    fr: 'Chaque débit qui porte la référence et le montant d’un ordre approuvé devient un paiement.',
    en: 'Each debit that bears the reference and the amount of an approved order becomes a payment.',
  },
  file: { fr: 'Relevé camt.053 ou CFONB 120', en: 'camt.053 statement or CFONB 120 statement' },
  fileHint: {
    fr: 'Un fichier en euros, ou un zip de relevés, de 2 Mo au plus. Les PDF et les notices d’un zip sont ignorés.',
    en: 'One file in euros, or a zip of statements, 2 MB at most. PDFs and notices in a zip are ignored.',
  },
  reconcile: { fr: 'Déposer et rapprocher', en: 'Upload and reconcile' },
  open: { fr: 'Lignes à expliquer', en: 'Lines to explain' },
  noneOpen: { fr: 'Aucune ligne n’attend d’explication.', en: 'No line is waiting for an explanation.' },
  recorded: { fr: 'Relevés enregistrés', en: 'Statements recorded' },
  none: { fr: 'Aucun relevé n’a été déposé.', en: 'No statement has been uploaded.' },
  statement: { fr: 'Relevé', en: 'Statement' },
  account: { fr: 'Compte', en: 'Account' },
  opening: { fr: 'Solde d’ouverture', en: 'Opening balance' },
  closing: { fr: 'Solde de clôture', en: 'Closing balance' },
  gap: {
    fr: 'Ne reprend pas le solde du précédent : un relevé manque peut-être.',
    en: 'Does not take up the previous balance: a statement may be missing.',
  },
  overlaps: {
    fr: 'Recouvre un autre relevé : les mouvements communs sont comptés une fois.',
    en: 'Overlaps another statement: the movements that they share are counted once.',
  },
  repeated: { fr: 'Déjà compté dans un autre relevé.', en: 'Already counted in another statement.' },
  countedIn: { fr: 'Voir ce relevé', en: 'See that statement' },
  matched: { fr: 'Lignes rapprochées', en: 'Lines matched' },
  summary: {
    fr: 'Compte {text} : de {amount} à {limit} au {day}.',
    en: 'Account {text}: from {amount} to {limit} on {day}.',
  },
  original: { fr: 'Télécharger l’original', en: 'Download the original' },
  lines: { fr: 'Lignes du relevé', en: 'Lines of the statement' },
  linesNote: {
    fr: 'Comptabilisées par la banque ; un montant négatif a quitté le compte.',
    en: 'Booked by the bank; a negative amount left the account.',
  },
  label: { fr: 'Libellé et référence', en: 'Wording and reference' },
  finding: { fr: 'Constat', en: 'Finding' },
  entry: { fr: 'Voir l’écriture', en: 'See the entry' },
  explain: { fr: 'Expliquer la ligne', en: 'Explain the line' },
  explainLead: {
    fr: 'L’explication est définitive et ne change rien aux comptes. Les auditeurs la liront.',
    en: 'The explanation is final and changes nothing in the books. The auditors will read it.',
  },
  explanation: { fr: 'Explication', en: 'Explanation' },
  explained: { fr: 'Expliquée : {text}', en: 'Explained: {text}' },
} as const;

export const findingWords = {
  matched: { fr: 'Rapprochée.', en: 'Matched.' },
  unposted: { fr: 'Débité, sans paiement dans les comptes.', en: 'Debited, with no payment in the books.' },
  unknownDebit: { fr: 'Aucun ordre ne répond à ce débit.', en: 'No order answers this debit.' },
  unknownCredit: {
    fr: 'Aucun retour enregistré ne répond à ce crédit.',
    en: 'No recorded return answers this credit.',
  },
  cameBack: {
    fr: 'Le virement est revenu : son paiement est à contre-passer, puis son ordre à annuler.',
    en: 'The transfer came back: its payment is to be reversed, then its order voided.',
  },
  otherAmount: {
    fr: 'La référence est connue, mais le montant diffère.',
    en: 'The reference is known, but the amount differs.',
  },
  twice: { fr: 'Une autre ligne débite déjà cet ordre.', en: 'Another line already debits this order.' },
  voided: { fr: 'La banque a exécuté un ordre annulé.', en: 'The bank executed a voided order.' },
  notApproved: { fr: 'Personne n’a approuvé cet ordre.', en: 'Nobody approved this order.' },
  tooEarly: {
    fr: 'Ce débit précède l’approbation de l’ordre, ou la contre-passation de son paiement.',
    en: 'This debit is earlier than the order’s approval, or the reversal of its payment.',
  },
  closed: {
    fr: 'Ce jour est dans une période close : le paiement est à confirmer à un jour ouvert.',
    en: 'This day is in a closed period: the payment is to be confirmed on an open day.',
  },
} as const;
