import type { Said } from '#kit/base/i18n.ts';
import { instructionRefusals } from '../core/office.messages.ts';
import type { RequestReason, RequestState, Resolution, TurnKind } from '../model/request-life.rules.ts';

export const reasonNames: Readonly<Record<RequestReason, Said>> = {
  question: { fr: 'Question', en: 'Question' },
  incorrect: { fr: 'À corriger : inexact', en: 'To correct: inaccurate' },
  incomplete: { fr: 'À corriger : incomplet', en: 'To correct: incomplete' },
  outdated: { fr: 'À corriger : périmé', en: 'To correct: out of date' },
  missing: { fr: 'Manquant', en: 'Missing' },
  recommendation: { fr: 'Recommandation', en: 'Recommendation' },
};

export const requestStates: Readonly<Record<RequestState, Said>> = {
  asked: { fr: 'En attente de l’équipe', en: 'Waiting for the team' },
  promised: { fr: 'En attente de la prochaine version', en: 'Waiting for the next version' },
  answered: { fr: 'En attente de la Mission', en: 'Waiting for the programme office' },
  resolved: { fr: 'Clôturée', en: 'Closed' },
};

export const resolutionNames: Readonly<Record<Resolution, Said>> = {
  modification: { fr: 'Le dossier a été corrigé', en: 'The application was corrected' },
  explanation: { fr: 'L’explication suffit', en: 'The explanation is sufficient' },
  withdrawn: { fr: 'La demande est retirée', en: 'The request is withdrawn' },
};

/** Who speaks, and what they do, before the name and the moment. */
export const turnNames: Readonly<Record<TurnKind, Said>> = {
  asked: { fr: 'Demande de la Mission', en: 'Request from the programme office' },
  explained: { fr: 'Explication de l’équipe', en: 'Explanation from the team' },
  promised: {
    fr: 'L’équipe corrigera dans la prochaine version',
    en: 'The team will correct it in the next version',
  },
  corrected: { fr: 'Correction de l’équipe', en: 'Correction from the team' },
  filed: { fr: 'L’équipe a déposé une nouvelle version', en: 'The team submitted a new version' },
  resolved: { fr: 'Clôture par la Mission', en: 'Closed by the programme office' },
};

export const requestWords = {
  request: { fr: (number: number) => `Demande ${number}`, en: (number: number) => `Request ${number}` },
  whole: { fr: 'Le dossier entier', en: 'The whole application' },
  due: { fr: 'Réponse attendue', en: 'Reply due' },
  inVersion: { fr: (number: number) => `version ${number}`, en: (number: number) => `version ${number}` },
  clockReset: {
    fr: 'Le délai de vérification est arrêté. Il repartira à la date de votre réponse.',
    en: 'The completeness check period is stopped. It restarts when you reply.',
  },
  someone: { fr: 'compte supprimé', en: 'deleted account' },
  goThere: { fr: 'Ouvrir ce point du dossier', en: 'Open this item of the application' },
  // The office.
  listLead: {
    fr: 'Les demandes envoyées à l’équipe et ses réponses. Les demandes en attente sont affichées en premier.',
    en: 'Requests sent to the team, and its replies. Open requests are listed first.',
  },
  none: { fr: 'Aucune demande pour l’instant.', en: 'No requests yet.' },
  newTitle: { fr: 'Nouvelle demande', en: 'New request' },
  item: { fr: 'À propos de', en: 'About' },
  reason: { fr: 'Type de demande', en: 'Type of request' },
  askQuestion: { fr: 'Question, sans correction', en: 'Question, no correction needed' },
  message: { fr: 'Message à l’équipe', en: 'Message to the team' },
  until: { fr: 'Date limite de réponse', en: 'Reply deadline' },
  clock: { fr: 'Délai de vérification de la complétude', en: 'Completeness check period' },
  continue: { fr: 'Il continue de courir', en: 'It keeps running' },
  reset: { fr: 'Il repart quand l’équipe répond', en: 'It restarts when the team replies' },
  send: { fr: 'Envoyer la demande', en: 'Send the request' },
  again: { fr: 'Relancer l’équipe', en: 'Ask again' },
  sendAgain: { fr: 'Envoyer', en: 'Send' },
  close: { fr: 'Clore la demande', en: 'Close the request' },
  how: { fr: 'Motif de clôture', en: 'Reason for closing' },
  lastWord: { fr: 'Commentaire', en: 'Comment' },
  closeNow: { fr: 'Clore', en: 'Close' },
  // The team.
  exchanges: { fr: 'Échanges avec la Mission', en: 'Messages to and from the programme office' },
  exchangesLead: {
    fr: 'Les demandes de la Mission, par ordre d’urgence. Elle est prévenue dès que vous répondez.',
    en: 'Requests from the programme office, most urgent first. The office is notified when you reply.',
  },
  contact: {
    fr: (name: string) => `Votre interlocuteur à la Mission : ${name}.`,
    en: (name: string) => `Your contact at the programme office: ${name}.`,
  },
  openTitle: { fr: 'Demandes ouvertes', en: 'Open requests' },
  closedTitle: { fr: 'Demandes clôturées', en: 'Closed requests' },
  noneOpen: {
    fr: 'Aucune demande n’attend votre réponse.',
    en: 'You have no requests to answer.',
  },
  late: { fr: 'En retard', en: 'Late' },
  yourAnswer: { fr: 'Votre réponse', en: 'Your answer' },
  answerAs: { fr: 'Type de réponse', en: 'Type of reply' },
  explained: { fr: 'une explication', en: 'an explanation' },
  corrected: {
    fr: (number: number) => `une correction, dans la version ${number}`,
    en: (number: number) => `a correction, in version ${number}`,
  },
  promised: {
    fr: 'une correction, dans la prochaine version que vous déposerez',
    en: 'a correction, in the next version you submit',
  },
  answer: { fr: 'Répondre', en: 'Answer' },
  addAnswer: { fr: 'Compléter votre réponse', en: 'Add to your answer' },
  leadAnswers: {
    fr: 'Seul le responsable de la candidature peut répondre. Préparez la réponse avec lui.',
    en: 'Only the team lead can reply. Prepare the reply with them.',
  },
  fileAgain: {
    fr: 'Ajoutez les éléments manquants, puis déposez une nouvelle version du dossier.',
    en: 'Add the missing items, then submit a new version of the application.',
  },
  toFiling: { fr: 'Déposer une nouvelle version', en: 'Submit a new version' },
  // Withdrawing.
  withdraw: { fr: 'Retirer la candidature', en: 'Withdraw the application' },
  withdrawTitle: { fr: 'Retirer la candidature ?', en: 'Withdraw the application?' },
  withdrawLead: {
    fr: 'Le retrait est définitif. Les versions déposées, les échanges et l’historique sont conservés. Les demandes ouvertes sont clôturées.',
    en: 'This cannot be undone. Submitted versions, messages and the history are kept. Open requests are closed.',
  },
  keep: { fr: 'Garder la candidature', en: 'Keep the application' },
  leadWithdraws: {
    fr: 'Seul le responsable de la candidature peut la retirer.',
    en: 'Only the team lead can withdraw the application.',
  },
} as const;

/** The refusals of the review's forms, by code. */
export const requestRefusals: Readonly<Record<string, Said>> = {
  ...instructionRefusals,
  REASON_REQUIRED: { fr: 'Choisissez le type de demande.', en: 'Choose the type of request.' },
  MESSAGE_REQUIRED: { fr: 'Saisissez un message pour l’équipe.', en: 'Enter a message for the team.' },
  CLOCK_REQUIRED: {
    fr: 'Indiquez si le délai continue ou repart.',
    en: 'Choose whether the period keeps running or restarts.',
  },
  HOW_REQUIRED: { fr: 'Choisissez le type de réponse.', en: 'Choose the type of reply.' },
  ANSWER_REQUIRED: { fr: 'Saisissez votre explication.', en: 'Enter your explanation.' },
  RESOLUTION_REQUIRED: { fr: 'Choisissez le motif de clôture.', en: 'Choose the reason for closing.' },
  REQUEST_RESOLVED: { fr: 'Cette demande est déjà clôturée.', en: 'This request is already closed.' },
  NO_CORRECTION_ASKED: {
    fr: 'Cette demande est une question : répondez par une explication.',
    en: 'This request is a question. Reply with an explanation.',
  },
  VERSION_BEFORE_REQUEST: {
    fr: 'Choisissez une version déposée après la demande.',
    en: 'Choose a version submitted after the request.',
  },
  NOT_ANSWERED: {
    fr: 'L’équipe n’a pas encore répondu : la demande peut seulement être retirée.',
    en: 'The team has not answered yet: the request can only be withdrawn.',
  },
};
