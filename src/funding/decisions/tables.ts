import type { LetterKind } from '#intake/public.ts';
import type { Jsonb } from '#kit/db/parameters.ts';
import type { RowResult } from './rules.ts';

export type DecisionTables = {
  'funding.bulk_decision': {
    id: string;
    key: string;
    organisation_id: string;
    kind: LetterKind;
    results: Jsonb<RowResult[]>;
    at: Date;
  };
};
