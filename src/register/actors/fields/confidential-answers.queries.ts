// What companies answered in confidence in a survey, and which nothing else may publish.
import { sql } from 'kysely';
import type { Reader } from '../core/territory.queries.ts';
import { yearKey } from '../model/figure.rules.ts';

/** By actor, in any territory and merged profiles included, the keys of the own columns whose question it answered in confidence. */
export async function confidentialColumns({ db }: Pick<Reader, 'db'>): Promise<Map<string, string[]>> {
  const { rows } = await sql<{ id: string; keys: string[] }>`with hidden as (
      select distinct register.survivor(i.actor_id) as id, question ->> 'column' as key
      from register.survey_answer as r join register.survey_invitation as i on i.id = r.invitation_id
      join register.campaign as c on c.id = i.campaign_id cross join jsonb_array_elements(c.questions) as question
      where r.state = 'accepted' and question ->> 'column' is not null and r.confidential -> (question ->> 'key') is not null
    )
    select id, jsonb_agg(key) as keys from (
      table hidden union all select a.id, key from hidden join register.actor as a on a.survivor_id = hidden.id
    ) as one group by id`.execute(db);
  return new Map(rows.map((row) => [row.id, row.keys]));
}

/** The `yearKey` of each yearly figure that is confidential in an accepted answer and was not published since, in any territory. */
export async function confidentialYears({ db }: Pick<Reader, 'db'>): Promise<Set<string>> {
  const { rows } = await sql<{ id: string; subject: string; year: string }>`
    select register.survivor(i.actor_id) as id, subject, c.year::text as year
    from register.survey_answer as r join register.survey_invitation as i on i.id = r.invitation_id
    join register.campaign as c on c.id = i.campaign_id cross join jsonb_object_keys(r.confidential) as given (subject)
    where r.state = 'accepted' and subject in ('headcount', 'turnover', 'raised')
      and (register.survivor(i.actor_id), given.subject || ' ' || c.year) in (
        select register.survivor(h.actor_id), h.subject from register.figure_choice as h where h.side = 'company')`.execute(
    db,
  );
  return new Set(rows.map(({ id, subject, year }) => yearKey(id, subject, year)));
}
