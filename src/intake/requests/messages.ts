import type { Said } from '#kit/base/i18n.ts';
import type { RequestReason, Resolution } from './rules.ts';

export const reasonNames: Readonly<Record<RequestReason, Said>> = {
  question: { fr: 'Question', en: 'Question' },
  incorrect: { fr: 'À corriger : inexact', en: 'Correction needed: inaccurate' },
  incomplete: { fr: 'À corriger : incomplet', en: 'Correction needed: incomplete' },
  outdated: { fr: 'À corriger : périmé', en: 'Correction needed: out of date' },
  missing: { fr: 'Manquant', en: 'Missing' },
  recommendation: { fr: 'Recommandation', en: 'Recommendation' },
  message: { fr: 'Message du candidat', en: 'Message from the applicant' },
};

export const resolutionNames: Readonly<Record<Resolution, Said>> = {
  modification: { fr: 'Le dossier a été corrigé', en: 'The application was corrected' },
  explanation: { fr: 'L’explication suffit', en: 'The explanation is sufficient' },
  withdrawn: { fr: 'La demande est retirée', en: 'The request is withdrawn' },
};

export const threadWords = {
  request: { fr: (number: number) => `Demande ${number}`, en: (number: number) => `Request ${number}` },
  due: { fr: 'Réponse attendue', en: 'Reply due' },
  inVersion: { fr: (number: number) => `version ${number}`, en: (number: number) => `version ${number}` },
  someone: { fr: 'compte supprimé', en: 'deleted account' },
  none: { fr: 'Aucune demande pour l’instant.', en: 'No requests yet.' },
  newTitle: { fr: 'Nouvelle demande', en: 'New request' },
  reason: { fr: 'Type de demande', en: 'Type of request' },
  until: { fr: 'Date limite de réponse', en: 'Reply deadline' },
  send: { fr: 'Envoyer la demande', en: 'Send the request' },
  sendAgain: { fr: 'Envoyer', en: 'Send' },
  close: { fr: 'Clore la demande', en: 'Close the request' },
  how: { fr: 'Motif de clôture', en: 'Reason for closing' },
  lastWord: { fr: 'Commentaire', en: 'Comment' },
  closeNow: { fr: 'Clore', en: 'Close' },
  late: { fr: 'En retard', en: 'Late' },
  yourAnswer: { fr: 'Votre réponse', en: 'Your answer' },
  answer: { fr: 'Répondre', en: 'Answer' },
  addAnswer: { fr: 'Compléter votre réponse', en: 'Add to your answer' },
} as const;

export const messageWords = {
  thread: { fr: (number: number) => `Message ${number}`, en: (number: number) => `Message ${number}` },
  write: { fr: 'Écrire au gestionnaire', en: 'Write to the manager' },
  yourMessage: { fr: 'Votre message', en: 'Your message' },
  send: { fr: 'Envoyer le message', en: 'Send the message' },
  waiting: { fr: 'En attente du gestionnaire', en: 'Waiting for the manager' },
  closed: { fr: 'Échange clos', en: 'Thread closed' },
  reply: { fr: 'Réponse du gestionnaire', en: 'Reply from the manager' },
  replyHint: {
    fr: 'Laissez vide pour clore sans répondre. Le candidat peut écrire de nouveau.',
    en: 'Leave blank to close without a reply. The applicant can write again.',
  },
  replyAndClose: { fr: 'Répondre et clore', en: 'Reply and close' },
  task: { fr: 'Répondre au message', en: 'Reply to the message' },
} as const;

export const threadRefusals = {
  REASON_REQUIRED: { fr: 'Choisissez le type de demande.', en: 'Choose the type of request.' },
  RESOLUTION_REQUIRED: { fr: 'Choisissez le motif de clôture.', en: 'Choose the reason for closing.' },
  REQUEST_RESOLVED: { fr: 'Cette demande est déjà clôturée.', en: 'This request is already closed.' },
  TOO_LONG: { fr: 'Ce texte est trop long.', en: 'This text is too long.' },
  DUE_PAST: { fr: 'Cette date est déjà passée.', en: 'This date is in the past.' },
} as const;
