import type { Jsonb } from '#kit/db/parameters.ts';
import type { RecordTables } from './deliberation.tables.ts';
import type { Correction, CorrectionBody } from './sitting.rules.ts';

export type CorrectionTables = RecordTables & {
  'council.correction': {
    sitting_id: string;
    number: number;
    kind: Correction['kind'];
    reason: string;
    body: Jsonb<CorrectionBody>;
    former_number: string | null;
    at: Date;
  };
  'council.correction_transmission': {
    sitting_id: string;
    number: number;
    rank: number;
    sent_on: string;
    at: Date;
  };
};
