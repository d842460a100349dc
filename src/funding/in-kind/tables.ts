import type { Standing } from '../model/envelope.rules.ts';

export type InKindTables = {
  'funding.in_kind': {
    id: string;
    standing: Standing;
    giver_name: string;
    giver_siret: string | null;
    beneficiary_name: string;
    beneficiary_siret: string | null;
    beneficiary_rna: string | null;
    what: string;
    quantity: string;
    unit: string;
    value_cents: bigint | null;
    method: string | null;
    act: string;
    award_id: string | null;
    evidence_url: string | null;
    pieces: number;
    on_day: string;
    at: Date;
  };
  'funding.in_kind_reversal': { in_kind_id: string; reason: string; on_day: string; at: Date };
};
