import { counted } from '#kit/base/grammar.ts';
import { type FundingRefusal, fundingRefusals } from '../core/refusals.messages.ts';

export const paymentWords = {
  awaitsApproval: {
    fr: 'Ordre à approuver par l’opérateur ou un gestionnaire de {text}, autre que la personne qui l’a préparé.',
    en: 'The order must be approved by the operator or a manager at {text}, other than the person who prepared it.',
  },
  payments: { fr: 'Les paiements', en: 'Payments' },
  lead: {
    fr: 'Paiements de vos fonds au {day}, d’après le grand livre. Chaque ordre est préparé par une personne, approuvé par une autre, puis payé par la banque ou le comptable public.',
    en: 'Payments from your funds as of {day}, according to the ledger. Each payment order is prepared by one person, approved by another, then paid by the bank or the public accountant.',
  },
  real: { fr: 'Voir les comptes réels', en: 'See the real accounts' },
  rehearsal: { fr: 'Voir les comptes d’essai', en: 'See the test accounts' },
  payable: { fr: 'Tranches à payer', en: 'Instalments to pay' },
  none: { fr: 'Aucun paiement pour l’instant', en: 'No payments yet' },
  noneHint: {
    fr: 'Une tranche apparaît ici dès que sa condition de versement est remplie.',
    en: 'An instalment appears here as soon as its condition for payment is met.',
  },
  count: {
    fr: (count: number) => counted(count, 'fr', 'paiement'),
    en: (count: number) => counted(count, 'en', 'payment'),
  },
  since: { fr: 'Depuis le', en: 'Since' },
  toApprove: { fr: 'Ordres à approuver', en: 'Payment orders to approve' },
  toSend: { fr: 'Ordres à envoyer', en: 'Payment orders to send' },
  atBank: { fr: 'En attente de la banque', en: 'Waiting for the bank' },
  atBankNote: {
    fr: 'Remettez chaque fichier à la banque une seule fois.',
    en: 'Send each file to the bank only once.',
  },
  atAccountant: { fr: 'En attente du comptable public', en: 'Waiting for the public accountant' },
  certify: { fr: 'Établir le certificat', en: 'Issue the certificate' },
  recertify: { fr: 'Modifier le certificat', en: 'Edit the certificate' },
  mandate: { fr: 'Enregistrer le mandat', en: 'Record the payment warrant' },
  editMandate: { fr: 'Modifier le mandat', en: 'Edit the payment warrant' },
  recordPayment: { fr: 'Enregistrer le paiement', en: 'Record the payment' },
  reject: { fr: 'Enregistrer un rejet', en: 'Record a rejection' },
  certificatePdf: { fr: 'Certificat (PDF)', en: 'Certificate (PDF)' },
  certificateZip: { fr: 'Certificat et pièces (zip)', en: 'Certificate and documents (zip)' },
  mandateNumber: { fr: 'Numéro du mandat', en: 'Warrant number' },
  mandateDay: { fr: 'Date du mandat', en: 'Warrant date' },
  mandateLine: { fr: 'Mandat n° {text} du {day}', en: 'Payment warrant no. {text}, dated {day}' },
  certificateStale: {
    fr: 'Le compte du bénéficiaire a changé depuis l’approbation. Prévenez le comptable public.',
    en: 'The beneficiary’s account has changed since the approval. Tell the public accountant.',
  },
  notPaid: {
    fr: 'J’atteste que le comptable public n’a pas payé cet ordre et ne le paiera pas',
    en: 'I confirm that the public accountant has not made this payment and will not make it',
  },
  nameInFile: { fr: 'Titulaire dans le fichier', en: 'Account holder in the file' },
  holderName: {
    fr: 'Le nom du titulaire ne contient aucune lettre utilisable dans un virement. Demandez au bénéficiaire de le corriger.',
    en: 'The account holder’s name contains no letters that can be used in a bank transfer. Ask the beneficiary to correct it.',
  },
  funderName: {
    fr: 'Le nom du financeur ne contient aucune lettre utilisable dans un fichier de virements. Faites le virement auprès de la banque.',
    en: 'The funder’s name contains no letters that can be used in a transfer file. Make the transfer directly with the bank.',
  },
  settled: { fr: 'Ordres payés ou annulés', en: 'Paid or cancelled payment orders' },
  next: { fr: 'Prochaine étape', en: 'Next step' },
  account: { fr: 'Compte à créditer', en: 'Account to credit' },
  preparedBy: { fr: 'Préparé par', en: 'Prepared by' },
  approvedBy: { fr: 'Approuvé par', en: 'Approved by' },
  endToEnd: {
    fr: 'Référence transmise à la banque (de bout en bout)',
    en: 'Reference sent to the bank (end-to-end ID)',
  },
  prepare: { fr: 'Préparer l’ordre', en: 'Prepare the order' },
  prepareLead: {
    fr: 'Les crédits de paiement sont réservés. Une autre personne doit approuver l’ordre avant son envoi.',
    en: 'The funds are reserved. Another person must approve the payment order before it is sent.',
  },
  approve: { fr: 'Approuver l’ordre', en: 'Approve the order' },
  approveLead: {
    fr: 'Votre approbation ne vaut que pour ce montant et ce compte.',
    en: 'Your approval applies only to this amount and this account.',
  },
  changed: {
    fr: 'Le compte du bénéficiaire a changé le {day}. Le précédent était {text}.',
    en: 'The beneficiary’s account changed on {day}. The previous one was {text}.',
  },
  checked: {
    fr: 'J’ai vérifié ce compte auprès du bénéficiaire, à un numéro de téléphone que je connaissais déjà',
    en: 'I checked this account with the beneficiary, using a phone number I already had',
  },
  confirm: { fr: 'Confirmer le paiement', en: 'Confirm the payment' },
  confirmLead: {
    fr: 'Une fois le virement exécuté par la banque, saisissez sa référence. Le paiement ne sera pas compté deux fois si vous déposez ensuite un relevé.',
    en: 'Once the bank has made this transfer, enter its reference. The payment will not be counted twice if you upload a statement later.',
  },
  void: { fr: 'Annuler l’ordre', en: 'Cancel the order' },
  voidLead: {
    fr: 'La tranche sera de nouveau à payer. Cette annulation n’arrête pas un virement déjà transmis à la banque.',
    en: 'The instalment will be payable again. This does not stop a transfer already sent to the bank.',
  },
  reason: { fr: 'Motif', en: 'Reason' },
  reasonHint: {
    fr: 'Ce texte est public. N’y indiquez aucun numéro de compte.',
    en: 'This text is public. Do not include any account number.',
  },
  notExecuted: {
    fr: 'J’atteste que la banque n’a pas exécuté ce virement et ne l’exécutera pas, ou qu’il a été retourné',
    en: 'I confirm that the bank has not made this transfer and will not make it, or that it was returned',
  },
  send: { fr: 'Créer le fichier de virements', en: 'Create the transfer file' },
  sendLead: {
    fr: 'Un fichier SEPA (pain.001.001.09) de {amount}, à débiter du compte {text}. Vous le remettrez vous-même à la banque.',
    en: 'A SEPA file (pain.001.001.09) for {amount}, to be debited from account {text}. You will need to send it to the bank yourself.',
  },
  download: { fr: 'Télécharger le fichier', en: 'Download the file' },
  archive: { fr: 'Fichier archivé', en: 'Archived file' },
  stale: {
    fr: 'Un ordre de ce fichier est déjà payé. Ne remettez pas ce fichier à la banque une seconde fois.',
    en: 'A payment order in this file is already paid. Do not send the file to the bank again.',
  },
  ownAccountChanged: {
    fr: 'Le compte de ce bénéficiaire a changé le {day}, après l’approbation. Si la banque n’a pas payé cet ordre, annulez-le, puis préparez-le de nouveau.',
    en: 'This beneficiary’s account changed on {day}, after the approval. If the bank has not paid this order, cancel it, then prepare it again.',
  },
  heldBackBy: {
    fr: 'Cet ordre reste valable, mais son fichier contient un ordre à ne pas payer : {text}. Ne remettez pas ce fichier à la banque : remplacez-le, sauf si elle l’a déjà reçu.',
    en: 'This order is still valid, but its file contains an order that must not be paid: {text}. Do not send the file to the bank. Replace it, unless the bank already has it.',
  },
  accountChangedMark: { fr: 'compte modifié', en: 'account changed' },
  voidedMark: { fr: 'ordre annulé', en: 'order cancelled' },
  fileReplaced: {
    fr: 'Ce fichier a été remplacé. Ne le remettez pas à la banque.',
    en: 'This file has been replaced. Do not send it to the bank.',
  },
  formerFilePaid: {
    fr: 'Un ordre de l’ancien fichier a été payé : la banque a peut-être aussi payé celui-ci. Vérifiez-le auprès d’elle avant de lui remettre le nouveau fichier.',
    en: 'An order of the former file has been paid, so the bank may have paid this one too. Check with the bank before you send it the new file.',
  },
  replace: { fr: 'Remplacer le fichier de virements', en: 'Replace the transfer file' },
  replaceLead: {
    fr: 'Les ordres valables du fichier {text} passent dans un nouveau fichier, sans nouvelle approbation.',
    en: 'The valid orders of file {text} move to a new file, with no new approval.',
  },
  heldBack: { fr: 'Ordres écartés du nouveau fichier', en: 'Orders left out of the new file' },
  notSent: {
    fr: 'J’atteste que l’ancien fichier n’a pas été remis à la banque et ne le sera pas, ou qu’elle l’a rejeté en entier',
    en: 'I confirm that the former file has not been sent to the bank and will not be, or that the bank rejected all of it',
  },
  byHand: {
    fr: 'Ce compte ou ce montant ne peut pas figurer dans un fichier de virements. Faites le virement directement auprès de la banque.',
    en: 'This account or amount cannot be included in a transfer file. Make the transfer directly with the bank.',
  },
  news: {
    fr: 'Un virement de {amount} a été effectué le {day} sur votre compte se terminant par {text}.',
    en: '{amount} was transferred on {day} to your account ending in {text}.',
  },
} as const;

/** By the value of `?fait=`. */
export const doneWords = {
  certificat: {
    fr: 'Certificat établi. Téléchargez-le dans la liste, puis transmettez-le au comptable public.',
    en: 'Certificate issued. Download it from the list, then send it to the public accountant.',
  },
  mandat: { fr: 'Mandat enregistré.', en: 'Payment warrant saved.' },
  paiement: { fr: 'Paiement enregistré.', en: 'Payment recorded.' },
  rejet: {
    fr: 'Rejet enregistré. Enregistrez un nouveau mandat, ou annulez l’ordre.',
    en: 'Rejection saved. Record a new payment warrant, or cancel the payment order.',
  },
} as const;

export const paymentStateNames = {
  payable: { fr: 'À payer', en: 'To pay' },
  prepared: { fr: 'À approuver', en: 'To approve' },
  approved: { fr: 'À envoyer', en: 'To send' },
  blocked: { fr: 'Bloqué', en: 'Blocked' },
  sent: { fr: 'Envoyé à la banque', en: 'Sent to the bank' },
  certified: { fr: 'Certificat établi', en: 'Certificate issued' },
  mandated: { fr: 'Mandaté', en: 'Payment warrant issued' },
  rejected: { fr: 'Rejeté', en: 'Rejected' },
  paid: { fr: 'Payé', en: 'Paid' },
  voided: { fr: 'Annulé', en: 'Cancelled' },
} as const;

export const orderStateWords = {
  prepared: { fr: 'Préparé le {day}', en: 'Prepared on {day}' },
  approved: { fr: 'Approuvé le {day}', en: 'Approved on {day}' },
  blocked: {
    fr: 'Bloqué : le compte a changé depuis l’approbation. Annulez l’ordre, puis préparez-le de nouveau.',
    en: 'Blocked: the bank account has changed since the approval. Cancel the payment order, then prepare it again.',
  },
  sent: { fr: 'Dans un fichier de virements', en: 'In a transfer file' },
  certified: { fr: 'Certificat {text} établi le {day}', en: 'Certificate {text} issued on {day}' },
  mandated: { fr: 'Mandaté, en attente de paiement', en: 'Payment warrant issued, awaiting payment' },
  rejected: { fr: 'Rejeté le {day} : {text}', en: 'Rejected on {day}: {text}' },
  paid: { fr: 'Payé le {day}, référence {text}', en: 'Paid on {day}, reference {text}' },
  voided: { fr: 'Annulé le {day} : {text}', en: 'Cancelled on {day}: {text}' },
} as const;

const askTheBank = {
  fr: 'Demandez à la banque le relevé de compte au format camt.053 (XML ISO 20022) ou CFONB 120.',
  en: 'Ask the bank for the account statement in camt.053 (ISO 20022 XML) or CFONB 120 format.',
} as const;

export type BankRefusal = keyof typeof bankRefusals | FundingRefusal;

export const bankRefusals = {
  ...fundingRefusals,
  ALREADY_ORDERED: {
    fr: 'Un ordre de paiement existe déjà pour cette tranche.',
    en: 'This instalment already has a payment order.',
  },
  AGREEMENT_UNSIGNED: {
    fr: 'Cette aide n’a pas de convention signée et vérifiée. Attendez-la, ou cochez la case pour approuver malgré tout.',
    en: 'This award has no signed and checked agreement. Wait for it, or tick the box to approve anyway.',
  },
  NOTHING_TO_MOVE: {
    fr: 'Ce fichier ne peut pas être remplacé : il n’a aucun ordre à écarter, il ne lui reste aucun ordre que vous puissiez payer, ou la banque en a déjà exécuté un.',
    en: 'This file cannot be replaced: it has no order to leave out, it has no order left that you can pay, or the bank has already paid one.',
  },
  FILE_MAY_BE_SENT: {
    fr: 'Cochez l’attestation pour éviter que ces ordres soient payés deux fois.',
    en: 'Tick the box, to avoid paying these orders twice.',
  },
  ALREADY_APPROVED: { fr: 'Cet ordre est déjà approuvé.', en: 'This payment order is already approved.' },
  NOT_APPROVED: {
    fr: 'Une seconde personne doit d’abord approuver cet ordre.',
    en: 'A second person must approve this payment order first.',
  },
  ACCOUNT_REPLACED: {
    fr: 'Le compte du bénéficiaire a changé depuis l’approbation. Si la banque a déjà payé l’ancien compte, attestez-le sur la page de l’ordre. Sinon, annulez l’ordre.',
    en: 'The beneficiary’s account has changed since the approval. If the bank has already paid the former account, confirm this on the payment order’s page. Otherwise, cancel the order.',
  },
  MAY_BE_EXECUTED: {
    fr: 'Cet ordre est dans un fichier de virements. Cochez l’attestation pour éviter que la tranche soit payée deux fois.',
    en: 'This payment order is in a transfer file. To avoid paying the instalment twice, tick the box to confirm that it has not been paid.',
  },
  MAY_BE_PAID: {
    fr: 'Cet ordre a un certificat. Cochez l’attestation pour éviter que la tranche soit payée deux fois.',
    en: 'This payment order has a certificate. To avoid paying the instalment twice, tick the box to confirm that it has not been paid.',
  },
  PAID_BY_CERTIFICATE: {
    fr: 'Cet ordre est payé par le comptable public. Établissez son certificat, puis enregistrez le mandat.',
    en: 'This payment is made by the public accountant. Issue its certificate, then record the payment warrant.',
  },
  WAS_DEBITED: {
    fr: 'D’après un relevé bancaire, ce paiement a été débité le {day}. L’opérateur doit d’abord expliquer ce débit.',
    en: 'A bank statement shows that this payment was debited on {day}. The operator must explain that debit first.',
  },
  NOTHING_TO_SEND: { fr: 'Aucun ordre n’est prêt à être envoyé.', en: 'No payment order is ready to send.' },
  ORDERS_CHANGED: {
    fr: 'La liste des ordres a changé. Vérifiez-la, puis renvoyez le formulaire.',
    en: 'The list of payment orders has changed. Check it, then send the form again.',
  },
  NOT_XML: {
    fr: 'Ce fichier est endommagé, ou n’est pas au format XML. Téléchargez-le de nouveau depuis le site de la banque.',
    en: 'This file is damaged, or is not XML. Download it from the bank again.',
  },
  HAS_DOCTYPE: {
    fr: 'Ce fichier contient un DOCTYPE, ce qui n’est pas accepté dans un relevé.',
    en: 'This file contains a DOCTYPE, which is not allowed in a statement.',
  },
  NOT_CAMT: {
    fr: `Ce n’est pas un relevé camt.053, de version 02 ou suivante. ${askTheBank.fr}`,
    en: `This is not a camt.053 statement (version 02 or later). ${askTheBank.en}`,
  },
  EXPORT_NOT_READ: {
    fr: `Un export {text} ne permet pas ce rapprochement. ${askTheBank.fr}`,
    en: `{text} exports cannot be reconciled here. ${askTheBank.en}`,
  },
  NOT_A_STATEMENT: {
    fr: `Le format de ce fichier n’est pas reconnu. ${askTheBank.fr}`,
    en: `This file is not a statement that Totem can read. ${askTheBank.en}`,
  },
  RECORD_UNREADABLE: {
    fr: 'L’enregistrement {text}, ne respecte pas le format CFONB 120. Téléchargez de nouveau le fichier depuis le site de la banque.',
    en: 'Record {text}, does not follow the CFONB 120 format. Download the file from the bank again.',
  },
  RECORD_MISPLACED: {
    fr: 'L’enregistrement {text} n’est pas à sa place : un relevé CFONB 120 donne, pour un seul compte, l’ancien solde, les mouvements, puis le nouveau solde.',
    en: 'Record {text} is out of order. A CFONB 120 statement must list the opening balance, the transactions and then the closing balance, all for the same account.',
  },
  STATEMENT_UNFINISHED: {
    fr: 'Le fichier s’arrête avant le solde de clôture. Téléchargez-le de nouveau depuis le site de la banque.',
    en: 'The file ends before the closing balance. Download it from the bank again.',
  },
  ZIP_DAMAGED: {
    fr: 'Cette archive zip est endommagée. Téléchargez-la de nouveau depuis le site de la banque.',
    en: 'This zip archive is damaged. Download it from the bank again.',
  },
  ZIP_ENCRYPTED: {
    fr: 'Cette archive est protégée par un mot de passe. Ouvrez-la, puis déposez ses relevés.',
    en: 'This archive is password-protected. Unzip it, then upload the statements inside.',
  },
  ZIP_TOO_LARGE: {
    fr: 'Cette archive dépasse 1 000 fichiers ou 10 Mo une fois décompressée. Déposez ses relevés en plusieurs fois.',
    en: 'This archive exceeds 1,000 files or 10 MB once unzipped. Upload the statements in smaller batches.',
  },
  ZIP_NESTED: {
    fr: 'Cette archive en contient une autre. Ouvrez-la, puis déposez ce qu’elle contient.',
    en: 'This archive contains another archive. Unzip it, then upload the files inside.',
  },
  ZIP_WITHOUT_STATEMENT: {
    fr: `Cette archive ne contient aucun relevé dans un format reconnu. ${askTheBank.fr}`,
    en: `This archive contains no statement that Totem can read. ${askTheBank.en}`,
  },
  ZIP_FILE_REFUSED: {
    fr: 'Le fichier en cause est « {text} ». Aucun relevé de l’archive n’a été enregistré.',
    en: 'The error is in the file “{text}”. None of the statements in the archive were saved.',
  },
  UNREADABLE: {
    fr: 'L’élément {text} est manquant ou illisible.',
    en: 'The element {text} is missing or cannot be read.',
  },
  OUT_OF_BALANCE: {
    fr: 'Relevé {text} : le solde d’ouverture et les lignes totalisent {amount}, mais le solde de clôture est de {limit}.',
    en: 'Statement {text}: the opening balance and the lines add up to {amount}, but the closing balance is {limit}.',
  },
  ACCOUNT_UNKNOWN: {
    fr: 'Le compte bancaire {text} ne correspond à aucun fonds. Les comptes réels et les comptes d’essai sont traités séparément.',
    en: 'Bank account {text} does not match any fund. Real and test accounts are handled separately.',
  },
  BOOKED_AHEAD: {
    fr: 'Ce relevé contient une ligne à une date future, le {day}. Déposez-le à partir de cette date.',
    en: 'This statement has a line with a future date, {day}. Upload it on or after that date.',
  },
  STATEMENT_KNOWN: {
    fr: 'Ce relevé est déjà enregistré. Rien n’a été compté deux fois.',
    en: 'This statement is already recorded. Nothing was counted twice.',
  },
  STATEMENT_DIFFERS: {
    fr: 'Un relevé de même numéro et de même date est enregistré avec un autre contenu. Interrogez la banque.',
    en: 'A statement with the same number and date is already recorded with different content. Contact the bank.',
  },
  NOTHING_TO_EXPLAIN: {
    fr: 'Cette ligne est déjà rapprochée ou expliquée.',
    en: 'This line is already matched or explained.',
  },
} as const;

export const statementWords = {
  statements: { fr: 'Les relevés bancaires', en: 'Bank statements' },
  lead: {
    fr: 'Les relevés sont rapprochés du grand livre actuel. Les lignes sans écriture correspondante restent affichées tant qu’aucune explication n’est saisie.',
    en: 'Statements are matched against the current ledger. Lines with no matching entry are listed until they are explained.',
  },
  upload: { fr: 'Déposer un relevé', en: 'Upload a statement' },
  uploadLead: {
    fr: 'Un débit est enregistré comme paiement s’il a la référence et le montant d’un ordre de paiement approuvé.',
    en: 'A debit is recorded as a payment if it has the reference and amount of an approved payment order.',
  },
  file: { fr: 'Relevé camt.053 ou CFONB 120', en: 'Bank statement (camt.053 or CFONB 120)' },
  fileHint: {
    fr: 'Un relevé en euros, ou un zip de relevés, de 2 Mo au plus. Les PDF et les fichiers d’aide contenus dans le zip sont ignorés.',
    en: 'Upload one statement in euros, or a zip of statements, up to 2 MB. PDFs and help files in the zip are ignored.',
  },
  notify: { fr: 'Prévenir par e-mail les bénéficiaires payés', en: 'Email the beneficiaries that were paid' },
  reconcile: { fr: 'Déposer et rapprocher', en: 'Upload and reconcile' },
  open: { fr: 'Lignes à expliquer', en: 'Lines to explain' },
  noneOpen: { fr: 'Aucune ligne à expliquer.', en: 'No lines to explain.' },
  recorded: { fr: 'Relevés enregistrés', en: 'Statements recorded' },
  none: { fr: 'Aucun relevé n’a été déposé.', en: 'No statement has been uploaded.' },
  statement: { fr: 'Relevé', en: 'Statement' },
  account: { fr: 'Compte', en: 'Account' },
  opening: { fr: 'Solde d’ouverture', en: 'Opening balance' },
  closing: { fr: 'Solde de clôture', en: 'Closing balance' },
  gap: {
    fr: 'Le solde d’ouverture diffère du solde précédent : un relevé manque peut-être.',
    en: 'The opening balance differs from the previous balance: a statement may be missing.',
  },
  overlaps: {
    fr: 'Ce relevé en chevauche un autre : les mouvements communs sont comptés une fois.',
    en: 'Overlaps another statement: transactions that appear in both are counted once.',
  },
  repeated: { fr: 'Déjà compté dans un autre relevé.', en: 'Already counted in another statement.' },
  countedIn: { fr: 'Voir ce relevé', en: 'See that statement' },
  matched: { fr: 'Lignes rapprochées', en: 'Lines matched' },
  summary: {
    fr: 'Compte {text} : solde d’ouverture de {amount}, solde de clôture de {limit} au {day}.',
    en: 'Account {text}: opening balance {amount}, closing balance {limit} on {day}.',
  },
  original: { fr: 'Télécharger l’original', en: 'Download the original' },
  lines: { fr: 'Lignes du relevé', en: 'Statement lines' },
  linesNote: {
    fr: 'Opérations comptabilisées par la banque. Un montant négatif est un débit.',
    en: 'Transactions booked by the bank. A negative amount is a debit.',
  },
  label: { fr: 'Libellé et référence', en: 'Description and reference' },
  finding: { fr: 'Constat', en: 'Finding' },
  entry: { fr: 'Voir l’écriture', en: 'See the entry' },
  explain: { fr: 'Expliquer la ligne', en: 'Explain the line' },
  explainLead: {
    fr: 'L’explication est définitive et ne modifie pas les comptes. Elle est visible par les auditeurs.',
    en: 'The explanation is final and does not change the accounts. Auditors can see it.',
  },
  explanation: { fr: 'Explication', en: 'Explanation' },
  awaitsExplanation: {
    fr: 'En attente d’une explication de l’opérateur.',
    en: 'Waiting for the operator’s explanation.',
  },
  explained: { fr: 'Expliquée : {text}', en: 'Explained: {text}' },
} as const;

export const findingWords = {
  matched: { fr: 'Rapprochée.', en: 'Matched.' },
  unposted: {
    fr: 'Débit sans paiement correspondant dans les comptes.',
    en: 'This debit has no matching payment in the accounts.',
  },
  unknownDebit: { fr: 'Aucun ordre ne correspond à ce débit.', en: 'No payment order matches this debit.' },
  unknownCredit: {
    fr: 'Aucun encaissement enregistré ne correspond à ce crédit.',
    en: 'No recorded incoming payment matches this credit.',
  },
  cameBack: {
    fr: 'Le virement a été retourné. Contre-passez le paiement, puis annulez l’ordre.',
    en: 'The transfer was returned. Reverse the payment, then cancel the payment order.',
  },
  otherAmount: {
    fr: 'La référence est connue, mais le montant diffère.',
    en: 'The reference is known, but the amount differs.',
  },
  twice: {
    fr: 'Cet ordre a déjà été débité sur une autre ligne.',
    en: 'This payment already appears as a debit on another statement line.',
  },
  voided: {
    fr: 'La banque a exécuté un ordre annulé.',
    en: 'The bank made this transfer although the payment order was cancelled.',
  },
  notApproved: { fr: 'Personne n’a approuvé cet ordre.', en: 'Nobody approved this payment order.' },
  tooEarly: {
    fr: 'Ce débit précède l’approbation de l’ordre, ou la contre-passation de son paiement.',
    en: 'This debit is dated before the payment order was approved, or before its payment was reversed.',
  },
  closed: {
    fr: 'Cette date est dans une période close. Confirmez le paiement à une date ultérieure.',
    en: 'This date is in a closed period. Confirm the payment with a later date.',
  },
} as const;
