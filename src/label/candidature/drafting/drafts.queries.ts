import { sql } from 'kysely';
import { hasArea } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Role } from '#kit/context/viewer.ts';
import { openEditions } from '../../call/calls/queries.ts';
import { candidatureStates } from '../../model/candidature-states.rules.ts';
import { mayStillChange } from '../../model/support-window.rules.ts';
import { type Candidature, candidatureOf, selectCandidatures } from '../candidatures/queries.ts';

/** The dossiers that this territory is still writing, the latest first. */
export async function openDrafts(ctx: Ctx, organisationId: string): Promise<Candidature[]> {
  const rows = await selectCandidatures(ctx)
    .where('candidature.organisation_id', '=', organisationId)
    .where('candidature.standing', '<>', 'historical')
    .where('candidature.state', 'in', candidatureStates.filter(mayStillChange))
    .where(sql<boolean>`not exists (select from label.external_call
      where candidature_id = candidature.id and (filed_on is not null or decision is not null))`)
    .execute();
  return rows
    .map(candidatureOf)
    .filter((one) => hasArea(ctx, one.isExternal ? 'applying' : 'labels'))
    .reverse();
}

/** The questions whose answer is ready, or left blank with a reason. */
export async function finishedQuestions(
  ctx: Pick<Ctx, 'db'>,
  candidatureId: string,
): Promise<ReadonlySet<string>> {
  const { rows } = await sql<{ question: string }>`select question from label.answer
    where candidature_id = ${candidatureId} and (blank_reason is not null or (readiness = 'ready' and text ~ '\\S'))`.execute(
    ctx.db,
  );
  return new Set(rows.map((row) => row.question));
}

/** Where a member of a territory's team goes to start an application. Only the lead may create one. */
export async function applicationStartPath(ctx: Ctx, role?: Role): Promise<string> {
  if (role !== 'territory_lead') return '/candidatures/externes';
  const hasOpenCall = hasArea(ctx, 'labels') && (await openEditions(ctx)).length > 0;
  return hasOpenCall ? '/candidatures/nouvelle' : '/candidatures/externes/nouveau';
}
