import type { ThreadWording } from '#intake/parts.tsx';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { registrationRefusals } from '#kit/fields/registration.messages.ts';
import { refusals } from '../core/messages.ts';
import { winnerRefusals } from '../winners/messages.ts';

export const applicationWords = {
  apply: { fr: 'Déposer une candidature', en: 'Apply' },
  filedAs: { fr: 'Déposée sous le nom « {text} ».', en: 'Submitted under the name “{text}”.' },
  applyLead: {
    fr: 'Votre brouillon n’est lu que par votre entreprise. Une fois déposée, la candidature est lue par l’équipe et par son jury. Seul le nom des lauréats est publié.',
    en: 'Only your company can read your draft. Once submitted, the application is read by the team and its jury. Only the winners’ names are published.',
  },
  fileFor: { fr: 'Déposer pour une entreprise', en: 'Apply for a company' },
  fileForLead: {
    fr: 'Pour une candidature reçue autrement, même après le dernier jour.',
    en: 'For an application received some other way, even after the last day.',
  },
  actor: { fr: 'Organisation de l’annuaire', en: 'Organisation in the directory' },
  actorHint: { fr: 'Son nom, ou le lien vers sa page.', en: 'Its name, or the link to its page.' },
  contact: { fr: 'Courriel du contact', en: 'Contact’s email' },
  contactHint: {
    fr: 'Il reçoit le récépissé, les demandes et la décision.',
    en: 'The receipt, requests and the decision are sent there.',
  },
  submit: { fr: 'Déposer la candidature', en: 'Submit the application' },
  correct: { fr: 'Corriger la candidature', en: 'Correct the application' },
  saveCorrection: { fr: 'Déposer la correction', en: 'Submit the correction' },
  submitAgain: { fr: 'Déposer à nouveau', en: 'Submit again' },
  draftSaved: {
    fr: 'Le brouillon est enregistré. Il n’est pas encore déposé.',
    en: 'The draft is saved. It has not been submitted yet.',
  },
  received: {
    fr: 'La candidature est déposée. Vous pouvez télécharger son récépissé.',
    en: 'The application is submitted. You can download its receipt.',
  },
  receiptPdf: { fr: 'Récépissé (PDF)', en: 'Receipt (PDF)' },
  number: { fr: 'Numéro', en: 'Number' },
  filedAt: { fr: 'Déposée le', en: 'Submitted on' },
  filedByTeam: { fr: 'Déposée par l’équipe', en: 'Submitted by the team' },
  reason: { fr: 'Motif', en: 'Reason' },
  files: { fr: 'Documents', en: 'Documents' },
  saveAndAttach: { fr: 'Enregistrer et joindre un document', en: 'Save and attach a document' },
  attachElsewhere: {
    fr: 'Pour changer de fichier, ouvrez « Documents » sur la page de la candidature.',
    en: 'To change a file, open “Documents” on the application’s page.',
  },
  backToForm: { fr: 'Revenir au formulaire', en: 'Back to the form' },
  backToApplication: { fr: 'Revenir à la candidature', en: 'Back to the application' },
  deleteDraft: { fr: 'Supprimer le brouillon', en: 'Delete the draft' },
  answers: { fr: 'Réponses', en: 'Answers' },
  lastCorrection: { fr: 'Dernière correction', en: 'Latest correction' },
  requests: { fr: 'Demandes de l’équipe', en: 'Requests from the team' },
  withdraw: { fr: 'Retirer la candidature', en: 'Withdraw the application' },
  withdrawLead: {
    fr: 'Elle ne sera plus examinée. Elle peut être déposée à nouveau tant que l’appel est ouvert.',
    en: 'It will no longer be considered. It can be submitted again while the call is open.',
  },
  renounce: { fr: 'Renoncer à la place', en: 'Give up the place' },
  renounceLead: {
    fr: 'L’entreprise quitte les lauréats ou la liste d’attente. Sa place peut aller à une autre.',
    en: 'The company leaves the winners or the waiting list. Its place may go to another.',
  },
  reopen: { fr: 'Remettre à l’examen', en: 'Consider it again' },
  reopenLead: {
    fr: 'Pour corriger une décision ou un retrait. L’entreprise est prévenue, et vous pourrez décider à nouveau.',
    en: 'To correct a decision or a withdrawal. The company is told, and you can then decide again.',
  },
  link: { fr: 'Lier à une organisation', en: 'Link to an organisation' },
  changeLink: { fr: 'Changer d’organisation', en: 'Change the organisation' },
  whichOne: { fr: 'De quelle organisation s’agit-il ?', en: 'Which organisation is this?' },
  another: { fr: 'Une autre organisation de l’annuaire', en: 'Another organisation in the directory' },
  outside: { fr: 'Hors annuaire', en: 'Not in the directory' },
  toConfirm: { fr: 'À confirmer', en: 'To be confirmed' },
  linked: { fr: 'Dans l’annuaire', en: 'In the directory' },
  addAs: { fr: 'L’ajouter à l’annuaire, comme', en: 'Add it to the directory, as' },
  doNotAdd: { fr: 'Ne pas l’ajouter', en: 'Do not add it' },
  saveLink: { fr: 'Enregistrer le lien', en: 'Save the link' },
} as const;

export const threadWording: ThreadWording = {
  states: {
    asked: { fr: 'Réponse attendue', en: 'Awaiting a reply' },
    answered: { fr: 'Réponse reçue', en: 'Reply received' },
    resolved: { fr: 'Close', en: 'Closed' },
  },
  turns: {
    asked: { fr: 'Demande', en: 'Request' },
    explained: { fr: 'Réponse', en: 'Reply' },
    corrected: { fr: 'Candidature corrigée', en: 'Application corrected' },
    resolved: { fr: 'Clôture', en: 'Closed' },
  },
  deadline: (due, _, lang) => formatPartialDate(due, lang),
};

export const applicationMails = {
  received: {
    fr: (name: string, number: number, when: string) =>
      `La candidature de ${name} a été reçue le ${when}, sous le numéro ${number}.`,
    en: (name: string, number: number, when: string) =>
      `The application of ${name} was received on ${when}, with the number ${number}.`,
  },
  corrected: {
    fr: 'La correction de la candidature de {text} a été reçue.',
    en: 'The correction to the application of {text} was received.',
  },
  withdrawn: { fr: 'La candidature de {text} est retirée.', en: 'The application of {text} is withdrawn.' },
  renounced: { fr: '{text} renonce à sa place.', en: '{text} has given up its place.' },
  reopened: {
    fr: 'La candidature de {text} est de nouveau à l’examen. Toute décision précédente est annulée.',
    en: 'The application of {text} is being considered again. Any earlier decision is cancelled.',
  },
  asked: { fr: 'L’équipe vous écrit :\n{text}', en: 'The team writes:\n{text}' },
  due: { fr: 'Répondez au plus tard le {day}.', en: 'Reply by {day}.' },
} as const;

export const signUpHelp = {
  title: { fr: 'Votre entreprise a déjà un compte ?', en: 'Does your company already have an account?' },
  texts: [
    {
      fr: 'Connectez-vous avec l’adresse de ce compte : il sert pour tous les appels de ce site.',
      en: 'Sign in with that account’s email address. It works for every call on this site.',
    },
  ],
} as const;

export const applicationRefusals = {
  ...winnerRefusals,
  ...registrationRefusals,
  NAMESAKES: refusals.NAMESAKES,
  ACTOR_UNKNOWN: {
    fr: 'Aucune organisation de l’annuaire ne s’appelle « {text} ». Saisissez son nom complet, ou collez le lien vers sa page.',
    en: 'No organisation in the directory is called “{text}”. Enter its full name, or paste the link to its page.',
  },
  HAS_APPLIED: {
    fr: 'Cette organisation a déjà une candidature, sous le numéro {text}.',
    en: 'This organisation already has an application, with the number {text}.',
  },
  SIRET_INVALID: {
    fr: 'Saisissez un SIRET valide, de 14 chiffres.',
    en: 'Enter a valid 14-digit SIRET.',
  },
  SIRET_DIFFERS: {
    fr: 'Ce SIRET ne commence pas par le SIREN de « {text} ».',
    en: 'This SIRET does not start with the SIREN of “{text}”.',
  },
  ALREADY_FILED: {
    fr: 'Cette candidature vient d’être déposée. Ouvrez-la pour la corriger.',
    en: 'This application has just been submitted. Open it to correct it.',
  },
  NO_CORRECTION: {
    fr: 'Cette candidature ne peut plus être modifiée, sauf à la demande de l’équipe.',
    en: 'This application can no longer be changed, unless the team asks for it.',
  },
  LAST_FILE: {
    fr: 'Ce document est obligatoire. Joignez d’abord celui qui le remplace.',
    en: 'This document is required. Attach its replacement first.',
  },
  NOT_NOW: {
    fr: 'L’état de cette candidature ne le permet pas.',
    en: 'The status of this application does not allow this.',
  },
  REQUEST_RESOLVED: { fr: 'Cette demande est déjà close.', en: 'This request is already closed.' },
} as const;
