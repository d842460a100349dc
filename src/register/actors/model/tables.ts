import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { Jsonb } from '#kit/db/parameters.ts';
import type { SheetsSeen } from '#kit/tables/read-sheets.ts';
import type { SheetKind } from '#kit/tables/upload.ts';
import type { Mark, SourceOrigin } from '../core/actor.rules.ts';
import type { Visibility } from '../core/visibility.rules.ts';
import type { Kind, RelationType } from '../core/vocabulary.rules.ts';
import type { ActorColumns, ActorField, FieldContent, ValueContent } from './actor-fields.rules.ts';
import type { MappedColumn } from './import-fields.rules.ts';
import type { Difference, ImportSource, Outcome, PlannedLink } from './import-plan.rules.ts';
import type { ImportState, RowRemark } from './import-row.rules.ts';
import type { FigureKind, Measure, Topic, UnknownReason } from './indicator.rules.ts';
import type {
  LinkMethod,
  LinkReason,
  MatchState,
  Answer as MatchStateAnswer,
  SeenCandidate,
} from './match-state.rules.ts';
import type { MergeKind, PairVerdict } from './pair.rules.ts';
import type { Picture } from './pictures.rules.ts';
import type { GivenSite } from './site.rules.ts';
import type { Answer, CorrectionKind, ProposalKind } from './updates.rules.ts';

/** What the database fills by itself: the plain texts that a search reads. Never written, so never in an insert. */
export type RegisterTables = {
  'register.source': {
    id: string;
    slug: string;
    title: string;
    publisher: string;
    url: string | null;
    published: PartialDate | null;
    consulted_on: string;
    licence: string | null;
    origin: SourceOrigin | null;
    is_survey: boolean;
  };
  'register.actor': ActorColumns & {
    territory_id: string;
    id: string;
    slug: string;
    state: 'listed' | 'withdrawn' | 'merged';
    visibility: Visibility;
    withdrawn_at: Date | null;
    /** Null unless the team archived it. */
    archive_reason: string | null;
  };
  'register.relation': {
    id: string;
    from_id: string;
    to_id: string;
    type: RelationType;
    from_date: PartialDate | null;
    until_date: PartialDate | null;
    source_id: string;
    mark: Mark;
  };
  'register.contour_set': {
    territory_id: string | null;
    id: string;
    source: string;
    licence: string | null;
    published: PartialDate | null;
    imported_at: Date;
    sha256: string;
  };
  'register.saved_view': {
    territory_id: string;
    id: string;
    slug: string;
    name_fr: string;
    name_en: string;
    picture: Picture;
    query: string;
    saved_at: Date;
    author_id: string;
  };
  'register.saved_view_withdrawal': { view_id: string; at: Date };
};

/** The tables of migration 0100; their `rank` is the database's. A number comes and goes as text, so that no digit is lost. */
export type FigureTables = {
  'register.indicator': {
    territory_id: string;
    id: string;
    code: string;
    name_fr: string;
    name_en: string;
    definition_fr: string;
    definition_en: string;
    counted_fr: string;
    counted_en: string;
    unit_fr: string;
    unit_en: string;
    measure: Measure;
    topic: Topic;
    currency: 'EUR' | null;
    kind: FigureKind;
    beside: string | null;
    source_id: string;
    entered_at: Date;
    mandate_id: string | null;
  };
  'register.indicator_withdrawal': { indicator_id: string; at: Date; mandate_id: string };
  'register.actor_figure': {
    id: string;
    actor_id: string;
    indicator_id: string;
    measure: Measure;
    kind: FigureKind;
    period: PartialDate;
    number: string | null;
    amount_cents: bigint | null;
    words: string | null;
    unknown_reason: UnknownReason | null;
    note: string | null;
    source_id: string;
    mark: Mark;
    read_on: string;
    replaces: string | null;
    import_id: string | null;
    line: number | null;
    mandate_id: string | null;
    entered_at: Date;
  };
  'register.figure_withdrawal': {
    figure_id: string;
    at: Date;
    mandate_id: string;
    import_id: string | null;
  };
};

export type OutcomeCounts = Readonly<Record<Outcome, number>>;

/** Lists that are imported, the columns remembered, and every value with its source. `number` and `rank` are the database's. */
export type ImportTables = {
  'register.import_file': {
    id: string;
    organisation_id: string;
    name: string;
    sha256: string;
    bytes: bigint;
    kind: SheetKind;
    at: Date;
    mandate_id: string;
  };
  'register.import': {
    id: string;
    organisation_id: string;
    state: ImportState;
    file_name: string;
    file_sha256: string;
    file_bytes: bigint;
    file_kind: SheetKind;
    seen: Jsonb<SheetsSeen>;
    source_title: string;
    source_publisher: string;
    source_url: string | null;
    source_published: PartialDate | null;
    read_on: string;
    licence: string | null;
    mark: Mark;
    sheet: string | null;
    header_line: number | null;
    columns: Jsonb<readonly MappedColumn[]> | null;
    default_kind: Kind | null;
    default_inclusion: string | null;
    counts: Jsonb<OutcomeCounts> | null;
    difference: string | null;
    source_id: string | null;
    started_at: Date;
    started_by: string;
    applied_at: Date | null;
    applied_by: string | null;
    undone_at: Date | null;
    undone_by: string | null;
  };
  'register.import_row': {
    import_id: string;
    line: number;
    cells: Jsonb<readonly string[]>;
    outcome: Outcome;
    remarks: Jsonb<readonly RowRemark[]>;
    changes: Jsonb<readonly Difference[]>;
    links: Jsonb<readonly Omit<PlannedLink, 'toId'>[]>;
    site: Jsonb<GivenSite> | null;
    source: Jsonb<ImportSource> | null;
    actor_id: string | null;
  };
  'register.field_value': {
    id: string;
    actor_id: string;
    field: ActorField;
    content: Jsonb<FieldContent>;
    source_id: string;
    mark: Mark;
    read_on: string;
    import_id: string | null;
    line: number | null;
    mandate_id: string | null;
    entered_at: Date;
  };
  'register.value_withdrawal': { value_id: string; at: Date; mandate_id: string; import_id: string | null };
  'register.value_choice': {
    id: string;
    actor_id: string;
    field: ActorField;
    value_id: string | null;
    at: Date;
    mandate_id: string;
  };
};

/** Decisions on the news of the reference, confirmations, and what actors ask. Ranks and first readings are the database's. */
export type LivingTables = {
  'register.reference_decision': {
    id: string;
    actor_id: string;
    siren: string;
    kind: ProposalKind;
    said: string;
    turn: number;
    answer: Answer;
    edition_title: string;
    edition_day: string;
    value_id: string | null;
    at: Date;
    mandate_id: string;
  };
  'register.reference_decision_undone': { decision_id: string; at: Date; mandate_id: string };
  'register.reference_decision_withdrawal': { decision_id: string; value_id: string };
  'register.actor_confirmation': {
    id: string;
    actor_id: string;
    confirmed_on: string;
    looked_at: string;
    url: string | null;
    at: Date;
    mandate_id: string;
  };
  'register.actor_confirmation_undone': { confirmation_id: string; at: Date; mandate_id: string };
  'register.claim_contact': { claim_id: string; email: string; at: Date };
  'register.claim_message': { message_id: string; claim_id: string };
  'register.correction': {
    id: string;
    claim_id: string;
    actor_id: string;
    kind: CorrectionKind;
    reason: string;
    at: Date;
  };
  'register.correction_field': {
    correction_id: string;
    field: string;
    item: number;
    before: Jsonb<FieldContent | null> | null;
    after: Jsonb<ValueContent>;
  };
  'register.correction_answer': {
    id: string;
    correction_id: string;
    field: string;
    item: number;
    answer: 'accepted' | 'refused';
    reason: string;
    value_id: string | null;
    confirmation_id: string | null;
    at: Date;
    mandate_id: string;
  };
  'register.correction_undone': { correction_id: string; at: Date; mandate_id: string };
};

/** Askings of the matcher, decisions about legal units, and what was taken back. Only added, but for who looks at what now. */
export type MatchTables = {
  'register.match_question': {
    id: string;
    actor_id: string;
    nth: number;
    outcome: 'match' | 'review' | 'none';
    method: 'identifier' | 'name';
    candidates: Jsonb<readonly SeenCandidate[]>;
    facts: string;
    reference: string;
    edition_title: string;
    edition_day: string;
    asked_at: Date;
    mandate_id: string;
  };
  'register.unit_decision': {
    id: string;
    actor_id: string;
    question_id: string | null;
    answer: MatchStateAnswer;
    siren: string | null;
    method: LinkMethod | 'answer';
    score: number | null;
    reasons: Jsonb<readonly LinkReason[]>;
    edition_title: string | null;
    edition_day: string | null;
    from_date: PartialDate | null;
    until_date: PartialDate | null;
    value_id: string | null;
    at: Date;
    mandate_id: string;
  };
  'register.unit_decision_end': {
    decision_id: string;
    at: Date;
    mandate_id: string;
    import_id: string | null;
  };
  'register.standing_unit_decision': {
    decision_id: string;
    actor_id: string;
    siren: string | null;
    question_id: string | null;
  };
  'register.match_deferral': { id: string; question_id: string; at: Date; mandate_id: string };
  'register.match_lease': { actor_id: string; mandate_id: string; taken_at: Date; until: Date };
  'register.actor_matching': {
    actor_id: string;
    question_id: string | null;
    nth: number | null;
    candidates: readonly SeenCandidate[] | null;
    asked_at: Date | null;
    decision_id: string | null;
    answer: MatchStateAnswer | null;
    links: number;
    state: MatchState;
  };
};

/** Merges, their undoing, and what was said of pairs: rows are only added. `rank` is the database's. */
export type MergeTables = {
  'register.merge': {
    id: string;
    absorbed_id: string;
    survivor_id: string;
    kind: MergeKind;
    at: Date;
    mandate_id: string;
  };
  'register.merge_undo': { merge_id: string; at: Date; mandate_id: string };
  'register.pair_decision': {
    id: string;
    low_id: string;
    high_id: string;
    verdict: PairVerdict;
    print: string;
    at: Date;
    mandate_id: string;
  };
};

/** Versions of the register’s open data: only ever added. */
export type PublicationTables = {
  'register.publication': {
    territory_id: string;
    id: string;
    number: number;
    published_at: Date;
    person_id: string;
    mandate_id: string;
    actors: number;
    relations: number;
    print: string;
  };
};
