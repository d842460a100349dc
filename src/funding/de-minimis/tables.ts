export type DeMinimisTables = {
  'funding.de_minimis_declaration': {
    application_id: string;
    declared_on: string;
    aid_number: string | null;
    cents: bigint;
    at: Date;
  };
};
