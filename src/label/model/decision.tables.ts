import type { LetterTemplate } from '#intake/public.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { Jsonb } from '#kit/db/parameters.ts';
import type { CriterionReason, DecisionOutcome } from './advice.rules.ts';
import type { ChainAnswer, ChainStep } from './approval-chain.rules.ts';
import type { NamedLabel } from './label-request.rules.ts';

interface Signed {
  at: Date;
  person_id: string;
  mandate_id: string;
}

/** The tables of migrations 0126, 0130, 1070, 1261 and 2040, which say what each column holds. */
export type DecisionTables = {
  'label.approval_chain': Signed & {
    id: string;
    call: string | null;
    version: number;
    steps: Jsonb<readonly ChainStep[]>;
  };
  'label.decision': {
    id: string;
    candidature_id: string;
    number: number;
    steps: Jsonb<readonly ChainStep[]>;
    state: 'writing' | 'in_approval' | 'taken' | 'dropped';
  };
  'label.decision_text': Signed & {
    decision_id: string;
    version: number;
    outcome: DecisionOutcome | null;
    considerations: string;
    reasons: Jsonb<readonly CriterionReason[]>;
    recommendations: Jsonb<readonly string[]>;
    until: string | null;
    letter: Jsonb<LetterTemplate> | null;
    label: Jsonb<NamedLabel> | null;
  };
  'label.decision_signature': Signed & {
    decision_id: string;
    version: number;
    rank: number;
    answer: ChainAnswer;
    comment: string;
  };
  'label.reply_notice': Signed & {
    id: string;
    decision_id: string;
    version: number;
    days: number;
    last_day: string;
  };
  'label.reply': Signed & { notice_id: string; text: string };
  'label.decision_act': Signed & {
    decision_id: string;
    version: number;
    until: PartialDate | null;
    capacity_fr: string;
    capacity_en: string;
    appeal_until: string;
    number: number | null;
  };
  'label.appeal': Signed & {
    id: string;
    decision_id: string;
    standing: 'in_time' | 'out_of_time';
    text: string;
  };
  'label.appeal_answer': Signed & { appeal_id: string; answer: 'upheld' | 'dismissed'; reasons: string };
};
