import { type ThreadWording, threadRefusals } from '#intake/parts.tsx';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { fundingRefusals } from '../core/refusals.messages.ts';

export const reasonNames = {
  question: { fr: 'Une réponse à une question', en: 'An answer to a question' },
  missing: { fr: 'Un document', en: 'A document' },
  incorrect: { fr: 'Une correction du formulaire', en: 'A correction to the form' },
} as const;

export const exchangeWords = {
  lead: {
    fr: 'Les messages entre le gestionnaire et le demandeur. Cette page n’est pas publique.',
    en: 'The messages between the manager and the applicant. Nothing on this page is published.',
  },
  none: { fr: 'Le gestionnaire n’a posé aucune question.', en: 'The manager has not asked anything.' },
  request: {
    fr: (number: number) => `Demande de complément ${number}`,
    en: (number: number) => `Request ${number}`,
  },
  expected: { fr: 'Complément attendu', en: 'Information needed' },
  message: { fr: 'Message au demandeur', en: 'Message to the applicant' },
  again: { fr: 'Relancer le demandeur', en: 'Follow up with the applicant' },
  sent: { fr: 'Votre message est enregistré.', en: 'Your message is saved.' },
  corrected: { fr: 'La correction est enregistrée.', en: 'The correction is saved.' },
  correctionLead: {
    fr: 'Vous pouvez tout corriger. Les plafonds de l’appel sont vérifiés de nouveau, et le gestionnaire verra les changements.',
    en: 'You can correct anything. The call’s limits are checked again, and the manager will see the changes.',
  },
  termsWouldLapse: {
    fr: 'Si vous changez d’organisation, de volet, d’instrument ou de montant demandé, le gestionnaire devra réexaminer la demande.',
    en: 'If you change the organisation, track, instrument or amount requested, the manager will have to review the application again.',
  },
  termsLapsed: {
    fr: 'Cette correction a mis fin aux conditions proposées auparavant.',
    en: 'This correction cancelled the terms proposed before it.',
  },
  attachBelow: {
    fr: 'Pour joindre un fichier, utilisez « Ajouter un document » sous le formulaire.',
    en: 'To attach a file, use “Add a document” below the form.',
  },
  attachFirst: {
    fr: 'Joignez vos documents avant de modifier le formulaire : cet envoi ne l’enregistre pas.',
    en: 'Attach your documents before editing the form, because attaching them does not save it.',
  },
  sendCorrection: { fr: 'Envoyer la correction', en: 'Send the correction' },
  corrections: { fr: 'Corrections de la demande', en: 'Corrections to the application' },
} as const;

export const wording: ThreadWording = {
  states: {
    asked: { fr: 'En attente du demandeur', en: 'Waiting for the applicant' },
    answered: { fr: 'En attente du gestionnaire', en: 'Waiting for the manager' },
    resolved: { fr: 'Clôturée', en: 'Closed' },
  },
  turns: {
    asked: { fr: 'Message du gestionnaire', en: 'Message from the manager' },
    explained: { fr: 'Réponse du demandeur', en: 'Reply from the applicant' },
    corrected: { fr: 'Correction du demandeur', en: 'Correction from the applicant' },
    resolved: { fr: 'Clôture par le gestionnaire', en: 'Closed by the manager' },
  },
  deadline: (due, _days, lang) => `${lang === 'fr' ? 'le' : 'on'} ${formatPartialDate(due, lang)}`,
};

export const exchangeMails = {
  asked: {
    fr: 'Le gestionnaire vous demande un complément :\n{text}',
    en: 'The manager needs more information:\n{text}',
  },
  askedBy: {
    fr: 'Le gestionnaire vous demande un complément d’ici le {day} :\n{text}',
    en: 'The manager needs more information by {day}:\n{text}',
  },
  closed: {
    fr: 'Le gestionnaire a clôturé une demande de complément. {text}',
    en: 'The manager has closed a request. {text}',
  },
  answered: {
    fr: 'Le demandeur a répondu à votre message.\n{text}',
    en: 'The applicant has replied to your message.\n{text}',
  },
  attached: {
    fr: 'Le demandeur a joint un document à sa demande.',
    en: 'The applicant has attached a document to the application.',
  },
  termsLapsed: {
    fr: 'Le demandeur a changé d’organisation, de volet, d’instrument ou de montant demandé. Les conditions proposées ne valent plus : proposez-en de nouvelles.',
    en: 'The applicant has changed the organisation, track, instrument or amount requested. The proposed terms no longer apply: propose new ones.',
  },
  corrected: { fr: 'Le demandeur a corrigé sa demande.', en: 'The applicant has corrected the application.' },
} as const;

export const exchangeRefusals = {
  ...fundingRefusals,
  ...threadRefusals,
  MESSAGE_REQUIRED: { fr: 'Saisissez un message.', en: 'Enter a message.' },
  ANSWER_REQUIRED: {
    fr: 'Saisissez une réponse ou joignez un fichier.',
    en: 'Enter a reply or attach a file.',
  },
  NOT_ANSWERED: {
    fr: 'Le demandeur n’a pas encore répondu : la demande de complément peut seulement être retirée.',
    en: 'The applicant has not replied yet, so the only way to close this request is to withdraw it.',
  },
  ALREADY_DECIDED: {
    fr: 'La décision est prise : le formulaire ne peut plus être corrigé.',
    en: 'The decision has been made: the form can no longer be corrected.',
  },
  NO_CORRECTION_ASKED: {
    fr: 'Vous ne pouvez corriger ce dossier qu’à la demande du gestionnaire, et avant la décision.',
    en: 'You can only correct this application if the manager asks you to, and before a decision is made.',
  },
} as const;
