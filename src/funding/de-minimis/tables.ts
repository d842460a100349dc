export type DeMinimisTables = {
  'funding.de_minimis_declaration': {
    application_id: string;
    declared_on: string;
    aid_number: string | null;
    cents: bigint;
    equivalent_cents: bigint | null;
    at: Date;
  };
  'funding.de_minimis_basis': {
    application_id: string;
    added: readonly string[];
    excluded: readonly string[];
    instrument: string;
    regime: string | null;
    face_cents: bigint | null;
    equivalent_cents: bigint | null;
    reason: string;
    on_day: string;
    at: Date;
  };
};
