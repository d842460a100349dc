export const requestWords = {
  propose: { fr: 'Proposer une donnée', en: 'Suggest an entry' },
  proposeLead: {
    fr: 'L’équipe du territoire examine chaque demande. Vous pouvez en envoyer plusieurs.',
    en: 'The territory’s team reviews each request. You can send more than one request.',
  },
  dispute: { fr: 'Contester', en: 'Dispute' },
  disputeTitle: { fr: 'Contester une donnée', en: 'Dispute an entry' },
  disputeLead: {
    fr: 'Corrigez la valeur ou demandez son retrait. Elle sera marquée comme contestée jusqu’à la réponse de l’équipe.',
    en: 'Correct the value or ask for its removal. It will be marked as disputed until the team answers.',
  },
  remove: { fr: 'Cette donnée est fausse : la retirer', en: 'This entry is wrong: remove it' },
  removal: { fr: 'Retrait d’une donnée', en: 'Removal of an entry' },
  reason: { fr: 'Message à l’équipe', en: 'Message to the team' },
  reasonHint: { fr: 'Ce message n’est pas publié.', en: 'This will not be published.' },
  send: { fr: 'Envoyer la demande', en: 'Send the request' },
  back: { fr: 'Corriger l’organisation', en: 'Correct the organisation' },
  published: {
    fr: 'Données publiées, que vous pouvez contester',
    en: 'Published entries, which you can dispute',
  },
  sent: { fr: 'Vos demandes', en: 'Your requests' },
  request: { fr: 'Demande', en: 'Request' },
  state: { fr: 'État', en: 'Status' },
  waiting: { fr: 'En attente', en: 'Pending' },
  accepted: { fr: 'Acceptée', en: 'Accepted' },
  refused: { fr: 'Refusée', en: 'Refused' },
  withdrawn: { fr: 'Annulée', en: 'Cancelled' },
  sentOn: { fr: 'Envoyée le', en: 'Sent on' },
  answerTitle: { fr: 'Répondre à la demande', en: 'Answer the request' },
  answerLead: {
    fr: 'Si vous acceptez, la donnée contestée est retirée et la donnée proposée est ajoutée. Sa source est la déclaration de l’entreprise.',
    en: 'If you accept, the disputed entry is withdrawn and the suggested one is added. Its source is the company’s declaration.',
  },
  becomesPublic: {
    fr: 'Une fois acceptée, la donnée proposée sera publique.',
    en: 'Once accepted, the suggested entry will be public.',
  },
  staysConfidential: {
    fr: 'La donnée proposée restera confidentielle.',
    en: 'The suggested entry will stay confidential.',
  },
  disputedIsRemoved: { fr: 'La donnée contestée sera retirée.', en: 'The disputed entry will be removed.' },
  newerEntry: {
    fr: 'Une donnée de la même année a été enregistrée depuis cette demande. Elle sera conservée.',
    en: 'An entry for the same year was recorded after this request. It will be kept.',
  },
  disputedFact: { fr: 'Donnée contestée', en: 'Disputed entry' },
  gone: { fr: 'Corrigée ou retirée depuis', en: 'Since corrected or withdrawn' },
  proposedFact: { fr: 'Donnée proposée', en: 'Suggested entry' },
  sender: { fr: 'Expéditeur', en: 'Sender' },
  unproven: {
    fr: 'Cette adresse électronique ne correspond à aucun site web de l’entreprise indiqué sur sa page. Elle ne prouve donc pas que la demande vient de l’entreprise.',
    en: 'This e-mail address matches no company website listed on its page, so it does not prove that the request comes from the company.',
  },
  answered: { fr: 'Cette demande a déjà reçu une réponse.', en: 'This request has been answered.' },
  answer: { fr: 'Réponse', en: 'Answer' },
  accept: { fr: 'Accepter', en: 'Accept' },
  refuse: { fr: 'Refuser', en: 'Refuse' },
  why: { fr: 'Motif du refus', en: 'Reason for refusing' },
  whyHint: { fr: 'Ce motif est envoyé à l’entreprise.', en: 'This will be sent to the company.' },
} as const;

export const requestFaultWords = {
  NOTHING_CHANGED: {
    fr: 'Modifiez une valeur, ou cochez la case pour retirer la donnée.',
    en: 'Change a value, or tick the box to remove the entry.',
  },
  TOO_MANY_REQUESTS: {
    fr: 'Vous avez atteint la limite de 50 demandes pour ce lien. Transmettez plutôt un tableur à l’équipe.',
    en: 'You have reached the limit of 50 requests for this link. Send the team a spreadsheet instead.',
  },
  ANSWERED_SINCE: requestWords.answered,
} as const;
