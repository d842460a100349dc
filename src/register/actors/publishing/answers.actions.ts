// What a choice on the company's page does to its survey answers.
import { sql } from 'kysely';
import type { Tx } from '#kit/db/database.ts';
import { among } from '#kit/db/parameters.ts';
import { recordDecided } from './choices.actions.ts';
import type { Author } from './copies.actions.ts';
import { withMergedProfiles } from './queries.ts';
import type { FigureGroup, StoredFigure } from './rules.ts';

/** Accepting the answers that wait will not take these groups' public figures off the page. Returns how many answers changed. */
export async function noteLaterPublication(
  tx: Tx,
  actorId: string,
  groups: readonly FigureGroup[],
): Promise<number> {
  const { rows } = await sql`update register.survey_answer as r
    set published_groups = array(select distinct unnest(r.published_groups || ${groups}::text[]))
    from register.survey_invitation as i join register.actor as a on a.id = i.actor_id
    where i.id = r.invitation_id and ${withMergedProfiles([actorId])} and r.state in ('waiting', 'refused')
      and not coalesce(r.published_groups, '{}') @> ${groups}::text[] returning r.id`.execute(tx);
  return rows.length;
}

/**
 * The company hides these figures. Its own answers, which were confidential only because they replaced a figure that the team hid,
 * become the company's. Returns how many.
 */
export async function takeOverAnswers(
  tx: Tx,
  figures: readonly StoredFigure[],
  author: Author,
): Promise<number> {
  const teams = figures.filter((one) => one.stands && one.hiddenBy === 'team');
  const ids = teams.map((one) => one.id);
  if (ids.length === 0) return 0;
  const { rows } = await sql<{ id: string }>`select f.id from register.company_fact as f
    join register.source as s on s.id = f.source_id and s.is_survey
    join register.survey_invitation as i on register.survivor(i.actor_id) = register.survivor(f.actor_id)
    join register.survey_answer as r on r.invitation_id = i.id and r.state = 'accepted' and r.original is null
    join register.survey_decision as d on d.id = r.decision_id and d.at = f.entered_at
    where ${among('f.id', ids)} and f.replaces is null`.execute(tx);
  const answered = teams.filter((one) => rows.some(({ id }) => id === one.id));
  await recordDecided(
    tx,
    answered.map(({ id, actorId, profileId }) => ({ id, actorId, profileId, side: 'company' })),
    author,
  );
  return answered.length;
}

/** The public figures among `stored` that were left beside one of these answers when it was accepted. */
export async function keptBeside(
  tx: Tx,
  answers: readonly StoredFigure[],
  stored: readonly StoredFigure[],
): Promise<StoredFigure[]> {
  const ids = answers.map((one) => one.id);
  const { rows } = await sql<{ answer: string; id: string }>`select f.id as answer, kept #>> '{}' as id
    from register.company_fact as f join register.survey_decision as d on d.at = f.entered_at,
      jsonb_path_query(d.undo, '$.written.*[*].kept[*]') as kept
    where ${among('f.id', ids)} and f.replaces is null`.execute(tx);
  const subjects = new Map(answers.map((one) => [one.id, one.subject]));
  const kept = new Set(rows.map((row) => row.id + subjects.get(row.answer)));
  return stored.filter((one) => one.stands && one.hiddenBy === null && kept.has(one.id + one.subject));
}
