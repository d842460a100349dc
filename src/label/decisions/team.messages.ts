import type { Said } from '#kit/base/i18n.ts';
import type { DecisionOutcome } from '../model/advice.rules.ts';

/** What the team that carries a candidature reads of the decisions on it, and what it may answer. */
export const teamDecisionWords = {
  title: { fr: 'La décision', en: 'The decision' },
  none: { fr: 'Pas encore de décision', en: 'No decision yet' },
  noneHint: {
    fr: 'Vous êtes prévenus ici dès qu’une décision est prise, ou avant si elle risque de vous être défavorable.',
    en: 'You are told here as soon as a decision is taken, or before if it may go against you.',
  },
  decision: {
    fr: (number: number) => `Décision n° ${number}`,
    en: (number: number) => `Decision no. ${number}`,
  },
  takenOn: {
    fr: (day: string, capacity: string) => `Prise le ${day}. Auteur : ${capacity}.`,
    en: (day: string, capacity: string) => `Taken on ${day}. Author: ${capacity}.`,
  },
  advice: { fr: 'L’avis du comité d’experts', en: 'The advice of the committee of experts' },
  intended: { fr: 'Une décision défavorable est envisagée', en: 'An unfavourable decision is intended' },
  intendedHint: {
    fr: (outcome: string, day: string) =>
      `Décision envisagée : ${outcome}. Rien n’est décidé. Vous pouvez répondre jusqu’au ${day} inclus.`,
    en: (outcome: string, day: string) =>
      `Intended decision: ${outcome}. Nothing is decided. You may answer up to and including ${day}.`,
  },
  stillOpen: {
    fr: 'Le délai est passé, mais rien n’est encore décidé : vous pouvez toujours répondre.',
    en: 'The time has passed, but nothing is decided yet: you may still answer.',
  },
  yourReply: { fr: 'Votre réponse', en: 'Your answer' },
  yourReplyHint: {
    fr: 'Une seule réponse, définitive : la décision peut être prise dès que vous l’avez envoyée.',
    en: 'One answer, final: the decision may be taken as soon as you have sent it.',
  },
  sendReply: { fr: 'Envoyer la réponse', en: 'Send the answer' },
  repliedOn: {
    fr: (moment: string) => `Envoyée le ${moment}.`,
    en: (moment: string) => `Sent on ${moment}.`,
  },
  leadOnly: {
    fr: 'Seul le responsable de la candidature répond et fait un recours.',
    en: 'Only the lead of the candidature answers and appeals.',
  },
  appeals: { fr: 'Recours gracieux', en: 'Informal appeal' },
  appealOn: { fr: (moment: string) => `Reçu le ${moment}`, en: (moment: string) => `Received on ${moment}` },
  yourAppeal: { fr: 'Votre recours', en: 'Your appeal' },
  yourAppealHint: {
    fr: 'Ce que vous contestez, et pourquoi. L’autorité qui a décidé vous répond.',
    en: 'What you contest, and why. The authority that decided answers you.',
  },
  sendAppeal: { fr: 'Envoyer le recours', en: 'Send the appeal' },
  late: {
    fr: (day: string) =>
      `Le délai est passé : le dernier jour était le ${day} (article R421-1 du code de justice administrative). Une lettre envoyée maintenant est conservée, mais n’ouvre pas de recours.`,
    en: (day: string) =>
      `The time has passed: the last day was ${day} (article R421-1 of the code of administrative justice). A letter sent now is kept, but opens no appeal.`,
  },
  keptLate: {
    fr: (day: string) =>
      `Hors délai : le dernier jour était le ${day} (article R421-1 du code de justice administrative). La lettre est conservée.`,
    en: (day: string) =>
      `Out of time: the last day was ${day} (article R421-1 of the code of administrative justice). The letter is kept.`,
  },
  pending: {
    fr: (day: string, left: number) =>
      `En attente de réponse. Sans réponse le ${day}, il est rejeté (article L411-7 du code des relations entre le public et l’administration) ; ${left === 1 ? 'reste 1 jour' : `restent ${left} jours`}.`,
    en: (day: string, left: number) =>
      `Waiting for an answer. Without one on ${day}, it is dismissed (article L411-7 of the code of relations between the public and the administration); ${left === 1 ? '1 day' : `${left} days`} left.`,
  },
  silent: {
    fr: (since: string, court: string) =>
      `Sans réponse, rejeté depuis le ${since}. Tribunal administratif : jusqu’au ${court} inclus.`,
    en: (since: string, court: string) =>
      `Unanswered, dismissed since ${since}. Administrative court: up to and including ${court}.`,
  },
  dismissed: {
    fr: (court: string) => `Rejeté. Tribunal administratif : jusqu’au ${court} inclus.`,
    en: (court: string) => `Dismissed. Administrative court: up to and including ${court}.`,
  },
  upheld: { fr: 'Accueilli.', en: 'Upheld.' },
  decideAnew: {
    fr: (state: string) => `La candidature est « ${state} » : une nouvelle décision peut être prise.`,
    en: (state: string) => `The candidature is “${state}”: a new decision may be taken.`,
  },
  goesOn: {
    fr: (state: string) =>
      `La candidature est « ${state} » : elle suit son cours, et une nouvelle décision viendra au bout.`,
    en: (state: string) =>
      `The candidature is “${state}”: it goes on its way, and a new decision comes at the end of it.`,
  },
  noWay: {
    fr: (state: string) =>
      `La candidature reste « ${state} » : le processus de l’appel ne prévoit pas d’en sortir par une nouvelle décision. Il faut une nouvelle candidature, ou une étape de plus dans le processus.`,
    en: (state: string) =>
      `The candidature stays “${state}”: the process of the call has no way out of it by a new decision. It takes a new candidature, or one more step in the process.`,
  },
  credential: { fr: 'Vérifier l’attestation du label', en: 'Check the label’s credential' },
  publicTitle: { fr: 'La décision', en: 'The decision' },
  more: { fr: 'Recours, réponse et acte', en: 'Appeal, answer and act' },
} as const;

export const teamDecisionRefusals = {
  ALREADY_REPLIED: { fr: 'Votre réponse est déjà envoyée.', en: 'Your answer is already sent.' },
  NOTHING_INTENDED: { fr: 'Aucune décision n’attend votre réponse.', en: 'No decision awaits your answer.' },
  DECIDED_MEANWHILE: {
    fr: 'La décision a été prise entre-temps. Vous pouvez faire un recours.',
    en: 'The decision was taken meanwhile. You may appeal.',
  },
  ALREADY_APPEALED: {
    fr: 'Un recours gracieux est déjà déposé contre cette décision.',
    en: 'An informal appeal was already made against this decision.',
  },
  TEXT_REQUIRED: { fr: 'Écrivez votre texte.', en: 'Write your text.' },
  TEXT_TOO_LONG: { fr: 'Votre texte dépasse 20 000 signes.', en: 'Your text is over 20,000 characters.' },
} as const;

/** What was decided, as a sentence ends: « … : label accordé ». */
export const outcomeNames: Readonly<Record<DecisionOutcome, Said>> = {
  labelled: { fr: 'label accordé', en: 'label granted' },
  sent_back: { fr: 'renvoi en co-construction, avec recommandations', en: 'sent back, with recommendations' },
  refused: { fr: 'label refusé', en: 'label refused' },
  confirmed: { fr: 'label confirmé', en: 'label confirmed' },
  revoked: { fr: 'label retiré', en: 'label withdrawn' },
  not_confirmed: { fr: 'label retiré', en: 'label withdrawn' },
};

/** What a decision tells the candidate, on the page, in the message and on paper. */
export const noticeWords = {
  reasonsFor: { fr: 'Pourquoi', en: 'Why' },
  reasonsAgainst: { fr: 'Pourquoi non', en: 'Why not' },
  criterion: {
    fr: (key: string, name: string) => `${key}, ${name}`,
    en: (key: string, name: string) => `${key}, ${name}`,
  },
  recommendations: { fr: 'Recommandations', en: 'Recommendations' },
  considerations: { fr: 'Autres motifs', en: 'Other reasons' },
  until: {
    fr: (day: string) => `Le label vaut jusqu’au ${day}.`,
    en: (day: string) => `The label holds until ${day}.`,
  },
  untilUnknown: {
    fr: 'La durée du label n’est pas fixée par l’appel.',
    en: 'The call does not say how long the label holds.',
  },
  appeals: { fr: 'Voies et délais de recours', en: 'How to appeal, and until when' },
  informal: {
    fr: (day: string) =>
      `Recours gracieux, auprès de l’autorité qui a décidé : jusqu’au ${day} inclus (article L411-2 du code des relations entre le public et l’administration). Il interrompt le délai du recours contentieux.`,
    en: (day: string) =>
      `Informal appeal (“recours gracieux”) to the authority that decided: up to and including ${day} (article L411-2 of the code of relations between the public and the administration). It interrupts the time to go to court.`,
  },
  court: {
    fr: (day: string) =>
      `Recours contentieux, devant le tribunal administratif : jusqu’au ${day} inclus (article R421-1 du code de justice administrative).`,
    en: (day: string) =>
      `Before the administrative court: up to and including ${day} (article R421-1 of the code of administrative justice).`,
  },
  basis: {
    fr: (number: number, outcome: string) =>
      `Décision n° ${number} : ${outcome}. Ses motifs sont sur cette page.`,
    en: (number: number, outcome: string) =>
      `Decision no. ${number}: ${outcome}. Its reasons are on this page.`,
  },
} as const;
