import type { Said } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';

/** What the audit of a label's first year says (T18, F1.14). */
export const auditWords = {
  title: { fr: 'Bilan du label', en: 'Audit of the label' },
  lead: {
    fr: 'Ce que le territoire disait quand le label lui a été donné, et ce qui est vrai aujourd’hui, côte à côte. Les deux copies sont figées à l’ouverture du bilan.',
    en: 'What the territory said when it was given the label, and what is true today, side by side. Both copies are frozen when the audit opens.',
  },
  open: { fr: 'Ouvrir le bilan', en: 'Open the audit' },
  notYet: { fr: 'Le bilan n’est pas ouvert', en: 'The audit is not open' },
  notYetHint: {
    fr: 'La Mission l’ouvre à la fin de la première période.',
    en: 'The Mission opens it at the end of the first period.',
  },
  opensOn: {
    fr: (day: string) => `Il peut s’ouvrir à partir du ${day}.`,
    en: (day: string) => `It may be opened from ${day}.`,
  },
  openedOn: { fr: (day: string) => `Ouvert le ${day}.`, en: (day: string) => `Opened on ${day}.` },
  endedOn: { fr: (day: string) => `Clos le ${day}.`, en: (day: string) => `Closed on ${day}.` },
  before: { fr: 'Au moment du label', en: 'At the time of the label' },
  beforeDeposit: {
    fr: (number: number, day: string) => `Version ${number}, déposée le ${day}`,
    en: (number: number, day: string) => `Version ${number}, filed on ${day}`,
  },
  noBefore: {
    fr: 'Aucune version déposée au moment du label n’est gardée ici : ce côté n’est pas connu.',
    en: 'No version filed at the time of the label is kept here: this side is not known.',
  },
  after: { fr: 'À l’ouverture du bilan', en: 'When the audit opened' },
  change: { fr: 'Ce qui change', en: 'What changes' },
  figures: { fr: 'Les chiffres', en: 'The figures' },
  figure: { fr: 'Chiffre', en: 'Figure' },
  commitments: { fr: 'Les engagements', en: 'The commitments' },
  commitment: { fr: 'Engagement', en: 'Commitment' },
  same: { fr: 'inchangé', en: 'unchanged' },
  given: { fr: 'connu depuis', en: 'known since' },
  gone: { fr: 'n’est plus donné', en: 'no longer given' },
  unknown: { fr: 'non connu', en: 'not known' },
  reworded: { fr: 'dit autrement', en: 'said otherwise' },
  by: { fr: (text: string) => `${text} de différence`, en: (text: string) => `difference of ${text}` },
  apart: { fr: 'ne se comparent pas', en: 'cannot be compared' },
  UNIT: { fr: 'unités différentes', en: 'different units' },
  PERIMETER: { fr: 'périmètres différents', en: 'different perimeters' },
  absent: { fr: 'absent', en: 'absent' },
  isNew: { fr: 'pris depuis le label', en: 'made since the label' },
  isGone: { fr: 'n’est pas public aujourd’hui', en: 'not public today' },
  amountChanged: { fr: 'montant modifié', en: 'amount changed' },
  dueChanged: { fr: 'échéance modifiée', en: 'due date changed' },
  amountIs: { fr: 'Montant :', en: 'Amount:' },
  dueIs: { fr: 'Échéance :', en: 'Due:' },
  dueUnknown: { fr: 'non connue', en: 'not known' },
  became: {
    fr: (standing: string) => `promis, puis ${standing}`,
    en: (standing: string) => `promised, then ${standing}`,
  },
  unreported: {
    fr: (count: number) =>
      `${count === 1 ? 'Le dernier constat n’est' : `Les ${count} derniers constats ne sont`} dans aucun rapport. Le territoire et l’autorité ne lisent que les constats donnés avec un rapport.`,
    en: (count: number) =>
      `${count === 1 ? 'The last finding is' : `The last ${count} findings are`} in no report. The territory and the authority only read findings given with a report.`,
  },
  findings: { fr: 'Les constats', en: 'The findings' },
  findingsNone: { fr: 'Aucun constat pour l’instant.', en: 'No finding so far.' },
  nothingShown: {
    fr: 'Aucune preuve n’est enregistrée au suivi.',
    en: 'No evidence is recorded in the follow-up.',
  },
  shownBy: { fr: 'Ce qui le montre :', en: 'What shows it:' },
  addFinding: { fr: 'Ajouter un constat', en: 'Add a finding' },
  about: { fr: 'Sur quel engagement', en: 'About which commitment' },
  choose: { fr: 'Choisissez', en: 'Choose' },
  said: { fr: 'Constat', en: 'Finding' },
  evidence: { fr: 'Preuve', en: 'Evidence' },
  anAddress: { fr: 'une adresse, ci-dessous', en: 'an address, below' },
  noEvidence: { fr: 'aucune preuve n’est enregistrée', en: 'no evidence is recorded' },
  url: { fr: 'Adresse', en: 'Address' },
  optional: { fr: '(facultatif)', en: '(optional)' },
  add: { fr: 'Ajouter le constat', en: 'Add the finding' },
  report: { fr: 'Le rapport et les réponses', en: 'The report and the answers' },
  reportNone: { fr: 'Le rapport n’est pas encore donné.', en: 'The report is not given yet.' },
  giveReport: { fr: 'Donner le rapport au territoire', en: 'Give the report to the territory' },
  replaceReport: { fr: 'Remplacer le rapport', en: 'Replace the report' },
  reportText: { fr: 'Rapport', en: 'Report' },
  reportHint: {
    fr: 'Le territoire le lit avec les constats et la comparaison, puis répond.',
    en: 'The territory reads it with the findings and the comparison, then answers.',
  },
  replaceUntil: {
    fr: (day: string) =>
      `Il peut être remplacé jusqu’au ${day} compris ; chaque version reste, et rouvre la réponse.`,
    en: (day: string) =>
      `It may be replaced up to and including ${day}; each version stays, and opens the answer again.`,
  },
  reportFinal: {
    fr: (day: string) => `Le rapport ne peut plus être remplacé depuis le ${day}.`,
    en: (day: string) => `The report could be replaced until ${day}. It is now final.`,
  },
  sendReport: { fr: 'Envoyer le rapport', en: 'Send the report' },
  decide: { fr: 'Confirmer le label ou non', en: 'Confirm the label or not' },
} as const;

export const auditRefusals: Readonly<Record<string, Said>> = {
  NOT_FROM_THIS_STATE: {
    fr: 'Le bilan ne s’ouvre qu’à la fin de la première période d’un label suivi ici.',
    en: 'The audit is only opened at the end of the first period of a label followed here.',
  },
  AUDIT_OPEN: {
    fr: 'Un bilan est déjà ouvert pour ce label.',
    en: 'An audit of this label is already open.',
  },
  PERIOD_RUNNING: {
    fr: 'La première période court jusqu’au {day}.',
    en: 'The first period runs until {day}.',
  },
  NO_OPEN_AUDIT: { fr: 'Aucun bilan n’est ouvert.', en: 'No audit is open.' },
  COMMITMENT_REQUIRED: { fr: 'Choisissez l’engagement.', en: 'Choose the commitment.' },
  FINDING_REQUIRED: { fr: 'Écrivez le constat.', en: 'Write the finding.' },
  PROOF_REQUIRED: { fr: 'Dites ce qui le montre.', en: 'Say what shows it.' },
  PROOF_OF_ANOTHER: {
    fr: 'Cette preuve est celle d’un autre engagement.',
    en: 'This evidence is that of another commitment.',
  },
  PROOF_EXISTS: {
    fr: 'Le suivi garde une preuve pour cet engagement : citez-la.',
    en: 'The follow-up holds evidence for this commitment: cite it.',
  },
  URL_INVALID: {
    fr: 'L’adresse doit commencer par http:// ou https://.',
    en: 'The address must begin with http:// or https://.',
  },
  REPORT_REQUIRED: { fr: 'Écrivez le rapport.', en: 'Write the report.' },
  FINDINGS_MISSING: {
    fr: 'Un rapport repose sur au moins un constat.',
    en: 'A report rests on one finding at least.',
  },
  REPORT_FINAL: {
    fr: 'Le rapport ne se remplace plus depuis le {day}.',
    en: 'The report has no longer been replaceable since {day}.',
  },
};

/** What a territory reads before a decision about its label, and where it answers (JRY-25). */
export const noticeWords = {
  title: { fr: 'Vos observations', en: 'Your observations' },
  lead: {
    fr: 'Avant toute décision sur votre label, vous lisez ce qui vous est dit et vous répondez. La décision attend votre réponse, ou la fin du délai.',
    en: 'Before any decision about your label, you read what you are told and you answer. The decision waits for your answer, or for the end of the delay.',
  },
  none: { fr: 'Rien n’attend votre réponse', en: 'Nothing awaits your answer' },
  noneHint: {
    fr: 'Le rapport du bilan du label, ou ce que l’autorité envisage, se lira ici.',
    en: 'The report of the label’s audit, or what the authority is considering, will be read here.',
  },
  audit_report: { fr: 'Rapport du bilan du label', en: 'Report of the label’s audit' },
  non_renewal: {
    fr: 'Pourquoi l’autorité envisage de ne pas renouveler le label',
    en: 'Why the authority is considering not renewing the label',
  },
  saidToYou: { fr: 'Ce qui vous est dit', en: 'What you are told' },
  version: { fr: (n: number) => `version ${n}`, en: (n: number) => `version ${n}` },
  told: { fr: (day: string) => `Donné le ${day}`, en: (day: string) => `Given on ${day}` },
  replyBy: {
    fr: (day: string) => `Vous pouvez répondre jusqu’au ${day} compris.`,
    en: (day: string) => `You may answer up to and including ${day}.`,
  },
  replaced: { fr: 'Remplacé depuis', en: 'Replaced since' },
  reply: { fr: 'Réponse de l’équipe', en: 'Answer of the team' },
  noReply: { fr: 'Sans réponse dans le délai.', en: 'No answer within the delay.' },
  yours: { fr: 'Votre réponse', en: 'Your answer' },
  yoursHint: {
    fr: 'Une seule réponse par version. Elle reste, et la décision la cite.',
    en: 'One answer for each version. It stays, and the decision cites it.',
  },
  send: { fr: 'Envoyer la réponse', en: 'Send the answer' },
  leadOnly: { fr: 'La personne qui dirige l’équipe répond.', en: 'Whoever leads the team answers.' },
} as const;

export const noticeRefusals: Readonly<Record<string, Said>> = {
  REPLY_REQUIRED: { fr: 'Écrivez votre réponse.', en: 'Write your answer.' },
  NOTHING_TO_ANSWER: { fr: 'Rien n’attend de réponse.', en: 'Nothing awaits an answer.' },
  REPLY_LATE: {
    fr: 'Le délai pour répondre est passé.',
    en: 'The delay for an answer has passed.',
  },
  ALREADY_REPLIED: {
    fr: 'L’équipe a déjà répondu à cette version.',
    en: 'The team has already answered this version.',
  },
};

/** Tells the team’s lead, in both languages. */
export function noticeMessage(told: {
  readonly kind: 'audit_report' | 'non_renewal';
  readonly title: Said;
  /** YYYY-MM-DD. */
  readonly replyBy: string;
  readonly link: string;
}): { subject: string; body: string } {
  const { kind, title, replyBy, link } = told;
  const one = (lang: 'fr' | 'en') =>
    `${title[lang]}\n${noticeWords[kind][lang]}.\n${noticeWords.replyBy[lang](formatPartialDate(replyBy, lang))}`;
  return {
    subject: `${title.fr}\u00a0: vos observations jusqu’au ${formatPartialDate(replyBy, 'fr')}`,
    body: `${one('fr')}\n\n${link}\n\n---\n\n${one('en')}\n`,
  };
}
