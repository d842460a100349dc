import type { MajorityOf, QuorumShare, SemesterReading, YesNo } from '../law/profile.rules.ts';
import type { DeliberationTables } from './deliberation.tables.ts';
import type { Beginning, Ending } from './holding.rules.ts';

/** The council's tables with what migration 0053 adds to a seat: why it began and ended. */
export type MemberTables = Omit<DeliberationTables, 'council.seat'> & {
  'council.seat': DeliberationTables['council.seat'] & { begun_by: Beginning; ended_by: Ending | null };
};

/** The council's tables with what migrations 0059 and 0081 add: the clauses of an association's statutes, how a semester is read. */
export type ProfileTables = MemberTables & {
  'council.statutes': {
    assembly_id: string;
    quorum: QuorumShare | null;
    majority: MajorityOf | null;
    casting_vote: YesNo | null;
    article: string;
  };
  'council.semester_reading': {
    assembly_id: string;
    number: number;
    reading: SemesterReading;
    at: Date;
  };
};

export type PrecedenceTables = {
  'council.member_precedence': {
    assembly_id: string;
    person_id: string;
    vice_president_rank: number | null;
    born: string | null;
  };
};

export type CommuneTables = {
  'council.member_commune': { assembly_id: string; person_id: string; commune: string };
};
