export const accountWords = {
  account: { fr: 'Compte bancaire', en: 'Bank account' },
  statement: { fr: 'Relevé d’identité bancaire (RIB)', en: 'Bank’s statement of account details (RIB)' },
  statementHint: {
    fr: 'Le document de votre banque qui donne le titulaire et l’IBAN, en PDF, PNG ou JPEG. Il n’est jamais publié.',
    en: 'The document from your bank that shows the account holder and the IBAN, as a PDF, PNG or JPEG. It is never published.',
  },
  statementFile: { fr: 'RIB : {text}', en: 'Bank details: {text}' },
  noStatement: { fr: 'Aucun RIB joint', en: 'No statement of account details attached' },
  confirmation: { fr: 'Confirmation du compte', en: 'Account confirmation' },
  confirmed: { fr: 'Compte confirmé le {day}.', en: 'Account confirmed on {day}.' },
  confirmedBy: { fr: 'Compte confirmé le {day} par {text}.', en: 'Account confirmed on {day} by {text}.' },
  toConfirm: {
    fr: 'Compte à confirmer par la personne qui approuve l’ordre.',
    en: 'Account to be confirmed by the person who approves the payment order.',
  },
  toCheck: { fr: 'Compte bancaire à vérifier', en: 'Bank account needs checking' },
  noCheck: {
    fr: 'Pour information : aucune vérification à faire',
    en: 'For information: no check is needed',
  },
  shared: {
    fr: 'Un autre bénéficiaire a donné le même compte : {text}.',
    en: 'Another beneficiary gave the same account: {text}.',
  },
  sharedElsewhere: {
    fr: 'Un autre bénéficiaire a donné le même compte, pour un fonds que vous ne gérez pas. Interrogez l’opérateur.',
    en: 'Another beneficiary gave the same account, for a fund that you do not manage. Ask the operator.',
  },
  differs: {
    fr: 'Ce bénéficiaire a donné un autre compte pour une autre aide : {text}.',
    en: 'This beneficiary gave a different account for another award: {text}.',
  },
  differsElsewhere: {
    fr: 'Ce bénéficiaire a donné un autre compte pour un fonds que vous ne gérez pas.',
    en: 'This beneficiary gave a different account for a fund that you do not manage.',
  },
  reason: { fr: 'Motif de la confirmation du compte', en: 'Reason for confirming the account' },
  reasonHint: {
    fr: 'Qui avez-vous joint, et qu’a dit cette personne ? Ce texte n’est ni publié ni montré au bénéficiaire.',
    en: 'Who did you speak to, and what did they say? This text is neither published nor shown to the beneficiary.',
  },
  replaced: {
    fr: 'Cet ordre a été approuvé pour un compte que le bénéficiaire a remplacé le {day}, par {text}.',
    en: 'This payment order was approved for an account that the beneficiary replaced on {day} with {text}.',
  },
  paidToFormer: {
    fr: 'J’atteste que la banque a exécuté ce virement vers l’ancien compte, qui se termine par {text}',
    en: 'I confirm that the bank made this transfer to the former account, ending in {text}',
  },
  givenAgain: {
    fr: 'Le compte à créditer, qui se termine par {text}, a été saisi de nouveau. Il n’a pas changé.',
    en: 'The bank account for payments, ending in {text}, was entered again. It has not changed.',
  },
} as const;
