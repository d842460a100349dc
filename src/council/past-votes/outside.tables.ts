import type { Jsonb } from '#kit/db/parameters.ts';
import type { OutsideVote, OutsideVoteContent } from './outside.rules.ts';

export type OutsideTables = {
  'council.outside_vote': {
    id: string;
    version: number;
    subject: string;
    state: OutsideVote['state'];
    content: Jsonb<OutsideVoteContent>;
    piece_id: string | null;
    at: Date;
  };
};
