import { factFaultWords } from '#register/actors/company-facts/messages.ts';
import { requestFaultWords } from '#register/actors/company-facts/requests.messages.ts';

export const ownFigureWords = {
  title: { fr: 'Nos chiffres', en: 'Our figures' },
  round: { fr: 'Annoncer une levée de fonds', en: 'Announce a funding round' },
  headcount: { fr: 'Mettre à jour l’effectif', en: 'Update the headcount' },
  turnover: { fr: 'Indiquer le chiffre d’affaires', en: 'Give the turnover' },
  lead: {
    fr: 'L’équipe relit votre demande.',
    en: 'The team reviews your request.',
  },
  roundLead: {
    fr: 'Sauf si elle est confidentielle, la levée paraît ensuite sur votre page et dans les nouveautés de l’annuaire.',
    en: 'Unless it is confidential, the round then appears on your page and in the directory’s news.',
  },
  groupIsHidden: {
    fr: 'Votre entreprise garde ces chiffres confidentiels : celui-ci ne sera pas publié. Un responsable peut changer ce choix dans « Notre page ».',
    en: 'Your company keeps these figures confidential, so this one will not be published. A manager can change that under “Our page”.',
  },
  chooseVisibility: {
    fr: 'Masquer ou publier nos chiffres, sans attendre l’équipe',
    en: 'Hide or publish our figures, without waiting for the team',
  },
  details: { fr: 'Ajouter des précisions', en: 'Add details' },
  send: { fr: 'Envoyer à l’équipe', en: 'Send to the team' },
  cancel: { fr: 'Annuler la demande', en: 'Cancel the request' },
  recorded: { fr: 'Chiffres enregistrés', en: 'Recorded figures' },
  correct: { fr: 'Corriger', en: 'Correct' },
  correctTitle: { fr: 'Corriger un chiffre', en: 'Correct a figure' },
  waiting: { fr: 'En attente de l’équipe', en: 'Waiting for the team' },
  published: { fr: 'Acceptée et publiée', en: 'Accepted and published' },
  unpublished: { fr: 'Acceptée, non publiée', en: 'Accepted, not published' },
  accepted: { fr: 'Acceptée', en: 'Accepted' },
  refused: { fr: 'Refusée', en: 'Declined' },
  withdrawn: { fr: 'Annulée', en: 'Cancelled' },
} as const;

export const ownFigureRefusals = {
  ...factFaultWords,
  ...requestFaultWords,
  TOO_MANY_REQUESTS: {
    fr: 'Trop de demandes attendent déjà l’équipe. Annulez-en une, ou attendez sa réponse.',
    en: 'Too many requests are already waiting for the team. Cancel one, or wait for its answer.',
  },
} as const;
