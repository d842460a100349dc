import type { Said } from '#kit/base/i18n.ts';
import type { EntryKind } from '../model/entry.rules.ts';

export const mailWords = {
  paymentCorrection: {
    fr: 'Ce message rectifie l’annonce d’un paiement.',
    en: 'This corrects the notice of a payment.',
  },
  reopened: {
    fr: 'L’aide est rouverte : ses rapports sont de nouveau attendus. Motifs : {text}',
    en: 'The award has been reopened, and its reports are due again. Reasons: {text}',
  },
  /** In French, `text` starts with « de » or « d’ ». */
  invitedToAward: {
    fr: 'Vous pouvez suivre les aides {text}, remettre leurs rapports et demander ce qui reste dû. Connectez-vous avec cette adresse électronique.',
    en: 'You can track the awards made to {text}, submit their reports and claim any remaining payments. Sign in with this e-mail address.',
  },
  invited: {
    fr: 'Vous pouvez déposer une demande au nom {text}. Connectez-vous avec cette adresse électronique.',
    en: 'You may apply on behalf of {text}. Sign in with this e-mail address.',
  },
  filed: {
    fr: 'Une demande de {amount} a été déposée le {day}.',
    en: 'An application for {amount} was submitted on {day}.',
  },
  receipt: {
    fr: 'Votre demande de {amount} a été déposée le {day}. Vous pouvez télécharger le récépissé sur la page de la demande.',
    en: 'Your application for {amount} was submitted on {day}. You can download the receipt from the application’s page.',
  },
  awarded: {
    fr: 'Une aide de {amount} vous est attribuée. Acceptez-la et indiquez votre compte bancaire. La lettre d’attribution et la convention sont dans votre dossier.',
    en: 'You have been awarded {amount}. Please accept the award and enter your bank details. The award letter and the agreement are on your application’s page.',
  },
  awardedUntil: {
    fr: 'Une aide de {amount} vous est attribuée. Acceptez-la d’ici le {day}, sinon l’attribution sera caduque. La lettre d’attribution et la convention sont dans votre dossier.',
    en: 'You have been awarded {amount}. Please accept by {day}, or the award will lapse. The award letter and the agreement are on your application’s page.',
  },
  refused: {
    fr: 'La demande n’est pas retenue. Motifs : {text}\nLa lettre de refus est dans le dossier.',
    en: 'The application was not successful. Reasons: {text}\nThe refusal letter is on the application’s page.',
  },
  refusedWithText: {
    fr: '{text}\n\nLa lettre de refus est dans le dossier.',
    en: '{text}\n\nThe refusal letter is on the application’s page.',
  },
  refusalWithdrawn: {
    fr: 'Le refus du {day} est retiré. La demande est de nouveau en instruction et fera l’objet d’une nouvelle décision. Motifs : {text}',
    en: 'The refusal of {day} has been withdrawn. The application is under review again, and a new decision will follow. Reasons: {text}',
  },
  withdrawn: {
    fr: 'La demande est retirée. Motifs : {text}',
    en: 'The application has been withdrawn. Reasons: {text}',
  },
  agreed: { fr: 'Le bénéficiaire a accepté l’attribution.', en: 'The beneficiary has accepted the award.' },
  agreedUnsigned: {
    fr: 'Le bénéficiaire a accepté l’attribution, sans joindre la convention signée. Obtenez-la avant de payer.',
    en: 'The beneficiary has accepted the award, without attaching the signed agreement. Get it before you pay.',
  },
  agreedWithCopy: {
    fr: 'Le bénéficiaire a accepté l’attribution. La convention signée est à vérifier.',
    en: 'The beneficiary has accepted the award. Please check the signed agreement.',
  },
  reportWaived: {
    fr: 'Le rapport final ne vous est plus demandé. Motifs : {text}',
    en: 'You no longer need to submit a final report. Reasons: {text}',
  },
  reportRequired: {
    fr: 'La décision de ne pas exiger le rapport final est retirée. Ce rapport vous est de nouveau demandé.',
    en: 'The decision not to require your final report has been withdrawn. The report is due again.',
  },
  copySent: {
    fr: 'Un exemplaire de la convention signée est à vérifier.',
    en: 'Please check the copy of the signed agreement that was sent.',
  },
  copyRecorded: {
    fr: 'Le gestionnaire a reçu votre convention signée et l’a jointe à votre dossier. Il lui reste à la vérifier.',
    en: 'The manager has received your signed agreement and added it to your application. It still has to be checked.',
  },
  copyAccepted: {
    fr: 'Votre convention signée est acceptée.',
    en: 'Your signed agreement has been accepted.',
  },
  copyRejected: {
    fr: 'Votre convention signée est refusée. Envoyez un nouvel exemplaire. Motif : {text}',
    en: 'Your signed agreement was rejected. Please send a new copy. Reason: {text}',
  },
  copyReopened: {
    fr: 'Votre convention signée sera vérifiée de nouveau. Motif : {text}',
    en: 'Your signed agreement will be checked again. Reason: {text}',
  },
  reissued: {
    fr: 'Les documents de la décision ont été réédités et remplacent les précédents. La lettre est jointe, et tous sont dans votre dossier.',
    en: 'The decision’s documents have been issued again, and replace the earlier ones. The letter is attached, and all are on your application’s page.',
  },
  accountChanged: {
    fr: 'Le compte à créditer a changé. Le nouveau numéro se termine par {text}. Si ce changement n’était pas prévu, vérifiez-le par téléphone.',
    en: 'The bank account for payments has changed. The new account ends in {text}. If you did not expect this, check by telephone.',
  },
  reported: { fr: 'Un rapport attend votre examen.', en: 'A report is waiting for your review.' },
  accepted: { fr: 'Votre rapport est accepté. {text}', en: 'Your report has been accepted. {text}' },
  returned: { fr: 'Votre rapport est à corriger. {text}', en: 'Your report needs changes. {text}' },
  decommitted: {
    fr: '{amount} ne seront pas versés. Motif : {text}',
    en: '{amount} will not be paid. Reason: {text}',
  },
  declined: {
    fr: 'Le bénéficiaire renonce à l’aide de {amount}. Ce montant revient au fonds et peut être attribué à un autre candidat.',
    en: 'The beneficiary has declined the award of {amount}. This amount returns to the fund and can be awarded to another applicant.',
  },
  declinedWithReasons: {
    fr: 'Le bénéficiaire renonce à l’aide de {amount}. Ce montant revient au fonds et peut être attribué à un autre candidat. Motif : {text}',
    en: 'The beneficiary has declined the award of {amount}. This amount returns to the fund and can be awarded to another applicant. Reason: {text}',
  },
  declineRecorded: {
    fr: 'Votre renonciation à l’aide de {amount} est enregistrée. Cette aide ne vous sera pas versée. En cas d’erreur, écrivez au gestionnaire depuis votre dossier.',
    en: 'We have recorded that you decline the award of {amount}. It will not be paid. If this is a mistake, write to the manager from your application’s page.',
  },
  copyMark: { fr: ' (copie)', en: ' (copy)' },
  copyLead: {
    fr: 'Pour information, voici la copie du message envoyé au demandeur.',
    en: 'For your information, here is a copy of the message sent to the applicant.',
  },
} as const;

/** The kinds of entry that mail announces, each with what is said of its reversal. */
export const reversalWords: Partial<Record<EntryKind, Said>> = {
  commitment: {
    fr: 'L’attribution de {amount} est annulée : ce montant ne sera pas versé. Motif : {text}',
    en: 'The award of {amount} has been cancelled, and this amount will not be paid. Reason: {text}',
  },
  decommitment: {
    fr: 'Le montant de {amount}, qui avait été retiré de l’aide, est de nouveau attribué. Motif : {text}',
    en: 'The {amount} that was taken off the award has been awarded again. Reason: {text}',
  },
  validation: {
    fr: 'L’accord pour verser {amount} est retiré. Ce montant reste attribué. Motif : {text}',
    en: 'The approval to pay {amount} has been withdrawn. This amount is still awarded. Reason: {text}',
  },
  payment: {
    fr: 'Le paiement de {amount} daté du {day} est annulé dans nos comptes : ne le comptez pas comme versé. Motif : {text}',
    en: 'The payment of {amount} dated {day} has been cancelled in our books. Do not count it as paid. Reason: {text}',
  },
  repayment: {
    fr: 'Le remboursement de {amount} daté du {day} est annulé dans nos comptes. Motif : {text}',
    en: 'The repayment of {amount} dated {day} has been cancelled in our books. Reason: {text}',
  },
};

/** What is owed, before its day and after: the same sentence on the page and in the reminder. */
export const reminderWords = {
  agreement: {
    soon: { fr: 'Veuillez accepter l’attribution d’ici le {day}.', en: 'Please accept the award by {day}.' },
    late: {
      fr: 'L’attribution n’a pas été acceptée au {day} : elle est caduque.',
      en: 'The award has lapsed because it was not accepted by {day}.',
    },
  },
  tranche: {
    soon: {
      fr: 'Le rapport de la tranche {text} est attendu d’ici le {day}.',
      en: 'The report for instalment {text} is due by {day}.',
    },
    late: {
      fr: 'Le rapport de la tranche {text} est en retard depuis le {day}.',
      en: 'The report for instalment {text} has been overdue since {day}.',
    },
  },
  yearly: {
    soon: { fr: 'Le rapport annuel est attendu d’ici le {day}.', en: 'The yearly report is due by {day}.' },
    late: {
      fr: 'Le rapport annuel est en retard depuis le {day}.',
      en: 'The yearly report has been overdue since {day}.',
    },
  },
  final: {
    soon: { fr: 'Le rapport final est attendu d’ici le {day}.', en: 'The final report is due by {day}.' },
    late: {
      fr: 'Le rapport final est en retard depuis le {day}.',
      en: 'The final report has been overdue since {day}.',
    },
  },
} as const;

/** What happened. The call and the project follow it in the subject. */
export const mailSubjects = {
  paymentReversed: { fr: 'Paiement annulé', en: 'Payment cancelled' },
  reopened: { fr: 'Aide rouverte', en: 'Award reopened' },
  finalReport: { fr: 'Rapport final', en: 'Final report' },
  receipt: { fr: 'Demande reçue', en: 'Application received' },
  filed: { fr: 'Nouvelle demande', en: 'New application' },
  asked: { fr: 'Message du gestionnaire', en: 'Request from the fund manager' },
  answered: { fr: 'Réponse du demandeur', en: 'Reply from the applicant' },
  requestClosed: { fr: 'Échange clos', en: 'Request closed' },
  corrected: { fr: 'Demande corrigée', en: 'Application corrected' },
  attached: { fr: 'Pièce ajoutée', en: 'Document added' },
  awarded: { fr: 'Aide attribuée', en: 'Award made' },
  refused: { fr: 'Demande non retenue', en: 'Application not successful' },
  shortlisted: { fr: 'Demande admise au second tour', en: 'Application shortlisted' },
  waitlisted: { fr: 'Demande en liste d’attente', en: 'Application on the waiting list' },
  withdrawn: { fr: 'Demande retirée', en: 'Application withdrawn' },
  refusalWithdrawn: { fr: 'Refus retiré', en: 'Refusal withdrawn' },
  agreed: { fr: 'Attribution acceptée', en: 'Award accepted' },
  agreementUpdated: { fr: 'Convention mise à jour', en: 'Agreement updated' },
  copyRecorded: { fr: 'Convention signée reçue', en: 'Signed agreement received' },
  copySent: { fr: 'Convention signée à vérifier', en: 'Signed agreement to check' },
  copyAccepted: { fr: 'Convention signée acceptée', en: 'Signed agreement accepted' },
  copyRejected: { fr: 'Convention signée refusée', en: 'Signed agreement rejected' },
  copyReopened: {
    fr: 'Convention signée en cours de vérification',
    en: 'Signed agreement being checked again',
  },
  reissued: { fr: 'Nouveaux documents', en: 'New documents' },
  amended: { fr: 'Avenant approuvé', en: 'Amendment approved' },
  accountChanged: { fr: 'Compte bancaire modifié', en: 'Bank account changed' },
  accountGivenAgain: { fr: 'Compte bancaire indiqué de nouveau', en: 'Bank account given again' },
  reported: { fr: 'Rapport à examiner', en: 'Report to review' },
  reportAccepted: { fr: 'Rapport accepté', en: 'Report accepted' },
  reportReturned: { fr: 'Rapport à corriger', en: 'Report needs changes' },
  costsCorrected: { fr: 'Dépenses retenues corrigées', en: 'Accepted costs corrected' },
  paid: { fr: 'Paiement effectué', en: 'Payment made' },
  decommitted: { fr: 'Aide réduite', en: 'Award reduced' },
  cancelled: { fr: 'Aide annulée', en: 'Award cancelled' },
  declined: { fr: 'Renonciation à l’aide', en: 'Award declined' },
  written: { fr: 'Message du demandeur', en: 'Message from the applicant' },
  replied: { fr: 'Réponse du gestionnaire', en: 'Reply from the manager' },
  dueSoon: { fr: 'Échéance proche', en: 'Deadline approaching' },
  late: { fr: 'Échéance dépassée', en: 'Deadline missed' },
  recoveryNotice: { fr: 'Remboursement envisagé', en: 'Notice of intended recovery' },
  recoveryReply: { fr: 'Observations reçues', en: 'Reply received' },
  claim: { fr: 'Remboursement demandé', en: 'Repayment claim' },
  claimCorrected: { fr: 'Titre de recette corrigé', en: 'Repayment claim corrected' },
  recoveryAbandoned: { fr: 'Recouvrement abandonné', en: 'Recovery abandoned' },
  repaid: { fr: 'Remboursement reçu', en: 'Repayment received' },
} as const;
