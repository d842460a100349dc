import type { Defaulted } from '#kit/db/defaulted.ts';
import type { Jsonb } from '#kit/db/parameters.ts';
import type { Standing } from '../model/envelope.rules.ts';
import type { FundingTables } from '../model/tables.ts';
import type { StatementFormat } from './statement.rules.ts';

export type BankTables = FundingTables & {
  'funding.payment_file': { id: string; envelope_id: string; body: string; on_day: string; at: Date };
  'funding.sending': { order_id: string; file_id: string };
  'funding.resending': { order_id: string; former_file_id: string; file_id: string };
  'funding.statement': {
    id: string;
    iban: string;
    standing: Standing;
    reference: string;
    closes_on: string;
    opening_cents: bigint;
    closing_cents: bigint;
    print: string;
    file_sha256: string;
    format: StatementFormat;
    at: Date;
  };
  'funding.statement_line': {
    id: string;
    seq: Defaulted<bigint>;
    statement_id: string;
    cents: bigint;
    on_day: string;
    end_to_end_id: string | null;
    bank_references: Jsonb<readonly string[]>;
    label: string;
  };
  'funding.explanation': { line_id: string; said: string; at: Date };
};
