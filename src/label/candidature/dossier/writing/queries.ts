import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { personName, teamOf } from '#people/public.ts';
import { writesDossier } from '../../candidatures/membership.queries.ts';
import type { Candidature } from '../../candidatures/queries.ts';
import type { QuestionComment, Teamwork } from './rules.ts';

/** Checks no right. `hiddenMandates` are those that a demonstration's visitor must not see. */
export async function readTeamwork(
  ctx: Pick<Ctx, 'db' | 'now'>,
  { id, organisationId }: Candidature,
  hiddenMandates: ReadonlySet<string> = new Set(),
): Promise<Teamwork> {
  const writers = new Map(
    (await teamOf(ctx, organisationId))
      .filter(({ role, mandateId }) => writesDossier(role) && !hiddenMandates.has(mandateId))
      .flatMap(({ personId, name }) => (name === null ? [] : [[personId, { id: personId, name }] as const])),
  );
  const { rows } = await sql<{ question: string; personId: string }>`
    select question, person_id as "personId" from label.question_owner where candidature_id = ${id}`.execute(
    ctx.db,
  );
  const owners = rows.flatMap(({ question, personId }) => {
    const writer = writers.get(personId);
    return writer ? [[question, writer] as const] : [];
  });
  return {
    writers: [...writers.values()],
    owners: new Map(owners),
    comments: Map.groupBy(await listComments(ctx, id, hiddenMandates), (one) => one.question),
  };
}

async function listComments(
  ctx: Pick<Ctx, 'db'>,
  candidatureId: string,
  hiddenMandates: ReadonlySet<string>,
): Promise<QuestionComment[]> {
  const { rows } = await sql<Omit<QuestionComment, 'by'>>`
    select id, question, said, at, person_id as "personId",
      corrected_at is not null as "isCorrected", resolved_at is not null as "isResolved"
    from label.question_comment
    where candidature_id = ${candidatureId} and mandate_id::text <> all(${[...hiddenMandates]}::text[])
    order by at, seq`.execute(ctx.db);
  if (rows.length === 0) return [];
  const names = await personName(ctx, [...new Set(rows.map((row) => row.personId))]);
  return rows.map((row) => ({ ...row, by: names.get(row.personId) ?? null }));
}
