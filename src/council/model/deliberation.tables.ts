import type { Jsonb } from '#kit/db/parameters.ts';
import type { Mark, NamedSource } from './deliberation.rules.ts';
import type { CouncilTables } from './sitting.tables.ts';

/** The council's tables with those of migration 0051. Civil days are 'YYYY-MM-DD'. */
export type DeliberationTables = Omit<CouncilTables, 'council.assembly' | 'council.group_description'> & {
  'council.assembly': Omit<CouncilTables['council.assembly'], 'source'> & {
    source: Jsonb<NamedSource>;
    siret_source: Jsonb<NamedSource> | null;
  };
  'council.group_description': Omit<CouncilTables['council.group_description'], 'source'> & {
    source: Jsonb<NamedSource>;
  };
  'council.deliberation': {
    id: string;
    assembly_id: string;
    slug: string;
    standing: 'historical' | 'rehearsal' | 'real';
    subject: string | null;
    sitting_id: string | null;
    item_id: string | null;
    vote_id: string | null;
    recorded_at: Date;
  };
  'council.deliberation_version': {
    deliberation_id: string;
    version: number;
    at: Date;
    reason: string | null;
    title_fr: string;
    title_en: string;
    object: string;
    rapporteur: string | null;
    capacity_fr: string | null;
    capacity_en: string | null;
    decided_on: string | null;
    not_before: string | null;
    not_after: string | null;
    date_mark: Mark;
    mode: 'ordinary' | 'public' | 'secret' | 'noted' | 'no_ballot' | null;
    outcome: 'adopted' | 'rejected' | 'not_adopted' | 'noted' | 'appointed';
    wording_fr: string;
    wording_en: string;
    presentation_min: number | null;
    total_min: number | null;
    minutes_precision: 'exact' | 'about';
    in_office: number | null;
    in_office_mark: Mark;
    present: number | null;
    present_mark: Mark;
    represented: number | null;
    represented_mark: Mark;
    votes_for: number | null;
    votes_for_mark: Mark;
    votes_against: number | null;
    votes_against_mark: Mark;
    abstentions: number | null;
    abstentions_mark: Mark;
    blank_votes: number | null;
    null_votes: number | null;
    not_taking_part: number | null;
    note_fr: string | null;
    note_en: string | null;
    sources: Jsonb<readonly NamedSource[]>;
  };
  'council.numbering': { assembly_id: string; pattern: string };
  'council.item_text': {
    item_id: string;
    version: number;
    report: string;
    visas: string;
    recitals: string;
    articles: string;
    at: Date;
  };
  'council.register_number': {
    deliberation_id: string;
    assembly_id: string;
    series: 'rehearsal' | 'real' | 'withdrawn';
    number: string;
    acts_number: string;
    origin: 'typed' | 'automatic';
    source: Jsonb<NamedSource> | null;
    at: Date;
  };
  'council.deliberation_matter': { deliberation_id: string; rank: number; code: string; at: Date };
  'council.group_position': {
    id: string;
    deliberation_id: string;
    rank: number;
    group_name: string;
    described_group_id: string | null;
    position: 'for' | 'against' | 'reservations' | 'not_mentioned';
    objection: 'public_money' | null;
    mark: Mark;
    source: Jsonb<NamedSource>;
    replaces: string | null;
    /** For a meeting held here. */
    group_id: string | null;
    at: Date;
  };
};

/** The council's tables with those of migration 0056: what remains of a sitting. Civil days are 'YYYY-MM-DD'. */
export type RecordTables = DeliberationTables & {
  'council.sitting_secretary': {
    sitting_id: string;
    naming: number;
    rank: number;
    seat_id: string;
    at: Date;
  };
  'council.item_record': {
    item_id: string;
    version: number;
    report: string;
    summary: string;
    edited_by: string;
    edited_at: Date;
  };
  'council.minutes_version': {
    sitting_id: string;
    version: number;
    content: string;
    sha256: string;
    frozen_by: string;
    frozen_at: Date;
    site_url: string | null;
  };
  'council.minutes_adoption': {
    sitting_id: string;
    version: number;
    adopting_sitting_id: string;
    corrections: string | null;
    votes_for: number | null;
    votes_against: number | null;
    abstentions: number | null;
    recorded_at: Date;
  };
  'council.sitting_excuse': { sitting_id: string; seat_id: string; excused: boolean };
  'council.minutes_submission': { item_id: string; sitting_id: string; version: number; sha256: string };
  'council.minutes_signature': {
    sitting_id: string;
    seat_id: string;
    capacity: 'president' | 'secretary';
    signed_on: string;
    recorded_at: Date;
  };
  'council.communes_sending': {
    sitting_id: string;
    what: 'examined_list' | 'minutes';
    rank: number;
    sent_on: string;
    recorded_at: Date;
  };
  'council.act_transmission': {
    deliberation_id: string;
    rank: number;
    /** Null cancels the earlier rows. */
    sent_on: string | null;
    received_on: string | null;
    receipt: string | null;
    recorded_at: Date;
  };
  'council.actes_setting': {
    assembly_id: string;
    department: string | null;
    classification_date: string | null;
  };
  'council.actes_message': {
    deliberation_id: string;
    object: string | null;
    /** Ids of the item's attachments. */
    annexes: Jsonb<readonly string[] | null>;
  };
  'council.extract_content': { deliberation_id: string; corrections: number; content: string };
  'council.act_publication': {
    deliberation_id: string;
    published_at: Date;
    author: string;
    capacity: string;
  };
};
