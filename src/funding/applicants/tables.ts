export type SignUpTables = {
  'funding.sign_up': {
    id: string;
    token_hash: string;
    call_id: string;
    email: string;
    name: string;
    organisation: string;
    siret: string | null;
    organisation_id: string | null;
    needs_approval: boolean;
    expires_at: Date;
  };
};
