// Which dossiers a member of the committee reads in the briefing, and from when.
import { sql } from 'kysely';
import { meetingOf } from '#jury/public.ts';
import { present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { lastDay } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { candidatureConflicts } from '../../../candidature/candidatures/membership.queries.ts';
import { takesReviews } from '../../../model/candidature-states.rules.ts';
import { type CommitteeDossier, committeeDossiers, subjectOf } from '../../jury/committee.queries.ts';
import { conflictedNow } from '../../jury/conflicts.queries.ts';
import type { MemberSession } from '../../jury/member-sessions.queries.ts';
import { sessionSubject } from '../../jury/session-slug.rules.ts';
import { type JurySession, sessionDossiers } from '../../jury/sessions.queries.ts';
import { sessionReviews } from '../../scoring/reviews.queries.ts';

export type BriefingWait = 'NO_DOSSIER' | 'OWN_REVIEWS' | 'OTHER_REVIEWS';

/** Without those that a conflict keeps them from: recorded, not recorded yet, or declared at the meeting. */
export async function memberDossiers(
  ctx: Ctx,
  viewer: Viewer,
  session: JurySession,
  { convenedFor }: MemberSession,
): Promise<CommitteeDossier[]> {
  const expertId = present(viewer.personId, 'an expert is a person');
  const dossiers = await committeeDossiers(ctx, session.id);
  const computed = await conflictedNow(
    ctx,
    expertId,
    dossiers.map((one) => one.candidatureId),
  );
  const ofOwnTeam = await candidatureConflicts(ctx, viewer);
  const meeting = await meetingOf(ctx, sessionSubject(session.id));
  const refiled = await refiledPlaces(ctx, session.id);
  return dossiers.filter(({ candidatureId: id, placeId, slug, conflicts, agenda }) => {
    if (refiled.has(placeId)) return false;
    const withdrawn = meeting?.items.find((one) => one.applicationId === id)?.withdrawn ?? [];
    const keptOut = [...conflicts, ...(agenda?.keptOut ?? []), ...withdrawn];
    if (keptOut.includes(expertId) || computed.has(id) || ofOwnTeam.has(slug)) return false;
    return convenedFor === null || (isConvened(agenda) && convenedFor.includes(subjectOf(id)));
  });
}

/** The dossiers that were filed again after this session's opinion. Their new version is not for its members. */
async function refiledPlaces(ctx: Ctx, sessionId: string): Promise<Set<string>> {
  const { rows } = await sql<{ id: string }>`
    select place.id from label.session_candidature as place join label.deposit using (candidature_id)
    where place.session_id = ${sessionId} and deposit.at > place.ended_at`.execute(ctx.db);
  return new Set(rows.map((row) => row.id));
}

function isConvened(agenda: CommitteeDossier['agenda']): boolean {
  return agenda !== null && agenda.sitting.state !== 'drafted' && agenda.sitting.state !== 'cancelled';
}

/**
 * Experts score on their own, so nobody reads the scores while they owe a review. The others wait for the last review, but no longer
 * than the day of the meeting. Only the reader's dossiers count, so the answer tells nothing of the others.
 */
export async function briefingWait(
  ctx: Ctx,
  expertId: string,
  session: JurySession,
  dossiers: readonly CommitteeDossier[],
): Promise<BriefingWait | null> {
  const places = new Set((await sessionDossiers(ctx, session.id)).map((one) => one.placeId));
  const reviews = (await sessionReviews(ctx, session.id)).filter((one) => one.state !== 'withdrawn');
  const byDossier = dossiers
    .filter((one) => places.has(one.placeId) && takesReviews(one.state))
    .map(({ candidatureId }) => reviews.filter((one) => one.candidatureId === candidatureId));
  const owed = byDossier.flat().filter((one) => one.state !== 'given');
  if (owed.some((one) => one.expertId === expertId)) return 'OWN_REVIEWS';
  const isScored = owed.length === 0 && byDossier.every((own) => own.length > 0);
  return isScored || (await hasMeetingDayCome(ctx, session, dossiers)) ? null : 'OTHER_REVIEWS';
}

async function hasMeetingDayCome(
  ctx: Ctx,
  { id, sitsOn }: JurySession,
  dossiers: readonly CommitteeDossier[],
): Promise<boolean> {
  const convened = dossiers.flatMap(({ agenda }) =>
    isConvened(agenda) && agenda?.sitting.plannedAt ? civilDay(agenda.sitting.plannedAt) : [],
  );
  const days = convened.length === 0 && sitsOn !== null ? [lastDay(sitsOn)] : convened;
  return (
    days.some((day) => day <= civilDay(ctx.now())) || (await meetingOf(ctx, sessionSubject(id))) !== null
  );
}
