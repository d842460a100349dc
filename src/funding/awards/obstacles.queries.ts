import type { ActionContext } from '#kit/context/action-context.ts';
import type { Objection } from '#kit/http/objection.ts';
import { countedWith } from '../applications/queries.ts';
import { awaitingRegime } from '../beneficiaries/regime.queries.ts';
import { type CeilingRefusal, ceilingsPassed } from '../calls/ceilings.rules.ts';
import { favourableVote } from '../committee/queries.ts';
import { balancesOn } from '../ledger/entries.queries.ts';
import type { Application } from '../model/application.rules.ts';
import { awaitsSiret } from '../model/beneficiary.rules.ts';
import type { voidVotes } from '../model/committee.rules.ts';

// What an action would refuse whatever is typed in its form. Pages show the reason in place of the button.

type AwardRefusal = 'NO_VOTE' | 'SIRET_AWAITED' | keyof typeof voidVotes | CeilingRefusal | 'OVER_ENVELOPE';

/** Why the proposed terms cannot be awarded today. */
export async function awardObstacle(
  { ctx, today }: ActionContext,
  application: Application,
): Promise<Objection<AwardRefusal> | null> {
  const { call, proposal } = application;
  if (!proposal || application.decision) return null;
  const obstacles: Objection<AwardRefusal>[] = [];
  if (call.rules.demands.includes('committee'))
    await favourableVote(ctx, application, { object: (field, code) => obstacles.push({ field, code }) });
  if (awaitsSiret(application)) obstacles.push({ field: null, code: 'SIRET_AWAITED' });
  if ((await awaitingRegime(ctx, [application])).length > 0)
    obstacles.push({ field: null, code: 'REGIME_REQUIRED' });
  obstacles.push(...ceilingsPassed(application, proposal, await countedWith(ctx, application), today));
  const { available } = (await balancesOn(ctx, [call.envelope.id], today))(call.envelope.id);
  if (proposal.cents > available)
    obstacles.push({ field: null, code: 'OVER_ENVELOPE', amount: proposal.cents, limit: available });
  return obstacles[0] ?? null;
}
