// The caller has read the events and registrations in its own territory.
import { sql } from 'kysely';
import type { Answers } from '#kit/questionnaire/answers.ts';
import type { Reader } from '../core/queries.ts';
import { type Answered, noQuestions, type Questions } from './rules.ts';

type Db = Pick<Reader, 'db'>;

/** The latest version, by event. */
export async function questionsOfEvents({ db }: Db, ids: readonly string[]): Promise<Map<string, Questions>> {
  const { rows } = await sql<Questions & { id: string }>`
    select distinct on (event_id) event_id as id, version, questionnaire from events.questionnaire
    where event_id = any(${ids}::uuid[]) order by event_id, version desc`.execute(db);
  return new Map(rows.map(({ id, ...questions }) => [id, questions]));
}

export async function readQuestions(ctx: Db, eventId: string): Promise<Questions> {
  return (await questionsOfEvents(ctx, [eventId])).get(eventId) ?? noQuestions;
}

/** By registration, for those that answered. Those of one version share its questionnaire. */
export async function readAnswers({ db }: Db, ids: readonly string[]): Promise<Map<string, Answered>> {
  const { rows } = await sql<Questions & { byId: Record<string, Answers> }>`
    select q.version, q.questionnaire, jsonb_object_agg(r.id, r.answers) as "byId"
    from events.registration as r
    join events.questionnaire as q on q.event_id = r.event_id and q.version = r.answers_version
    where r.id = any(${ids}::uuid[]) group by q.event_id, q.version order by q.version`.execute(db);
  return new Map(
    rows.flatMap(({ byId, ...questions }) =>
      Object.entries(byId).map(([id, answers]) => [id, { ...questions, answers }] as const),
    ),
  );
}

export async function hasAnswers({ db }: Db, eventId: string): Promise<boolean> {
  const { rows } = await sql`
    select 1 from events.registration where event_id = ${eventId} and answers is not null limit 1`.execute(
    db,
  );
  return rows.length > 0;
}
