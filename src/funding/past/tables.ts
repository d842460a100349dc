export type ImportedTables = {
  'funding.imported_award': {
    application_id: string;
    import_id: string;
    key: string;
    version: number;
    paid_cents: bigint;
  };
  'funding.imported_payment': { entry_key: string; application_id: string; cents: bigint };
};
