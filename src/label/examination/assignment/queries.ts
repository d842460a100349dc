import { type Pair, pairKey } from '#jury/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { takesReviews } from '../../model/candidature-states.rules.ts';
import { candidatureIdentities, knownExperts } from '../jury/identities.queries.ts';
import { acceptedExperts, activeConflicts, pairChoices, standingAssignments } from '../jury/jury.queries.ts';
import { sessionDossiers } from '../jury/sessions.queries.ts';
import type { JuryToAssign } from './propose.rules.ts';

type Reading = Pick<Ctx, 'db' | 'now'>;

/** A session as the solver needs it: who may examine what, what stays, what the office fixed. */
export async function readJury(ctx: Reading, sessionId: string): Promise<JuryToAssign> {
  const dossiers = (await sessionDossiers(ctx, sessionId)).filter((one) => takesReviews(one.state));
  const ids = dossiers.map((one) => one.candidatureId);
  const [accepted, kept, choices, conflicts, identities] = [
    new Set(await acceptedExperts(ctx, sessionId)),
    await standingAssignments(ctx, sessionId),
    await pairChoices(ctx, sessionId),
    await activeConflicts(ctx, ids),
    await candidatureIdentities(ctx, ids),
  ];
  const experts = (await knownExperts(ctx)).filter((one) => accepted.has(one.id));
  const isHere = (pair: Pair) =>
    ids.includes(pair.dossier) && experts.some((expert) => expert.id === pair.expert);
  const chosen = (choice: 'taken' | 'barred') =>
    choices
      .filter((one) => one.choice === choice && isHere(one))
      .map(({ dossier, expert }) => ({ dossier, expert }));
  return {
    dossiers: dossiers.map(({ candidatureId, title, needs }) => ({
      ...{ id: candidatureId, title, needs },
      territories: identities.get(candidatureId)?.territories ?? [],
    })),
    experts: experts.map(({ id, name, expertises, territories }) => ({
      ...{ id, name: name ?? '–', expertises, territories },
    })),
    conflicts: new Set(conflicts.map((one) => pairKey({ dossier: one.candidatureId, expert: one.expertId }))),
    barred: new Set(chosen('barred').map(pairKey)),
    kept: kept.filter(isHere).map(({ dossier, expert }) => ({ dossier, expert })),
    byHand: chosen('taken'),
  };
}
