import { sql } from 'kysely';
import { newId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import { type Saved, saveChange } from '../core/actions.ts';
import type { Owner } from '../core/cohort.rules.ts';
import type { Goal, GoalContent } from './goal.rules.ts';

export function addGoal(
  ctx: Ctx,
  owner: Owner,
  { values: goal, key }: Submitted<GoalContent>,
  id = newId(ctx.now()),
): Saved<null> {
  const event = {
    event: 'goal.recorded',
    subject: `champions/goal/${id}`,
    data: { owner: owner.id, ...goal },
  };
  return saveChange(ctx, 'champions.territory', { key, event, value: null }, (tx) =>
    sql`insert into champions.goal (id, owner_id, content, added_at)
      values (${id}, ${owner.id}, ${JSON.stringify(goal)}::jsonb, ${ctx.now()})`.execute(tx),
  );
}

export function withdrawGoal(ctx: Ctx, { id }: Goal, key: string): Saved<null> {
  const event = { event: 'goal.withdrawn', subject: `champions/goal/${id}` };
  return saveChange(ctx, 'champions.territory', { key, event, value: null }, (tx) =>
    sql`insert into champions.goal_withdrawal (goal_id, withdrawn_at) values (${id}, ${ctx.now()})`.execute(
      tx,
    ),
  );
}
