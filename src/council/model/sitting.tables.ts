import type { Json } from '#journal/public.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { Defaulted } from '#kit/db/defaulted.ts';
import type { Jsonb } from '#kit/db/parameters.ts';
import type { BallotMode } from '../law/ballot-mode.rules.ts';
import type { BallotState } from '../law/ballot-state.rules.ts';
import type { Exemption } from '../law/dated-law.rules.ts';
import type { ItemKind } from '../law/item-kind.rules.ts';
import type { Choice } from '../law/outcome.rules.ts';
import type { OpenTo, ProfileName } from '../law/profile.rules.ts';
import type { PlannedItem } from './draft.rules.ts';
import type { ItemState } from './item-state.rules.ts';
import type { Counted, OrdinaryCount, ProclamationNow } from './sitting.rules.ts';
import type { SittingState } from './sitting-state.rules.ts';
import type { SubstituteEnding } from './substitute.rules.ts';

/** The tables of migration 0057: nominations and who stands. Civil days are 'YYYY-MM-DD'. */
export type NominationTables = {
  'council.nomination': { item_id: string; rank: number; post: string | null; posts: number; at: Date };
  'council.candidacy': {
    id: string;
    item_id: string;
    rank: number;
    name: string;
    seat_id: string | null;
    noted_at: Date;
  };
  'council.candidacy_step': {
    candidacy_id: string;
    number: number;
    kind: 'withdrawn' | 'restored';
    at: Date;
  };
  'council.candidate_birth': { candidacy_id: string; number: number; born: string; at: Date };
  'council.secrecy_decision': {
    item_id: string;
    number: number;
    voices: number;
    against: number;
    abstain: number;
    reading: 'no_opposition' | 'no_abstention';
    outcome: 'set_aside' | 'kept';
    at: Date;
  };
  'council.vote_candidate': { vote_id: string; candidacy_id: string };
  'council.candidate_count': { vote_id: string; candidacy_id: string; votes: number };
  'council.nomination_effect': {
    item_id: string;
    candidacy_id: string;
    at: Date;
    prose_fr: string;
    prose_en: string;
  };
};

interface SubstituteTold {
  convocation_id: string;
  substitute_id: string;
  channel: 'email' | 'by_hand';
  message_id: string | null;
  at: Date;
}

/** Who is named to sit in a seat when its member is away, as migration 0084 makes it. Days are 'YYYY-MM-DD'. */
export type SubstituteTables = {
  'council.substitute': {
    id: string;
    assembly_id: string;
    number: number;
    person_id: string;
    starts_on: string;
    ends_on: string | null;
    ended_by: SubstituteEnding | null;
  };
  'council.substitute_sending': SubstituteTold;
  /** That the sitting is cancelled, to whoever received a copy. */
  'council.substitute_notice': SubstituteTold;
};

/** The tables of migration 0052: whose voice counts, and how it is given. Civil days are 'YYYY-MM-DD'. */
export type VoiceTables = {
  'council.item_chair': {
    item_id: string;
    rank: number;
    seat_id: string;
    cause: 'elected_for_accounts' | 'replaces_president';
    reason: Defaulted<string | null>;
    at: Date;
  };
  'council.proxy': {
    id: string;
    sitting_id: string;
    grantor_seat_id: string;
    holder_seat_id: string;
    written_on: string;
    consecutive: number;
    illness: 'none' | 'certified' | 'maternity';
    origin: 'secretariat' | 'member';
    given_at: Date;
    state: Defaulted<'in_force' | 'revoked' | 'lapsed'>;
    ended_at: Date | null;
  };
  'council.recusal': {
    id: string;
    item_id: string;
    seat_id: string;
    kind: 'personal_interest' | 'designated_by_law' | Exemption | 'withdrawn';
    procurement: Defaulted<boolean>;
    declared_at: Date;
    origin: 'secretariat' | 'member';
    number: number;
  };
  'council.ballot_request': {
    id: string;
    item_id: string;
    seat_id: string;
    wanted: 'public' | 'secret' | 'none';
    at: Date;
    number: number;
  };
  'council.secret_voter': { vote_id: string; seat_id: string; cast_by_seat_id: string | null };
  'council.secret_ballot': {
    id: Defaulted<string>;
    vote_id: string;
    choice: Choice | 'blank' | 'null' | 'candidate';
    candidacy_id: Defaulted<string | null>;
  };
  'council.ordinary_count': {
    vote_id: string;
    rank: number;
    against: number;
    abstain: number;
    not_taking_part: number;
    chair_choice: Choice | null;
    named: Jsonb<OrdinaryCount['named'] | null>;
    at: Date;
  };
};

type Standing = 'rehearsal' | 'real';
type Transition<Subject extends string> = {
  id: string;
  from_state: string | null;
  event: string;
  to_state: string;
  at: Date;
} & Record<Subject, string>;

/** The council's tables, as migration 0050 makes them. Times are moments (Date); civil days are 'YYYY-MM-DD'. */
export type CouncilTables = {
  'council.assembly': {
    id: string;
    slug: string;
    organisation_id: string;
    name: string;
    siret: string | null;
    seats: number;
    profile: ProfileName;
    source: Json;
    open_to: Defaulted<OpenTo>;
    personal_votes: Defaulted<boolean>;
  };
  'council.rehearsal_plan': {
    assembly_id: string;
    items: Jsonb<readonly PlannedItem[]>;
  };
  'council.group_description': {
    id: string;
    assembly_id: string;
    key: string;
    as_of: PartialDate | null;
    note_fr: string;
    note_en: string;
    source: Json;
  };
  'council.described_group': {
    id: string;
    description_id: string;
    rank: number;
    name: string;
    leaning: string | null;
    seats: number | null;
    mapped_to: string | null;
    mapping_mark: 'S' | 'P' | 'I' | '?' | null;
  };
  'council.political_group': {
    id: string;
    assembly_id: string;
    rank: number;
    name: string;
    standing: 'fictitious' | 'real';
  };
  'council.seat': {
    id: string;
    assembly_id: string;
    number: number;
    group_id: string;
    person_id: string;
    starts_on: string;
    ends_on: string | null;
  };
  'council.sitting': {
    id: string;
    assembly_id: string;
    slug: string;
    title_fr: string;
    title_en: string | null;
    standing: Standing;
    planned_at: Date | null;
    state: SittingState;
    version: number;
    venue: Defaulted<'hall' | 'video'>;
  };
  'council.sitting_transition': Transition<'sitting_id'>;
  'council.item': {
    id: string;
    sitting_id: string;
    rank: number;
    title_fr: string;
    title_en: string | null;
    object: string;
    subject: string | null;
    rapporteur: string | null;
    chair_seat_id: string | null;
    matter_code: string | null;
    matter_name: string | null;
    carried_from: string | null;
    state: ItemState;
    kind: Defaulted<ItemKind>;
    budget_sent_on: Defaulted<string | null>;
    amends_item_id: string | null;
  };
  'council.item_transition': Transition<'item_id'>;
  'council.presence_event': {
    id: string;
    sitting_id: string;
    seat_id: string;
    kind: 'arrived' | 'left';
    at: Date;
    number: number;
    /** Who arrived: null, the member of the seat. */
    substitute_id: Defaulted<string | null>;
  };
  'council.quorum_snapshot': {
    id: string;
    item_id: string;
    at: Date;
    in_office: number;
    not_counted: number;
    present: number;
    required: number;
    reached: 'reached' | 'not_reached';
  };
  'council.quorum_present': { snapshot_id: string; seat_id: string };
  'council.intervention': {
    id: string;
    item_id: string;
    rank: number;
    kind: 'presentation' | 'group' | 'point_of_order';
    group_id: string | null;
    speaker: string;
    quota_s: number | null;
    seat_id: string | null;
    turn: number | null;
    asked_by: 'desk' | 'member';
  };
  'council.intervention_event': {
    id: string;
    intervention_id: string;
    kind: 'started' | 'paused' | 'resumed' | 'ended' | 'withdrawn';
    at: Date;
    number: number;
    because_of: string | null;
  };
  'council.vote': {
    id: string;
    item_id: string;
    number: number;
    mode: BallotMode;
    state: BallotState;
    opened_at: Date;
    closed_at: Date | null;
    key_name: Defaulted<string | null>;
    encrypted_ballots: Defaulted<string | null>;
  };
  'council.ballot': {
    vote_id: string;
    seat_id: string;
    attempt: number;
    choice: Choice | 'candidate';
    cast_at: Date;
    origin: 'member' | 'simulated' | 'clerk';
    cast_by_seat_id: string | null;
    candidacy_id: Defaulted<string | null>;
  };
  'council.vote_count': {
    vote_id: string;
    at: Date;
    present: number;
    counted: Jsonb<Counted>;
    left_seats: Jsonb<readonly string[]>;
    silent_seats: Jsonb<readonly string[]>;
    chair_choice: Choice | null;
    represented: number;
    represented_seats: Jsonb<readonly { grantor: string; holder: string }[]>;
    recused_seats: Jsonb<readonly string[]>;
  };
  'council.proclamation': {
    vote_id: string;
    at: Date;
    in_office: number;
    present: number;
    counted: Jsonb<Counted>;
    outcome: ProclamationNow['outcome'];
    reason: ProclamationNow['reason'];
    prose_fr: string;
    prose_en: string;
    represented: number;
  };
} & VoiceTables &
  NominationTables &
  SubstituteTables;

/** The tables of the debate, as migration 0055 makes them. Times are moments (Date). */
export type DebateTables = {
  'council.presence_code': { id: string; sitting_id: string; number: number; code: string; drawn_at: Date };
  'council.presence_attempt': {
    id: string;
    code_id: string;
    seat_id: string;
    attempt: number;
    result: 'wrong' | 'right';
    at: Date;
  };
  'council.speaker_order': {
    item_id: string;
    number: number;
    intervention_ids: Jsonb<readonly string[]>;
    at: Date;
  };
  'council.group_time': {
    item_id: string;
    group_id: string;
    number: number;
    quota_s: number | null;
    at: Date;
  };
  'council.amendment': {
    item_id: string;
    parent_id: string;
    number: number;
    author_seat_id: string | null;
    author_group_id: string | null;
    text: string;
    received_at: Date;
  };
  'council.closed_session': {
    id: string;
    sitting_id: string;
    number: number;
    requested_by: 'president' | 'members';
    present: number;
    represented: number;
    votes_for: number;
    votes_against: number;
    abstentions: number;
    required: number;
    result: 'granted' | 'refused';
    at: Date;
  };
  'council.closed_session_requester': { closed_session_id: string; seat_id: string };
  'council.closed_session_end': { closed_session_id: string; at: Date };
};
