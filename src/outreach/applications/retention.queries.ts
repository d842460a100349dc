import { type RawBuilder, sql } from 'kysely';
/** SQL on `outreach.application`. */
export const applicationEnd =
  '(select greatest(results_at, closes_on, application.changed_at) from outreach.call where call.id = call_id)';

export function activeApplicants(since: Date): RawBuilder<unknown> {
  return sql`select organisation_id from outreach.application where ${sql.raw(applicationEnd)} >= ${since}`;
}

export const callEnds = `select 'outreach/call/' || id, greatest(results_at, closes_on) from outreach.call`;
