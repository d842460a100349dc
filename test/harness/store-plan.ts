import assert from 'node:assert/strict';
import { sql } from 'kysely';
import { record } from '#journal/record.ts';
import { nameBasedId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { PlanChange } from '#label/candidature/plan/draft.rules.ts';
import { writePlan } from '#label/candidature/plan/store.actions.ts';
import type { Plan } from '#label/model/plan.rules.ts';
import { samplePlan } from './sample-plan.ts';

function changesOf(plan: Plan, idOf: (name: string) => string): PlanChange[] {
  const { ambition, priorities, years } = plan;
  const period = years.length > 0 ? { first: Math.min(...years), last: Math.max(...years) } : null;
  const ids = ({ id, actionId }: { id: string; actionId: string | null }) => ({
    id: idOf(id),
    actionId: actionId && idOf(actionId),
  });
  return [
    { kind: 'head', head: { ambition, priorities, period } },
    ...plan.actions.map((one): PlanChange => ({ kind: 'action', action: { ...one, id: idOf(one.id) } })),
    ...plan.targets.map((one): PlanChange => ({ kind: 'target', target: { ...one, ...ids(one) } })),
    ...plan.funding.map(
      ({ state, stateDay, isStatedByTeam, isNamedInPublic, ...one }): PlanChange => ({
        kind: 'funding',
        line: { ...one, ...ids(one), statedState: state, statedDay: stateDay, mayBeNamed: isNamedInPublic },
      }),
    ),
  ];
}

/**
 * Stores a plan's head, actions, targets and funding lines for the candidature with this slug, and answers its id.
 * The records get new ids, and their states are stated by the team. Posts, board and place are not stored.
 */
export async function storePlan(ctx: Ctx, slug: string, plan: Plan = samplePlan): Promise<string> {
  const { rows } = await sql<{ id: string }>`select id from label.candidature where slug = ${slug}`.execute(
    ctx.db,
  );
  const candidatureId = rows[0]?.id;
  assert.ok(candidatureId, `no candidature ${slug}`);
  const changes = changesOf(plan, (name) => nameBasedId(`${candidatureId}/${name}`));
  const writer = { candidatureId, at: ctx.now(), addedBy: 'system/test' };
  const event = { event: 'plan.changed', subject: `label/draft/${candidatureId}` };
  assert.deepEqual(await record(ctx, event, (tx) => writePlan(tx, writer, changes)), {
    ok: true,
    value: null,
  });
  return candidatureId;
}
