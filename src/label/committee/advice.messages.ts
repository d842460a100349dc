import type { Said } from '#kit/base/i18n.ts';
import type { AdviceOutcome } from '../model/advice.rules.ts';

export const outcomeNames: Readonly<Record<AdviceOutcome, Said>> = {
  favourable: { fr: 'Favorable', en: 'Favourable' },
  favourable_with_reservations: { fr: 'Favorable avec réserves', en: 'Favourable with reservations' },
  back_to_co_construction: { fr: 'Retour en co-construction', en: 'Back to co-construction' },
  unfavourable: { fr: 'Défavorable', en: 'Unfavourable' },
};

/** What the pages of the committee's advice say, and its PDF. */
export const adviceWords = {
  title: { fr: 'Avis du comité', en: 'Advice of the committee' },
  lead: {
    fr: 'Ce que le comité conseille à l’autorité qui décide, et pourquoi, critère par critère.',
    en: 'What the committee advises the authority that decides, and why, criterion by criterion.',
  },
  sitting: { fr: 'Séance du comité', en: 'Sitting of the committee' },
  inDraft: { fr: 'En projet', en: 'Draft' },
  final: { fr: 'Définitif', en: 'Final' },
  notGiven: {
    fr: 'Le comité n’a pas encore rendu son avis',
    en: 'The committee has not given its advice yet',
  },
  notGivenHint: {
    fr: 'Il se lira ici dès qu’il sera définitif.',
    en: 'It will be read here as soon as it is final.',
  },
  // How the committee decided.
  decided: { fr: 'Ce que le comité a décidé', en: 'What the committee decided' },
  hearing: { fr: 'Devant le comité', en: 'Before the committee' },
  quorumShort: {
    fr: 'Trop peu de membres pouvaient siéger : le dossier est reporté. Inscrivez-le à une autre séance.',
    en: 'Too few members could take part: the dossier is postponed. Put it on another sitting.',
  },
  waiting: {
    fr: 'La question posée au vote est celle de l’ordre du jour : le comité est-il favorable à la labellisation ? Sans demande de vote, la présidence constate le consensus en prenant acte.',
    en: 'The question put to the vote is that of the agenda: is the committee in favour of labelling? Where nobody asks for a vote, the chair records the consensus by taking note.',
  },
  byVote: { fr: 'Par un vote', en: 'By a vote' },
  byConsensus: { fr: 'Par consensus, sans vote', en: 'By consensus, without a vote' },
  manner: { fr: 'Comment', en: 'How' },
  on: { fr: 'Séance du', en: 'Sitting of' },
  result: { fr: 'Résultat', en: 'Result' },
  counts: {
    fr: (a: string, b: string, c: string) => `pour : ${a}, contre : ${b}, abstention : ${c}`,
    en: (a: string, b: string, c: string) => `for: ${a}, against: ${b}, abstaining: ${c}`,
  },
  votes: { fr: 'Voix', en: 'Votes' },
  quorum: { fr: 'Quorum', en: 'Quorum' },
  quorumFound: {
    fr: (present: number, required: number) => `${present} présents pour ${required} exigés, déports déduits`,
    en: (present: number, required: number) =>
      `${present} present for ${required} required, members kept out left aside`,
  },
  unknown: { fr: 'non connu', en: 'not known' },
  // The text.
  outcome: { fr: 'Avis', en: 'Advice' },
  synthesis: { fr: 'Synthèse des débats', en: 'Synthesis of the debate' },
  synthesisHint: {
    fr: 'Ce que l’équipe candidate lira avec la décision. Aucun nom d’expert.',
    en: 'What the applicant will read with the decision. No name of an expert.',
  },
  reason: { fr: 'Motifs', en: 'Reasons' },
  reasonFor: { fr: (name: string) => `Motifs, ${name}`, en: (name: string) => `Reasons, ${name}` },
  scores: {
    fr: (scores: readonly number[]) =>
      scores.length === 0 ? 'Aucune note d’expert.' : `Notes des experts, sur 100 : ${scores.join(', ')}.`,
    en: (scores: readonly number[]) =>
      scores.length === 0
        ? 'No score from an expert.'
        : `Scores of the experts, out of 100: ${scores.join(', ')}.`,
  },
  gap: { fr: (n: number) => `Écart de ${n} points.`, en: (n: number) => `${n} points apart.` },
  arbitrate: {
    fr: 'Point à arbitrer : les experts diffèrent, le comité tranche',
    en: 'Point to settle: the experts differ, the committee decides',
  },
  settled: { fr: 'Point arbitré par le comité', en: 'Point settled by the committee' },
  score: { fr: 'Note retenue, sur 100', en: 'Score kept, out of 100' },
  scoreKept: { fr: 'Note retenue', en: 'Score kept' },
  scoreOf: { fr: (n: number) => `${n} sur 100`, en: (n: number) => `${n} out of 100` },
  save: { fr: 'Enregistrer le projet', en: 'Save the draft' },
  give: { fr: 'Rendre l’avis, définitivement', en: 'Give the advice, for good' },
  giveHint: {
    fr: 'L’avis part à l’autorité qui décide et ne change plus. Ni le public ni l’équipe candidate ne le lisent avant la décision.',
    en: 'The advice goes to the authority that decides and does not change any more. Neither the public nor the applicant read it before the decision.',
  },
  saved: {
    fr: (at: string) => `Version enregistrée le ${at}.`,
    en: (at: string) => `Version saved on ${at}.`,
  },
  theirs: { fr: 'Ce qui est enregistré maintenant', en: 'What is saved now' },
  given: { fr: (at: string) => `Rendu le ${at}.`, en: (at: string) => `Given on ${at}.` },
  print: { fr: 'Empreinte', en: 'Fingerprint' },
  pdf: { fr: 'L’avis (PDF)', en: 'The advice (PDF)' },
  pdfFooter: {
    fr: 'Avis consultatif : la décision appartient à l’autorité.',
    en: 'An advice: the decision is the authority’s.',
  },
  call: { fr: 'Appel', en: 'Call' },
  carrier: { fr: 'Porteur', en: 'Carrier' },
  session: { fr: 'Session', en: 'Session' },
} as const;

export const adviceRefusals = {
  OUTCOME_REQUIRED: { fr: 'Dites ce que le comité conseille.', en: 'Say what the committee advises.' },
  SYNTHESIS_REQUIRED: { fr: 'Écrivez la synthèse des débats.', en: 'Write the synthesis of the debate.' },
  REASON_REQUIRED: { fr: 'Donnez les motifs de ce critère.', en: 'Give the reasons for this criterion.' },
  SCORE_INVALID: {
    fr: 'Une note va de 0 à 100, sans virgule.',
    en: 'A score goes from 0 to 100, in whole numbers.',
  },
  SCORE_TO_SETTLE: {
    fr: 'Le comité devait trancher ce point : écrivez la note retenue.',
    en: 'The committee had to settle this point: write the score it keeps.',
  },
  TEXT_TOO_LONG: { fr: 'Ce texte est trop long.', en: 'This text is too long.' },
  EXPERT_NAMED: {
    fr: 'Ce texte nomme un expert. L’équipe candidate le lira : retirez ce nom.',
    en: 'This text names an expert. The applicant will read it: take the name out.',
  },
  NOT_HEARD: {
    fr: 'Le comité n’a pas encore délibéré sur ce dossier.',
    en: 'The committee has not deliberated on this dossier yet.',
  },
  LEFT_COMMITTEE: {
    fr: 'Ce dossier n’est plus devant le comité.',
    en: 'This dossier is no longer before the committee.',
  },
  PUT_OFF: {
    fr: 'La séance n’a pas statué sur ce dossier : inscrivez-le à une autre.',
    en: 'The sitting did not decide on this dossier: put it on another.',
  },
  NO_QUORUM: {
    fr: 'Le quorum n’était pas atteint pour ce dossier : il est reporté, il n’y a pas d’avis.',
    en: 'The quorum was not reached for this dossier: it is postponed, there is no advice.',
  },
  AGAINST_THE_VOTE: {
    fr: 'Cet avis contredit le vote du comité.',
    en: 'This advice contradicts the committee’s vote.',
  },
  CHANGED_MEANWHILE: {
    fr: 'Quelqu’un d’autre a enregistré l’avis entre-temps : les deux textes sont sur cette page.',
    en: 'Somebody else saved the advice meanwhile: both texts are on this page.',
  },
  ALREADY_FINAL: {
    fr: 'Cet avis est définitif : il ne change plus.',
    en: 'This advice is final: it does not change any more.',
  },
} as const;
