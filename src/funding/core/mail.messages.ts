export const mailWords = {
  /** In French, `text` starts with « de » or « d’ ». */
  invitedToAward: {
    fr: 'Vous pouvez suivre les aides {text} et en demander le solde. Connectez-vous avec cette adresse électronique.',
    en: 'You can track the awards made to {text} and claim the remaining payments. Sign in with this e-mail address.',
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
    fr: 'Votre demande de {amount} a été déposée le {day}, sous le numéro {text}. Vous pouvez télécharger le récépissé sur la page de la demande.',
    en: 'Your application for {amount} was submitted on {day}. Its reference number is {text}. You can download the receipt from the application’s page.',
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
  refusalWithdrawn: {
    fr: 'Le refus du {day} est retiré. La demande est de nouveau en instruction et fera l’objet d’une nouvelle décision. Motifs : {text}',
    en: 'The refusal of {day} has been withdrawn. The application is under review again, and a new decision will follow. Reasons: {text}',
  },
  withdrawn: {
    fr: 'La demande est retirée. Motifs : {text}',
    en: 'The application has been withdrawn. Reasons: {text}',
  },
  agreed: { fr: 'Le bénéficiaire a accepté l’attribution.', en: 'The beneficiary has accepted the award.' },
  agreedWithCopy: {
    fr: 'Le bénéficiaire a accepté l’attribution. La convention signée est à vérifier.',
    en: 'The beneficiary has accepted the award. Please check the signed agreement.',
  },
  copySent: {
    fr: 'Un nouvel exemplaire de la convention signée est à vérifier.',
    en: 'Please check the new copy of the signed agreement.',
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
    fr: 'De nouveaux documents sont disponibles dans votre dossier.',
    en: 'New documents are available on your application’s page.',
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
  lapse: { fr: 'Non acceptée dans le délai', en: 'Not accepted in time' },
} as const;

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
  final: {
    soon: { fr: 'Le rapport final est attendu d’ici le {day}.', en: 'The final report is due by {day}.' },
    late: {
      fr: 'Le rapport final est en retard depuis le {day}.',
      en: 'The final report has been overdue since {day}.',
    },
  },
} as const;
