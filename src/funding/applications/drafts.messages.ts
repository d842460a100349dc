export const draftWords = {
  draft: { fr: 'Brouillon', en: 'Draft' },
  drafts: { fr: 'Vos brouillons, pas encore déposés', en: 'Your drafts, not submitted yet' },
  callClosed: { fr: 'Appel clos', en: 'Call closed' },
  save: { fr: 'Enregistrer le brouillon', en: 'Save the draft' },
  saveAndAttach: { fr: 'Enregistrer et joindre des documents', en: 'Save and attach documents' },
  saveAndInvite: { fr: 'Enregistrer et inviter un collègue', en: 'Save and invite a colleague' },
  saved: { fr: 'Brouillon enregistré, pas encore déposé', en: 'Draft saved, not submitted yet' },
  savedTooLate: {
    fr: 'L’appel est clos : ce brouillon ne peut plus être déposé.',
    en: 'The call is closed, so this draft can no longer be submitted.',
  },
  stillMissing: { fr: 'Il reste à compléter :', en: 'Still to complete:' },
  ready: {
    fr: 'Tout est rempli. Cochez l’attestation en bas de page, puis déposez la demande.',
    en: 'Everything is filled in. Tick the declaration at the bottom of the page, then submit your application.',
  },
  deadline: {
    fr: 'Déposez la demande au plus tard le {day}. Un brouillon n’est pas examiné.',
    en: 'Submit the application by {day}. Drafts are not reviewed.',
  },
  documents: { fr: 'Documents de la demande', en: 'Application documents' },
  documentsLead: {
    fr: 'Joignez les documents, puis revenez au formulaire pour déposer la demande.',
    en: 'Attach the documents, then return to the form to submit the application.',
  },
  backToForm: { fr: 'Revenir au formulaire', en: 'Return to the form' },
  delete: { fr: 'Supprimer le brouillon', en: 'Delete the draft' },
  deleteWarning: {
    fr: 'Les réponses et les documents seront supprimés pour toute votre équipe.',
    en: 'The answers and documents will be deleted for your whole team.',
  },
  deleteNow: { fr: 'Supprimer définitivement', en: 'Delete permanently' },
  deleted: { fr: 'Le brouillon est supprimé.', en: 'The draft has been deleted.' },
} as const;

export const filingWords = {
  submitted: { fr: 'Votre demande est déposée', en: 'Your application has been submitted' },
  submittedText: {
    fr: 'Vous recevrez un courriel si le gestionnaire a une question, puis lorsque la décision sera prise.',
    en: 'You will get an e-mail if the manager has a question, and when a decision is made.',
  },
  receipt: { fr: 'Récépissé de dépôt', en: 'Submission receipt' },
  downloadReceipt: { fr: 'Télécharger le récépissé (PDF)', en: 'Download the receipt (PDF)' },
  downloadApplication: {
    fr: 'Télécharger la demande complète (PDF)',
    en: 'Download the whole application (PDF)',
  },
  correctedOn: { fr: 'Corrigée le', en: 'Corrected on' },
  received: { fr: 'Reçue le', en: 'Received on' },
  callVersion: { fr: 'Règles en vigueur au dépôt', en: 'Rules in force when submitted' },
  answers: { fr: 'Réponses au questionnaire', en: 'Answers to the questionnaire' },
  attachedLater: { fr: 'Joint après le dépôt :', en: 'Attached after submission:' },
  contacts: { fr: 'Contacts du demandeur', en: 'Applicant’s contacts' },
  team: { fr: 'Gérer l’équipe', en: 'Manage the team' },
  exchanges: { fr: 'Échanges', en: 'Messages' },
  seeExchanges: { fr: 'Voir les questions et les réponses', en: 'See questions and replies' },
  ask: { fr: 'Demander un complément', en: 'Request information' },
  answer: { fr: 'Répondre au gestionnaire', en: 'Reply to the manager' },
  read: { fr: 'Lire la réponse', en: 'Read the reply' },
  correct: { fr: 'Corriger la demande', en: 'Correct the application' },
  corrected: {
    fr: 'Corrigée par le demandeur : voir les changements',
    en: 'Corrected by the applicant: see the changes',
  },
  sameSiren: {
    fr: 'Un autre compte a déposé une demande avec ce SIREN. Vérifiez qui représente l’entreprise, par exemple en demandant un extrait Kbis.',
    en: 'Another account has applied with this SIREN. Check who represents the company, for example by requesting its registration certificate.',
  },
} as const;
