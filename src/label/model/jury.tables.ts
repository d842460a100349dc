import type { ExpertTie } from '#jury/public.ts';
import type { Jsonb } from '#kit/db/parameters.ts';
import type { AdviceContent, AdviceOutcome, AdvicePoint } from './advice.rules.ts';
import type { WhatIf } from './score-scale.rules.ts';
import type { LabelTables } from './tables.ts';

interface Signed {
  at: Date;
  person_id: string;
  mandate_id: string;
}

interface Ended<Why extends string> {
  ended_at: Date | null;
  ended_why: Why | null;
}

interface ReviewText {
  assignment_id: string;
  criterion: string;
  version: number;
  score: number | null;
  reason: string;
  edited_at: Date;
}

/** The tables of migration 0120. */
export type JuryTables = {
  'label.session': Signed & {
    id: string;
    slug: string;
    title_fr: string;
    title_en: string;
    edition_id: string;
    standing: 'rehearsal' | 'real';
    sits_on: string | null;
  };
  'label.session_candidature': Signed &
    Ended<'removed' | 'advised'> & { id: string; session_id: string; candidature_id: string };
  'label.expert_profile': {
    id: string;
    expert_id: string;
    version: number;
    organisation: string;
    siren: string | null;
    territories: string[];
    expertises: string[];
    ties: Jsonb<readonly ExpertTie[]>;
    at: Date;
    person_id: string;
  };
  'label.conflict': {
    id: string;
    expert_id: string;
    candidature_id: string;
    origin: 'declared_by_expert' | 'declared_by_candidate' | 'computed' | 'imposed';
    ground: 'organisation' | 'territory' | 'past_mandate' | 'letter' | 'funder' | 'other';
    reason: string;
    at: Date;
    person_id: string | null;
    mandate_id: string | null;
  };
  'label.conflict_end': {
    conflict_id: string;
    reason: string;
    at: Date;
    person_id: string | null;
    mandate_id: string | null;
  };
  'label.assignment': Signed &
    Ended<'conflict' | 'removed' | 'declined'> & {
      id: string;
      session_id: string;
      candidature_id: string;
      expert_id: string;
      why_fr: string;
      why_en: string;
      seed: number | null;
    };
  'label.review': ReviewText;
  'label.review_revision': ReviewText;
  'label.review_step': {
    id: string;
    assignment_id: string;
    step: 'given' | 'reopened';
    said: string;
    at: Date;
    person_id: string;
  };
};

/** The tables of migration 0123, beside those of `JuryTables`. */
export type ExpertsTables = {
  'label.candidature_identity': {
    candidature_id: string;
    version: number;
    sirens: string[];
    territories: string[];
    at: Date;
    person_id: string | null;
    mandate_id: string | null;
  };
  'label.session_need': { session_candidature_id: string; expertises: string[] };
  'label.jury_invitation': Signed & {
    id: string;
    session_id: string;
    expert_id: string;
    ended_at: Date | null;
    ended_why: string | null;
  };
  'label.jury_answer': { invitation_id: string; answer: 'accepted' | 'declined'; at: Date };
  'label.confidentiality_promise': { expert_id: string; text_version: number; at: Date };
  'label.conflict_declaration': Signed & {
    id: string;
    expert_id: string | null;
    candidature_id: string | null;
    named: string;
    siren: string | null;
    reason: string;
    ended_at: Date | null;
    ended_why: string | null;
  };
  'label.declared_conflict': { conflict_id: string; declaration_id: string };
  'label.pair_choice': Signed & {
    id: string;
    session_id: string;
    candidature_id: string;
    expert_id: string;
    choice: 'taken' | 'barred';
    reason: string;
    ended_at: Date | null;
  };
  'label.assignment_end': { assignment_id: string; reason: string };
};

interface Stance {
  /** `none`: does not pronounce on this criterion, and says why. */
  stance: 'score' | 'none';
}

/** Migration 0124 over those of 0120: opinions, reminders, hypotheses. */
export type ReviewTables = Omit<LabelTables & JuryTables, 'label.review' | 'label.review_revision'> & {
  'label.review': JuryTables['label.review'] & Stance;
  'label.review_revision': JuryTables['label.review_revision'] & Stance;
  'label.review_reminder': Signed & { id: string; session_id: string; expert_id: string; on_day: string };
  'label.what_if': Signed & { id: string; session_id: string; name: string; asked: Jsonb<WhatIf> };
};

/** What the committee's sitting and its advice need: the tables of migration 0125 with those they stand on. */
export type CommitteeTables = LabelTables &
  JuryTables & {
    'label.advice_version': Signed & {
      session_candidature_id: string;
      version: number;
      outcome: AdviceOutcome | null;
      synthesis: string;
      points: Jsonb<readonly AdvicePoint[]>;
    };
    'label.advice': Signed & {
      id: string;
      session_candidature_id: string;
      version: number;
      content: Jsonb<AdviceContent>;
      sha256: string;
      document_version: number | null;
    };
  };

export type OutsideAdviceTables = {
  'label.outside_advice': {
    candidature_id: string;
    step: number;
    held_on: string;
    outcome: AdviceOutcome;
    synthesis: string;
    minutes: string;
    at: Date;
    person_id: string;
    mandate_id: string;
  };
};
