import { counted } from '#kit/base/grammar.ts';
import type { Said } from '#kit/base/i18n.ts';
import { formWords } from '#kit/forms/messages.ts';
import type { AdviceOutcome } from '../../model/advice.rules.ts';

export const outcomeNames: Readonly<Record<AdviceOutcome, Said>> = {
  favourable: { fr: 'Favorable', en: 'Favourable' },
  favourable_with_reservations: { fr: 'Favorable avec réserves', en: 'Favourable with reservations' },
  back_to_co_construction: { fr: 'Dossier à retravailler', en: 'Sent back for further work' },
  unfavourable: { fr: 'Défavorable', en: 'Unfavourable' },
};

/** What the pages of the committee's advice say, and its PDF. */
export const adviceWords = {
  title: { fr: 'Avis du comité', en: 'Committee’s opinion' },
  lead: {
    fr: 'L’avis du comité destiné à l’autorité qui décide, avec ses motifs pour chaque critère.',
    en: 'The committee’s opinion for the deciding authority, with reasons for each criterion.',
  },
  sitting: { fr: 'Séance du comité', en: 'Committee meeting' },
  inDraft: { fr: 'En projet', en: 'Draft' },
  final: { fr: 'Définitif', en: 'Final' },
  notGiven: {
    fr: 'Le comité n’a pas encore rendu son avis',
    en: 'The committee has not given its opinion yet',
  },
  notGivenHint: {
    fr: 'L’avis sera affiché ici dès qu’il sera définitif.',
    en: 'The opinion will be shown here once it is final.',
  },
  // How the committee decided.
  decided: { fr: 'Délibération du comité', en: 'Committee decision' },
  hearing: { fr: 'Passage en comité', en: 'Committee status' },
  quorumShort: {
    fr: 'Trop peu de membres pouvaient siéger : le dossier est reporté. Inscrivez-le à une autre séance.',
    en: 'The application was postponed because too few members could take part. Add it to another meeting.',
  },
  waiting: {
    fr: 'Le comité vote pour ou contre la labellisation, selon la question inscrite à l’ordre du jour. Si personne ne demande de vote, la présidence prend acte du consensus.',
    en: 'The committee votes on whether to grant the label, as set out in the agenda. If nobody asks for a vote, the chair records a consensus.',
  },
  byVote: { fr: 'Par un vote', en: 'By a vote' },
  byConsensus: { fr: 'Par consensus, sans vote', en: 'By consensus, without a vote' },
  manner: { fr: 'Mode de décision', en: 'Decision method' },
  on: { fr: 'Séance du', en: 'Meeting date' },
  result: { fr: 'Résultat', en: 'Result' },
  counts: {
    fr: (a: string, b: string, c: string) => `pour : ${a}, contre : ${b}, abstention : ${c}`,
    en: (a: string, b: string, c: string) => `for: ${a}, against: ${b}, abstaining: ${c}`,
  },
  votes: { fr: 'Voix', en: 'Votes' },
  quorum: { fr: 'Quorum', en: 'Quorum' },
  quorumFound: {
    fr: (present: number, required: number) =>
      `${counted(present, 'fr', 'présent')} hors déports (minimum requis : ${required})`,
    en: (present: number, required: number) =>
      `${present} present, ${required} required (recused members are not counted)`,
  },
  unknown: { fr: 'non connu', en: 'not known' },
  // The text.
  outcome: { fr: 'Avis', en: 'Opinion' },
  synthesis: { fr: 'Synthèse des débats', en: 'Summary of the discussion' },
  synthesisHint: {
    fr: 'L’équipe candidate lira ce texte avec la décision. Il sera proposé, avec les motifs de chaque critère, pour motiver la décision publique. N’y nommez aucun expert.',
    en: 'The applicant will read this with the decision. This text and the reasons for each criterion will be proposed as the grounds of the public decision. Do not name any expert.',
  },
  reason: { fr: 'Motifs', en: 'Reasons' },
  reasonFor: {
    fr: (name: string) => `Motifs, ${name}`,
    en: (name: string) => `Reasons, ${name}`,
  },
  scores: {
    fr: (scores: readonly number[]) =>
      scores.length === 0 ? 'Aucune note d’expert.' : `Notes des experts, sur 100 : ${scores.join(', ')}.`,
    en: (scores: readonly number[]) =>
      scores.length === 0 ? 'No expert scores.' : `Expert scores, out of 100: ${scores.join(', ')}.`,
  },
  gap: {
    fr: (n: number) => `Écart de ${counted(n, 'fr', 'point')}.`,
    en: (n: number) => `The scores differ by ${counted(n, 'en', 'point')}.`,
  },
  arbitrate: {
    fr: 'Point à arbitrer par le comité (les experts sont en désaccord)',
    en: 'The committee must settle this point (the experts disagree)',
  },
  settled: { fr: 'Point arbitré par le comité', en: 'Point settled by the committee' },
  score: { fr: 'Note retenue, sur 100', en: 'Final score, out of 100' },
  scoreKept: { fr: 'Note retenue', en: 'Final score' },
  scoreOf: { fr: (n: number) => `${n} sur 100`, en: (n: number) => `${n} out of 100` },
  save: { fr: 'Enregistrer le projet', en: 'Save the draft' },
  give: { fr: 'Rendre l’avis définitif', en: 'Submit the final opinion' },
  giveHint: {
    fr: 'L’avis définitif est transmis à l’autorité qui décide et ne peut plus être modifié. Le public et l’équipe candidate n’y ont pas accès avant la décision.',
    en: 'The final opinion is sent to the deciding authority and cannot be edited. The public and the applicant cannot see it before the decision.',
  },
  saved: {
    fr: (at: string) => `Version enregistrée le ${at}.`,
    en: (at: string) => `Version saved on ${at}.`,
  },
  given: { fr: (at: string) => `Rendu le ${at}.`, en: (at: string) => `Given on ${at}.` },
  print: { fr: 'Empreinte', en: 'Checksum' },
  pdf: { fr: 'Télécharger l’avis (PDF)', en: 'Download the opinion (PDF)' },
  pdfFooter: {
    fr: 'Avis consultatif : la décision appartient à l’autorité.',
    en: 'This opinion is advisory. The authority makes the decision.',
  },
  call: { fr: 'Appel', en: 'Call' },
  carrier: { fr: 'Porteur', en: 'Lead organisation' },
  session: { fr: 'Session', en: 'Session' },
} as const;

export const adviceRefusals = {
  OUTCOME_REQUIRED: { fr: 'Choisissez l’avis du comité.', en: 'Choose the committee’s opinion.' },
  SYNTHESIS_REQUIRED: { fr: 'Saisissez la synthèse des débats.', en: 'Enter a summary of the discussion.' },
  REASON_REQUIRED: {
    fr: 'Saisissez les motifs pour ce critère.',
    en: 'Enter the reasons for this criterion.',
  },
  SCORE_INVALID: {
    fr: 'Saisissez un nombre entier de 0 à 100.',
    en: 'Enter a whole number from 0 to 100.',
  },
  SCORE_TO_SETTLE: {
    fr: 'Saisissez la note retenue par le comité pour ce point à arbitrer.',
    en: 'Enter the score that the committee agreed on for this point.',
  },
  TEXT_TOO_LONG: { fr: 'Ce texte est trop long.', en: 'This text is too long.' },
  EXPERT_NAMED: {
    fr: 'Ce texte nomme un expert. L’équipe candidate le lira : retirez ce nom.',
    en: 'This text names an expert. Remove the name, because the applicant will read it.',
  },
  NOT_HEARD: {
    fr: 'Le comité n’a pas encore délibéré sur ce dossier.',
    en: 'The committee has not discussed this application yet.',
  },
  LEFT_COMMITTEE: {
    fr: 'Ce dossier n’est plus soumis au comité.',
    en: 'This application is no longer with the committee.',
  },
  PUT_OFF: {
    fr: 'Le comité n’a pas statué sur ce dossier. Inscrivez-le à une autre séance.',
    en: 'The committee did not decide on this application. Add it to another meeting.',
  },
  NO_QUORUM: {
    fr: 'Le quorum n’était pas atteint. Ce dossier est reporté et aucun avis ne peut être rendu.',
    en: 'The quorum was not reached for this application. It is postponed and no opinion can be given.',
  },
  AGAINST_THE_VOTE: {
    fr: 'Cet avis contredit le vote du comité.',
    en: 'This opinion contradicts the committee’s vote.',
  },
  CHANGED_MEANWHILE: formWords.changedSinceOpened,
  ALREADY_FINAL: {
    fr: 'Cet avis est définitif et ne peut plus être modifié.',
    en: 'This opinion is final and cannot be edited.',
  },
} as const;
