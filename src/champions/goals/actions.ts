import { sql } from 'kysely';
import type { Lang } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import { recordForm, type Saved } from '../core/actions.ts';
import type { Owner } from '../core/cohort.rules.ts';
import type { Refusal } from '../core/messages.ts';
import { metrics } from '../metrics/catalogue.rules.ts';
import { readValue } from '../rule-sets/form.rules.ts';
import { type Goal, type GoalContent, goalFacts } from './goal.rules.ts';

export function addGoal(ctx: Ctx, owner: Owner, sent: Sent, lang: Lang, id = newId(ctx.now())): Saved<null> {
  const read = new FormReader<Refusal>(sent.form);
  const [title, target, fact] = [
    read.said('title'),
    read.count('target', 1, 100_000),
    read.choice('fact', goalFacts),
  ];
  const goal: GoalContent = {
    title,
    target,
    fact,
    op: read.choice('op', ['>', '>=']),
    value: read.sound('fact') ? readValue(read, 'value', metrics[fact].unit, lang) : '0',
    startYear: read.count('startYear', 1990, 2199),
    endYear: read.count('endYear', 1990, 2199),
    source: read.text('source', 500),
    url: read.has('url') ? read.text('url', 500) : null,
  };
  if (read.sound('startYear') && goal.endYear <= goal.startYear) read.object('endYear', 'DEADLINE_TOO_EARLY');
  if (goal.url !== null && !(/^https?:\/\/\S+$/.test(goal.url) && URL.canParse(goal.url)))
    read.object('url', 'URL_INVALID');
  const event = {
    event: 'goal.recorded',
    subject: `champions/goal/${id}`,
    data: { owner: owner.id, ...goal },
  };
  return recordForm(ctx, 'champions.territory', { sent, read, value: null }, event, (tx) =>
    sql`insert into champions.goal (id, owner_id, content, added_at)
      values (${id}, ${owner.id}, ${JSON.stringify(goal)}::jsonb, ${ctx.now()})`.execute(tx),
  );
}

export function withdrawGoal(ctx: Ctx, { id }: Goal, sent: Sent): Saved<null> {
  const read = new FormReader<Refusal>(sent.form);
  return recordForm(
    ctx,
    'champions.territory',
    { sent, read, value: null },
    { event: 'goal.withdrawn', subject: `champions/goal/${id}` },
    (tx) =>
      sql`insert into champions.goal_withdrawal (goal_id, withdrawn_at) values (${id}, ${ctx.now()})`.execute(
        tx,
      ),
  );
}
