import { sql } from 'kysely';
import { meetingOf } from '#jury/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { personName } from '#people/public.ts';
import { findCandidature } from '../../candidature/candidatures/queries.ts';
import type { AdviceContent, AdviceOutcome, AdviceText } from '../../model/advice.rules.ts';
import { withoutNames } from '../../model/expert-names.rules.ts';
import type { CommitteeTables, OutsideAdviceTables } from '../../model/jury.tables.ts';
import { sessionSubject } from '../jury/session-slug.rules.ts';
import { lastJuryOf, sessionDossiers } from '../jury/sessions.queries.ts';

/** The advice as it is being written: its last version. */
export interface AdviceDraft {
  readonly version: number;
  readonly text: AdviceText;
  readonly at: Date;
}

export async function adviceDraft(ctx: Pick<Ctx, 'db'>, placeId: string): Promise<AdviceDraft | null> {
  const row = await ctx.db
    .withTables<CommitteeTables>()
    .selectFrom('label.advice_version')
    .select(['version', 'outcome', 'synthesis', 'points', 'at'])
    .where('session_candidature_id', '=', placeId)
    .orderBy('version', 'desc')
    .limit(1)
    .executeTakeFirst();
  if (!row) return null;
  const { version, at, ...text } = row;
  return { version, text, at };
}

export interface GivenAdvice {
  readonly content: AdviceContent;
  readonly sha256: string;
  readonly at: Date;
}

/**
 * The advices that the committee gave, the last first: on the dossier of one session, or every one on a candidature, of which the last
 * is what the State decides on (F1.11). Who may read them, and from when, is the caller's business: nobody else before the decision.
 */
export function givenAdvices(
  ctx: Pick<Ctx, 'db'>,
  of: { readonly placeId: string } | { readonly candidatureId: string },
): Promise<GivenAdvice[]> {
  const query = ctx.db
    .withTables<CommitteeTables>()
    .selectFrom('label.advice as advice')
    .innerJoin('label.session_candidature as place', 'place.id', 'advice.session_candidature_id')
    .select(['advice.content', 'advice.sha256', 'advice.at'])
    .orderBy('advice.at', 'desc');
  return 'placeId' in of
    ? query.where('place.id', '=', of.placeId).execute()
    : query.where('place.candidature_id', '=', of.candidatureId).execute();
}

/** Somebody who does not examine files: what they may follow in a committee, and the territory whose team they are of. */
export interface AdviceEyes {
  readonly personId: string | null;
  /** `label/candidature/<id>`, as the council gives them. */
  readonly followed: readonly string[];
  readonly teamOf: string | null;
}

/**
 * As whom these eyes read the advice at this address: a member whom no conflict keeps out, or the team, once the authority has decided
 * on that advice. Null for anybody else. One statement whichever the answer: nobody learns by its cost that a dossier is there (J5.7).
 */
export async function openedAdvice(
  ctx: Pick<Ctx, 'db'>,
  at: { readonly session: string; readonly slug: string },
  { personId, followed, teamOf }: AdviceEyes,
): Promise<'member' | 'team' | null> {
  const follows = sql<boolean>`('label/candidature/' || candidature.id = any(${followed}::text[]) and not exists (
    select from label.conflict as conflict left join label.conflict_end as over on over.conflict_id = conflict.id
    where conflict.candidature_id = candidature.id and conflict.expert_id = ${personId}::uuid and over.conflict_id is null))`;
  const notified = sql<boolean>`(candidature.organisation_id = ${teamOf}::uuid and exists (
    select from label.advice as advice join label.decision as decision on decision.candidature_id = candidature.id
    join label.decision_act as act on act.decision_id = decision.id
    where advice.session_candidature_id = place.id and act.at >= advice.at))`;
  const row = await ctx.db
    .withTables<CommitteeTables>()
    .selectFrom('label.session_candidature as place')
    .innerJoin('label.session as session', 'session.id', 'place.session_id')
    .innerJoin('label.candidature as candidature', 'candidature.id', 'place.candidature_id')
    .select([follows.as('follows'), notified.as('notified')])
    .where('session.slug', '=', at.session)
    .where('candidature.slug', '=', at.slug)
    .where((where) => where.or([follows, notified]))
    .executeTakeFirst();
  if (!row) return null;
  return row.follows ? 'member' : 'team';
}

export interface OutsideAdvice {
  readonly step: number;
  readonly heldOn: string;
  readonly outcome: AdviceOutcome;
  readonly synthesis: string;
  readonly minutes: string;
  readonly at: Date;
}

/** The names of the experts ever invited to a session that had this candidature. */
export async function invitedNames(ctx: Pick<Ctx, 'db'>, candidatureId: string): Promise<string[]> {
  const { rows } = await sql<{ id: string }>`
    select distinct invitation.expert_id as id from label.jury_invitation as invitation
    join label.session_candidature as place on place.session_id = invitation.session_id
    where place.candidature_id = ${candidatureId}`.execute(ctx.db);
  const names = await personName(
    ctx,
    rows.map((row) => row.id),
  );
  return [...names.values()].flatMap((name) => name ?? []);
}

/**
 * The advices recorded for a committee that met outside Totem, the last first. Confidential until the decision. Names are masked here
 * too, because an earlier release stored them as typed.
 */
export async function outsideAdvices(ctx: Pick<Ctx, 'db'>, candidatureId: string): Promise<OutsideAdvice[]> {
  const rows = await ctx.db
    .withTables<OutsideAdviceTables>()
    .selectFrom('label.outside_advice')
    .select(['step', 'held_on as heldOn', 'outcome', 'synthesis', 'minutes', 'at'])
    .where('candidature_id', '=', candidatureId)
    .orderBy('step', 'desc')
    .execute();
  const names = rows.length === 0 ? [] : await invitedNames(ctx, candidatureId);
  return rows.map((row) => ({
    ...row,
    synthesis: withoutNames(row.synthesis, names),
    minutes: withoutNames(row.minutes, names),
  }));
}

/** What the record of its session's meeting says of a dossier, without the experts' names; null where there is none. */
export async function advisedAtMeeting(
  ctx: Pick<Ctx, 'db'>,
  candidatureId: string,
): Promise<{ heldOn: string; outcome: string; synthesis: string } | null> {
  const session = await lastJuryOf(ctx, candidatureId);
  const meeting = session && (await meetingOf(ctx, sessionSubject(session.id)));
  const item = meeting?.items.find((one) => one.applicationId === candidatureId);
  if (!meeting || !item?.advice) return null;
  const synthesis = withoutNames(item.reasons, await invitedNames(ctx, candidatureId));
  return { heldOn: meeting.heldOn, outcome: item.advice, synthesis };
}

/**
 * A dossier that a session has needs its advice in that session's meeting record, unless its call requires a sitting. Any other
 * needs a call that lets the committee meet outside Totem.
 */
export async function takesOutsideAdvice(ctx: Pick<Ctx, 'db'>, slug: string): Promise<boolean> {
  const candidature = await findCandidature(ctx, slug);
  if (candidature?.state !== 'proposed') return false;
  const { outsideAdvice } = candidature.call.content.parameters;
  const isOnSession = (await sessionDossiers(ctx, null)).some((one) => one.slug === slug);
  if (!isOnSession) return outsideAdvice === true;
  return outsideAdvice !== false && (await advisedAtMeeting(ctx, candidature.id)) !== null;
}
