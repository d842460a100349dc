import { runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { readOnly } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { officePermissions } from '../../core/office.permissions.ts';
import { signature } from '../../core/permissions.ts';
import { type ChainFault, type ChainStep, chainFaults } from '../../model/approval-chain.rules.ts';
import type { DecisionTables } from '../../model/decision.tables.ts';
import { writtenChains } from './queries.ts';

export interface ChainInput {
  /** The slug of a call; null for the whole programme. */
  readonly call: string | null;
  /** The version that was read; 0 when there is none of its own. */
  readonly seen: number;
  readonly steps: readonly ChainStep[];
}

/** Writes the chain of the drafts to come (J9.6). Those already opened keep theirs. */
export async function changeChain(
  ctx: Ctx,
  viewer: Viewer,
  { call, seen, steps }: ChainInput,
): Promise<Result<null, ChainFault | 'CHAIN_CHANGED'>> {
  const id = newId(ctx.now());
  return runAction<null, ChainFault | 'CHAIN_CHANGED'>(ctx, {
    allowed: those(officePermissions, 'instruction.keep'),
    once: null,
    events: { event: 'approval_chain.written', subject: `label/approval-chain/${id}`, data: { call } },
    work: async (tx) => {
      const faults = chainFaults(steps);
      if (faults.length > 0) return refuse(...faults);
      const written = (await writtenChains({ db: readOnly(tx) })).find((one) => one.call === call);
      if (seen !== (written?.version ?? 0)) return refuse('CHAIN_CHANGED');
      await tx
        .withTables<DecisionTables>()
        .insertInto('label.approval_chain')
        .values({
          ...{ id, call, version: seen + 1, steps: JSON.stringify(steps) },
          ...signature(viewer, ctx.now()),
        })
        .execute();
      return ok(null);
    },
    constraints: { approval_chain_version: 'CHAIN_CHANGED' },
  });
}
