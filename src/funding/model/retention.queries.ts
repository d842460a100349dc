import { type RawBuilder, sql } from 'kysely';
/** An award keeps its contacts, for its reports and audits. So does an application that has no decision. */
export function activeApplicants(since: Date): RawBuilder<unknown> {
  return sql`select organisation_id from funding.application as a
    where (select bool_and(outcome <> 'awarded' and at < ${since}) from funding.decision where application_id = a.id) is not true
    union all select organisation_id from funding.draft where at >= ${since}`;
}

/** A call without a closing date counts from its last decision. */
export const callEnds = `select 'funding/call/' || c.id, greatest(c.closes_on,
  (select max(closes_on) from funding.call_version where call_id = c.id), (select max(d.at) from funding.decision as d
  join funding.application as a on a.id = d.application_id where a.call_id = c.id)) from funding.call as c`;
