import { type RawBuilder, sql } from 'kysely';
/** An award keeps its contacts, for its reports and audits. So does an application that has no decision. */
export function activeApplicants(since: Date): RawBuilder<unknown> {
  return sql`select organisation_id from funding.application as a
    where (select bool_and(outcome <> 'awarded' and at < ${since}) from funding.decision where application_id = a.id) is not true
    union all select organisation_id from funding.draft where at >= ${since}`;
}
