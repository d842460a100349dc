import { completenessRefusals, threadRefusals, threadWords } from '#intake/parts.tsx';
import type { RequestState, TurnKind } from '#intake/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import { instructionRefusals } from '../../core/office.messages.ts';

export const requestStates: Readonly<Record<RequestState, Said>> = {
  asked: { fr: 'En attente de l’équipe', en: 'Waiting for the team' },
  promised: { fr: 'En attente de la prochaine version', en: 'Waiting for the next version' },
  answered: { fr: 'En attente de la direction du programme', en: 'Waiting for the programme office' },
  resolved: { fr: 'Clôturée', en: 'Closed' },
};

/** Who speaks, and what they do, before the name and the moment. */
export const turnNames: Readonly<Record<TurnKind, Said>> = {
  asked: { fr: 'Demande de la direction du programme', en: 'Request from the programme office' },
  explained: { fr: 'Explication de l’équipe', en: 'Explanation from the team' },
  promised: {
    fr: 'L’équipe corrigera dans la prochaine version',
    en: 'The team will make the correction in the next version',
  },
  corrected: { fr: 'Correction de l’équipe', en: 'Correction from the team' },
  filed: { fr: 'L’équipe a déposé une nouvelle version', en: 'The team submitted a new version' },
  resolved: { fr: 'Clôture par la direction du programme', en: 'Closed by the programme office' },
};

export const requestWords = {
  ...threadWords,
  whole: { fr: 'Le dossier entier', en: 'The whole application' },
  clockReset: {
    fr: 'Le délai de vérification est suspendu. Il recommencera à courir à la date de votre réponse.',
    en: 'The time limit for the application check is on hold. It restarts when you reply.',
  },
  goThere: { fr: 'Ouvrir ce point du dossier', en: 'Go to this item in the application' },
  // The office.
  listLead: {
    fr: 'Les demandes envoyées à l’équipe et ses réponses. Les demandes en attente sont affichées en premier.',
    en: 'Requests sent to the team, and its replies. Open requests are listed first.',
  },
  item: { fr: 'À propos de', en: 'About' },
  askQuestion: { fr: 'Question, sans correction à apporter', en: 'Question, no correction needed' },
  message: { fr: 'Message à l’équipe', en: 'Message to the team' },
  clock: { fr: 'Délai de vérification du dossier', en: 'Time limit for the application check' },
  continue: { fr: 'Le délai continue de courir', en: 'The time limit keeps running' },
  reset: {
    fr: 'Le délai recommence à courir dès la réponse de l’équipe',
    en: 'The time limit restarts when the team replies',
  },
  again: { fr: 'Relancer l’équipe', en: 'Ask again' },
  // The team.
  exchanges: {
    fr: 'Échanges avec la direction du programme',
    en: 'Messages to and from the programme office',
  },
  exchangesLead: {
    fr: 'Les demandes de la direction du programme, par ordre d’urgence. La direction du programme est prévenue dès que vous répondez.',
    en: 'Requests from the programme office, most urgent first. The office is notified when you reply.',
  },
  contact: {
    fr: (name: string) => `Votre interlocuteur à la direction du programme : ${name}.`,
    en: (name: string) => `Your contact at the programme office: ${name}.`,
  },
  openTitle: { fr: 'Demandes ouvertes', en: 'Open requests' },
  closedTitle: { fr: 'Demandes clôturées', en: 'Closed requests' },
  noneOpen: {
    fr: 'Aucune demande n’attend votre réponse.',
    en: 'You have no requests to answer.',
  },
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
  leadAnswers: {
    fr: 'Seul le responsable de l’équipe peut répondre. Préparez la réponse avec lui.',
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
    fr: 'Seul le responsable de l’équipe peut la retirer.',
    en: 'Only the team lead can withdraw the application.',
  },
} as const;

/** The refusals of the review's forms, by code. */
export const requestRefusals: Readonly<Record<string, Said>> = {
  ...threadRefusals,
  ...completenessRefusals,
  ...instructionRefusals,
  MESSAGE_REQUIRED: { fr: 'Saisissez un message pour l’équipe.', en: 'Enter a message for the team.' },
  HOW_REQUIRED: { fr: 'Choisissez le type de réponse.', en: 'Choose the type of reply.' },
  ANSWER_REQUIRED: { fr: 'Saisissez votre explication.', en: 'Enter your explanation.' },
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
    en: 'The team has not replied yet, so you can only withdraw the request.',
  },
};
