import type { Defaulted } from '#kit/db/defaulted.ts';
import type { Jsonb } from '#kit/db/parameters.ts';
import type { PeopleTables } from '../core/tables.ts';
import type { SavedLetterhead } from './rules.ts';

export type LetterheadTables = PeopleTables & {
  'people.letterhead': {
    seq: Defaulted<string>;
    organisation_id: string;
    content: Jsonb<SavedLetterhead>;
    at: Date;
  };
};
