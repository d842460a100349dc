// The visitor's form and page, and the company's.
import { counted } from '#kit/base/grammar.ts';
import type { Said } from '#kit/base/i18n.ts';
import { limits, type Outcome, type Stage } from './rules.ts';

export const requestWords = {
  meeting: { fr: 'Demander un rendez-vous', en: 'Ask for a meeting' },
  meetAt: {
    fr: (show: string) => `Je souhaite vous rencontrer à l’occasion de « ${show} ».`,
    en: (show: string) => `I would like to meet you at ${show}.`,
  },
  meetAfter: {
    fr: (show: string) => `Je souhaite échanger avec vous à la suite de « ${show} ».`,
    en: (show: string) => `I would like to talk with you following ${show}.`,
  },
  lead: {
    fr: 'Confirmez votre demande par courriel. Chaque organisation qui la reçoit accepte ou décline. Vos adresses ne sont échangées que si elle accepte.',
    en: 'Confirm your request by e-mail. Each organisation that receives it accepts or declines. Your addresses are exchanged only if it accepts.',
  },
  companies: { fr: 'Organisations à contacter', en: 'Organisations to contact' },
  atMost: {
    fr: `${limits.companiesPerRequest} au plus par demande.`,
    en: `No more than ${limits.companiesPerRequest} in one request.`,
  },
  privacy: {
    fr: (months: number) =>
      `Votre nom, votre organisation et votre message sont lus par l’équipe et par ces organisations. Ils sont effacés ${months} mois après la dernière réponse, ou dès que vous le demandez.`,
    en: (months: number) =>
      `The team and these organisations read your name, organisation and message. They are erased ${months} months after the last answer, or as soon as you ask.`,
  },
  noneNamed: {
    fr: 'Choisissez dans l’annuaire les organisations à contacter.',
    en: 'Choose the organisations to contact in the directory.',
  },
  notAsked: {
    fr: (names: string) => `Ne reçoit pas de demandes : ${names}.`,
    en: (names: string) => `Not taking requests: ${names}.`,
  },
  unknown: {
    fr: (count: number) =>
      `${counted(count, 'fr', 'organisation introuvable', 'organisations introuvables')} dans l’annuaire.`,
    en: (count: number) => `${counted(count, 'en', 'organisation')} could not be found in the directory.`,
  },
  checkMail: {
    fr: (days: number) =>
      `Il reste une étape : ouvrez sous ${days} jours le lien que nous venons de vous envoyer par courriel. Rien n’est transmis avant.`,
    en: (days: number) =>
      `One step left: within ${days} days, open the link that we have just emailed you. Nothing is passed on until then.`,
  },
  erased: { fr: 'Vos données sont effacées.', en: 'Your data has been erased.' },
  confirmTitle: { fr: 'Confirmez votre demande', en: 'Confirm your request' },
  confirmLead: {
    fr: 'Personne ne l’a encore reçue.',
    en: 'Nobody has received it yet.',
  },
  confirm: { fr: 'Confirmer et envoyer', en: 'Confirm and send' },
  correct: { fr: 'Corriger la demande', en: 'Correct the request' },
  save: { fr: 'Enregistrer', en: 'Save' },
  title: { fr: 'Vos mises en relation', en: 'Your introductions' },
  statusLead: {
    fr: 'Chaque réponse s’affiche ici et vous est envoyée par courriel. Ce lien est personnel : ne le partagez pas.',
    en: 'Each answer appears here and is emailed to you. This link is personal: do not share it.',
  },
  linkGone: {
    fr: 'Ce lien ne fonctionne plus : la demande n’a pas été confirmée à temps, ses données ont été effacées, ou il ne vous est plus destiné.',
    en: 'This link no longer works: the request was not confirmed in time, its data was erased, or it is no longer meant for you.',
  },
  teamMessage: { fr: 'Message de l’équipe', en: 'The team’s message' },
  withdraw: { fr: 'Retirer', en: 'Withdraw' },
  withdrawAll: { fr: 'Retirer toutes les demandes en attente', en: 'Withdraw all pending requests' },
  erase: { fr: 'Effacer mes données', en: 'Erase my data' },
  eraseEffect: {
    fr: 'Votre nom, votre adresse et vos messages sont effacés de toutes vos demandes à ce territoire, et celles qui attendent sont closes. Les recherches que vous y suivez à cette adresse sont effacées aussi : leur courriel mensuel s’arrête. Les courriels déjà reçus par une organisation restent chez elle.',
    en: 'Your name, address and messages are erased from all your requests to this territory, and pending ones are closed. The searches that you follow here at this address are erased too, so their monthly email stops. An organisation keeps the emails that it has already received.',
  },
  eraseUnconfirmed: {
    fr: 'Cette demande est effacée sans être envoyée.',
    en: 'This request is erased without being sent.',
  },
  eraseNow: { fr: 'Effacer définitivement', en: 'Erase permanently' },
  whatCame: { fr: 'Qu’en est-il sorti ?', en: 'What came of it?' },
  yourOutcome: {
    fr: (outcome: string) => `Votre réponse : ${outcome}`,
    en: (outcome: string) => `Your answer: ${outcome}`,
  },
  changeOutcome: { fr: 'Modifier la réponse', en: 'Change the answer' },
  notKnownYet: { fr: 'Je ne sais pas encore', en: 'I do not know yet' },
} as const;

export const companySideWords = {
  linkTitle: { fr: 'Demande de mise en relation', en: 'Request for an introduction' },
  none: {
    fr: 'Aucune demande pour l’instant. Un visiteur peut en envoyer une depuis votre page publique.',
    en: 'No requests yet. A visitor can send one from your public page.',
  },
  closed: {
    fr: 'Cette demande a été retirée ou close. Vous n’avez rien à faire.',
    en: 'This request was withdrawn or closed. There is nothing to do.',
  },
  fromTeam: { fr: 'Proposée par l’équipe', en: 'Suggested by the team' },
  acceptEffect: {
    fr: (email: string) =>
      `Si vous acceptez, cette personne reçoit votre adresse, ${email}, et vous recevez la sienne. Son identité n’a pas été vérifiée.`,
    en: (email: string) =>
      `If you accept, this person gets your address, ${email}, and you get theirs. Their identity has not been checked.`,
  },
  accept: { fr: 'Accepter', en: 'Accept' },
  decline: { fr: 'Décliner', en: 'Decline' },
  changeAnswer: { fr: 'Revenir sur votre décision', en: 'Change your decision' },
  declineEffect: {
    fr: 'Cette personne en est prévenue. Elle a déjà reçu votre adresse par courriel.',
    en: 'This person is told. They have already had your address by email.',
  },
  preference: { fr: 'Recevoir des demandes', en: 'Receiving requests' },
  takes: {
    fr: 'Les visiteurs de l’annuaire peuvent vous demander une mise en relation.',
    en: 'Visitors to the directory can ask to be introduced to you.',
  },
  refuses: {
    fr: 'Vous refusez toutes les demandes : votre page n’a plus de bouton pour en envoyer.',
    en: 'You refuse all requests: your page has no button to send one.',
  },
  refuseAll: { fr: 'Refuser toutes les demandes', en: 'Refuse all requests' },
  takeAgain: { fr: 'Recevoir de nouveau les demandes', en: 'Take requests again' },
  askManager: { fr: 'Un responsable peut changer ce choix.', en: 'A manager can change this.' },
  toAnswer: {
    fr: (person: string) => `${person} souhaite vous contacter`,
    en: (person: string) => `${person} would like to get in touch`,
  },
  answer: { fr: 'Répondre', en: 'Answer' },
  toReport: {
    fr: (person: string) => `Qu’a donné la mise en relation avec ${person} ?`,
    en: (person: string) => `What came of the introduction to ${person}?`,
  },
} as const;

export const stageNames: Readonly<Record<Stage, Said>> = {
  unconfirmed: { fr: 'À confirmer', en: 'To be confirmed' },
  team: { fr: 'Chez l’équipe', en: 'With the team' },
  company: { fr: 'En attente de réponse', en: 'Awaiting an answer' },
  accepted: { fr: 'Acceptée', en: 'Accepted' },
  declined: { fr: 'Déclinée', en: 'Declined' },
  refused: { fr: 'Non transmise', en: 'Not forwarded' },
  withdrawn: { fr: 'Retirée', en: 'Withdrawn' },
  closed: { fr: 'Close sans réponse', en: 'Closed without an answer' },
};

export const outcomeNames: Readonly<Record<Outcome, Said>> = {
  nothing: { fr: 'Rien', en: 'Nothing' },
  meeting: { fr: 'Un rendez-vous', en: 'A meeting' },
  contract: { fr: 'Un contrat', en: 'A contract' },
  investment: { fr: 'Un investissement', en: 'An investment' },
};

export const requestRefusals = {
  TOO_MANY_COMPANIES: {
    fr: `Choisissez ${limits.companiesPerRequest} organisations au plus.`,
    en: `Choose no more than ${limits.companiesPerRequest} organisations.`,
  },
  NO_COMPANY: { fr: 'Choisissez au moins une organisation.', en: 'Choose at least one organisation.' },
  COMPANY_UNAVAILABLE: {
    fr: 'Une des organisations choisies ne peut pas être contactée. Vérifiez la liste, puis envoyez de nouveau.',
    en: 'One of the chosen organisations cannot be contacted. Check the list, then send again.',
  },
  NO_LONGER_OPEN: {
    fr: 'Cette demande a changé entre-temps : rien n’a été enregistré.',
    en: 'This request has changed in the meantime, so nothing was saved.',
  },
  ANSWERED_MEANWHILE: {
    fr: 'Quelqu’un a répondu à cette demande entre-temps. Sa réponse est affichée ci-dessous.',
    en: 'Somebody has answered this request in the meantime. Their answer is shown below.',
  },
} as const;

export const showWords = {
  cancelled: {
    fr: (show: string) => `La mission « ${show} » est annulée : aucun rendez-vous n’y aura lieu.`,
    en: (show: string) => `The mission “${show}” is cancelled, so no meeting will take place there.`,
  },
  ended: {
    fr: (show: string) => `La mission « ${show} » est terminée.`,
    en: (show: string) => `The mission “${show}” is over.`,
  },
  absent: {
    fr: (show: string, names: readonly string[]) =>
      `${names.join(', ')} ne ${names.length > 1 ? 'participeront' : 'participera'} pas à la mission « ${show} ».`,
    en: (show: string, names: readonly string[]) =>
      `${names.join(', ')} will not be on the mission “${show}”.`,
  },
  stand: { fr: (stand: string) => `Stand ${stand}`, en: (stand: string) => `Stand ${stand}` },
  notInDelegation: {
    fr: 'Cette organisation ne figure pas dans la délégation.',
    en: 'This organisation is not listed in the delegation.',
  },
} as const;
