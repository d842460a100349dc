import type { Jsonb } from '#kit/db/parameters.ts';
import type { Choices } from '#kit/imports/target.ts';
import type { SourceRef } from '../model/call-content.rules.ts';

export type ImportTables = {
  'label.past_import': {
    id: string;
    state: 'draft' | 'applied' | 'undone' | 'abandoned';
    file_name: string;
    file_sha256: string;
    file: string | null;
    source: Jsonb<SourceRef>;
    choices: Jsonb<Choices | null>;
    added: Jsonb<readonly string[]>;
    at: Date;
  };
};
