export const introductionWords = {
  ask: { fr: 'Demander une mise en relation', en: 'Request an introduction' },
  lead: {
    fr: 'L’équipe lit votre demande et peut la transmettre à l’organisation, qui vous répondra directement.',
    en: 'The team reads your request and may forward it to the organisation, which will reply to you directly.',
  },
  name: { fr: 'Votre nom', en: 'Your name' },
  email: { fr: 'Votre adresse électronique', en: 'Your email address' },
  organisation: { fr: 'Votre organisation', en: 'Your organisation' },
  yourMessage: { fr: 'Votre message', en: 'Your message' },
  messageHint: {
    fr: 'Présentez-vous et indiquez l’objet de votre demande.',
    en: 'Say who you are and what you would like to discuss.',
  },
  closed: { fr: 'Cette organisation a cessé son activité.', en: 'This organisation has closed.' },
  refusesAll: {
    fr: 'Cette organisation ne reçoit pas de demandes de mise en relation.',
    en: 'This organisation does not take requests for an introduction.',
  },
  alreadyAnswered: {
    fr: 'L’organisation a déjà répondu : la transmission ne peut plus être annulée.',
    en: 'The organisation has already answered, so forwarding can no longer be undone.',
  },
  title: { fr: 'Mises en relation', en: 'Introductions' },
  empty: {
    fr: 'Les demandes envoyées depuis la page d’une organisation avec « Demander une mise en relation » s’afficheront ici.',
    en: 'Requests sent from an organisation’s page with “Request an introduction” will appear here.',
  },
  authorOrganisation: { fr: 'Organisation du demandeur', en: 'Their organisation' },
  message: { fr: 'Message', en: 'Message' },
  decideLead: {
    fr: 'Le contact reçoit le message et l’adresse du demandeur. Le demandeur est prévenu, sans recevoir l’adresse du contact.',
    en: 'The contact receives the requester’s message and email address. The requester is notified but does not see the contact’s address.',
  },
  recipient: { fr: 'Destinataire', en: 'Recipient' },
  addContact: { fr: 'Ajouter un contact avec une adresse', en: 'Add a contact with an email address' },
  notListed: { fr: 'N’est plus dans l’annuaire', en: 'No longer in the directory' },
  silent: { fr: 'Ne pas écrire au demandeur', en: 'Do not email the requester' },
  notSent: {
    fr: 'Aucun courriel n’est parti : ce site n’en envoie pas. Transmettez vous-même chaque message ci-dessous à son destinataire.',
    en: 'No email was sent because this site does not send email. Forward each message below to its recipient yourself.',
  },
  acceptedNotSent: { fr: 'Acceptée, sans envoi', en: 'Accepted, not sent' },
  skipped: {
    fr: 'Les demandes sans destinataire restent en attente. Ajoutez un contact à l’organisation, ou refusez-les.',
    en: 'Requests without a recipient are still waiting. Add a contact to the organisation, or decline them.',
  },
} as const;

export const introductionStates = {
  waiting: { fr: 'En attente', en: 'Waiting' },
  forwarded: { fr: 'Transmise', en: 'Forwarded' },
  declined: { fr: 'Refusée', en: 'Declined' },
  withdrawn: { fr: 'Retirée', en: 'Withdrawn' },
} as const;
