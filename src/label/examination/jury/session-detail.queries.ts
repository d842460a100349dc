import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { undeliveredAbout } from '#people/public.ts';
import type { ExpertsTables, JuryTables } from '../../model/jury.tables.ts';
import type { LabelTables } from '../../model/tables.ts';
import { type KnownExpert, knownExperts } from './identities.queries.ts';
import { type ActiveConflict, activeConflicts, standingAssignments } from './jury.queries.ts';
import { expertInvitedTopic } from './mail-topic.queries.ts';
import { type SessionDossier, sessionDossiers } from './sessions.queries.ts';

/** Where an expert stands on a session: never asked, asked, not reached by the mail, said yes, said no, taken off by the office. */
export type SeatState = 'free' | 'invited' | 'undelivered' | 'accepted' | 'declined' | 'removed';

export function isSeated(state: SeatState): boolean {
  return ['invited', 'undelivered', 'accepted'].includes(state);
}

/** An expert beside a session: what the office reads before it invites. */
export interface SeatedExpert {
  readonly expert: KnownExpert;
  readonly state: SeatState;
  readonly since: Date | null;
  /** Those of the session's dossiers that a conflict keeps from them. */
  readonly apart: readonly SessionDossier[];
  readonly entrusted: number;
}

export interface SessionDesk {
  readonly dossiers: readonly (SessionDossier & { readonly experts: number; readonly conflicts: number })[];
  readonly experts: readonly SeatedExpert[];
  readonly conflicts: readonly ActiveConflict[];
  readonly assignments: number;
  /** Opinions given, among what is entrusted now. */
  readonly given: number;
}

/** Everything about a session's preparation, for the programme office alone. */
export async function sessionDesk(
  ctx: Pick<Ctx, 'db' | 'now'>,
  sessionId: string,
  also?: 'with former experts',
): Promise<SessionDesk> {
  const dossiers = await sessionDossiers(ctx, sessionId);
  const conflicts = await activeConflicts(
    ctx,
    dossiers.map((one) => one.candidatureId),
  );
  const assignments = await standingAssignments(ctx, sessionId);
  const seats = await lastSeats(ctx, sessionId);
  const experts = await knownExperts(ctx, [
    ...assignments.map((one) => one.expert),
    ...(also ? seats.keys() : []),
  ]);
  return {
    dossiers: dossiers.map((dossier) => ({
      ...dossier,
      experts: assignments.filter((one) => one.dossier === dossier.candidatureId).length,
      conflicts: new Set(
        conflicts.filter((one) => one.candidatureId === dossier.candidatureId).map((one) => one.expertId),
      ).size,
    })),
    experts: experts.map((expert) => {
      const own = conflicts.filter((one) => one.expertId === expert.id);
      return {
        expert,
        ...(seats.get(expert.id) ?? { state: 'free', since: null }),
        apart: dossiers.filter((one) => own.some((conflict) => conflict.candidatureId === one.candidatureId)),
        entrusted: assignments.filter((one) => one.expert === expert.id).length,
      };
    }),
    conflicts,
    assignments: assignments.length,
    given: await countGiven(
      ctx,
      assignments.map((one) => one.id),
    ),
  };
}

type Seat = Pick<SeatedExpert, 'state' | 'since'>;

/** The last invitation of each expert, and what became of it. */
async function lastSeats(ctx: Pick<Ctx, 'db'>, sessionId: string): Promise<ReadonlyMap<string, Seat>> {
  const rows = await ctx.db
    .withTables<ExpertsTables>()
    .selectFrom('label.jury_invitation as invitation')
    .leftJoin('label.jury_answer as answer', 'answer.invitation_id', 'invitation.id')
    .select(['invitation.id', 'invitation.expert_id', 'invitation.at', 'invitation.ended_at'])
    .select(['answer.answer', 'answer.at as answered'])
    .distinctOn('invitation.expert_id')
    .where('invitation.session_id', '=', sessionId)
    .orderBy('invitation.expert_id')
    // The one in force first; of those that ended, the last.
    .orderBy('invitation.ended_at', (order) => order.desc().nullsFirst())
    .orderBy('invitation.at', 'desc')
    .execute();
  const silent = rows.flatMap((row) => (row.answer || row.ended_at ? [] : row.id));
  const undelivered = await undeliveredAbout(ctx, expertInvitedTopic.name, silent);
  return new Map(
    rows.map((row): [string, Seat] => {
      if (row.answer === 'declined') return [row.expert_id, { state: 'declined', since: row.answered }];
      if (row.ended_at !== null) return [row.expert_id, { state: 'removed', since: row.ended_at }];
      if (undelivered.has(row.id)) return [row.expert_id, { state: 'undelivered', since: row.at }];
      const state = row.answer === 'accepted' ? 'accepted' : 'invited';
      return [row.expert_id, { state, since: row.answered ?? row.at }];
    }),
  );
}

async function countGiven(ctx: Pick<Ctx, 'db'>, assignmentIds: readonly string[]): Promise<number> {
  if (assignmentIds.length === 0) return 0;
  const rows = await ctx.db
    .withTables<JuryTables>()
    .selectFrom('label.review_step')
    .select(['assignment_id', 'step'])
    .distinctOn('assignment_id')
    .where('assignment_id', 'in', assignmentIds)
    .orderBy('assignment_id')
    .orderBy('at', 'desc')
    .execute();
  return rows.filter((row) => row.step === 'given').length;
}

/** Candidatures that the office deemed mature and that no session looks at yet. */
export async function awaitingSession(
  ctx: Pick<Ctx, 'db'>,
  standing: 'rehearsal' | 'real',
): Promise<{ readonly slug: string; readonly title: Said; readonly carrier: string }[]> {
  const rows = await ctx.db
    .withTables<LabelTables & JuryTables>()
    .selectFrom('label.candidature as candidature')
    .select(['candidature.slug', 'candidature.title_fr', 'candidature.title_en', 'candidature.carrier'])
    .where('candidature.state', '=', 'proposed')
    .where('candidature.standing', '=', standing)
    .where((where) =>
      where.not(
        where.exists(
          where
            .selectFrom('label.session_candidature as place')
            .select('place.id')
            .whereRef('place.candidature_id', '=', 'candidature.id')
            .where('place.ended_at', 'is', null),
        ),
      ),
    )
    .orderBy('candidature.title_fr')
    .execute();
  return rows.map((row) => ({
    slug: row.slug,
    title: { fr: row.title_fr, en: row.title_en },
    carrier: row.carrier,
  }));
}
