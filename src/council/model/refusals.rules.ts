import type { Said } from '#kit/base/i18n.ts';
import type { BallotRefusal } from '../law/ballot-admission.rules.ts';
import type { ModeRefusal } from '../law/ballot-mode.rules.ts';
import type { Sourced } from '../law/profile.rules.ts';
import type { QuorumCount } from '../law/quorum.rules.ts';
import type { ItemGuard } from './item-state.rules.ts';
import type { SittingGuard } from './sitting-state.rules.ts';
import type { SpeechGuard } from './speech-state.rules.ts';

type Text = Said & { readonly article: string };

// Refusals of nominations, beside those of the state tables, and the constraints that stand behind them.

export type NominationRefusal =
  | 'POST_MISSING'
  | 'POSTS_INVALID'
  | 'ONE_PRESIDENT'
  | 'DEPUTIES_BY_LIST'
  | 'KIND_AFTER_VOTE'
  | 'KIND_WITH_AMENDMENTS'
  | 'CANDIDATE_ELECTED'
  | 'BIRTH_DATE_USED'
  | 'ROUND_CHANGED'
  | 'NOT_A_NOMINATION'
  | 'CANDIDATE_NAME_MISSING'
  | 'CANDIDATE_ALREADY_NOTED'
  | 'CANDIDATE_UNKNOWN'
  | 'CANDIDATE_MISSING'
  | 'CANDIDACIES_NOT_NOW'
  | 'CANDIDACY_STEP_NOT_NOW'
  | 'BIRTH_DATE_INVALID'
  | 'BIRTH_DATE_FUTURE'
  | 'SECRECY_NOT_NOW'
  | 'SECRECY_TEXT_UNCHECKED'
  | 'VOTES_OVER_BALLOTS';

export const nominationArticle: Text = {
  article: 'L2121-21 CGCT',
  fr: 'la majorité absolue est requise aux deux premiers tours, la majorité relative au troisième ; en cas d’égalité, le plus âgé est élu ; un candidat unique est nommé sans scrutin',
  en: 'absolute majority in the first two rounds, simple majority in the third; in a tie the older candidate wins; a sole candidate is appointed without a ballot',
};
export const secrecyArticle: Text = {
  article: 'L2121-21 CGCT',
  fr: 'le conseil peut décider, à l’unanimité, de ne pas voter au scrutin secret, sauf si un texte l’impose',
  en: 'the council may decide unanimously not to hold a secret ballot, unless the law requires one',
};

/** The article behind each; null where no text of the law is at stake. */
export const nominationArticles: Readonly<Record<NominationRefusal, Text | null>> = {
  POST_MISSING: null,
  POSTS_INVALID: null,
  ONE_PRESIDENT: null,
  DEPUTIES_BY_LIST: null,
  KIND_AFTER_VOTE: null,
  KIND_WITH_AMENDMENTS: null,
  CANDIDATE_ELECTED: null,
  BIRTH_DATE_USED: null,
  ROUND_CHANGED: null,
  NOT_A_NOMINATION: null,
  CANDIDATE_NAME_MISSING: null,
  CANDIDATE_ALREADY_NOTED: null,
  CANDIDATE_UNKNOWN: nominationArticle,
  CANDIDATE_MISSING: null,
  CANDIDACIES_NOT_NOW: nominationArticle,
  CANDIDACY_STEP_NOT_NOW: null,
  BIRTH_DATE_INVALID: null,
  BIRTH_DATE_FUTURE: null,
  SECRECY_NOT_NOW: secrecyArticle,
  SECRECY_TEXT_UNCHECKED: secrecyArticle,
  VOTES_OVER_BALLOTS: null,
};

export const nominationConstraints = {
  item_kind_before_vote: { code: 'KIND_AFTER_VOTE' },
  nomination_once: { code: 'ALREADY_DONE' },
  candidacy_rank: { code: 'ALREADY_DONE' },
  candidacy_name_once: { code: 'CANDIDATE_ALREADY_NOTED' },
  candidacy_seat_once: { code: 'CANDIDATE_ALREADY_NOTED' },
  candidacy_step_once: { code: 'CANDIDACY_STEP_NOT_NOW' },
  candidate_birth_once: { code: 'ALREADY_DONE' },
  secrecy_decision_once: { code: 'ALREADY_DONE' },
  ballot_candidate_standing: { code: 'CANDIDATE_UNKNOWN' },
  secret_ballot_candidate_standing: { code: 'CANDIDATE_UNKNOWN' },
  nomination_effect_once: { code: 'ALREADY_DONE' },
  deliberation_once_without_vote: { code: 'ALREADY_DONE' },
} as const;

/** A text of the law and what it says, in our words, in both languages. */
export interface Article extends Said {
  readonly article: string;
}

export type CouncilRefusal =
  BallotRefusal | ItemGuard | Exclude<ModeRefusal, 'PERSONAL_VOTES_ONLY'> | SittingGuard;

const police: Article = {
  article: 'L2121-16 CGCT',
  fr: 'le président a seul la police de l’assemblée : il ouvre et clôt les points et les scrutins',
  en: 'the president alone is responsible for keeping order, and opens and closes items and ballots',
};
const quorum: Article = {
  article: 'L2121-17 CGCT',
  fr: 'le conseil ne délibère que si plus de la moitié des membres en exercice sont présents, sans les pouvoirs',
  en: 'the council can take decisions only if more than half of the members in office are present, excluding proxies',
};
const ownVoice: Article = {
  article: 'L2121-20 CGCT',
  fr: 'un membre vote en personne, ou par l’intermédiaire d’un collègue qui a reçu son pouvoir écrit',
  en: 'members vote in person, or through a colleague who holds a written proxy',
};
const interestedVote: Article = {
  article: 'L2131-11 CGCT',
  fr: 'la délibération à laquelle prend part un membre intéressé à l’affaire est illégale',
  en: 'a resolution is unlawful if a member with an interest in the matter takes part',
};

const ballotRequests: Article = {
  article: 'L2121-21 CGCT',
  fr: 'le scrutin est public si un quart des membres présents le demande, et secret si un tiers le demande ; le scrutin secret est prioritaire',
  en: 'a roll-call vote is held if a quarter of the members present ask for it, and a secret ballot if a third do; a secret ballot takes priority',
};
const video: Article = {
  article: 'L5211-11-1 CGCT',
  fr: 'en visioconférence, le conseil ne peut ni procéder à une élection ni voter le budget primitif ; tous les votes ont lieu au scrutin public ; si le scrutin secret est accordé, le point est reporté',
  en: 'a video meeting cannot hold an election or vote on the initial budget, and all its votes are by roll call; if a secret ballot is granted, the item is postponed',
};
const broadcast: Article = {
  article: 'L5211-11-1 CGCT',
  fr: 'une séance en visioconférence, même en partie, est diffusée en direct sur le site internet de l’établissement',
  en: 'a meeting held wholly or partly by video is broadcast live on the authority’s website',
};
const internalRules: Article = {
  article: 'L2121-8 CGCT [I]',
  fr: 'le règlement intérieur fixe les modalités de dépôt et l’ordre des amendements ; ils sont votés avant le texte',
  en: 'the rules of procedure set how amendments are submitted and ordered; they are voted on before the main text',
};

const articles: Readonly<Record<CouncilRefusal, Article>> = {
  NOTICE_TOO_SHORT: {
    article: 'L2121-12 CGCT',
    fr: 'la convocation est envoyée cinq jours francs avant la séance, ou un jour franc en cas d’urgence',
    en: 'the meeting notice is sent five clear days before the meeting, or one if urgent',
  },
  QUORUM_NOT_REACHED: quorum,
  QUORUM_REACHED: quorum,
  BROADCAST_MISSING: broadcast,
  QUORUM_NOT_REQUIRED: {
    article: 'L2121-17 al. 2 CGCT',
    fr: 'convoqué de nouveau faute de quorum, le conseil délibère sans condition de quorum sur les points repris',
    en: 'when reconvened for lack of a quorum, the council can decide the postponed items without a quorum',
  },
  URGENCY_NOT_RULED: {
    article: 'L2121-12 al. 3 CGCT',
    fr: 'le président rend compte de l’urgence dès l’ouverture et le conseil se prononce définitivement sur elle',
    en: 'the president explains the urgency when the meeting opens, and the council decides on it',
  },
  ITEM_UNFINISHED: police,
  SITTING_NOT_OPEN: police,
  ANOTHER_ITEM_OPEN: police,
  CHAIR_NOT_ELECTED: {
    article: 'L2121-14 CGCT',
    fr: 'pour les comptes, le conseil élit son président de séance ; le président se retire au moment du vote',
    en: 'for the accounts, the council elects a chair; the president leaves the room during the vote',
  },
  ITEM_NEEDS_VOTE: {
    article: 'L1612-12, L2312-2, L2121-21 CGCT',
    fr: 'les comptes et le budget sont votés, une élection ou une désignation se fait par un scrutin',
    en: 'the accounts and the budget require a vote; an election or an appointment requires a ballot',
  },
  PUBLIC_BALLOT_GRANTED: ballotRequests,
  SECRET_BALLOT_GRANTED: ballotRequests,
  SECRET_NOT_GRANTED: ballotRequests,
  NOMINATION_SECRET: {
    article: 'L2121-21 CGCT',
    fr: 'une nomination ou une présentation se vote au scrutin secret',
    en: 'an appointment or a nomination is decided by secret ballot',
  },
  NOMINATION_BY_PAPER: {
    article: 'L2121-21 CGCT',
    fr: 'une nomination se vote au scrutin secret, ou au scrutin public si le conseil le décide à l’unanimité',
    en: 'an appointment is made by secret ballot, unless the council unanimously decides otherwise',
  },
  NOMINATION_NEEDS_TWO: nominationArticle,
  NOMINATION_NOT_NOTED: nominationArticle,
  CANDIDACY_NOT_SINGLE: nominationArticle,
  NOBODY_ELECTED: nominationArticle,
  ROUND_ELECTS: nominationArticle,
  POSTS_REMAIN: nominationArticle,
  POST_FILLED: nominationArticle,
  NO_POST_FILLED: nominationArticle,
  ELECTION_BY_CANDIDATE: nominationArticle,
  ELECTION_SECRET: {
    article: 'L2122-7, L5211-2 CGCT',
    fr: 'le maire, le président et les membres du bureau sont élus au scrutin secret',
    en: 'the mayor, the president and the executive committee are elected by secret ballot',
  },
  ITEM_DECIDES_NOTHING: {
    article: 'L2121-10 CGCT',
    fr: 'la convocation indique les questions sur lesquelles le conseil délibère',
    en: 'the meeting notice lists the matters that the council decides',
  },
  BIRTH_DATE_UNKNOWN: nominationArticle,
  COLLEGES_BY_NAME: {
    article: 'loi du 1er juillet 1901 ; statuts [I]',
    fr: 'quand la majorité est exigée dans chaque collège, un vote nominatif est nécessaire pour compter les voix par collège',
    en: 'when a majority is required in each member category, a roll-call vote is needed to count the votes by category',
  },
  VIDEO_ITEM_EXCLUDED: video,
  VIDEO_SECRET_POSTPONED: video,
  BALLOT_NOT_CLOSED: police,
  BALLOT_NOT_ANNULLED: police,
  BALLOT_NOT_OPEN: police,
  VIDEO_PUBLIC_BALLOT_ONLY: video,
  AMENDMENT_PENDING: internalRules,
  AMENDMENT_VOTING: internalRules,
  PARENT_NOT_UNDER_DISCUSSION: internalRules,
  VOTER_SEAT_NOT_HELD: ownVoice,
  VOTER_NOT_PRESENT: ownVoice,
  VOTER_INTERESTED: interestedVote,
  VOTER_DESIGNATED_BY_LAW: {
    article: 'L1111-6 II CGCT',
    fr: 'le représentant désigné ne participe pas à l’attribution d’un contrat de la commande publique à l’organisme où il siège ; avant le 24 décembre 2025, cette règle s’appliquait aussi aux aides',
    en: 'a member appointed to an outside body takes no part in awarding it a public contract; before 24 December 2025, this also applied to granting it aid',
  },
  VOTER_WITHDRAWN_FOR_ACCOUNTS: {
    article: 'L2121-14 CGCT',
    fr: 'le président se retire au moment du vote de ses comptes',
    en: 'the president withdraws while the accounts are voted on',
  },
  GRANTOR_SEAT_NOT_HELD: ownVoice,
  GRANTOR_PRESENT: {
    article: 'L2121-20 CGCT',
    fr: 'le pouvoir cesse dès que celui qui l’a donné est présent : il vote lui-même',
    en: 'a proxy ends as soon as the member who gave it is present; they then vote in person',
  },
  GRANTOR_RECUSED: interestedVote,
  PROXY_MISSING: ownVoice,
  PROXY_HOLDER_HAS_ANOTHER: {
    article: 'L2121-20 CGCT',
    fr: 'un même membre ne peut être porteur que d’un seul pouvoir',
    en: 'a member may hold one proxy only',
  },
  PROXY_FOURTH_CONSECUTIVE_SITTING: {
    article: 'L2121-20 CGCT',
    fr: 'sauf maladie dûment constatée, le pouvoir vaut pour trois séances consécutives au plus',
    en: 'a proxy is valid for up to three consecutive meetings, except in case of certified illness',
  },
};

/** The article behind a refusal and its sense, to show beside it: a rule is never stated without its text. */
export function articleOf(code: CouncilRefusal): Article {
  return articles[code];
}

/** Why an act of the debate is refused, beyond the guards of the state tables. */
export type DebateRefusal =
  | 'PRESENCE_CODE_MISSING'
  | 'PRESENCE_CODE_WRONG'
  | 'PRESENCE_CODE_OLD'
  | 'PRESENCE_CODE_NOT_DRAWN'
  | 'PRESENCE_CODE_TOO_MANY'
  | 'ALREADY_ON_LIST'
  | 'SPEECH_NOT_YOURS'
  | 'LIST_END'
  | 'TIME_INVALID'
  | 'AMENDMENT_TEXT_MISSING'
  | 'AMENDMENT_TEXT_TOO_LONG'
  | 'AMENDMENT_AUTHOR_MISSING'
  | 'AMENDMENT_TOO_LATE'
  | 'AMENDMENT_TO_NOMINATION'
  | 'REQUESTERS_TOO_FEW'
  | 'REQUESTER_ABSENT'
  | 'CLOSED_SESSION_UNDER_WAY'
  | 'CLOSED_SESSION_NONE'
  | 'BALLOT_UNDER_WAY'
  | 'COUNTS_UNREADABLE'
  | 'COUNTS_ABOVE_PRESENT'
  | 'COUNTS_TO_CONFIRM';

/** What the constraints of migration 0055 mean to the person. */
export const debateConstraints: Readonly<Record<string, { readonly code: RefusedByConstraint }>> = {
  presence_code_once: { code: 'EVENT_NOT_ALLOWED' },
  presence_attempt_ceiling: { code: 'PRESENCE_CODE_TOO_MANY' },
  presence_attempt_once: { code: 'EVENT_NOT_ALLOWED' },
  intervention_turn_once: { code: 'ALREADY_ON_LIST' },
  speaker_order_once: { code: 'EVENT_NOT_ALLOWED' },
  group_time_once: { code: 'EVENT_NOT_ALLOWED' },
  amendment_number: { code: 'EVENT_NOT_ALLOWED' },
  amendment_current_once: { code: 'AMENDMENT_VOTING' },
  AMENDMENT_OUTSIDE_DISCUSSION: { code: 'PARENT_NOT_UNDER_DISCUSSION' },
  closed_session_once: { code: 'EVENT_NOT_ALLOWED' },
  closed_session_counts: { code: 'COUNTS_ABOVE_PRESENT' },
  closed_session_end_once: { code: 'CLOSED_SESSION_NONE' },
};
type RefusedByConstraint =
  DebateRefusal | 'EVENT_NOT_ALLOWED' | 'AMENDMENT_VOTING' | 'PARENT_NOT_UNDER_DISCUSSION';

const floor: Article = {
  article: 'L2121-16 CGCT',
  fr: 'le président a seul la police de l’assemblée : il donne la parole et tient la liste des orateurs',
  en: 'only the president keeps order, gives the floor and keeps the list of speakers',
};
const closed: Article = {
  article: 'L2121-18, L5211-11 CGCT',
  fr: 'le huis clos, demandé par le président ou cinq membres, se décide sans débat à la majorité absolue des membres présents ou représentés',
  en: 'a closed session, requested by the president or five members, is decided without debate by an absolute majority of the members present or represented',
};
const inTheRoom: Article = {
  article: 'L2121-17 CGCT [I]',
  fr: 'le quorum compte les membres présents dans la salle ; le code affiché sert à confirmer leur présence',
  en: 'the quorum counts members present in the room; the code shown there confirms their presence',
};

/** The article behind each, null where no text is at stake. */
export const debateArticles: Readonly<Record<DebateRefusal, Article | null>> = {
  PRESENCE_CODE_MISSING: inTheRoom,
  PRESENCE_CODE_WRONG: inTheRoom,
  PRESENCE_CODE_OLD: inTheRoom,
  PRESENCE_CODE_NOT_DRAWN: null,
  PRESENCE_CODE_TOO_MANY: inTheRoom,
  ALREADY_ON_LIST: null,
  SPEECH_NOT_YOURS: floor,
  LIST_END: null,
  TIME_INVALID: null,
  AMENDMENT_TEXT_MISSING: null,
  AMENDMENT_TEXT_TOO_LONG: null,
  AMENDMENT_AUTHOR_MISSING: null,
  AMENDMENT_TOO_LATE: null,
  AMENDMENT_TO_NOMINATION: null,
  REQUESTERS_TOO_FEW: closed,
  REQUESTER_ABSENT: closed,
  CLOSED_SESSION_UNDER_WAY: closed,
  CLOSED_SESSION_NONE: null,
  BALLOT_UNDER_WAY: floor,
  COUNTS_UNREADABLE: null,
  COUNTS_ABOVE_PRESENT: closed,
  COUNTS_TO_CONFIRM: closed,
};

/** Why an act about a substitute is refused. */
export type SubstituteRefusal =
  | 'SUBSTITUTES_NOT_KNOWN'
  | 'SUBSTITUTE_UNKNOWN'
  | 'SUBSTITUTE_SITS'
  | 'SUBSTITUTE_NOT_SITTING'
  | 'TITULAR_PRESENT'
  | 'PROXY_OF_TITULAR'
  | 'SUBSTITUTE_GIVES_NO_PROXY';

const substitute: Article = {
  article: 'L5211-6 CGCT',
  fr: 'le suppléant siège avec voix délibérative quand le titulaire est absent et en a avisé le président',
  en: 'a substitute attends and votes when the member is absent and has told the president',
};
const forThePerson: Article = {
  article: 'L2121-20 et L5211-6 CGCT [I]',
  fr: 'le pouvoir est donné à un collègue précis : le suppléant de ce collègue ne peut pas l’utiliser',
  en: 'a proxy is given to a specific colleague and does not pass to that colleague’s substitute',
};

export const substituteArticles: Readonly<Record<SubstituteRefusal, Article>> = {
  SUBSTITUTES_NOT_KNOWN: {
    article: 'L5211-6 CGCT',
    fr: 'seule la commune qui n’a qu’un conseiller dans une communauté de communes ou d’agglomération a un suppléant',
    en: 'a municipality has a substitute only if it has a single seat on the council of a communauté de communes or a communauté d’agglomération',
  },
  SUBSTITUTE_UNKNOWN: substitute,
  SUBSTITUTE_SITS: substitute,
  SUBSTITUTE_NOT_SITTING: substitute,
  TITULAR_PRESENT: substitute,
  PROXY_OF_TITULAR: forThePerson,
  SUBSTITUTE_GIVES_NO_PROXY: forThePerson,
};

/** Every reason for which an act of a sitting is refused. */
export type RefusalCode =
  | CouncilRefusal
  | NominationRefusal
  | SpeechGuard
  | DebateRefusal
  | SubstituteRefusal
  | 'EVENT_NOT_ALLOWED'
  | 'ROLE_NOT_ALLOWED'
  | 'ALREADY_DONE'
  | 'SITTING_CANCELLED'
  | 'SITTING_NOT_DUE'
  | 'PERSONAL_VOTES_ONLY'
  | 'TOO_MANY_WAITING'
  | 'SEAT_NOT_YOURS'
  | 'SEAT_UNKNOWN'
  | 'NO_SEAT'
  | 'CHOICE_MISSING'
  | 'PRESENCE_NOT_NOW'
  | 'EXCUSES_FINAL'
  | 'EXCUSE_NEEDS_ABSENCE'
  | 'PRESENCE_ALREADY_NOTED'
  | 'REHEARSAL_ONLY'
  | 'GROUP_UNKNOWN'
  | 'MINUTES_INVALID'
  | 'MODE_UNKNOWN'
  | 'BALLOT_BY_HAND'
  | 'ALREADY_IN_THE_BOX'
  | 'BALLOT_KEY_MISSING'
  | 'COUNTS_INVALID'
  | 'COUNTS_OVER_VOICES'
  | 'COUNT_CHANGED'
  | 'COUNT_MISSING'
  | 'PROXY_TO_ONESELF'
  | 'PROXY_ALREADY_GIVEN'
  | 'PROXY_ENDED'
  | 'HOLDER_UNKNOWN'
  | 'DATE_INVALID'
  | 'WRITTEN_LATER'
  | 'VOICES_NOT_NOW'
  | 'RECUSAL_NOT_NOW'
  | 'RECUSAL_KIND_MISSING'
  | 'INTEREST_KNOWN'
  | 'REQUEST_NOT_NOW'
  | 'CHAIR_NOT_PRESENT'
  | 'CHAIR_MISSING'
  | 'REASON_TOO_LONG'
  | 'VOTE_ALREADY_STARTED'
  | 'ENVELOPES_NOT_VOTERS'
  | 'PAPERS_NOT_ENVELOPES'
  | 'CHAIR_ONLY'
  | 'NO_VOICE'
  | 'ITEM_UNKNOWN'
  | 'KIND_UNKNOWN';

/** One refusal; `quorum` says the count where the quorum is the reason. */
export interface Refused {
  readonly code: RefusalCode;
  /** The form field at fault, where the action knows it. */
  readonly field?: string | null;
  /** Where a number is the reason: members, voices, tries left. */
  readonly count?: number;
  readonly quorum?: QuorumCount;
  /** When the sitting is due, where that is the reason. */
  readonly plannedAt?: Date;
  /** The text behind it where the assembly's profile has its own. */
  readonly law?: Article;
}

/** The constraints that two devices may violate at the same second, and what that means to the person. */
export const sittingConstraints: Readonly<Record<string, Refused>> = {
  once_pkey: { code: 'ALREADY_DONE' },
  SITTING_CANCELLED: { code: 'SITTING_CANCELLED' },
  item_current_once: { code: 'ANOTHER_ITEM_OPEN' },
  vote_open_once: { code: 'EVENT_NOT_ALLOWED' },
  vote_number: { code: 'EVENT_NOT_ALLOWED' },
  presence_once: { code: 'PRESENCE_ALREADY_NOTED' },
  intervention_event_once: { code: 'EVENT_NOT_ALLOWED' },
  intervention_rank: { code: 'EVENT_NOT_ALLOWED' },
  ballot_once: { code: 'ALREADY_DONE' },
  secret_voter_once: { code: 'ALREADY_IN_THE_BOX' },
  ordinary_count_once: { code: 'ALREADY_DONE' },
  proxy_one_per_holder: { code: 'PROXY_HOLDER_HAS_ANOTHER' },
  proxy_one_per_grantor: { code: 'PROXY_ALREADY_GIVEN' },
  proxy_not_to_oneself: { code: 'PROXY_TO_ONESELF' },
  proxy_three_sittings: { code: 'PROXY_FOURTH_CONSECUTIVE_SITTING' },
  recusal_once: { code: 'ALREADY_DONE' },
  ballot_request_once: { code: 'ALREADY_DONE' },
  item_chair_once: { code: 'ALREADY_DONE' },
  SUBSTITUTE_OF_ANOTHER_SEAT: { code: 'SUBSTITUTE_UNKNOWN' },
  ...debateConstraints,
  ...nominationConstraints,
};

const voteInPerson: Article = {
  article: 'L2121-20 CGCT',
  fr: 'chaque membre vote en son nom ; pour voter au nom d’un collègue, il faut un pouvoir écrit',
  en: 'members cast their own vote; voting on behalf of a colleague requires a written proxy',
};
const order: Article = {
  article: 'L2121-16 CGCT',
  fr: 'le président a seul la police de l’assemblée : il donne la parole, ouvre les scrutins et proclame les résultats',
  en: 'only the president keeps order, gives the floor, opens votes and announces results',
};

const secrecy: Article = {
  article: 'L2121-21 CGCT',
  fr: 'un bulletin secret est anonyme et ne peut donc pas être modifié',
  en: 'a secret vote is anonymous, so it cannot be changed',
};
const counts: Article = {
  article: 'L2121-20 CGCT',
  fr: 'la majorité se compte sur les suffrages exprimés : chaque voix est comptée une fois',
  en: 'the majority is based on the votes cast, and each vote is counted once',
};
const oneProxy: Article = {
  article: 'L2121-20 CGCT',
  fr: 'un membre ne peut donner qu’un pouvoir, par écrit, à un seul collègue ; il peut le révoquer à tout moment',
  en: 'a member may give only one written proxy, to one colleague, and can revoke it at any time',
};
const interestDeclaration: Article = {
  article: 'L2131-11 CGCT',
  fr: 'la délibération à laquelle prend part un membre intéressé est illégale : ce membre doit déclarer son intérêt avant le vote',
  en: 'a resolution is unlawful if a member with an interest takes part; they must declare their interest before the vote',
};

/** Refusals of ours that a text of the law explains too; null for those that are only about the tool. */
const own: Readonly<Record<Exclude<RefusalCode, CouncilRefusal>, Article | null>> = {
  SEAT_NOT_YOURS: voteInPerson,
  NO_SEAT: voteInPerson,
  ROLE_NOT_ALLOWED: order,
  ANOTHER_SPEAKING: order,
  ITEM_NOT_UNDER_DISCUSSION: order,
  EVENT_NOT_ALLOWED: null,
  ALREADY_DONE: null,
  SITTING_CANCELLED: null,
  SITTING_NOT_DUE: null,
  PERSONAL_VOTES_ONLY: null,
  TOO_MANY_WAITING: null,
  SEAT_UNKNOWN: null,
  CHOICE_MISSING: null,
  PRESENCE_NOT_NOW: null,
  EXCUSES_FINAL: null,
  EXCUSE_NEEDS_ABSENCE: null,
  PRESENCE_ALREADY_NOTED: null,
  REHEARSAL_ONLY: null,
  GROUP_UNKNOWN: null,
  MINUTES_INVALID: null,
  MODE_UNKNOWN: null,
  BALLOT_BY_HAND: null,
  ALREADY_IN_THE_BOX: secrecy,
  BALLOT_KEY_MISSING: null,
  COUNTS_INVALID: null,
  COUNTS_OVER_VOICES: counts,
  COUNT_CHANGED: counts,
  COUNT_MISSING: counts,
  PROXY_TO_ONESELF: voteInPerson,
  PROXY_ALREADY_GIVEN: oneProxy,
  PROXY_ENDED: oneProxy,
  HOLDER_UNKNOWN: null,
  DATE_INVALID: null,
  WRITTEN_LATER: null,
  VOICES_NOT_NOW: null,
  RECUSAL_NOT_NOW: interestDeclaration,
  INTEREST_KNOWN: interestDeclaration,
  RECUSAL_KIND_MISSING: interestDeclaration,
  REQUEST_NOT_NOW: {
    article: 'L2121-21 CGCT',
    fr: 'le scrutin public ou secret se demande avant l’ouverture du vote, par des membres présents',
    en: 'members who are present must ask for a roll-call vote or a secret ballot before the vote opens',
  },
  ...nominationArticles,
  CHAIR_NOT_PRESENT: order,
  CHAIR_MISSING: order,
  REASON_TOO_LONG: null,
  VOTE_ALREADY_STARTED: null,
  ENVELOPES_NOT_VOTERS: null,
  PAPERS_NOT_ENVELOPES: null,
  CHAIR_ONLY: null,
  NO_VOICE: voteInPerson,
  ITEM_UNKNOWN: null,
  KIND_UNKNOWN: null,
  ...debateArticles,
  ...substituteArticles,
};

/** The text behind one refusal: the assembly's own rule where the refusal carries it. */
export function lawBehind(refused: Refused): Article | null {
  return refused.law ?? lawOf(refused.quorum?.rule) ?? articleBehind(refused.code);
}

/** A rule of a profile as the text that explains a refusal. */
export function lawOf(rule: Sourced | undefined): Article | null {
  return rule?.article ? { article: rule.article, ...rule.says } : null;
}

/** The article behind a refusal, to show beside it; null where no text of the law is at stake. */
export function articleBehind(code: RefusalCode): Article | null {
  return code in own ? own[code as keyof typeof own] : articleOf(code as CouncilRefusal);
}
