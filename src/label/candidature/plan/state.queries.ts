// Where each funding line stands.
import type { Ctx } from '#kit/context/ctx.ts';
import type { FundingLine } from '../../model/plan.rules.ts';
import type { DossierCommitment } from '../commitments/status.queries.ts';
import type { FundingDraft } from './draft.rules.ts';

export type LineState = Pick<FundingLine, 'state' | 'isStatedByTeam' | 'stateDay'>;

/** A commitment in cash or in kind, with what the team entered for it in the plan. */
export type FundingCommitment = DossierCommitment & { readonly line: FundingDraft };

/** By the commitment's id. */
export async function fundingStates(
  _ctx: Pick<Ctx, 'db'>,
  _candidatureId: string,
  commitments: readonly FundingCommitment[],
): Promise<ReadonlyMap<string, LineState>> {
  return new Map(
    commitments.map(({ id, line }) => [
      id,
      { state: line.statedState, isStatedByTeam: line.statedState !== 'planned', stateDay: line.statedDay },
    ]),
  );
}
