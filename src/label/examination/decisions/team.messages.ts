import { counted } from '#kit/base/grammar.ts';
import type { Said } from '#kit/base/i18n.ts';
import type { DecisionOutcome } from '../../model/advice.rules.ts';

/** What the team that carries a candidature reads of the decisions on it, and what it may answer. */
export const teamDecisionWords = {
  title: { fr: 'La décision', en: 'The decision' },
  none: { fr: 'Pas encore de décision', en: 'No decision yet' },
  noneHint: {
    fr: 'La décision s’affichera ici. Si une décision défavorable est envisagée, vous serez prévenus avant.',
    en: 'The decision will appear here. If an unfavourable decision is being considered, you will be notified first.',
  },
  renewalGranted: { fr: 'Le renouvellement est accordé', en: 'The renewal was granted' },
  renewalClosed: { fr: 'Cette demande est close', en: 'This request is closed' },
  earlierReasons: {
    fr: (number: number) => `Motifs de la décision n° ${number}`,
    en: (number: number) => `Reasons for decision no. ${number}`,
  },
  decision: {
    fr: (number: number) => `Décision n° ${number}`,
    en: (number: number) => `Decision no. ${number}`,
  },
  decisionOf: {
    fr: (day: string) => `Décision du ${day} (extrait, PDF)`,
    en: (day: string) => `Decision of ${day} (extract, PDF)`,
  },
  takenOn: {
    fr: (day: string, capacity: string) => `Prise le ${day}. Auteur : ${capacity}.`,
    en: (day: string, capacity: string) => `Taken on ${day}. Signed by: ${capacity}.`,
  },
  advice: { fr: 'L’avis du comité d’experts', en: 'The expert committee’s opinion' },
  intended: {
    fr: 'Une décision défavorable est envisagée',
    en: 'An unfavourable decision is being considered',
  },
  intendedHint: {
    fr: (outcome: string, day: string) =>
      `Décision envisagée : ${outcome}. Rien n’est décidé. Vous pouvez répondre jusqu’au ${day} inclus.`,
    en: (outcome: string, day: string) =>
      `Proposed decision: ${outcome}. Nothing has been decided yet. You can reply up to and including ${day}.`,
  },
  stillOpen: {
    fr: 'Le délai est passé, mais rien n’est encore décidé : vous pouvez toujours répondre.',
    en: 'The deadline has passed, but nothing has been decided yet. You can still reply.',
  },
  yourReply: { fr: 'Votre réponse', en: 'Your reply' },
  yourReplyHint: {
    fr: 'Vous ne pouvez répondre qu’une fois. La décision peut être prise dès l’envoi de votre réponse.',
    en: 'You can reply only once. The decision may be taken as soon as you send your reply.',
  },
  sendReply: { fr: 'Envoyer la réponse', en: 'Send the reply' },
  repliedOn: {
    fr: (moment: string) => `Envoyée le ${moment}.`,
    en: (moment: string) => `Sent on ${moment}.`,
  },
  leadOnly: {
    fr: 'Seul le responsable de l’équipe peut répondre ou faire un recours.',
    en: 'Only the team lead can reply or appeal.',
  },
  appeals: { fr: 'Recours gracieux', en: 'Informal appeal' },
  appealOn: { fr: (moment: string) => `Reçu le ${moment}`, en: (moment: string) => `Received on ${moment}` },
  yourAppeal: { fr: 'Votre recours', en: 'Your appeal' },
  yourAppealHint: {
    fr: 'Indiquez ce que vous contestez, et pourquoi. L’autorité qui a décidé vous répondra.',
    en: 'Explain what you are challenging and why. The deciding authority will reply.',
  },
  sendAppeal: { fr: 'Envoyer le recours', en: 'Send the appeal' },
  late: {
    fr: (day: string) =>
      `Le délai est passé : le dernier jour était le ${day} (article R421-1 du code de justice administrative). Une lettre envoyée maintenant est conservée, mais ne vaut pas recours.`,
    en: (day: string) =>
      `The deadline has passed: the last day was ${day} (article R421-1 of the French Code of Administrative Justice). A letter sent now is kept, but does not count as an appeal.`,
  },
  keptLate: {
    fr: (day: string) =>
      `Hors délai : le dernier jour était le ${day} (article R421-1 du code de justice administrative). La lettre est conservée.`,
    en: (day: string) =>
      `Received late: the last day was ${day} (article R421-1 of the French Code of Administrative Justice). The letter is kept.`,
  },
  pending: {
    fr: (day: string, left: number) =>
      `En attente de réponse. Sans réponse au ${day}, le recours est réputé rejeté (article L411-7 du code des relations entre le public et l’administration) ; il reste ${counted(left, 'fr', 'jour')}.`,
    en: (day: string, left: number) =>
      `Awaiting a reply. If there is none by ${day}, the appeal is deemed dismissed (article L411-7 of the French Code of Relations between the Public and the Administration). Time left: ${counted(left, 'en', 'day')}.`,
  },
  silent: {
    fr: (since: string, court: string) =>
      `Faute de réponse, le recours est réputé rejeté depuis le ${since}. Vous pouvez saisir le tribunal administratif jusqu’au ${court} inclus.`,
    en: (since: string, court: string) =>
      `As there was no reply, the appeal was deemed dismissed on ${since}. You can appeal to the administrative court up to and including ${court}.`,
  },
  dismissed: {
    fr: (court: string) =>
      `Recours rejeté. Vous pouvez saisir le tribunal administratif jusqu’au ${court} inclus.`,
    en: (court: string) =>
      `Appeal dismissed. You can appeal to the administrative court up to and including ${court}.`,
  },
  upheld: { fr: 'Recours accepté.', en: 'Appeal upheld.' },
  decideAnew: {
    fr: (state: string) => `La candidature a le statut « ${state} » : une nouvelle décision peut être prise.`,
    en: (state: string) => `The application’s status is “${state}”. A new decision can now be taken.`,
  },
  goesOn: {
    fr: (state: string) =>
      `La candidature a le statut « ${state} » : elle suit son cours jusqu’à une nouvelle décision.`,
    en: (state: string) =>
      `The application’s status is “${state}”. It will continue through the process until a new decision is taken.`,
  },
  noWay: {
    fr: (state: string) =>
      `La candidature garde le statut « ${state} » : l’appel ne prévoit pas de nouvelle décision à ce stade. Il faut déposer une nouvelle candidature ou ajouter une étape au processus.`,
    en: (state: string) =>
      `The application’s status is still “${state}”, and the call does not allow a new decision at this stage. Either a new application must be submitted or a step must be added to the process.`,
  },
  credential: { fr: 'Vérifier l’attestation du label', en: 'Check the label’s credential' },
  publicTitle: { fr: 'La décision', en: 'The decision' },
  more: { fr: 'Voir la décision et les recours', en: 'View the decision and appeals' },
} as const;

export const teamDecisionRefusals = {
  ALREADY_REPLIED: { fr: 'Votre réponse est déjà envoyée.', en: 'Your reply has already been sent.' },
  NOTHING_INTENDED: {
    fr: 'Vous n’avez aucun projet de décision auquel répondre.',
    en: 'There is no proposed decision for you to reply to.',
  },
  DECIDED_MEANWHILE: {
    fr: 'La décision a été prise entre-temps. Vous pouvez faire un recours.',
    en: 'The decision was taken in the meantime. You may appeal.',
  },
  ALREADY_APPEALED: {
    fr: 'Un recours gracieux est déjà déposé contre cette décision.',
    en: 'An informal appeal was already made against this decision.',
  },
  TEXT_REQUIRED: { fr: 'Saisissez votre texte.', en: 'Enter your text.' },
  TEXT_TOO_LONG: { fr: 'Votre texte dépasse 20 000 caractères.', en: 'Your text is over 20,000 characters.' },
} as const;

/** What was decided, as a sentence ends: « … : label accordé ». */
export const outcomeNames: Readonly<Record<DecisionOutcome, Said>> = {
  labelled: { fr: 'label accordé', en: 'label granted' },
  sent_back: { fr: 'renvoi à l’équipe, avec recommandations', en: 'sent back, with recommendations' },
  refused: { fr: 'label refusé', en: 'label refused' },
  confirmed: { fr: 'label confirmé', en: 'label confirmed' },
  renewed: { fr: 'label renouvelé', en: 'label renewed' },
  revoked: { fr: 'label retiré', en: 'label withdrawn' },
  not_confirmed: { fr: 'label retiré', en: 'label withdrawn' },
};

/** What a decision tells the candidate, on the page, in the message and on paper. */
export const noticeWords = {
  reasonsFor: { fr: 'Points favorables', en: 'Points in favour' },
  reasonsAgainst: { fr: 'Points défavorables', en: 'Points against' },
  criterion: {
    fr: (key: string, name: string) => `${key}, ${name}`,
    en: (key: string, name: string) => `${key}, ${name}`,
  },
  recommendations: { fr: 'Recommandations', en: 'Recommendations' },
  considerations: { fr: 'Autres motifs', en: 'Other reasons' },
  until: {
    fr: (day: string) => `Le label est valable jusqu’au ${day}.`,
    en: (day: string) => `The label is valid until ${day}.`,
  },
  untilPast: {
    fr: (day: string) => `Le label était valable jusqu’au ${day}.`,
    en: (day: string) => `The label was valid until ${day}.`,
  },
  untilSince: {
    fr: (day: string) => `Depuis cette décision, sa date de fin a changé : ${day}.`,
    en: (day: string) => `Since this decision, its end date has changed to ${day}.`,
  },
  untilUnknown: {
    fr: 'La durée du label n’est pas fixée par l’appel.',
    en: 'The call does not set how long the label is valid.',
  },
  appeals: { fr: 'Voies et délais de recours', en: 'How and when to appeal' },
  informal: {
    fr: (day: string) =>
      `Recours gracieux, auprès de l’autorité qui a décidé : jusqu’au ${day} inclus (article L411-2 du code des relations entre le public et l’administration). Il interrompt le délai du recours contentieux.`,
    en: (day: string) =>
      `Informal appeal (“recours gracieux”) to the deciding authority: up to and including ${day} (article L411-2 of the code of relations between the public and the administration). This appeal resets the time limit for going to court.`,
  },
  court: {
    fr: (day: string) =>
      `Recours contentieux, devant le tribunal administratif : jusqu’au ${day} inclus (article R421-1 du code de justice administrative).`,
    en: (day: string) =>
      `Appeal to the administrative court: up to and including ${day} (article R421-1 of the code of administrative justice).`,
  },
  basis: {
    fr: (number: number, outcome: string) =>
      `Décision n° ${number} : ${outcome}. Ses motifs sont sur cette page.`,
    en: (number: number, outcome: string) =>
      `Decision no. ${number}: ${outcome}. The reasons are on this page.`,
  },
} as const;
