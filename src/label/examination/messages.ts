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
  asked: { fr: 'Attend l’équipe', en: 'Waits for the team' },
  promised: { fr: 'Attend la prochaine version', en: 'Waits for the next version' },
  answered: { fr: 'Attend la Mission', en: 'Waits for the Mission' },
  resolved: { fr: 'Close', en: 'Closed' },
};

export const resolutionNames: Readonly<Record<Resolution, Said>> = {
  modification: { fr: 'Le dossier a été corrigé', en: 'The file was corrected' },
  explanation: { fr: 'L’explication suffit', en: 'The explanation is enough' },
  withdrawn: { fr: 'La demande est retirée', en: 'The request is withdrawn' },
};

/** Who speaks, and what they do, before the name and the moment. */
export const turnNames: Readonly<Record<TurnKind, Said>> = {
  asked: { fr: 'La Mission demande', en: 'The Mission asks' },
  explained: { fr: 'L’équipe explique', en: 'The team explains' },
  promised: {
    fr: 'L’équipe corrigera dans la prochaine version',
    en: 'The team will correct it in the next version',
  },
  corrected: { fr: 'L’équipe a corrigé', en: 'The team corrected it' },
  filed: { fr: 'L’équipe a déposé une nouvelle version', en: 'The team filed a new version' },
  resolved: { fr: 'La Mission clôt', en: 'The Mission closes' },
};

export const requestWords = {
  request: { fr: (number: number) => `Demande ${number}`, en: (number: number) => `Request ${number}` },
  whole: { fr: 'Le dossier entier', en: 'The whole file' },
  due: { fr: 'Réponse attendue', en: 'Answer expected' },
  noDue: { fr: 'sans date limite', en: 'without a deadline' },
  inVersion: { fr: (number: number) => `version ${number}`, en: (number: number) => `version ${number}` },
  clockReset: {
    fr: 'Le délai de vérification s’arrête et repart de votre réponse.',
    en: 'The time of the check stops, and starts again at your answer.',
  },
  someone: { fr: 'personne effacée', en: 'erased person' },
  goThere: { fr: 'Ouvrir ce point du dossier', en: 'Open this item of the file' },
  // The office.
  listLead: {
    fr: 'Ce que la Mission a demandé à l’équipe, et ce qu’elle a répondu. Ce qui attend vient d’abord.',
    en: 'What the Mission asked the team, and what it answered. What waits comes first.',
  },
  none: { fr: 'Rien n’a encore été demandé.', en: 'Nothing was asked yet.' },
  newTitle: { fr: 'Nouvelle demande', en: 'New request' },
  item: { fr: 'À propos de', en: 'About' },
  reason: { fr: 'Ce que vous demandez', en: 'What you ask' },
  askQuestion: { fr: 'Une réponse, sans correction', en: 'An answer, without a correction' },
  message: { fr: 'Message à l’équipe', en: 'Message to the team' },
  until: { fr: 'Répondre avant la fin du', en: 'Answer by the end of' },
  clock: { fr: 'Délai de vérification de la complétude', en: 'Time of the completeness check' },
  continue: { fr: 'Il continue de courir', en: 'It goes on running' },
  reset: { fr: 'Il repart de la réponse de l’équipe', en: 'It starts again at the team’s answer' },
  send: { fr: 'Envoyer la demande', en: 'Send the request' },
  open: { fr: 'Ouvrir', en: 'Open' },
  again: { fr: 'Demander encore', en: 'Ask again' },
  sendAgain: { fr: 'Envoyer', en: 'Send' },
  close: { fr: 'Clore la demande', en: 'Close the request' },
  how: { fr: 'Comment', en: 'How' },
  lastWord: { fr: 'Un dernier mot', en: 'A last word' },
  closeNow: { fr: 'Clore', en: 'Close' },
  // The team.
  exchanges: { fr: 'Échanges avec la Mission', en: 'Exchanges with the Mission' },
  exchangesLead: {
    fr: 'Ce que la Mission vous demande, le plus pressé d’abord. Vous répondez ici ; elle en est prévenue.',
    en: 'What the Mission asks you, the most pressing first. You answer here; it is told.',
  },
  contact: {
    fr: (name: string) => `Votre interlocuteur à la Mission : ${name}.`,
    en: (name: string) => `Your contact at the Mission: ${name}.`,
  },
  openTitle: { fr: 'Ouvertes', en: 'Open' },
  closedTitle: { fr: 'Closes', en: 'Closed' },
  noneOpen: {
    fr: 'La Mission n’attend aucune réponse de vous.',
    en: 'The Mission waits for no answer of yours.',
  },
  late: { fr: 'En retard', en: 'Late' },
  yourAnswer: { fr: 'Votre réponse', en: 'Your answer' },
  answerAs: { fr: 'Vous répondez par', en: 'You answer with' },
  explained: { fr: 'une explication', en: 'an explanation' },
  corrected: {
    fr: (number: number) => `une correction, dans la version ${number}`,
    en: (number: number) => `a correction, in version ${number}`,
  },
  promised: {
    fr: 'une correction, dans la prochaine version que vous déposerez',
    en: 'a correction, in the next version you file',
  },
  answer: { fr: 'Répondre', en: 'Answer' },
  addAnswer: { fr: 'Compléter votre réponse', en: 'Add to your answer' },
  leadAnswers: {
    fr: 'Seul le responsable de la candidature répond. Préparez la réponse avec lui.',
    en: 'Only the team lead answers. Prepare the answer with them.',
  },
  fileAgain: {
    fr: 'Complétez le dossier puis déposez-le à nouveau : la nouvelle version répond à ce qui manquait.',
    en: 'Complete the file, then file it again: the new version answers what was missing.',
  },
  toFiling: { fr: 'Déposer une nouvelle version', en: 'File a new version' },
  // Withdrawing.
  withdraw: { fr: 'Retirer la candidature', en: 'Withdraw the candidature' },
  withdrawTitle: { fr: 'Retirer la candidature ?', en: 'Withdraw the candidature?' },
  withdrawLead: {
    fr: 'La candidature s’arrête et ne reprend pas. Les versions déposées, les échanges et l’historique restent ; les demandes ouvertes tombent.',
    en: 'The candidature stops and does not resume. The versions filed, the exchanges and the history stay; open requests fall.',
  },
  keep: { fr: 'Ne rien changer', en: 'Change nothing' },
  leadWithdraws: {
    fr: 'Seul le responsable de la candidature la retire.',
    en: 'Only the team lead withdraws it.',
  },
} as const;

/** The refusals of the review's forms, by code. */
export const requestRefusals: Readonly<Record<string, Said>> = {
  ...instructionRefusals,
  REASON_REQUIRED: { fr: 'Dites ce que vous demandez.', en: 'Say what you ask.' },
  MESSAGE_REQUIRED: { fr: 'Écrivez un message à l’équipe.', en: 'Write a message to the team.' },
  CLOCK_REQUIRED: { fr: 'Dites ce que devient le délai.', en: 'Say what becomes of the time.' },
  HOW_REQUIRED: { fr: 'Dites par quoi vous répondez.', en: 'Say with what you answer.' },
  ANSWER_REQUIRED: { fr: 'Écrivez votre explication.', en: 'Write your explanation.' },
  RESOLUTION_REQUIRED: { fr: 'Dites comment la demande se termine.', en: 'Say how the request ends.' },
  REQUEST_RESOLVED: { fr: 'Cette demande est déjà close.', en: 'This request is already closed.' },
  NO_CORRECTION_ASKED: {
    fr: 'C’est une question : répondez en mots.',
    en: 'This is a question: answer in words.',
  },
  VERSION_BEFORE_REQUEST: {
    fr: 'Cette version n’a pas été déposée depuis la demande.',
    en: 'This version was not filed since the request.',
  },
  NOT_ANSWERED: {
    fr: 'L’équipe n’a pas encore répondu : la demande peut seulement être retirée.',
    en: 'The team has not answered yet: the request can only be withdrawn.',
  },
};
