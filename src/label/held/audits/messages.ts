import type { Said } from '#kit/base/i18n.ts';
import { linkIn, type TranslatedMail, translatedMail } from '#kit/base/mail-text.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';

/** What the audit of a label's first year says (T18, F1.14). */
export const auditWords = {
  title: { fr: 'Bilan du label', en: 'Label audit' },
  lead: {
    fr: 'Comparez le dossier déposé pour obtenir le label avec la situation à l’ouverture du bilan. Les données comparées sont figées à l’ouverture du bilan.',
    en: 'Compare the original application for the label with the situation when the audit opened. The data being compared is frozen at that point.',
  },
  open: { fr: 'Ouvrir le bilan', en: 'Open the audit' },
  notYet: { fr: 'Le bilan n’est pas ouvert', en: 'The audit is not open' },
  notYetHint: {
    fr: 'La direction du programme ouvre le bilan à la fin de la première période.',
    en: 'The programme office opens it at the end of the first period.',
  },
  opensOn: {
    fr: (day: string) => `Le bilan pourra être ouvert à partir du ${day}.`,
    en: (day: string) => `The audit can be opened from ${day}.`,
  },
  trialEnds: {
    fr: (day: string) =>
      `Dernier jour de la première période : ${day}. Un bilan ouvert prolonge le label de six mois au plus après cette date.`,
    en: (day: string) =>
      `Last day of the first period: ${day}. An open audit extends the label by up to six months after that date.`,
  },
  liftFirst: {
    fr: 'L’autorité doit d’abord lever la suspension du label.',
    en: 'The authority must lift the label’s suspension first.',
  },
  heldMeanwhile: {
    fr: (day: string) => `Le label reste valable pendant le bilan, jusqu’au ${day} au plus tard.`,
    en: (day: string) => `The label remains valid during the audit, until ${day} at the latest.`,
  },
  endedMeanwhile: {
    fr: (day: string) =>
      `Le label a expiré après le ${day}. Le bilan peut encore aboutir : une confirmation rétablit le label à compter de sa signature.`,
    en: (day: string) =>
      `The label expired after ${day}. The audit can still be completed: a confirmation restores the label from the day it is signed.`,
  },
  noCommitment: {
    fr: 'Aucun engagement n’était publié à l’ouverture du bilan.',
    en: 'No commitment had been published when the audit opened.',
  },
  reportAlone: {
    fr: 'L’équipe n’a publié aucun engagement. Vous pouvez envoyer le rapport sans constat.',
    en: 'The team has not published any commitments. You can send the report without findings.',
  },
  openedOn: { fr: (day: string) => `Ouvert le ${day}.`, en: (day: string) => `Opened on ${day}.` },
  endedOn: { fr: (day: string) => `Clos le ${day}.`, en: (day: string) => `Closed on ${day}.` },
  before: { fr: 'À l’attribution du label', en: 'When the label was granted' },
  beforeDeposit: {
    fr: (number: number, day: string) => `Version ${number}, déposée le ${day}`,
    en: (number: number, day: string) => `Version ${number}, submitted on ${day}`,
  },
  noBefore: {
    fr: 'La version déposée pour obtenir le label n’est pas disponible : les valeurs de départ ne sont pas connues.',
    en: 'The version submitted for the label is not available, so the starting values are not known.',
  },
  after: { fr: 'À l’ouverture du bilan', en: 'When the audit opened' },
  change: { fr: 'Évolution', en: 'Change' },
  figures: { fr: 'Chiffres', en: 'Figures' },
  figure: { fr: 'Chiffre', en: 'Figure' },
  commitments: { fr: 'Engagements', en: 'Commitments' },
  commitment: { fr: 'Engagement', en: 'Commitment' },
  same: { fr: 'inchangé', en: 'unchanged' },
  given: { fr: 'nouvellement renseigné', en: 'newly provided' },
  gone: { fr: 'n’est plus renseigné', en: 'no longer provided' },
  unknown: { fr: 'non connu', en: 'not known' },
  reworded: { fr: 'reformulé', en: 'reworded' },
  by: { fr: (text: string) => `écart de ${text}`, en: (text: string) => `difference of ${text}` },
  apart: { fr: 'non comparables', en: 'cannot be compared' },
  UNIT: { fr: 'unités différentes', en: 'different units' },
  PERIMETER: { fr: 'périmètres différents', en: 'different scopes' },
  absent: { fr: 'absent', en: 'not listed' },
  isNew: { fr: 'engagement pris après l’attribution du label', en: 'made after the label was granted' },
  isGone: { fr: 'n’est pas public aujourd’hui', en: 'not currently public' },
  amountChanged: { fr: 'montant modifié', en: 'amount changed' },
  dueChanged: { fr: 'échéance modifiée', en: 'due date changed' },
  amountIs: { fr: 'Montant :', en: 'Amount:' },
  dueIs: { fr: 'Échéance :', en: 'Due:' },
  dueUnknown: { fr: 'non connue', en: 'not known' },
  became: {
    fr: (standing: string) => `état actuel : ${standing}`,
    en: (standing: string) => `current status: ${standing}`,
  },
  unreported: {
    fr: (count: number) =>
      `${count === 1 ? 'Le dernier constat ne figure' : `Les ${count} derniers constats ne figurent`} dans aucun rapport. Le territoire et l’autorité ne voient que les constats envoyés avec un rapport.`,
    en: (count: number) =>
      `${count === 1 ? 'The last finding is' : `The last ${count} findings are`} not in a report yet. The territory and the authority only see findings sent with a report.`,
  },
  findings: { fr: 'Constats', en: 'Findings' },
  findingsNone: { fr: 'Aucun constat pour l’instant.', en: 'No findings yet.' },
  nothingShown: {
    fr: 'Aucune preuve n’est enregistrée dans le suivi des engagements.',
    en: 'No evidence has been recorded for this commitment.',
  },
  shownBy: { fr: 'Preuve :', en: 'Evidence:' },
  addFinding: { fr: 'Ajouter un constat', en: 'Add a finding' },
  about: { fr: 'Engagement concerné', en: 'Related commitment' },
  said: { fr: 'Constat', en: 'Finding' },
  evidence: { fr: 'Preuve', en: 'Evidence' },
  anAddress: { fr: 'une page web', en: 'a web page' },
  noEvidence: { fr: 'aucune preuve n’est enregistrée', en: 'no evidence is recorded' },
  url: { fr: 'Adresse web', en: 'Web address' },
  add: { fr: 'Ajouter le constat', en: 'Add the finding' },
  report: { fr: 'Rapport et réponses', en: 'Report and replies' },
  goToReport: { fr: 'Aller au rapport', en: 'Go to the report' },
  reportNone: { fr: 'Le rapport n’a pas encore été envoyé.', en: 'The report has not been sent yet.' },
  giveReport: { fr: 'Envoyer le rapport au territoire', en: 'Send the report to the territory' },
  replaceReport: { fr: 'Remplacer le rapport', en: 'Replace the report' },
  reportText: { fr: 'Rapport', en: 'Report' },
  reportHint: {
    fr: 'Le territoire le recevra avec les constats et la comparaison, et pourra répondre.',
    en: 'The territory’s team will receive it with the findings and the comparison, and can reply.',
  },
  replaceUntil: {
    fr: (day: string) =>
      `Vous pouvez le remplacer jusqu’au ${day} inclus. Chaque version est conservée et ouvre un nouveau délai de réponse.`,
    en: (day: string) =>
      `You can replace it until the end of ${day}. Each version is kept and starts a new reply period.`,
  },
  reportFinal: {
    fr: (day: string) => `Le rapport ne peut plus être remplacé depuis le ${day}.`,
    en: (day: string) => `The deadline for replacing the report was ${day}. It is now final.`,
  },
  sendReport: { fr: 'Envoyer le rapport', en: 'Send the report' },
  decide: { fr: 'Décider de la confirmation du label', en: 'Decide whether to confirm the label' },
} as const;

export const auditRefusals: Readonly<Record<string, Said>> = {
  NOT_FROM_THIS_STATE: {
    fr: 'Le bilan ne peut être ouvert qu’à la fin de la première période d’un label géré sur ce site.',
    en: 'The audit can only be opened at the end of the first period of a label managed on this site.',
  },
  AUDIT_OPEN: {
    fr: 'Un bilan est déjà ouvert pour ce label.',
    en: 'An audit of this label is already open.',
  },
  PERIOD_RUNNING: {
    fr: 'Le bilan pourra être ouvert à partir du {day}.',
    en: 'The audit can be opened from {day}.',
  },
  NO_OPEN_AUDIT: { fr: 'Aucun bilan n’est ouvert.', en: 'No audit is open.' },
  COMMITMENT_REQUIRED: { fr: 'Choisissez l’engagement.', en: 'Choose the commitment.' },
  FINDING_REQUIRED: { fr: 'Saisissez le constat.', en: 'Enter the finding.' },
  PROOF_REQUIRED: { fr: 'Choisissez une preuve.', en: 'Choose the evidence.' },
  PROOF_OF_ANOTHER: {
    fr: 'Cette preuve concerne un autre engagement.',
    en: 'This evidence belongs to another commitment.',
  },
  PROOF_EXISTS: {
    fr: 'Une preuve est enregistrée pour cet engagement : choisissez-la.',
    en: 'Evidence is recorded for this commitment. Choose it.',
  },
  URL_INVALID: {
    fr: 'L’adresse doit commencer par http:// ou https://.',
    en: 'The link must begin with http:// or https://.',
  },
  REPORT_REQUIRED: { fr: 'Saisissez le rapport.', en: 'Enter the report.' },
  FINDINGS_MISSING: {
    fr: 'Ajoutez au moins un constat avant d’envoyer le rapport.',
    en: 'Add at least one finding before sending the report.',
  },
  REPORT_FINAL: {
    fr: 'Le rapport ne peut plus être remplacé depuis le {day}.',
    en: 'The deadline for replacing the report was {day}. It is now final.',
  },
};

/** What a territory reads before a decision about its label, and where it answers (JRY-25). */
export const noticeWords = {
  title: { fr: 'Vos observations', en: 'Your comments' },
  lead: {
    fr: 'Vous pouvez répondre avant toute décision sur votre label. La décision n’est prise qu’après votre réponse ou la fin du délai.',
    en: 'You can reply before any decision on your label. The decision is only taken after you reply or the deadline passes.',
  },
  none: { fr: 'Aucune réponse n’est attendue', en: 'Nothing to reply to' },
  noneHint: {
    fr: 'Vous trouverez ici le rapport du bilan ou le projet de décision de l’autorité.',
    en: 'The audit report or the authority’s intended decision will appear here.',
  },
  audit_report: { fr: 'Rapport du bilan du label', en: 'Label audit report' },
  non_renewal: {
    fr: 'Motifs du non-renouvellement envisagé',
    en: 'Why the authority is considering not renewing the label',
  },
  saidToYou: { fr: 'Documents reçus', en: 'Documents received' },
  version: { fr: (n: number) => `version ${n}`, en: (n: number) => `version ${n}` },
  told: { fr: (day: string) => `Envoyé le ${day}`, en: (day: string) => `Sent on ${day}` },
  replyBy: {
    fr: (day: string) => `Vous pouvez répondre jusqu’au ${day} compris.`,
    en: (day: string) => `You can reply until the end of ${day}.`,
  },
  teamReplyBy: {
    fr: (day: string) => `L’équipe peut répondre jusqu’au ${day} compris.`,
    en: (day: string) => `The team can reply until the end of ${day}.`,
  },
  replaced: { fr: 'Remplacé par une version plus récente', en: 'Replaced by a later version' },
  reply: { fr: 'Réponse de l’équipe', en: 'Team’s reply' },
  noReply: { fr: 'Sans réponse dans le délai.', en: 'No reply before the deadline.' },
  yours: { fr: 'Votre réponse', en: 'Your reply' },
  yoursHint: {
    fr: 'Vous ne pouvez répondre qu’une fois à chaque version du document. Votre réponse est conservée et transmise à l’autorité qui décide.',
    en: 'You can reply once to each version of the document. Your reply is kept and passed to the deciding authority.',
  },
  send: { fr: 'Envoyer la réponse', en: 'Send the reply' },
  leadOnly: {
    fr: 'Seul le responsable de l’équipe peut répondre.',
    en: 'Only the team lead can reply.',
  },
} as const;

export const noticeRefusals: Readonly<Record<string, Said>> = {
  REPLY_REQUIRED: { fr: 'Saisissez votre réponse.', en: 'Enter your reply.' },
  NOTHING_TO_ANSWER: { fr: 'Aucune réponse n’est attendue.', en: 'There is nothing to reply to.' },
  REPLY_LATE: {
    fr: 'Le délai pour répondre est passé.',
    en: 'The reply deadline has passed.',
  },
  ALREADY_REPLIED: {
    fr: 'L’équipe a déjà répondu à cette version.',
    en: 'The team has already replied to this version.',
  },
};

/** Tells the team’s lead. */
export function noticeMessage(told: {
  readonly kind: 'audit_report' | 'non_renewal';
  readonly title: Said;
  /** YYYY-MM-DD. */
  readonly replyBy: string;
  readonly link: string;
}): TranslatedMail {
  const { kind, title, replyBy, link } = told;
  const one = (lang: 'fr' | 'en') =>
    `${title[lang]}\n${noticeWords[kind][lang]}.\n${noticeWords.replyBy[lang](formatPartialDate(replyBy, lang))}`;
  const subject = {
    fr: `${title.fr}\u00a0: vos observations jusqu’au ${formatPartialDate(replyBy, 'fr')}`,
    en: `${title.en}: your comments by ${formatPartialDate(replyBy, 'en')}`,
  };
  return translatedMail((lang) => ({
    subject: subject[lang],
    body: `${one(lang)}\n\n${linkIn(lang, link)}`,
  }));
}
