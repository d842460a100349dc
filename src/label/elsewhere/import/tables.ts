import type { Jsonb } from '#kit/db/parameters.ts';
import type { ImportReport } from './fit.rules.ts';

export type ImportTables = {
  'label.dossier_import': {
    id: string;
    organisation_id: string;
    state: 'uploaded' | 'applied';
    call_slug: string;
    home_id: string;
    territory_id: string;
    site_url: string;
    public_key: string;
    is_confirmed: boolean;
    exported_at: Date;
    candidature_id: string | null;
    report: Jsonb<ImportReport> | null;
    applied_at: Date | null;
    at: Date;
    person_id: string;
    mandate_id: string;
  };
};
