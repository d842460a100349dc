import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { ExpertsTables, JuryTables } from '../../model/jury.tables.ts';

/** A conflict in force. */
export interface ActiveConflict {
  readonly id: string;
  readonly expertId: string;
  readonly candidatureId: string;
  readonly origin: JuryTables['label.conflict']['origin'];
  readonly ground: JuryTables['label.conflict']['ground'];
  readonly reason: string;
  readonly at: Date;
  /** What declared it, for one that was. */
  readonly declarationId: string | null;
}

/** The conflicts in force on these candidatures, whatever their origin, oldest first. */
export async function activeConflicts(
  ctx: Pick<Ctx, 'db'>,
  candidatureIds: readonly string[],
): Promise<ActiveConflict[]> {
  if (candidatureIds.length === 0) return [];
  return ctx.db
    .withTables<JuryTables & ExpertsTables>()
    .selectFrom('label.conflict as conflict')
    .leftJoin('label.conflict_end as end', 'end.conflict_id', 'conflict.id')
    .leftJoin('label.declared_conflict as declared', 'declared.conflict_id', 'conflict.id')
    .select([
      'conflict.id',
      'conflict.expert_id as expertId',
      'conflict.candidature_id as candidatureId',
      'conflict.origin',
      'conflict.ground',
      'conflict.reason',
      'conflict.at',
      'declared.declaration_id as declarationId',
    ])
    .where('conflict.candidature_id', 'in', candidatureIds)
    .where('end.conflict_id', 'is', null)
    .orderBy('conflict.at')
    .orderBy('conflict.id')
    .execute();
}

/** What is entrusted now in a session, whoever chose it. */
export async function standingAssignments(ctx: Pick<Ctx, 'db'>, sessionId: string) {
  return ctx.db
    .withTables<JuryTables>()
    .selectFrom('label.assignment')
    .select(['id', 'candidature_id as dossier', 'expert_id as expert', 'why_fr', 'why_en', 'at'])
    .where('session_id', '=', sessionId)
    .where('ended_at', 'is', null)
    .where(notAdvised)
    .orderBy('at')
    .orderBy('id')
    .execute();
}

/** The pairs that the office took or barred by hand. */
export async function pairChoices(ctx: Pick<Ctx, 'db'>, sessionId: string) {
  return ctx.db
    .withTables<ExpertsTables>()
    .selectFrom('label.pair_choice')
    .select(['id', 'candidature_id as dossier', 'expert_id as expert', 'choice', 'reason'])
    .where('session_id', '=', sessionId)
    .where('ended_at', 'is', null)
    .orderBy('at')
    .orderBy('id')
    .execute();
}

/** The experts who said yes to a session and are still on it. */
export async function acceptedExperts(ctx: Pick<Ctx, 'db'>, sessionId: string): Promise<string[]> {
  const rows = await ctx.db
    .withTables<ExpertsTables>()
    .selectFrom('label.jury_invitation as invitation')
    .innerJoin('label.jury_answer as answer', 'answer.invitation_id', 'invitation.id')
    .select('invitation.expert_id')
    .where('invitation.session_id', '=', sessionId)
    .where('invitation.ended_at', 'is', null)
    .where('answer.answer', '=', 'accepted')
    .execute();
  return rows.map((row) => row.expert_id);
}

/** Of a row of `label.assignment`: its session has not yet advised on its dossier. */
export const notAdvised = sql<boolean>`not coalesce((
  select place.ended_why = 'advised' from label.session_candidature as place
  where place.session_id = assignment.session_id and place.candidature_id = assignment.candidature_id
  order by place.ended_at desc nulls first limit 1), false)`;

/** Of a row of `label.assignment`: it stands, its dossier is on the session or was advised on there, and no conflict is in force. */
export const givesAccess = sql<boolean>`(assignment.ended_at is null
  and exists (
    select from label.session_candidature as place
    where place.session_id = assignment.session_id and place.candidature_id = assignment.candidature_id
      and (place.ended_why is null or place.ended_why = 'advised'))
  and not exists (
    select from label.conflict as conflict
    where conflict.expert_id = assignment.expert_id and conflict.candidature_id = assignment.candidature_id
      and not exists (select from label.conflict_end where conflict_id = conflict.id)))`;
