import type { Jsonb } from '#kit/db/parameters.ts';
import type { CertificateContent } from './rules.ts';

export type CertificateTables = {
  'funding.certificate': {
    order_id: string;
    version: number;
    content: Jsonb<CertificateContent>;
    on_day: string;
    at: Date;
  };
  'funding.payment_mandate': {
    order_id: string;
    version: number;
    number: string | null;
    issued_on: string | null;
    rejected_on: string | null;
    reason: string | null;
    at: Date;
  };
};
