import { type RawBuilder, sql } from 'kysely';
import { type CompanyFact, type FactsByType, isYearTotal } from '#register/actors/figures/data/fact.rules.ts';

/**
 * A query for the public rounds that were at most six months old when they became public, at `at`. A correction is a new row, so each
 * round is followed back to its first public version, `first_id`.
 */
export const announcedRounds: RawBuilder<unknown> = sql`
  with recursive version (round_id, id, replaces, confidential, entered_at, rank) as (
    select id, id, replaces, confidential, entered_at, rank from register.standing_company_fact
    where type = 'round' and not confidential and kind is distinct from 'year_total'
      and (replaces is not null or date >= to_char(entered_at - interval '6 months', 'YYYY'))
    union all
    select version.round_id, f.id, f.replaces, f.confidential, f.entered_at, f.rank
    from version join register.company_fact as f on f.id = version.replaces
  )
  select f.id, earliest.id as first_id, coalesce(a.survivor_id, a.id) as actor_id, earliest.entered_at as at, f.import_id
  from (select distinct on (round_id) * from version where not confidential order by round_id, rank) as earliest
  join register.company_fact as f on f.id = earliest.round_id join register.actor as a on a.id = f.actor_id
  where f.date >= left(to_char(earliest.entered_at - interval '6 months', 'YYYY-MM-DD'), length(f.date))`;

/** The round that this report was the first to give. A second source for it is no news. */
export function firstReported(facts: FactsByType | undefined, reportId: string): CompanyFact | undefined {
  return facts?.round.find((fact) => {
    const [first] = [fact, ...fact.repeats].sort((a, b) => a.rank - b.rank);
    return first?.id === reportId && !isYearTotal(fact);
  });
}
