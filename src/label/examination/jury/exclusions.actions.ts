import { agendasOf, type OnAgenda } from '#council/public.ts';
import { noteKnownInterests } from '#council/writes.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { listOrganisations } from '#people/public.ts';
import { subjectOf } from './committee.queries.ts';
import type { ActiveConflict } from './jury.queries.ts';
import { sessionDossiers } from './sessions.queries.ts';

const toCome: readonly OnAgenda['sitting']['state'][] = ['drafted', 'convened', 'opened', 'suspended'];

/**
 * Keeps members out of the items that a committee has yet to hear, in the act that finds their conflicts. A candidate's challenge waits
 * for the office (`noteConflicts`): nobody empties the room that is about to judge them.
 */
export async function keepOut(tx: Tx, at: Date, conflicts: readonly ActiveConflict[]): Promise<void> {
  await keepFromItems(
    tx,
    at,
    conflicts.filter((one) => one.origin !== 'declared_by_candidate'),
  );
}

/** Who leaves a session keeps a seat, which serves other sessions too, and takes no part in the items of this one. */
export async function keepOutOfSession(tx: Tx, at: Date, sessionId: string, expertId: string): Promise<void> {
  const dossiers = await sessionDossiers({ db: readOnly(tx) }, sessionId);
  await keepFromItems(
    tx,
    at,
    dossiers.map(({ candidatureId }) => ({ candidatureId, expertId })),
  );
}

async function keepFromItems(
  tx: Tx,
  at: Date,
  pairs: readonly Pick<ActiveConflict, 'candidatureId' | 'expertId'>[],
): Promise<void> {
  const ctx = { db: readOnly(tx) };
  const interests = pairs.map((one) => ({ subject: subjectOf(one.candidatureId), personId: one.expertId }));
  if (interests.length === 0) return;
  const juries = (await listOrganisations(ctx)).filter((one) => one.kind === 'jury').map((one) => one.id);
  const agendas = await agendasOf(
    ctx,
    interests.map((one) => one.subject),
  );
  const sittings = agendas
    .filter(({ state }) => state === 'scheduled' || state === 'under_discussion')
    .map((one) => one.sitting)
    .filter((one) => juries.includes(one.organisationId) && toCome.includes(one.state));
  for (const id of new Set(sittings.map((one) => one.id))) await noteKnownInterests(tx, id, interests, at);
}
