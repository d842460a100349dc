import {
  agendasOf,
  type Committee,
  type Deliberation,
  deliberationsOf,
  findCommittee,
  type OnAgenda,
} from '#council/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { listOrganisations, type Organisation, type TeamMember, teamOf } from '#people/public.ts';
import type { Hearing } from '../../model/advice.rules.ts';
import type { CandidatureState } from '../../model/candidature-states.rules.ts';
import type { CommitteeTables, ExpertsTables } from '../../model/jury.tables.ts';
import { hearingOf } from './hearing.rules.ts';

/** A dossier of the session, with where it stands before the committee. */
export interface CommitteeDossier {
  /** The row that put it on this session: what its advice hangs on. */
  readonly placeId: string;
  readonly candidatureId: string;
  readonly slug: string;
  readonly title: Said;
  readonly state: CandidatureState;
  /** Persons whom a conflict without an end keeps out of it, and those who left the session. */
  readonly conflicts: readonly string[];
  /** The last agenda it was put on while of this session; null before. */
  readonly agenda: OnAgenda | null;
  readonly deliberation: Deliberation | null;
  readonly hearing: Hearing;
}

/** The organisation whose experts sit, and the assembly they make on the council's engine. */
export interface SessionCommittee {
  /** `nobody`: the session invited none, so that every expert of the organisation is proposed. */
  readonly invited: 'nobody' | 'some';
  readonly organisation: Organisation;
  /** The other committees of the instance, while none hears these dossiers yet. */
  readonly others: readonly Organisation[];
  /** Null until it is constituted. */
  readonly assembly: Committee | null;
  /** Those who may sit: they hold a mandate of expert there and, once this session invites, said yes or sit already. */
  readonly experts: readonly TeamMember[];
  readonly president: TeamMember | null;
}

export function subjectOf(candidatureId: string): string {
  return `label/candidature/${candidatureId}`;
}

/** The dossiers of a session, by title; one taken off it is no longer there, one that was advised is. */
export async function committeeDossiers(
  ctx: Pick<Ctx, 'db'>,
  sessionId: string,
): Promise<readonly CommitteeDossier[]> {
  const db = ctx.db.withTables<CommitteeTables>();
  const rows = await db
    .selectFrom('label.session_candidature as place')
    .innerJoin('label.candidature as candidature', 'candidature.id', 'place.candidature_id')
    .select(['place.id', 'place.at', 'place.ended_at', 'candidature.id as candidature_id'])
    .select(['candidature.slug', 'candidature.title_fr', 'candidature.title_en', 'candidature.state'])
    .where('place.session_id', '=', sessionId)
    .where((where) => where.or([where('ended_why', 'is', null), where('ended_why', '=', 'advised')]))
    .orderBy('candidature.title_fr')
    .orderBy('candidature.slug')
    .execute();
  const ids = rows.map((row) => row.candidature_id);
  const agendas = await agendasOf(ctx, ids.map(subjectOf));
  const conflicts = await conflictsIn(ctx, ids);
  const gone = await goneFrom(ctx, sessionId);
  const dossiers: CommitteeDossier[] = [];
  for (const row of rows) {
    const subject = subjectOf(row.candidature_id);
    // A candidature may come back in a later session: what was drafted before or after is not of this one.
    const agenda =
      agendas.find(
        ({ subject: of, sitting }) =>
          of === subject &&
          sitting.draftedAt >= row.at &&
          (row.ended_at === null || sitting.draftedAt <= row.ended_at),
      ) ?? null;
    const deliberation = agenda === null ? null : await madeBy(ctx, agenda);
    dossiers.push({
      ...{ placeId: row.id, candidatureId: row.candidature_id, slug: row.slug, state: row.state },
      title: { fr: row.title_fr, en: row.title_en },
      conflicts: [...new Set([...conflicts(row.candidature_id), ...gone])],
      ...{ agenda, deliberation, hearing: hearingOf(agenda, deliberation) },
    });
  }
  return dossiers;
}

/** What the committee deliberated on this very item: another sitting may have heard the dossier before. */
async function madeBy(ctx: Pick<Ctx, 'db'>, agenda: OnAgenda): Promise<Deliberation | null> {
  const { organisationId, slug } = agenda.sitting;
  const all = await deliberationsOf(ctx, agenda.subject, { organisationId, personId: null });
  return all.find((one) => one.sitting?.slug === slug) ?? null;
}

async function conflictsIn(
  ctx: Pick<Ctx, 'db'>,
  candidatureIds: readonly string[],
): Promise<(candidatureId: string) => readonly string[]> {
  if (candidatureIds.length === 0) return () => [];
  const rows = await ctx.db
    .withTables<CommitteeTables>()
    .selectFrom('label.conflict as conflict')
    .leftJoin('label.conflict_end as over', 'over.conflict_id', 'conflict.id')
    .select(['conflict.candidature_id', 'conflict.expert_id'])
    .distinct()
    .where('conflict.candidature_id', 'in', candidatureIds)
    .where('over.conflict_id', 'is', null)
    .orderBy('conflict.expert_id')
    .execute();
  return (id) => rows.filter((row) => row.candidature_id === id).map((row) => row.expert_id);
}

/** The committee of this address, or the one that hears these dossiers already, or the first; null when the instance has none. */
export async function findSessionCommittee(
  ctx: Pick<Ctx, 'db' | 'now'>,
  sessionId: string,
  dossiers: readonly CommitteeDossier[],
  asked: string | null = null,
): Promise<SessionCommittee | null> {
  const juries = (await listOrganisations(ctx)).filter((one) => one.kind === 'jury');
  const hearing = dossiers.find((one) => one.agenda !== null)?.agenda?.sitting.organisationId;
  const organisation =
    juries.find((one) => one.id === hearing) ?? juries.find((one) => one.slug === asked) ?? juries[0];
  if (!organisation) return null;
  const team = await teamOf(ctx, organisation.id);
  const assembly = await findCommittee(ctx, organisation.id);
  const accepted = await acceptedExperts(ctx, sessionId);
  const sits = new Set(assembly?.members.map((one) => one.personId));
  return {
    organisation,
    invited: accepted === null ? 'nobody' : 'some',
    others: hearing === undefined ? juries.filter((one) => one !== organisation) : [],
    assembly,
    experts: team.filter(
      ({ role, personId }) =>
        role === 'expert' && (accepted === null || accepted.has(personId) || sits.has(personId)),
    ),
    president: team.find((one) => one.role === 'council_president') ?? null,
  };
}

/** Those who said yes to this session; null while it has invited nobody: then every expert is proposed. */
async function acceptedExperts(ctx: Pick<Ctx, 'db'>, sessionId: string): Promise<ReadonlySet<string> | null> {
  const rows = await ctx.db
    .withTables<ExpertsTables>()
    .selectFrom('label.jury_invitation as invitation')
    .leftJoin('label.jury_answer as answer', 'answer.invitation_id', 'invitation.id')
    .select(['invitation.expert_id', 'invitation.ended_at', 'answer.answer'])
    .where('invitation.session_id', '=', sessionId)
    .execute();
  if (rows.length === 0) return null;
  return new Set(
    rows.filter((row) => row.ended_at === null && row.answer === 'accepted').map((row) => row.expert_id),
  );
}

/** Those who were taken off this session or declined it, and have not said yes since. */
async function goneFrom(ctx: Pick<Ctx, 'db'>, sessionId: string): Promise<string[]> {
  const accepted = await acceptedExperts(ctx, sessionId);
  const rows = await ctx.db
    .withTables<ExpertsTables>()
    .selectFrom('label.jury_invitation')
    .select('expert_id')
    .where('session_id', '=', sessionId)
    .where('ended_at', 'is not', null)
    .orderBy('expert_id')
    .execute();
  return rows.map((row) => row.expert_id).filter((id) => !accepted?.has(id));
}
